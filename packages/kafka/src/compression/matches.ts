/** The shortest match that the formats can encode. */
export const minMatchBytes = 4;

const hashBits = 12;
const maxDistance = 0xffff;

/** Receives a repetition of `length` bytes at `at`, whose earlier occurrence begins `distance` bytes before. */
type OnMatch = (at: number, distance: number, length: number) => void;

/**
 * Finds repetitions greedily, from left to right and without overlap.
 *
 * @param lastStart - no match begins after this position
 * @param end - no match reaches beyond this position
 */
export function findMatches(bytes: Uint8Array, lastStart: number, end: number, onMatch: OnMatch): void {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const positions = new Int32Array(1 << hashBits);
  for (let at = 0; at <= lastStart;) {
    const word = view.getInt32(at, true);
    const slot = Math.imul(word, 0x9e3779b1) >>> (32 - hashBits);
    const earlier = positions[slot] ?? 0;
    positions[slot] = at;
    if (earlier === at || at - earlier > maxDistance || view.getInt32(earlier, true) !== word) {
      at++;
      continue;
    }
    let length = minMatchBytes;
    while (at + length < end && bytes[earlier + length] === bytes[at + length]) length++;
    onMatch(at, at - earlier, length);
    at += length;
  }
}

/** Repeats earlier output. Source and target may overlap, which encodes a run. */
export function copyMatch(output: Uint8Array, at: number, distance: number, length: number): void {
  for (let index = at; index < at + length; index++) output[index] = output[index - distance] ?? 0;
}
