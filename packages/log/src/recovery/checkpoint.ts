import { checkArgument, type Disk, DiskError, type DiskFile, is } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import { LogError } from '../context/errors.ts';
import type { JournalMark } from '../journal/journaled-log.ts';
import type { SegmentSummary } from '../segment/segment.ts';

/**
 * The state of a log that can be restored without reading its segments. The file is replaced as a whole, so that a
 * crash leaves the old or the new one.
 *
 * Invariants:
 * 1. The frames that the segments describe were durable before the checkpoint was saved. The size of the last segment
 *    is the recovery point: more frames may follow in its file and in later ones.
 * 2. A segment file whose base offset is below the first segment (or below `startOffset` if there is none) is a
 *    leftover.
 */
export interface Checkpoint {
  /** The name of the frame format. */
  readonly format: string;
  /** Set once the log was opened with sparse offsets. Earlier versions did not record that. */
  readonly offsets?: 'sparse';
  /** The first offset of the log, which is also its end if there are no segments. */
  readonly startOffset: number;
  /**
   * Whether each write after the recovery point was synced before the next one. Only then does a valid frame after an
   * invalid one prove damage: otherwise a loss of power may have lost a write and kept a later one.
   */
  readonly syncedInOrder: boolean;
  /** Whether `reset` was running: every segment file is a leftover. */
  readonly resetting: boolean;
  readonly segments: readonly SegmentSummary[];
  /** The journal entries that must not be replayed, because frames were removed since. Absent if there are none. */
  readonly journal?: JournalMark;
}

export const checkpointFileName = 'log-checkpoint';
const version = 1;

/** A checkpoint as it was read or written. */
export interface SavedCheckpoint {
  readonly checkpoint: Checkpoint;
  /** Identifies the checkpoint. */
  readonly checksum: string;
  /** Durable bytes that recovery found after it. Default none. */
  readonly bytesAfter?: number;
}

/** Encodes a checkpoint: one line with the CRC32C of the rest, then JSON. */
export function encodeCheckpoint(checkpoint: Checkpoint): { readonly bytes: Uint8Array; readonly checksum: string } {
  return encodeLines({ version, ...checkpoint });
}

/**
 * Reads the checkpoint, or returns undefined if there is none. @throws LogError `LOG_DAMAGED` if its checksum is
 * wrong
 */
export async function loadCheckpoint(disk: Disk, path: string): Promise<SavedCheckpoint | undefined> {
  const bytes = await readIfThere(disk, path);
  return bytes && decodeCheckpoint(bytes, path);
}

/**
 * Whether the last owner of the closed log in this directory did not sync each write, so that a loss of power explains
 * a missing end. False if the log's checkpoint is missing.
 *
 * @throws LogError `LOG_DAMAGED`; DiskError
 */
export async function wasWrittenUnsynced(disk: Disk, directory: string): Promise<boolean> {
  checkArgument('disk', disk, is.disk);
  checkArgument('directory', directory, is.nonEmptyString);
  const saved = await loadCheckpoint(disk, `${directory}/${checkpointFileName}`);
  return saved !== undefined && !saved.checkpoint.syncedInOrder;
}

/** The end of the log when it was closed. */
export interface ClosingMark {
  /** The checksum of the checkpoint that it extends. It is invalid with any other checkpoint. */
  readonly after: string;
  readonly checkpoint: Checkpoint;
  /** The owner's text; see {@link Log.note}. */
  readonly note?: string;
  /** Set if the log was closed before it had synced what a killed process may have left. The next writer does that. */
  readonly unsynced?: true;
}

export const closingMarkFileName = 'log-closed';

export function encodeClosingMark(mark: ClosingMark): Uint8Array {
  return encodeLines({ version, ...mark }).bytes;
}

/** Reads the closing mark for a checkpoint. It is written without a sync, so an incomplete one is ignored. */
export async function loadClosingMark(disk: Disk, path: string, after: string): Promise<ClosingMark | undefined> {
  const bytes = await readIfThere(disk, path);
  const [sum, json] = bytes === undefined ? [] : new TextDecoder().decode(bytes).split('\n');
  if (json === undefined || sum !== checksum(json)) return undefined;
  const mark = JSON.parse(json) as ClosingMark & { version: number };
  return mark.version === version && mark.after === after ? mark : undefined;
}

async function readIfThere(disk: Disk, path: string): Promise<Uint8Array | undefined> {
  let file: DiskFile;
  try {
    file = await disk.open(path, 'read');
  } catch (error) {
    if (error instanceof DiskError && error.code === 'DISK_NOT_FOUND') return undefined;
    throw error;
  }
  try {
    const content = new Uint8Array(await file.size());
    return content.subarray(0, await file.read(content, 0));
  } finally {
    // Closing has no errors of interest, and a startup reads thousands of these files, so do not wait for it.
    file.close().catch(() => {});
  }
}

function encodeLines(value: object): { readonly bytes: Uint8Array; readonly checksum: string } {
  const json = JSON.stringify(value);
  const sum = checksum(json);
  return { bytes: new TextEncoder().encode(`${sum}\n${json}\n`), checksum: sum };
}

function decodeCheckpoint(bytes: Uint8Array, path: string): SavedCheckpoint {
  const [sum, json] = new TextDecoder().decode(bytes).split('\n');
  const refuse = (why: string): LogError =>
    new LogError(
      'LOG_DAMAGED',
      `${path} is damaged: ${why}. Without it all segments are read instead: remove it only if no start offset was set`,
      {
        file: path,
        position: 0,
      },
    );
  if (sum === undefined || json === undefined || sum !== checksum(json)) throw refuse('its checksum is wrong');
  const { version: found, ...checkpoint } = JSON.parse(json) as Checkpoint & { version: number };
  if (found !== version) throw refuse(`its version is ${found}; this program knows ${version}`);
  return { checkpoint, checksum: sum };
}

function checksum(text: string): string {
  return crc32c(Buffer.from(text)).toString(16).padStart(8, '0');
}
