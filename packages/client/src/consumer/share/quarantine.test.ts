import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type Acknowledger, Delivery } from './delivery.ts';
import { Quarantine } from './quarantine.ts';
import { RecordStore } from './record-store.ts';

const from = { topicId: 'id', topic: 'orders', partition: 0 };
const confirmationMs = 10;

/** Two consumers of one client, with three handlers each. */
function setUp(seed = 1, reportMs = confirmationMs) {
  const clock = createManualClock();
  const quarantine = new Quarantine(clock, createSeededRandom(seed));
  const started: Delivery[] = [];
  const handedBack: number[] = [];
  /** The records whose isolation has ended, as far as the broker has confirmed it. */
  const ended: number[] = [];
  const broker: Acknowledger = {
    prefetchDeliveryLimit: Number.POSITIVE_INFINITY,
    isLocked: () => true,
    handBack: ({ offset }) => void handedBack.push(offset),
    releaseLater: () => expect.unreachable(),
    acknowledge: (_delivery, _type, onDone) => void clock.setTimer(confirmationMs, () => onDone(undefined)),
    reportIsolation: ({ offset }, { endsIsolation }, onDone) =>
      void clock.setTimer(reportMs, () => {
        if (endsIsolation) ended.push(offset);
        onDone(undefined);
      }),
  };
  const record = (offset: number, crashes = 0): Delivery =>
    new Delivery(
      from,
      { offset, timestamp: 0, key: null, value: null, headers: [] },
      { deliveryCount: 1, crashes, lockedAtMs: 0, acknowledger: broker },
    );
  const take = (store: RecordStore): void => void store.take().then((delivery) => delivery && started.push(delivery));
  const [one, other] = [new RecordStore(clock, quarantine), new RecordStore(clock, quarantine)];
  for (const store of [one, one, one, other, other, other]) take(store);
  const finishLast = (store: RecordStore): void => {
    const delivery = started.at(-1) ?? expect.unreachable();
    store.finish(delivery);
    void delivery.accept();
    take(store);
  };
  const startedAfter = (ms: number) => clock.advance(ms).then(() => started.map(({ offset }) => offset));
  return { one, other, handedBack, ended, record, finishLast, startedAfter };
}

it('runs suspects one at a time, after the records in progress in any consumer', async () => {
  const { one, other, handedBack, record, finishLast, startedAfter } = setUp();
  other.add([record(1)]);
  one.add([record(2, 2), record(3, 2), record(4)]);
  expect(other.reserve(1, true)).toMatchObject({ count: 2 });
  other.unreserve(2);
  other.add([record(5)]);
  expect([await startedAfter(3000), handedBack]).toEqual([[1], [4, 5]]);
  expect([one.reserve(1, true), other.reserve(1, true)]).toEqual([undefined, undefined]);
  finishLast(other);
  expect(await startedAfter(1)).toHaveLength(2);
  finishLast(one);
  expect(await startedAfter(confirmationMs - 1)).toHaveLength(2);
  expect((await startedAfter(1)).toSorted()).toEqual([1, 2, 3]);
  finishLast(one);
  await startedAfter(confirmationMs);
  expect(other.reserve(1, false)).toMatchObject({ count: 3 });
});

it('starts a suspect beside a handler that never returns, once the broker knows that', async () => {
  const { one, ended, record, startedAfter } = setUp();
  one.add([record(1)]);
  one.add([record(2, 2)]);
  expect([await startedAfter(10_000), ended]).toEqual([[1], []]);
  expect([await startedAfter(confirmationMs), ended]).toEqual([[1, 2], [2]]);
});

it('hands back a suspect instead of starting it, if the broker does not confirm that in time', async () => {
  const { one, handedBack, record, startedAfter } = setUp(1, 6000);
  one.add([record(1)]);
  one.add([record(2, 2)]);
  expect([await startedAfter(20_000), handedBack]).toEqual([[1], [2]]);
});

it('starts the suspect of another consumer for which a running suspect waits', async () => {
  const { one, other, ended, record, startedAfter } = setUp();
  one.add([record(1, 2)]);
  other.add([record(2, 2)]);
  expect(await startedAfter(10_000)).toEqual([1]);
  expect([await startedAfter(confirmationMs), ended.toSorted()]).toEqual([
    [1, 2],
    [1, 2],
  ]);
});

it('isolates a slow suspect beyond the timeout until another record arrives', async () => {
  const { one, other, ended, record, startedAfter } = setUp();
  one.add([record(1, 2)]);
  expect([await startedAfter(60_000), ended]).toEqual([[1], []]);
  other.add([record(2)]);
  await startedAfter(confirmationMs);
  expect([ended, other.reserve(1, false)]).toMatchObject([[1], { count: 3 }]);
});

it('doubles the timeout after a further crash, and lets a late suspect go first at times', async () => {
  const first = new Set<number | undefined>();
  for (let seed = 1; seed <= 10; seed++) {
    const { one, other, record, startedAfter } = setUp(seed);
    one.add([record(1, 3)]);
    expect(await startedAfter(4000)).toEqual([]);
    other.add([record(2, 3)]);
    const started = await startedAfter(16_000);
    expect([started.length, (await startedAfter(confirmationMs)).length]).toEqual([1, 2]);
    first.add(started[0]);
  }
  expect(first).toEqual(new Set([1, 2]));
});

it('lets the other consumers continue when the one with the suspects closes', async () => {
  const { one, other, handedBack, record, startedAfter } = setUp();
  other.add([record(1)]);
  one.add([record(2, 2)]);
  one.close();
  other.add([record(3)]);
  expect([await startedAfter(0), handedBack]).toEqual([[1, 3], [2]]);
});
