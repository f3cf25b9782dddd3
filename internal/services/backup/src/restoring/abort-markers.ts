import {
  batchBaseOffset,
  batchBytes,
  batchHeaderBytes,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  decodeTransactionMarker,
  encodeTransactionMarker,
  stampBatch,
} from '@streambus/kafka';
import { parseSegmentFileName } from '@streambus/log';
import type { Disk, DiskFile } from '@streambus/runtime';

/** Headers are read in chunks of this size, since most batches are small. */
const readBytes = 256 * 1024;

/**
 * Rewrites commit markers as abort markers in the files of a closed log. Both have the same size.
 *
 * @param offsets - in ascending order
 */
export async function abortMarkers(disk: Disk, folder: string, offsets: readonly number[]): Promise<void> {
  const segments = (await disk.list(folder)).flatMap(({ name }) => {
    const segment = parseSegmentFileName(name);
    return segment === undefined ? [] : [{ path: `${folder}/${name}`, baseOffset: segment.baseOffset }];
  });
  for (const [at, { path, baseOffset }] of segments.entries()) {
    const end = segments[at + 1]?.baseOffset ?? Number.POSITIVE_INFINITY;
    const own = offsets.filter((offset) => offset >= baseOffset && offset < end);
    if (own.length === 0) continue;
    const file = await disk.open(path, 'write');
    try {
      await abortIn(file, new Set(own));
      await file.sync();
    } finally {
      await file.close();
    }
  }
}

async function abortIn(file: DiskFile, offsets: Set<number>): Promise<void> {
  const buffer = new Uint8Array(readBytes);
  const size = await file.size();
  let [start, length] = [0, 0];
  for (let position = 0; position + batchHeaderBytes <= size && offsets.size > 0; ) {
    if (position < start || position + batchHeaderBytes > start + length) {
      start = position;
      length = await file.read(buffer, start);
    }
    const sizeBytes = batchBytes(buffer, position - start);
    const offset = batchBaseOffset(buffer, position - start);
    if (offsets.delete(offset)) {
      const batch = new Uint8Array(sizeBytes);
      await file.read(batch, position);
      const marker = decodeTransactionMarker(batch);
      if (marker !== undefined) {
        const aborted = encodeTransactionMarker({ ...marker, committed: false }, batchMaxTimestamp(batch));
        stampBatch(aborted, 0, offset, batchPartitionLeaderEpoch(batch));
        if (aborted.length === sizeBytes) await file.write([aborted], position);
      }
    }
    position += sizeBytes;
  }
}
