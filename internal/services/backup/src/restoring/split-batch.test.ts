import { batchBaseOffset, createCompression, encodeRecordBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { splitBatch } from './split-batch.ts';

it('splits a batch that decompresses to more than a client accepts by default', async () => {
  const compression = createCompression();
  const records = [{ value: new Uint8Array(65 * 1024 * 1024) }, { value: 'small' }];
  const batch = encodeRecordBatch(records, { codec: await compression.load('zstd') });
  const parts = await splitBatch(batch, { from: 1, to: 2 }, compression);
  expect(parts.map((part) => batchBaseOffset(part))).toEqual([1]);
});
