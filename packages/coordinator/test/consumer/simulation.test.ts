import { describe, expect, it } from 'vitest';
import { seeds } from '../seeds.ts';
import { simulate } from './simulation/run.ts';

describe('consumers crash, stop, get stuck and lose responses; coordinators fail over; appends fail; topics change', () => {
  it.each(seeds)('TEST_SEED=%i', (seed) => void simulate(seed));

  it.each(seeds)('the same while classic consumers join and leave, TEST_SEED=%i', (seed) => void simulate(seed, 3));

  it('a member that missed a response revokes one partition before it starts another', () => void simulate(291995215));

  it('causes what it is for', () => {
    const errors = new Set<string>();
    for (let seed = 0; seed < 5; seed++) {
      const { world, consumers } = simulate(seed);
      expect(world.failovers).toBeGreaterThan(1);
      for (const consumer of consumers) for (const error of consumer.errors.keys()) errors.add(error);
    }
    expect([...errors].sort()).toEqual(expect.arrayContaining(['FENCED_MEMBER_EPOCH', 'NONE', 'UNKNOWN_MEMBER_ID']));
  });
});
