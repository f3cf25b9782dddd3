import { seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { diskLossKinds } from '../src/setup/fault-kinds.ts';
import { allowLongSwarms, expectPassingSwarm } from './support/swarms.ts';

allowLongSwarms();

it('brokers whose disks lose data lose no record that another replica has', async () => {
  const { runs, faults, brokerFigures } = await expectPassingSwarm(['disks'], seedCount(60));
  expect(diskLossKinds.reduce((sum, kind) => sum + faults[kind], 0)).toBeGreaterThan(runs);
  expect(brokerFigures.acknowledgedByAll).toBeGreaterThan(0);
  // A partition may only lose its last whole replica when the others had fallen behind.
  expect(brokerFigures.uncleanElections).toBeLessThanOrEqual(runs / 20);
});

it('the journal loses no record when brokers lose power, or their disks ignore syncs', async () => {
  const kinds = ['power loss everywhere', 'syncs of the journal ignored'] as const;
  const tally = await expectPassingSwarm(['journal'], seedCount(60), ({ faults }) =>
    kinds.filter((kind) => faults[kind] === 0),
  );
  expect(tally.brokerFigures.uncleanElections).toBe(0);
});
