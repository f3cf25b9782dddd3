import { expect, it } from 'vitest';
import { AcknowledgementQueue } from './acknowledgement-queue.ts';
import { type AcknowledgeType, acknowledgeTypes, toBatches } from './acknowledgements.ts';
import type { Delivery } from './delivery.ts';

const { accept, release, gap, renew } = acknowledgeTypes;
const one = (offset: number, type: AcknowledgeType = accept) => ({ firstOffset: offset, lastOffset: offset, type });

it('combines consecutive offsets with the same type, in ascending order', () => {
  const batches = toBatches([
    one(5),
    one(3),
    one(4),
    one(6, release),
    { firstOffset: 7, lastOffset: 9, type: gap },
    one(11),
  ]);
  expect(
    batches.map(({ firstOffset, lastOffset, acknowledgeTypes: [type] }) => [firstOffset, lastOffset, type]),
  ).toEqual([
    [3, 5, accept],
    [6, 6, release],
    [7, 9, gap],
    [11, 11, accept],
  ]);
});

it('sends the halves of a refused group in requests of their own, before newer acknowledgements', () => {
  const queue = new AcknowledgementQueue();
  const partition = { topicId: 'id', topic: 'orders', partition: 0 };
  queue.add(partition, one(9));
  queue.addHalves(partition, [one(1), one(2), one(3)]);
  const taken: number[][] = [];
  while (!queue.isEmpty) taken.push((queue.take().get(partition) ?? []).map(({ firstOffset }) => firstOffset));
  expect(taken).toEqual([[1], [2, 3], [9]]);
});

it('drops a renewal only if the same request acknowledges its record', () => {
  const queue = new AcknowledgementQueue();
  const partition = { topicId: 'id', topic: 'orders', partition: 0 };
  const [accepted, postponed] = [{ isSettled: true } as Delivery, { isSettled: true } as Delivery];
  queue.add(partition, { ...one(1, renew), delivery: accepted });
  queue.add(partition, { ...one(2, renew), delivery: postponed });
  queue.add(partition, { ...one(1), delivery: accepted });
  expect(queue.take().get(partition)).toMatchObject([one(2, renew), one(1)]);
});
