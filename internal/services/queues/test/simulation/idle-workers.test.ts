import { describe, expect, it } from 'vitest';
import { createWorld, type World } from '../world.ts';
import { Brokers } from './brokers.ts';
import { type Way, WorkerProcess, ways } from './worker-process.ts';

/** Far below the wait of any fetch. Times are virtual. */
const atOnceMs = 100;

/** Starts workers in this order, each in its own process, and leaves them without jobs. */
async function startIdle(world: World, way: Way, names: readonly string[], oldPeers: readonly string[] = []) {
  const { clock } = world;
  const brokers = new Brokers(world);
  for (const name of oldPeers) brokers.oldPeers.add(name);
  const starts: string[] = [];
  const workers: { readonly process: WorkerProcess; close(): Promise<void> }[] = [];
  for (const name of names) {
    const process = new WorkerProcess(name, world, brokers);
    workers.push({ process, close: process.work(way, 1, async () => void starts.push(name)) });
    await clock.advance(200);
  }
  await clock.advance(3000);
  return {
    brokers,
    workers,
    /** @returns the workers that have started a job so far */
    async addJob(): Promise<readonly string[]> {
      await clock.until(world.add([{ value: '0' }]));
      await clock.advance(atOnceMs);
      return starts;
    },
    async countRequests(durationMs: number): Promise<Record<string, number>> {
      const before = brokers.requests.length;
      await clock.advance(durationMs);
      const byApi = Object.groupBy(brokers.requests.slice(before), String);
      return Object.fromEntries(Object.entries(byApi).map(([api, all = []]) => [api, all.length]));
    },
    [Symbol.dispose](): void {
      for (const { process } of workers) process.kill();
    },
  };
}

describe.each(ways)('an idle worker of %s', (way) => {
  it('sends four fetches a minute, beside its heartbeats, pings and metadata requests', async () => {
    await using world = await createWorld(1);
    using run = await startIdle(world, way, ['only']);
    expect(await run.countRequests(60_000)).toEqual({
      ShareFetch: 4,
      ShareGroupHeartbeat: 12,
      Metadata: 12,
      ApiVersions: 12,
    });
    expect(run.workers[0]?.process.errors).toEqual([]);
  });

  it('starts a new job at once, and becomes idle again', async () => {
    await using world = await createWorld(1);
    using run = await startIdle(world, way, ['only']);
    expect(await run.addJob()).toEqual(['only']);
    await world.clock.advance(3000);
    expect(await run.countRequests(60_000)).toMatchObject({ ShareFetch: 4 });
  });

  it('closes at once', async () => {
    await using world = await createWorld(1);
    using run = await startIdle(world, way, ['only']);
    let isClosed = false;
    void run.workers[0]?.close().then(() => {
      isClosed = true;
    });
    await world.clock.advance(atOnceMs);
    expect(isClosed).toBe(true);
  });

  it('holds up no job after it has frozen', async () => {
    await using world = await createWorld(1);
    using run = await startIdle(world, way, ['frozen', 'other']);
    run.workers[0]?.process.freeze();
    expect(await run.addJob()).toEqual(['other']);
  });

  it('finds the successor of a leader that does not end its wait', async () => {
    await using world = await createWorld(1);
    using run = await startIdle(world, way, ['only']);
    run.brokers.leader = 2;
    const { ShareFetch: fetches } = await run.countRequests(3500);
    expect(fetches).toBeGreaterThan(0);
    await run.addJob();
    expect(run.brokers.owners.get(0)).toBe('only');
  });

  it('polls a broker that supports no watch', async () => {
    await using world = await createWorld(1);
    using run = await startIdle(world, way, ['only'], ['only']);
    expect(await run.countRequests(5000)).toMatchObject({ ShareFetch: 10 });
    expect(await run.addJob()).toEqual(['only']);
  });
});
