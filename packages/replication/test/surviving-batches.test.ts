import { batchBaseOffset, encodeRecordBatch, nextBatch, stampBatch } from '@streambus/kafka';
import { survivingBatches } from '@streambus/replication';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';

const directory = '/data/0';

/** Batches of one record each, as a leader has stamped them. */
function batches(from: number, values: readonly string[]): Buffer[] {
  return values.map((value, index) => {
    const batch = encodeRecordBatch([{ value }]);
    stampBatch(batch, 0, from + index, 1);
    return Buffer.from(batch);
  });
}

/** A disk with a segment from offset 0 on and one from 3 on, after a change of their bytes. */
async function damaged(change: (first: Buffer, second: Buffer) => void = () => {}) {
  const disk = createMemoryDisk({ directories: [directory] });
  const [first, second] = [Buffer.concat(batches(0, ['a', 'b', 'c'])), Buffer.concat(batches(3, ['d', 'e', 'f']))];
  change(first, second);
  for (const [name, bytes] of [
    ['00000000000000000000.log', first],
    ['00000000000000000003.log', second],
  ] as const) {
    const file = await disk.open(`${directory}/${name}`, 'create');
    await file.write([bytes], 0);
    await file.close();
  }
  return async (fromOffset: number, sizeBytes = 1_000_000): Promise<readonly number[]> => {
    const found = await survivingBatches(disk, { folders: ['/nowhere', directory], fromOffset, sizeBytes });
    const offsets: number[] = [];
    for (let at = 0; found !== undefined && at < found.length; at = nextBatch(found, at))
      offsets.push(batchBaseOffset(found, at));
    return offsets;
  };
}

it('gives what follows an offset in its segment, and the first batch whole', async () => {
  const from = await damaged();
  expect([await from(0), await from(1), await from(4), await from(6)]).toEqual([[0, 1, 2], [1, 2], [4, 5], []]);
  expect(await from(3, 1)).toEqual([3]);
});

it('passes over a batch that is damaged, and ends before it', async () => {
  const from = await damaged((first) => first.write('?', batchLength + 65));
  expect([await from(0), await from(1), await from(2)]).toEqual([[0], [], [2]]);
});

it('ends where the lengths of batches are not to be trusted', async () => {
  const from = await damaged((first) => first.writeInt32BE(7, batchLength + 8));
  expect([await from(0), await from(2), await from(3)]).toEqual([[0], [], [3, 4, 5]]);
});

it('never takes what a record holds for a batch of the log', async () => {
  const disk = createMemoryDisk({ directories: [directory] });
  const [forged = Buffer.alloc(0)] = batches(1, ['forged']);
  const holder = encodeRecordBatch([{ value: forged }]);
  stampBatch(holder, 0, 0, 1);
  const file = await disk.open(`${directory}/00000000000000000000.log`, 'create');
  await file.write([holder], 0);
  expect(await survivingBatches(disk, { folders: [directory], fromOffset: 1, sizeBytes: 1000 })).toBeUndefined();
});

const batchLength = batches(0, ['a'])[0]?.length ?? 0;
