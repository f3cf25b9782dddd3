import { joinBytes } from '@streambus/runtime';

/** Joins the pieces. A single piece is returned as it is. */
export function joined(pieces: readonly Uint8Array[]): Uint8Array {
  const [only] = pieces;
  return only !== undefined && pieces.length === 1 ? only : joinBytes(pieces);
}
