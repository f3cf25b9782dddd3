import { batchBaseOffset, batchBytes, batchHeaderBytes, batchLastOffset, validateBatch } from '@streambus/kafka';
import { parseSegmentFileName } from '@streambus/log';
import { type Disk, DiskError, type DiskFile } from '@streambus/runtime';

export interface SurvivingBatchesOptions {
  /** Directories with segment files of one partition. Missing directories are ignored. */
  readonly folders: readonly string[];
  /** The offset at which the first batch must start. */
  readonly fromOffset: number;
  /** Maximum size of the result in bytes. The first batch is always complete. */
  readonly sizeBytes: number;
}

const anyBatch = {
  maxBatchBytes: Number.MAX_SAFE_INTEGER,
  allowGaps: true,
  allowControl: true,
  allowUnsequenced: true,
};

/** Bytes read at once. */
const windowBytes = 1024 * 1024;

/**
 * Reads record batches from files that may be damaged, without opening them as a log. It returns valid, consecutive
 * batches from the one that starts at `fromOffset`.
 *
 * @returns undefined if no valid batch starts there
 * @throws DiskError
 */
export async function survivingBatches(
  disk: Disk,
  { folders, fromOffset, sizeBytes }: SurvivingBatchesOptions,
): Promise<Uint8Array | undefined> {
  for (const path of await segmentsWith(disk, folders, fromOffset)) {
    const file = await disk.open(path, 'read');
    try {
      const found = await findBatches(file, fromOffset, sizeBytes);
      if (found !== undefined) return found;
    } finally {
      await file.close();
    }
  }
  return undefined;
}

/** The files that may contain an offset: in each directory, the last one that starts at or before it. */
async function segmentsWith(disk: Disk, directories: readonly string[], offset: number): Promise<readonly string[]> {
  const found: string[] = [];
  for (const directory of directories) {
    const names = (await namesIn(disk, directory)).filter((name) => baseOffsetOf(name) <= offset);
    const last = Math.max(...names.map(baseOffsetOf));
    found.push(...names.filter((name) => baseOffsetOf(name) === last).map((name) => `${directory}/${name}`));
  }
  return found;
}

async function namesIn(disk: Disk, directory: string): Promise<readonly string[]> {
  try {
    return (await disk.list(directory)).map(({ name }) => name);
  } catch (thrown) {
    if (thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND') return [];
    throw thrown;
  }
}

/** Infinity for a file that is not a segment. */
function baseOffsetOf(name: string): number {
  return parseSegmentFileName(name)?.baseOffset ?? Number.POSITIVE_INFINITY;
}

/**
 * Follows the lengths of the batches, even past damaged ones. It does not search inside a batch, because a record may
 * contain bytes that look like a batch.
 */
async function findBatches(file: DiskFile, fromOffset: number, sizeBytes: number): Promise<Uint8Array | undefined> {
  let window: { readonly at: number; readonly bytes: Uint8Array } = { at: 0, bytes: new Uint8Array(0) };
  let lastOffset = -1;
  for (let at = 0; ;) {
    if (at + batchHeaderBytes > window.at + window.bytes.length) {
      window = { at, bytes: await readAt(file, at, windowBytes) };
      if (window.bytes.length < batchHeaderBytes) return undefined;
    }
    const headerAt = at - window.at;
    const baseOffset = batchBaseOffset(window.bytes, headerAt);
    const length = batchBytes(window.bytes, headerAt);
    if (baseOffset <= lastOffset || baseOffset > fromOffset || length < batchHeaderBytes) return undefined;
    if (baseOffset === fromOffset) {
      const found = wholeBatches(await readAt(file, at, Math.max(length, sizeBytes)), fromOffset);
      return found.length > 0 ? found : undefined;
    }
    lastOffset = baseOffset;
    at += length;
  }
}

async function readAt(file: DiskFile, position: number, sizeBytes: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(sizeBytes);
  return bytes.subarray(0, await file.read(bytes, position));
}

function wholeBatches(bytes: Uint8Array, fromOffset: number): Uint8Array {
  let at = 0;
  let nextOffset = fromOffset;
  while (bytes.length - at >= batchHeaderBytes && batchBaseOffset(bytes, at) === nextOffset) {
    const length = batchBytes(bytes, at);
    if (length < batchHeaderBytes || length > bytes.length - at || !isWhole(bytes, at)) break;
    nextOffset = batchLastOffset(bytes, at) + 1;
    at += length;
  }
  return bytes.subarray(0, at);
}

function isWhole(bytes: Uint8Array, at: number): boolean {
  try {
    validateBatch(bytes, at, anyBatch);
    return true;
  } catch {
    return false;
  }
}
