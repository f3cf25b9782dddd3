import { seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { allowLongSwarms, expectPassingSwarm, zerosOf } from './support/swarms.ts';

allowLongSwarms();

it('registers and metadata keep every invariant under every kind of fault', async () => {
  const tally = await expectPassingSwarm(['raft'], seedCount(200), ({ absentFaults, figures }) => [
    ...absentFaults,
    ...zerosOf(figures),
  ]);
  expect(tally.shortestMs).toBeGreaterThan(60_000);
  for (const subject of ['registers', 'metadata'] as const)
    expect(tally.subjects[subject]).toBeGreaterThan(tally.runs / 3);
});
