import { assert } from '../base/assert.ts';
import type { DiskFile } from './disk.ts';

/**
 * A part of a file that a {@link Connection} sends without reading it into the memory of this process.
 *
 * The file stays open until the part is sent. The bytes must not be overwritten afterwards either: the system may still
 * send them from its page cache.
 */
export interface FileRange {
  readonly file: DiskFile;
  readonly position: number;
  /** In bytes, as for a `Uint8Array`. */
  readonly length: number;
}

/** A piece of data that a connection can send. */
export type SendablePiece = Uint8Array | FileRange;

/** Distinguishes a file range from bytes in memory. */
export function isFileRange(piece: unknown): piece is FileRange {
  return !ArrayBuffer.isView(piece) && typeof piece === 'object' && piece !== null && 'file' in piece;
}

/** Returns the pieces as byte arrays. Use it only where none of them can be a file range. */
export function inMemory(pieces: readonly SendablePiece[]): readonly Uint8Array[] {
  assert(!pieces.some(isFileRange), 'these bytes are needed in memory, and one piece is in a file');
  return pieces as readonly Uint8Array[];
}
