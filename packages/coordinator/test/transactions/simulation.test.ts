import { describe, expect, it } from 'vitest';
import { seeds } from '../seeds.ts';
import { simulate } from './simulation/run.ts';

describe('transactions end whole while coordinators crash between any two steps and responses are lost', () => {
  it.each(seeds)('TEST_SEED=%i', async (seed) => void (await simulate(seed)));

  it('does what it is meant to do: commits, aborts, crashes', async () => {
    const { outcomes, crashes } = await simulate(42);
    const committed = [...outcomes.values()].filter((outcome) => outcome).length;
    expect(committed).toBeGreaterThan(20);
    expect(outcomes.size - committed).toBeGreaterThan(20);
    expect(crashes).toBeGreaterThan(3);
  });
});
