import { type DiskFile, type DiskOpenMode, parentDirectory } from '@streambus/runtime';
import { framesOfJournalGroup, framesOfSegment } from './stored-frames.ts';
import { SyncedData } from './synced-data.ts';

/** The calls that change a file or make it durable. */
export type FileChanges = Pick<DiskFile, 'write' | 'sync' | 'truncate'>;

/** Learns from the calls to a memory disk what its segments and its journal would keep in a power loss. */
export class SyncTracker {
  readonly synced = new SyncedData();
  /** By path, the end of the frames that are in {@link synced}. A segment without a cursor is read from its start. */
  readonly #cursors = new Map<string, { position: number }>();
  /** The segments that were written since the last power loss. All others are durable as they are. */
  readonly #written = new Set<string>();

  onPowerLoss(): void {
    this.#written.clear();
  }

  /** Returns the calls to use for a file that was just opened. */
  track(file: DiskFile, mode: DiskOpenMode): FileChanges {
    if (file.path.endsWith('.log')) return this.#trackSegment(file, mode);
    return mode === 'durable' && parentDirectory(file.path).endsWith('/journal') ? this.#trackJournal(file) : file;
  }

  #trackSegment(file: DiskFile, mode: DiskOpenMode): FileChanges {
    const { path } = file;
    // Another file may have taken the name.
    this.#cursors.delete(path);
    if (!this.#written.has(path)) this.#beginSync(file)();
    return {
      write: (chunks, position, mayBlock) => {
        this.#written.add(path);
        if (position < (this.#cursors.get(path)?.position ?? 0)) this.#cursors.delete(path);
        const written = file.write(chunks, position, mayBlock);
        return mode === 'durable' ? onSuccess(written, () => this.#beginSync(file)()) : written;
      },
      sync: () => onSuccess(file.sync(), this.#beginSync(file)),
      truncate: (sizeBytes) => onSuccess(file.truncate(sizeBytes), () => this.#cursors.delete(path)),
    };
  }

  /** Each write is one group, or zeros. */
  #trackJournal(file: DiskFile): FileChanges {
    return {
      write: (chunks, position, mayBlock) =>
        onSuccess(file.write(chunks, position, mayBlock), () => {
          for (const frame of framesOfJournalGroup(Buffer.concat(chunks))) this.synced.add(frame);
        }),
      sync: () => file.sync(),
      truncate: (sizeBytes) => file.truncate(sizeBytes),
    };
  }

  /** A sync covers what the file has when it begins. @returns the function that completes it */
  #beginSync(file: DiskFile): () => void {
    const cursor = this.#cursors.get(file.path) ?? { position: 0 };
    this.#cursors.set(file.path, cursor);
    const { position } = cursor;
    const { frames, sizeBytes } = framesOfSegment(parentDirectory(file.path), readRest(file, position));
    return () => {
      for (const frame of frames) this.synced.add(frame);
      cursor.position = position + sizeBytes;
    };
  }
}

/** Returns the operation itself, so that tracking does not change the order of a run. Its caller handles a failure. */
function onSuccess(operation: Promise<void>, callback: () => void): Promise<void> {
  operation.then(callback, () => {});
  return operation;
}

let scratch = Buffer.alloc(65_536);

/** The result is valid until the next call. */
function readRest(file: DiskFile, position: number): Buffer {
  for (;;) {
    const sizeBytes = file.readNow?.(scratch, position) ?? 0;
    if (sizeBytes < scratch.length) return scratch.subarray(0, sizeBytes);
    scratch = Buffer.alloc(4 * scratch.length);
  }
}
