import { dispatchToPeerHandlers } from '@streambus/broker-api';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, type ManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ClusterClock } from './cluster-clock.ts';

const hourMs = 3_600_000;
const nowMs = Date.UTC(2026, 2, 1);

/** Brokers with these clocks; one without a clock does not respond. */
function clusterOf(clocks: readonly (ManualClock | undefined)[], roundTripMs = 0) {
  const brokers = new Map(clocks.map((_, at) => [at + 1, { brokerId: at + 1, status: 'active' }]));
  const all = clocks.map((clock, at) => {
    const call = async (to: number, chunks: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> => {
      if (clock !== undefined && roundTripMs > 0) await delay(clock, roundTripMs, signal);
      const other = all[to - 1];
      if (other === undefined) throw new Error('it is gone');
      const serve = dispatchToPeerHandlers([other.peerHandler as never]);
      return Buffer.concat(await serve(at + 1, Buffer.concat(chunks), new AbortController().signal));
    };
    const parts = { nodeId: at + 1, logger: silentLogger, peers: { call }, store: { state: { brokers } } as never };
    return clock === undefined ? undefined : new ClusterClock({ ...parts, clock });
  });
  return all;
}

const clockAt = (wallTimeMs: number) => createManualClock({ wallTimeMs, monotonicMs: wallTimeMs % 977 });

it('follows most brokers when its own clock is an hour off, or is set meanwhile', async () => {
  const own = clockAt(nowMs + hourMs);
  const [first, second] = clusterOf([own, clockAt(nowMs), clockAt(nowMs + 20)]);
  expect(first?.wallTimeMs()).toBe(nowMs + hourMs);
  await Promise.all([first?.compare(), second?.compare()]);
  expect(first?.wallTimeMs()).toBe(nowMs + 20);
  expect(second?.wallTimeMs()).toBe(nowMs);
  own.setWallTime(nowMs - hourMs);
  expect(first?.wallTimeMs()).toBe(nowMs + 20);
  own.setWallTime(nowMs + 1000);
  expect(first?.wallTimeMs()).toBe(nowMs + 1000);
  for (const clock of [first, second]) clock?.stop();
});

it('keeps its own clock when too few others respond', async () => {
  const [first] = clusterOf([clockAt(nowMs + hourMs), clockAt(nowMs), undefined]);
  await first?.compare();
  expect(first?.wallTimeMs()).toBe(nowMs + hourMs);
  first?.stop();
});

it('notices a wrong clock over a slow link', async () => {
  const own = clockAt(nowMs + hourMs);
  const [first] = clusterOf([own, clockAt(nowMs), clockAt(nowMs)], 600);
  await own.until(Promise.resolve(first?.compare()));
  expect(first?.wallTimeMs()).toBe(nowMs + 300);
  first?.stop();
});

it.each([
  { down: 'one broker is', others: [2] },
  { down: 'both others are briefly', others: [1, 2] },
])('follows when all clocks are set while $down down', async ({ others }) => {
  const own = clockAt(nowMs);
  const clocks = [own, clockAt(nowMs), clockAt(nowMs)];
  const all = clusterOf(clocks);
  const [first, second] = all;
  await first?.compare();
  for (const at of others) all[at] = undefined;
  for (const clock of clocks) clock.setWallTime(nowMs + hourMs);
  expect(first?.wallTimeMs()).toBe(nowMs);
  await first?.compare();
  all[1] = second;
  await own.advance(1000);
  await own.settle();
  expect(first?.wallTimeMs()).toBe(own.wallTimeMs());
  first?.stop();
});
