import { encodeRecordBatch, stampBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { receivedEpochs } from './last-batch.ts';

function batch(firstOffset: number, epoch: number): Buffer {
  const bytes = Buffer.from(encodeRecordBatch([{ value: 'a' }], { timestamp: 5 }));
  stampBatch(bytes, 0, firstOffset, epoch);
  return bytes;
}

it('finds where epochs end, up to a batch with a damaged size', () => {
  const batches = [batch(0, 1), batch(1, 1), batch(2, 4)];
  const epochs = [
    { epoch: 1, endOffset: 1 },
    { epoch: 4, endOffset: 3 },
  ];
  expect(receivedEpochs(Buffer.concat(batches))).toEqual(epochs);
  for (const size of [-2_000_000_000, -12, 0, 2_000_000_000]) {
    batches[1]?.writeInt32BE(size, 8);
    expect(receivedEpochs(Buffer.concat(batches))).toEqual(epochs.slice(0, 1));
  }
});
