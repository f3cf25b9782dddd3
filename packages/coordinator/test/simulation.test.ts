import { describe, expect, it } from 'vitest';
import { seeds } from './seeds.ts';
import { groupId } from './simulation/client.ts';
import { checkReplays, simulate } from './simulation/run.ts';
import { durableState } from './simulation/world.ts';

describe('simulation: clients join, sync, beat, commit, die, leave and lose their connections', () => {
  it.each(seeds)('TEST_SEED=%i', (seed) => checkReplays(simulate(seed), seed));

  it('does what it is meant to do: generations, commits, failures, expiries', () => {
    const { observer, world } = simulate(42);
    expect(observer.synced).toBeGreaterThan(20);
    expect(observer.committed).toBeGreaterThan(200);
    expect(observer.errors.get('Heartbeat REBALANCE_IN_PROGRESS')).toBeGreaterThan(3);
    expect(world.core.figures().counters.expiredMembers).toBeGreaterThan(0);
    expect(world.core.figures().counters.failedAppends).toBeGreaterThan(0);
  });

  it('repeats itself from its seed', () => {
    const [first, second] = [simulate(7), simulate(7)];
    expect(second.world.log.length).toBe(first.world.log.length);
    expect([...second.observer.errors]).toEqual([...first.observer.errors]);
    expect(durableState(second.world.core)).toBe(durableState(first.world.core));
    expect(second.world.core.describe(groupId).state).toBe(first.world.core.describe(groupId).state);
  });
});
