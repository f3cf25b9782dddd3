import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { BacklogPacer } from './backlog-pacer.ts';

const mebibyte = 1024 * 1024;

/** A consumer of one partition on a congested broker. */
function setUp(newBytesPerMs = 0, roundTripMs = 20) {
  const clock = createManualClock({ monotonicMs: 0 });
  const producers = { isCongested: true };
  const pacer = new BacklogPacer(clock, producers);
  const { signal } = new AbortController();
  const partition = {
    oldBytes: 1000 * mebibyte,
    get sizeBytes(): number {
      return this.oldBytes + newBytesPerMs * clock.monotonicMs();
    },
  };
  const read = async (availableBytes = 8 * mebibyte, maxWaitMs = 500) => {
    await clock.advance(roundTripMs);
    const sinceMs = clock.monotonicMs();
    const paced = pacer.admit(signal, maxWaitMs);
    const bytes = paced === undefined ? availableBytes : Math.min(await clock.until(paced), availableBytes);
    pacer.charge(signal, [{ partition }], bytes);
    return { bytes, delayMs: clock.monotonicMs() - sinceMs };
  };
  return { clock, producers, pacer, partition, read };
}

async function aheadOfShare(newBytesPerMs = 0, roundTripMs = 20) {
  const bench = setUp(newBytesPerMs, roundTripMs);
  await bench.read();
  await bench.read();
  return bench;
}

it.each([
  [10_000, 20],
  [100_000, 1],
  [20_000, 80],
])('a backlog that grows by %i bytes/ms is read twice as fast, with round trips of %i ms', async (rate, ms) => {
  const { clock, read } = await aheadOfShare(rate, ms);
  let bytes = 0;
  while (clock.monotonicMs() < 10_000) bytes += (await read()).bytes;
  expect(bytes / clock.monotonicMs() / rate).toBeCloseTo(2, 1);
});

it('serves idle partitions too, and within the wait that the client allows', async () => {
  const { read } = await aheadOfShare();
  expect(await read()).toEqual({ bytes: mebibyte, delayMs: 100 });
  expect(await read(mebibyte, 25)).toEqual({ bytes: mebibyte, delayMs: 25 });
});

it('delays a consumer only briefly if its fetches are quick', async () => {
  const { read } = await aheadOfShare(0, 1);
  for (const result of [await read(), await read()]) expect(result.delayMs).toBe(8);
});

it('stops pacing when the congestion ends', async () => {
  const { clock, producers, read } = await aheadOfShare();
  clock.setTimer(35, () => {
    producers.isCongested = false;
  });
  expect(await read()).toEqual({ bytes: mebibyte, delayMs: 20 });
  expect(await read()).toEqual({ bytes: 8 * mebibyte, delayMs: 0 });
});

it('never holds back a consumer that reads only new records', async () => {
  const { partition, read } = setUp();
  for (const bytes of [6 * mebibyte, 100, mebibyte, 8 * mebibyte, mebibyte / 2, 100]) {
    partition.oldBytes += bytes;
    expect(await read(bytes)).toEqual({ bytes, delayMs: 0 });
  }
});

it('paces neither other connections nor a consumer that has caught up', async () => {
  const { pacer, read } = await aheadOfShare();
  expect(pacer.admit(new AbortController().signal, 500)).toBeUndefined();
  await read(100);
  expect(await read(100)).toEqual({ bytes: 100, delayMs: 0 });
});

it('does not charge a consumer for what retention deletes', async () => {
  const { partition, read } = await aheadOfShare(mebibyte / 16);
  partition.oldBytes = 0;
  expect(await read()).toMatchObject({ delayMs: 10 });
});
