/** The hash in the name of a base revision (DSP-607). */
import { fnv1a } from "@quartet/core";

/** Letters and digits without vowels and look-alikes, as Kubernetes takes them for random names. */
const ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

/**
 * Hash of a template's canonical JSON.
 * @param collisionCount of the DaemonSet's status, when it has one
 */
export function revisionHash(canonicalTemplate: string, collisionCount?: number): string {
  const text = collisionCount === undefined ? canonicalTemplate : `${canonicalTemplate}${collisionCount}`;
  return safeEncoded(String(fnv1a(text)));
}

/** Each character replaced by one of the alphabet, chosen by its code. */
export function safeEncoded(text: string): string {
  return [...text].map((char) => ALPHABET[char.charCodeAt(0) % ALPHABET.length]).join("");
}
