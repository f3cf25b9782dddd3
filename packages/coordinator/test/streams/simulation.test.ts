import { describe, expect, it } from 'vitest';
import { seeds } from '../seeds.ts';
import { simulate } from './simulation/run.ts';

describe('simulation: members join, leave and crash, and coordinators fail over between any two steps', () => {
  it.each(seeds)('TEST_SEED=%i', (seed) => void simulate(seed));

  it('does what it is meant to do', () => {
    const { world, members } = simulate(3);
    expect(world.failovers).toBeGreaterThan(5);
    expect(members.length).toBeGreaterThan(5);
    expect(members.some(({ errors }) => errors.size > 0)).toBe(true);
  });
});
