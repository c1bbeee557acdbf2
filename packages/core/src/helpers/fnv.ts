/** The hash that Go programs put into names of objects (`hash/fnv`). */

/** Parameters of 32-bit FNV-1a. */
const OFFSET_BASIS = 2_166_136_261;
const PRIME = 16_777_619;

/** 32-bit FNV-1a of the text's UTF-8 bytes. */
export function fnv1a(text: string): number {
  let hash = OFFSET_BASIS;
  for (const byte of Buffer.from(text, "utf8")) hash = Math.imul(hash ^ byte, PRIME) >>> 0;
  return hash;
}
