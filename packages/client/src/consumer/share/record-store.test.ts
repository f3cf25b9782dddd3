import { jobHeaders } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { Delivery, type DeliverySource } from './delivery.ts';
import { RecordStore } from './record-store.ts';

const from = { topic: 'orders', canHandBack: false } as DeliverySource;

function deliver(offset: number, deliveryCount = 1, source = from): Delivery {
  const record = { offset, timestamp: 0, key: null, value: null, headers: [] };
  return new Delivery(source, record, { firstOffset: offset, lastOffset: offset, deliveryCount }, 0);
}

/** A store whose clock the test sets. */
function makeStore(): { readonly store: RecordStore; setTime(ms: number): void } {
  let nowMs = 0;
  const clock: Clock = {
    wallTimeMs: () => nowMs,
    monotonicMs: () => nowMs,
    setTimer: () => ({ cancel() {} }),
    nextTurn() {},
  };
  return {
    store: new RecordStore(clock),
    setTime(ms) {
      nowMs = ms;
    },
  };
}

it('asks for one record for each waiting worker, and not for those that another broker was asked for', () => {
  const { store } = makeStore();
  expect(store.reserve(1, true)).toBeUndefined();
  for (let workers = 3; workers > 0; workers--) void store.take();
  expect(store.reserve(2, true)).toEqual({ count: 2, isScarce: false });
  expect(store.reserve(2, true)).toEqual({ count: 1, isScarce: false });
  expect(store.reserve(2, true)).toBeUndefined();
  store.unreserve(2);
  expect(store.reserve(5, true)).toEqual({ count: 1, isScarce: true });
});

it('fetches ahead of quick workers, and not of slow ones', async () => {
  const { store, setTime } = makeStore();
  const [quick, slow] = [deliver(1), deliver(2)] as const;
  store.add([quick, slow]);
  await store.take();
  setTime(2);
  store.finish(quick);
  void store.take();
  void store.take();
  // One worker has the other record, and one waits. Both need 2 ms for a record: 100 for the next 100 ms.
  expect(store.reserve(1, true)?.count).toBe(101);
  store.unreserve(101);
  setTime(10_000);
  store.finish(slow);
  expect(store.reserve(1, true)?.count).toBe(1);
});

it('fetches only 25 ms ahead while jobs have keys', async () => {
  const { store, setTime } = makeStore();
  const headers = [{ key: jobHeaders.key, value: Buffer.from('tenant') }];
  const record = { offset: 1, timestamp: 0, key: null, value: null, headers };
  const keyed = new Delivery(from, record, { firstOffset: 1, lastOffset: 1, deliveryCount: 1 }, 0);
  store.add([keyed]);
  await store.take();
  setTime(1);
  store.finish(keyed);
  void store.take();
  // One for the waiting worker, which needs 1 ms for a job.
  expect(store.reserve(1, true)?.count).toBe(26);
  store.unreserve(26);
  store.add([deliver(2)]);
  expect(store.reserve(1, true)?.count).toBe(100);
});

it('gives the records with the most deliveries first, and the others in their order', async () => {
  const { store } = makeStore();
  const waiting = store.take();
  store.add([deliver(1), deliver(2), deliver(3, 4), deliver(4), deliver(5, 2)]);
  store.add([deliver(6), deliver(7, 5)]);
  store.add([deliver(8, 2), deliver(9)]);
  const taken = [await waiting];
  for (let count = 0; count < 8; count++) taken.push(await store.take());
  expect(taken.map((delivery) => delivery?.offset)).toEqual([3, 7, 5, 8, 1, 2, 4, 6, 9]);
});

describe('with a broker that takes records back', () => {
  function createBroker() {
    const handedBack: number[] = [];
    const broker: DeliverySource = { ...from, canHandBack: true, acknowledge: ({ offset }) => handedBack.push(offset) };
    return { handedBack, record: (offset: number, deliveryCount = 1) => deliver(offset, deliveryCount, broker) };
  }

  it('hands back records that wait behind a slow handler, and stops prefetching', async () => {
    const clock = createManualClock();
    const store = new RecordStore(clock);
    const { handedBack, record } = createBroker();
    const quick = record(1);
    store.add([quick, record(2)]);
    await store.take();
    store.finish(quick);
    await store.take();
    await clock.advance(200);
    store.add([record(3), record(4)]);
    await clock.advance(299);
    expect(handedBack).toEqual([]);
    await clock.advance(1);
    expect(handedBack).toEqual([3, 4]);
    expect(store.reserve(1, true)).toBeUndefined();
  });

  it('hands back records after a handler has blocked the event loop', async () => {
    const { store, setTime } = makeStore();
    const { handedBack, record } = createBroker();
    store.add([record(1), record(2), record(3)]);
    await store.take();
    setTime(1000);
    void store.take();
    expect(handedBack).toEqual([2, 3]);
  });

  it.each<[string, (store: RecordStore) => unknown]>([
    ['drained', (store) => store.drain()],
    ['closed', (store) => store.close()],
    ['paused', (store) => Object.assign(store, { isPaused: true })],
  ])('hands back stored and arriving records when it is %s', (_, stop) => {
    const { store } = makeStore();
    const { handedBack, record } = createBroker();
    store.add([record(1)]);
    stop(store);
    store.add([record(2)]);
    expect(handedBack).toEqual([1, 2]);
  });
});

it('hands out jobs by priority, also across responses, and otherwise in order', async () => {
  const { store } = makeStore();
  const queue = { ...from, leader: { hasLeases: true, hasJobFeatures: true } };
  const job = (offset: number, priority: string, deliveryCount = 1): Delivery => {
    const headers = [{ key: jobHeaders.priority, value: Buffer.from(priority) }];
    const range = { firstOffset: offset, lastOffset: offset, deliveryCount };
    return new Delivery(queue, { offset, timestamp: 0, key: null, value: null, headers }, range, 0);
  };
  const first = store.take();
  store.add([job(0, 'low', 2), deliver(1), job(2, 'high'), job(3, 'high')]);
  store.add([job(4, 'high')]);
  const taken = await Promise.all([first, ...Array.from({ length: 4 }, () => store.take())]);
  expect(taken.map((each) => each?.offset)).toEqual([2, 3, 4, 1, 0]);
});
