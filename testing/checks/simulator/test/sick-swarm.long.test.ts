import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { demotionBugs } from '../src/plant/demotion-bugs.ts';
import { scoreBugs } from '../src/plant/score-bugs.ts';
import { neverHappened, type ProductTally, runProductSwarm } from '../src/product/product-swarm.ts';
import { healthyKinds, lastingFaultKinds, overlapKinds } from '../src/setup/sick-kinds.ts';
import { runSwarm } from '../src/swarm/swarm.ts';
import { allowLongSwarms, expectPassingIncidents, expectPassingSwarm, kindsOf, zerosOf } from './support/swarms.ts';

allowLongSwarms();

it('every kind of call meets its bounds, with each fault of the controller and of another broker', async () => {
  expect(neverHappened(await expectPassingIncidents('sick', seedCount(2 * lastingFaultKinds.length)))).toEqual([]);
});

// Two rounds have every scenario with both victims. Each is a test, since one takes minutes on five brokers.
it.each([3, 5].flatMap((brokers) => [1, 2].map((round) => ({ brokers, round }))))(
  'faults overlap, repeat and move on $brokers brokers, within the bounds and with a true status (round $round)',
  async ({ brokers, round }) => {
    const seeds = seedCount(overlapKinds.length);
    const tally = await expectPassingIncidents('overlap', seeds, { brokers }, firstSeed + (round - 1) * seeds);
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
    const options = { from: firstSeed, seeds: 200, maxMs: Infinity, workers: 1, stopAtFirst: true, planted: name };
    const failed =
      foundBy === 'healthy'
        ? (await runProductSwarm({ ...options, subject: foundBy })).failed.map(({ seed, violation }) => ({
            seed,
            ...violation,
          }))
        : (await runSwarm({ ...options, kinds: kindsOf([foundBy]) })).failed;
    console.log(`${name}: seed ${failed[0]?.seed}: ${failed[0]?.message}`);
    expect(
      failed.map(({ invariant }) => invariant),
      `TEST_SEED=${firstSeed}`,
    ).toEqual([violates]);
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
