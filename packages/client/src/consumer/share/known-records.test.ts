import { expect, it } from 'vitest';
import { Delivery } from './delivery.ts';
import { KnownRecords } from './known-records.ts';

const from = { topicId: 'id', topic: 'orders', partition: 0 };
const acknowledger = {
  prefetchDeliveryLimit: 0,
  isLocked: () => true,
  acknowledge() {},
  releaseLater() {},
  handBack() {},
  reportIsolation() {},
};

function deliver(offset: number, timestamp = 0): Delivery {
  const record = { offset, timestamp, key: null, value: null, headers: [] };
  return new Delivery(from, record, { deliveryCount: 1, lockedAtMs: 0, acknowledger });
}

it('knows a record until no fetch can bring it once more', () => {
  const known = new KnownRecords();
  const first = deliver(1);
  known.beginFetch();
  expect(known.add(first)).toBeUndefined();
  known.endFetch();

  known.beginFetch();
  known.answer(first);
  // This fetch was sent before the broker knew that the record is accepted.
  expect(known.add(deliver(1))).toBe(first);
  known.endFetch();

  known.beginFetch();
  expect(known.add(deliver(1, 17))).toBeUndefined();
  known.endFetch();
});

it('has a record processed again that was given back', () => {
  const known = new KnownRecords();
  const first = deliver(1);
  known.add(first);
  known.forget(first);
  expect(known.add(deliver(1))).toBeUndefined();
});
