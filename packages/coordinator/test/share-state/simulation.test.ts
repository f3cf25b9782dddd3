import { describe, expect, it } from 'vitest';
import type { SharePartitionKey } from '../../src/api/share-state.ts';
import type { CallToken } from '../../src/state/effects.ts';
import { seeds } from '../seeds.ts';
import { lead } from './simulation/leader.ts';
import { Observer } from './simulation/observer.ts';
import { World } from './simulation/world.ts';

const topicId = '6f1d7c1e-6a53-4c4e-9c3c-0d5b8c1f2a10';

async function simulate(seed: number): Promise<{ readonly world: World; readonly observers: readonly Observer[] }> {
  const world = new World(seed);
  const observers: Observer[] = [];
  const groups = ['a', 'b', 'c'].map(async (groupId) => {
    const key = { groupId, topicId, partition: 0 };
    const startOffset = world.random.below(100);
    await start(world, key, startOffset);
    const observer = new Observer(groupId, startOffset);
    observers.push(observer);
    const leaders: Promise<void>[] = [];
    for (let leaderEpoch = 1; world.isFaulty; leaderEpoch++) {
      leaders.push(lead(world, observer, key, leaderEpoch));
      await world.sleep(200 + world.random.below(3000));
    }
    await Promise.all(leaders);
    const last = await world.call({ api: 'read', key, leaderEpoch: 1_000_000 });
    if (last?.state === undefined) throw new Error(`${groupId}: the last read failed`);
    observer.hasRead(1_000_000, last.state);
  });
  await world.clock.advance(30_000);
  world.isFaulty = false;
  await world.clock.until(Promise.all(groups));
  return { world, observers };
}

async function start(world: World, key: SharePartitionKey, startOffset: number): Promise<void> {
  for (;;) {
    const outcome = await world.call({ api: 'initialize', key, state: { stateEpoch: 0, startOffset } });
    if (outcome?.error === 'NONE') return;
    await world.sleep(50);
  }
}

describe('what was stored of share groups is never lost, and former leaders change nothing', () => {
  it.each(seeds)('TEST_SEED=%i', async (seed) => void (await simulate(seed)));

  it('does what it is meant to do, and ends with a log that has everything', async () => {
    const { world, observers } = await simulate(42);
    expect(world.crashes).toBeGreaterThan(3);
    expect(world.failedAppends).toBeGreaterThan(3);
    for (const { stored, takeovers } of observers) {
      expect(stored).toBeGreaterThan(30);
      expect(takeovers).toBeGreaterThan(5);
    }
    const moment = { monotonicMs: 0, wallTimeMs: 0 };
    const key = { groupId: 'a', topicId, partition: 0 };
    const read = { api: 'read', key, leaderEpoch: 1_000_000 } as const;
    const [live, replayed] = [world.core, world.replay()].map((core) => core?.call(read, 1 as CallToken, moment));
    expect(live).toEqual(replayed);
  });
});
