import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { demotionBugs } from '../src/plant/demotion-bugs.ts';
import { scoreBugs } from '../src/plant/score-bugs.ts';
import { neverHappened, type ProductTally, runProductSwarm } from '../src/product/product-swarm.ts';
import { healthyKinds, lastingFaultKinds, overlapKinds } from '../src/setup/sick-kinds.ts';
import { runSwarm } from '../src/swarm/swarm.ts';
import {
  allowLongSwarms,
  expectFoundInProduct,
  expectPassingIncidents,
  expectPassingSwarm,
  kindsOf,
  zerosOf,
} from './support/swarms.ts';

allowLongSwarms();

it('every kind of call meets its bounds, with each fault of the controller and of another broker', async () => {
  expect(neverHappened(await expectPassingIncidents('sick', seedCount(2 * lastingFaultKinds.length)))).toEqual([]);
});

it.each([3, 5])(
  'faults overlap, repeat and move on %i brokers, within the bounds and with a true status',
  async (brokers) => {
    const tally = await expectPassingIncidents('overlap', seedCount(2 * overlapKinds.length), { brokers });
    expect(neverHappened(tally)).toEqual([]);
  },
);

it('no broker of a healthy cluster is demoted', async () => {
  expect(neverHappened(await expectPassingIncidents('healthy', seedCount(4 * healthyKinds.length)))).toEqual([]);
});

it('a second fault during a demotion, or on the way back, violates no invariant', async () => {
  await expectPassingSwarm(
    ['demotions'],
    seedCount(20),
    ({ brokerFigures: { faultsWhileDemoted, faultsWhileRecovering, secondSlowBrokers } }) =>
      zerosOf({ faultsWhileDemoted, faultsWhileRecovering, secondSlowBrokers }),
  );
});

it('planned moves that overlap lose no record with acks=1', async () => {
  await expectPassingSwarm(['moves'], seedCount(20), ({ absentFaults }) => absentFaults);
});

it.each(Object.entries(demotionBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the simulation finds $name: $what',
  async ({ name, violates, foundBy }) => {
    const search = { planted: name, seeds: 200 };
    if (foundBy === 'healthy') await expectFoundInProduct({ ...search, subject: foundBy }, [violates]);
    else {
      const { failed } = await runSwarm({
        ...search,
        from: firstSeed,
        maxMs: Infinity,
        workers: 1,
        kinds: kindsOf([foundBy]),
        stopAtFirst: false,
        isEnough: (sofar) => sofar.failed.some(({ invariant }) => invariant === violates),
      });
      console.log(`${name}: seed ${failed.at(-1)?.seed}: ${failed.at(-1)?.message}`);
      expect(failed.at(-1)?.invariant, `TEST_SEED=${firstSeed}`).toBe(violates);
    }
  },
);

it.each(Object.entries(scoreBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the scenario $foundBy finds $name: $what',
  async ({ name, violates, foundBy }) => {
    const rulesOf = ({ failed }: ProductTally) => failed.flatMap(({ violation }) => violation?.invariant.split(', '));
    const tally = await runProductSwarm({
      from: firstSeed,
      seeds: 10,
      maxMs: Infinity,
      workers: 1,
      planted: name,
      subject: 'overlap',
      choice: { faults: [foundBy] },
      stopAtFirst: false,
      isEnough: (sofar) => rulesOf(sofar).includes(violates),
    });
    expect(rulesOf(tally), `TEST_SEED=${firstSeed}`).toContain(violates);
  },
);
