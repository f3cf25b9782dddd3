import { batchPlaces, createCompression, encodeRecordBatch, recordSection, retainRecords } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { type AcquiredRange, readAcquiredRecords } from './acquired-records.ts';

const compression = createCompression();

/** Offsets 0 to 4 without 2, a transaction's marker at 5, and 8 and 9. */
async function makeRecords(): Promise<Uint8Array> {
  const values = (...texts: string[]) => texts.map((value) => ({ value }));
  const whole = encodeRecordBatch(values('0', '1', '2', '3', '4'));
  const first = retainRecords(whole, recordSection(whole), ({ offsetDelta }) => offsetDelta !== 2) ?? whole;
  const marker = encodeRecordBatch(values('marker'), { baseOffset: 5, isControl: true, isTransactional: true });
  const codec = await compression.load('gzip');
  return Buffer.concat([first, marker, encodeRecordBatch(values('8', '9'), { baseOffset: 8, codec })]);
}

async function read(bytes: Uint8Array, ranges: readonly AcquiredRange[], checkCrcs = true): Promise<readonly string[]> {
  const found: string[] = [];
  await readAcquiredRecords(
    bytes,
    ranges,
    { compression: createCompression(), checkCrcs },
    {
      onCorrupt: (offset) => found.push(`corrupt ${offset}`),
      onRecord: ({ offset, value }, { deliveryCount: count }) =>
        found.push(`${offset}=${Buffer.from(value ?? [])} x${count}`),
      onGap: ({ firstOffset, lastOffset }) => found.push(`gap ${firstOffset}-${lastOffset}`),
      onMissing: ({ firstOffset, lastOffset }) => found.push(`missing ${firstOffset}-${lastOffset}`),
    },
  );
  return found;
}

it('finds the acquired records of whole batches, and the offsets that have none', async () => {
  const bytes = await makeRecords();
  const all = [{ firstOffset: 0, lastOffset: 9, deliveryCount: 1 }];
  expect(await read(bytes, all)).toEqual([
    ...['0=0 x1', '1=1 x1', 'gap 2-2', '3=3 x1', '4=4 x1'],
    ...['gap 5-7', '8=8 x1', '9=9 x1'],
  ]);
  const some = [
    { firstOffset: 1, lastOffset: 2, deliveryCount: 3 },
    { firstOffset: 4, lastOffset: 6, deliveryCount: 1 },
    { firstOffset: 9, lastOffset: 9, deliveryCount: 2 },
  ];
  expect(await read(bytes, some)).toEqual(['1=1 x3', 'gap 2-2', '4=4 x1', 'gap 5-6', '9=9 x2']);
});

it('does not take records for compacted that the response does not contain', async () => {
  const bytes = await makeRecords();
  expect(await read(bytes, [{ firstOffset: 9, lastOffset: 12, deliveryCount: 1 }])).toEqual([
    '9=9 x1',
    'missing 10-12',
  ]);
  expect(await read(new Uint8Array(), [{ firstOffset: 3, lastOffset: 4, deliveryCount: 1 }])).toEqual(['missing 3-4']);
});

it('neither delivers nor acknowledges the offsets of a corrupt batch', async () => {
  const batchAt = (baseOffset: number) =>
    Buffer.from(encodeRecordBatch([{ value: 'a' }, { value: 'b' }], { baseOffset }));
  const all = [{ firstOffset: 0, lastOffset: 5, deliveryCount: 1 }];
  const corrupt = batchAt(2);
  corrupt.writeInt32BE(1000, batchPlaces.lastOffsetDelta);
  expect(await read(Buffer.concat([batchAt(0), corrupt, batchAt(4)]), all)).toEqual([
    '0=a x1',
    '1=b x1',
    'corrupt 2',
    '4=a x1',
    '5=b x1',
  ]);
  expect(await read(Buffer.concat([batchAt(0), corrupt]), all)).toEqual(['0=a x1', '1=b x1', 'corrupt 2']);
  expect(await read(corrupt, [{ firstOffset: 2, lastOffset: 3, deliveryCount: 1 }], false)).toEqual([
    '2=a x1',
    '3=b x1',
  ]);
});

it.each([1, 20, 65])('ignores a last batch that the size limit has cut off after %i bytes', async (length) => {
  const [whole, next] = [0, 1].map((baseOffset) => encodeRecordBatch([{ value: 'a' }], { baseOffset }));
  const bytes = Buffer.concat([whole as Uint8Array, (next as Uint8Array).subarray(0, length)]);
  expect(await read(bytes, [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }])).toEqual(['0=a x1']);
  expect(await read(bytes, [{ firstOffset: 0, lastOffset: 1, deliveryCount: 1 }])).toEqual(['0=a x1', 'missing 1-1']);
});

it('delivers the other batches of a response that has an undecodable one', async () => {
  const [first, broken, last] = [0, 1, 2].map((baseOffset) =>
    Buffer.from(encodeRecordBatch([{ value: 'a' }], { baseOffset })),
  ) as [Buffer, Buffer, Buffer];
  const all = [{ firstOffset: 0, lastOffset: 2, deliveryCount: 1 }];
  // The attributes say gzip, although the records are not compressed.
  broken.writeInt16BE(1, batchPlaces.attributes);
  expect(await read(Buffer.concat([first, broken, last]), all, false)).toEqual(['0=a x1', 'corrupt 1', '2=a x1']);
});
