import type { Clock } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import type { StateMachine } from '../api/state-machine.ts';
import { startTestCluster } from '../testing/test-cluster.ts';
import { allowRest, RestingTicker } from './resting-ticker.ts';

/** A ticker that has just begun a whole rest. */
async function startResting() {
  const manual = createManualClock();
  const state = { isCalm: true, busyShare: 0, pausedMs: 0, ticks: 0, heartbeats: 0 };
  const idle = { totalMs: 0, atMs: 0 };
  const clock: Clock = {
    wallTimeMs: () => manual.wallTimeMs() + state.pausedMs,
    monotonicMs: () => manual.monotonicMs() + state.pausedMs,
    setTimer: (delayMs, callback) => manual.setTimer(delayMs, callback),
    nextTurn: (callback) => manual.nextTurn(callback),
    idleMs() {
      idle.totalMs += (clock.monotonicMs() - idle.atMs) * (1 - state.busyShare);
      idle.atMs = clock.monotonicMs();
      return idle.totalMs;
    },
  };
  const ticker = new RestingTicker({
    tickIntervalMs: 100,
    electionTimeoutTicks: 10,
    clock,
    isCalm: () => state.isCalm,
    onTick(isReplayed) {
      state.ticks++;
      if (!isReplayed) state.heartbeats++;
    },
  });
  await manual.advance(6000 - (manual.wallTimeMs() % 1000));
  /** @returns the ticks and the heartbeats since the last call */
  async function run(durationMs: number): Promise<number[]> {
    await manual.advance(durationMs);
    const counts = [state.ticks, state.heartbeats];
    Object.assign(state, { ticks: 0, heartbeats: 0 });
    return counts;
  }
  await run(0);
  return { manual, state, ticker, run };
}

describe('a resting ticker', () => {
  it('wakes three times a second, and loses no tick', async () => {
    const { run } = await startResting();
    expect(await run(10_000)).toEqual([100, 30]);
  });

  it('replays the missed ticks before routine input, and goes on resting', async () => {
    const { ticker, run } = await startResting();
    expect(await run(210)).toEqual([0, 0]);
    ticker.catchUp();
    expect(await run(0)).toEqual([2, 0]);
    expect(await run(790)).toEqual([8, 3]);
  });

  it('ticks on time after other input, and rests again later', async () => {
    const { ticker, run } = await startResting();
    await run(250);
    ticker.wake();
    expect(await run(0)).toEqual([2, 0]);
    expect(await run(50)).toEqual([1, 1]);
    expect(await run(1700)).toEqual([17, 17]);
    await run(1000);
    expect(await run(1000)).toEqual([10, 3]);
  });

  it.each([{ isCalm: false }, { busyShare: 0.5 }])('does not rest with %o', async (change) => {
    const { state, run } = await startResting();
    Object.assign(state, change);
    await run(1000);
    expect(await run(5000)).toEqual([50, 50]);
  });

  it('does not count a pause of the process, and stays awake after it', async () => {
    const { state, ticker, run } = await startResting();
    state.pausedMs = 60_000;
    ticker.catchUp();
    expect(await run(333)).toEqual([3, 1]);
    expect(await run(1000)).toEqual([10, 10]);
  });

  it('leaves no timer when it is stopped', async () => {
    const { manual, ticker, run } = await startResting();
    await run(250);
    ticker.stop();
    ticker.wake();
    expect([await run(1000), manual.pendingTimers]).toEqual([[0, 0], 0]);
  });
});

describe('a resting cluster', () => {
  const nothing = new Uint8Array(0);
  const createMachine = (): StateMachine => ({ apply: () => nothing, snapshot: () => nothing, restore: () => {} });

  async function startCluster(seed: number, rests: boolean) {
    const cluster = await startTestCluster(createMachine, { seed, replacesSlowLeader: false });
    if (rests) for (const { node } of cluster.living) allowRest(node);
    await cluster.clock.advance(5000 + 37 * seed);
    return cluster;
  }

  it('serves reads and proposals without waiting for a tick', async () => {
    await using cluster = await startCluster(1, true);
    const { clock, living } = cluster;
    const startMs = clock.monotonicMs();
    for (const { node } of living) await clock.until(node.readBarrier());
    for (const { node } of living) await clock.until(node.propose(Uint8Array.of(1)));
    expect(clock.monotonicMs()).toBe(startMs);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('gives up a silent leader as soon as one that ticks: seed %i', async (seed) => {
    const measure = async (rests: boolean): Promise<number> => {
      await using cluster = await startCluster(seed, rests);
      const { clock, hub, living } = cluster;
      const leader = await cluster.leader();
      const followers = living.filter(({ id }) => id !== leader);
      for (const { id } of followers) hub.cut(leader, id);
      const startMs = clock.monotonicMs();
      while (followers.every(({ node }) => node.status().leader === leader)) await clock.advance(10);
      return clock.monotonicMs() - startMs;
    };
    const [tickingMs, restingMs] = [await measure(false), await measure(true)];
    // The phase of the ticks decides about one of them.
    expect(restingMs).toBeLessThanOrEqual(tickingMs + 100);
    expect(restingMs).toBeGreaterThan(550);
  });
});
