import { lowerBound } from '@streambus/runtime';
import type { StoredSegment } from '../format/needed-segments.ts';

/** Consecutive offsets of a partition, and the object that has their records. */
export interface Piece {
  readonly fromOffset: number;
  /** Exclusive. */
  readonly toOffset: number;
  readonly segment: StoredSegment;
}

/**
 * Chooses an object for each offset of a partition. Where several have it, the latest leader's object wins: after an
 * unclean election, earlier ones have records that were lost.
 *
 * @returns pieces in the order of their offsets, without overlaps
 */
export function piecesOf(segments: readonly StoredSegment[]): readonly Piece[] {
  const pieces: Piece[] = [];
  for (const segment of segments.toSorted(byLeader)) {
    const { fromOffset, toOffset } = segment.name;
    if (toOffset <= fromOffset) continue;
    let at = pieces.length;
    while (at > 0 && (pieces[at - 1]?.toOffset ?? 0) > fromOffset) at--;
    const replaced = pieces.splice(at);
    const before = replaced.filter((piece) => piece.fromOffset < fromOffset);
    const after = replaced.filter((piece) => piece.toOffset > toOffset);
    pieces.push(
      ...before.map((piece) => ({ ...piece, toOffset: fromOffset })),
      { fromOffset, toOffset, segment },
      ...after.map((piece) => ({ ...piece, fromOffset: Math.max(piece.fromOffset, toOffset) })),
    );
  }
  return pieces;
}

/** The index of the piece with an offset, or of the next one. */
export function pieceIndexAt(pieces: readonly Piece[], offset: number): number {
  return lowerBound(pieces, ({ toOffset }) => toOffset <= offset);
}

function byLeader({ name: one }: StoredSegment, { name: other }: StoredSegment): number {
  return one.epoch - other.epoch || one.savedMs - other.savedMs || one.fromOffset - other.fromOffset;
}
