import {
  batchBaseOffset,
  batchBytes,
  batchHeaderBytes,
  batchIsControl,
  batchPlaces,
  computeBatchCrc,
  decodeRecords,
  decodeTransactionMarker,
} from '@streambus/kafka';
import { parseSegmentFileName } from '@streambus/log';
import { assert, type Disk, type DiskFile } from '@streambus/runtime';

/** Headers are read in chunks of this size, since most batches are small. */
const readBytes = 256 * 1024;

/**
 * Rewrites commit markers as abort markers in the files of a closed log. Offsets before the first segment are
 * ignored: their transactions were deleted with them.
 *
 * @param offsets - in ascending order
 */
export async function abortMarkers(disk: Disk, directory: string, offsets: readonly number[]): Promise<void> {
  const segments = (await disk.list(directory)).flatMap(({ name }) => {
    const segment = parseSegmentFileName(name);
    return segment === undefined ? [] : [{ path: `${directory}/${name}`, baseOffset: segment.baseOffset }];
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
  for (let position = 0; position + batchHeaderBytes <= size && offsets.size > 0;) {
    if (position < start || position + batchHeaderBytes > start + length) {
      start = position;
      length = await file.read(buffer, start);
    }
    const sizeBytes = batchBytes(buffer, position - start);
    const offset = batchBaseOffset(buffer, position - start);
    if (offsets.delete(offset)) {
      const batch = Buffer.alloc(sizeBytes);
      await file.read(batch, position);
      turnIntoAbort(batch);
      await file.write([batch], position);
    }
    position += sizeBytes;
  }
  assert(offsets.size === 0, `${file.path} has batches at the offsets ${[...offsets].join(', ')}`);
}

/** Changes only the type and the checksum: a marker that another broker has encoded may have another size than ours. */
function turnIntoAbort(batch: Buffer): void {
  const isMarker = batchIsControl(batch) && decodeTransactionMarker(batch) !== undefined;
  assert(isMarker, `the batch at offset ${batchBaseOffset(batch)} is a transaction marker`);
  const [record] = decodeRecords(batch);
  // The key is a view of the batch: the version, then the type, which is 0 for an abort.
  record?.key?.fill(0, 2, 4);
  assert(decodeTransactionMarker(batch)?.committed === false, 'the key of a marker is changed in place');
  batch.writeInt32BE(computeBatchCrc(batch) | 0, batchPlaces.crc);
}
