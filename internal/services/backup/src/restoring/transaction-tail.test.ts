import { encodeRecordBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { TransactionTail } from './transaction-tail.ts';

it('keeps the sequence numbers of the batches that a truncation leaves', () => {
  const tail = new TransactionTail(0);
  for (const [baseOffset, producerId] of [1, 2, 2, 3].entries()) {
    const options = { baseOffset, producerId, producerEpoch: 0, baseSequence: baseOffset, timestamp: 1 };
    tail.add(encodeRecordBatch([{ value: 'x' }], options));
  }
  tail.truncate(2);
  expect([1, 2, 3].map((producerId) => tail.lastSequence(producerId))).toEqual([0, 1, -1]);
});
