import { expect, it } from 'vitest';
import { Delivery, DeliveryAttempt } from './delivery.ts';
import { ShareError } from './share-error.ts';
import { UnconfirmedWork } from './unconfirmed-work.ts';

const from = { topicId: 'id', topic: 'orders', partition: 0 };

function deliver(offset: number, value: string, deliveryCount: number): Delivery {
  const record = { offset, timestamp: 0, key: null, value: Buffer.from(value), headers: [] };
  return new Delivery(from, record, {
    deliveryCount,
    lockedAtMs: 0,
    acknowledger: {
      prefetchDeliveryLimit: 0,
      isLocked: () => true,
      acknowledge() {},
      releaseLater() {},
      handBack() {},
      reportIsolation() {},
    },
  });
}

it('recognizes a record that was processed without a confirmation, once', () => {
  const work = new UnconfirmedWork();
  work.add(deliver(1, 'one', 1));
  expect(work.take(deliver(2, 'two', 2))).toBe(false);
  expect(work.take(deliver(1, 'one', 2))).toBe(true);
  expect(work.take(deliver(1, 'one', 3))).toBe(false);
});

it('has a record processed again whose work failed, and one that only has the same offset', () => {
  const work = new UnconfirmedWork();
  const failed = deliver(1, 'one', 1);
  work.addRunning(failed);
  expect(work.hold(deliver(1, 'another', 1))).toBe(false);
  work.finish(failed, false);
  expect(work.take(deliver(1, 'one', 2))).toBe(false);
  work.add(deliver(1, 'one', 1));
  expect(work.take(deliver(1, 'another', 1))).toBe(false);
});

it('recognizes a record that several failovers redeliver while it is in progress', () => {
  const work = new UnconfirmedWork();
  const [first, second, third] = [deliver(1, 'one', 1), deliver(1, 'one', 2), deliver(1, 'one', 3)];
  work.addRunning(first);
  expect(work.hold(second)).toBe(true);
  second.lose(new ShareError('SHARE_LOCK_LOST', 'the connection closed'));
  expect(work.hold(third)).toBe(true);
  expect(work.finish(first, true)).toEqual([third]);
  expect([work.hold(third), work.take(third)]).toEqual([false, true]);
});

it.each(['reject', 'release'] as const)('does not take an unconfirmed %s for a success', (method) => {
  const work = new UnconfirmedWork();
  const record = deliver(1, 'one', 1);
  void record[method]();
  work.add(record);
  expect(work.take(deliver(1, 'one', 1))).toBe(false);
});

it.each([
  ['signal', false],
  ['isLost', false],
  ['attempt', true],
] as const)('after a lost lock, a handler that has read %s and returned counts as done: %s', (field, isDone) => {
  const work = new UnconfirmedWork();
  const record = deliver(1, 'one', 1);
  void new DeliveryAttempt(record)[field];
  record.lose(new ShareError('SHARE_LOCK_LOST', 'the connection closed'));
  void record.accept();
  work.add(record);
  expect(work.take(deliver(1, 'one', 1))).toBe(isDone);
});
