import { availableParallelism } from 'node:os';
import { expect, it, vi } from 'vitest';
import { describeProductTally, runProductSwarm } from '../src/product/product-swarm.ts';
import { diskLossKinds } from '../src/setup/fault-kinds.ts';
import { describeTally } from '../src/swarm/describe-tally.ts';
import { runSwarm } from '../src/swarm/swarm.ts';

vi.setConfig({ testTimeout: 1_800_000 });

/**
 * A number of seeds and not of seconds, the same ones each time, so that a run can be repeated on any machine. A change of the packages or of
 * the simulator makes other runs of them. For more there is `pnpm sim --seeds 10000 --from 20000`.
 */
const seeds = Number(process.env['TEST_SIMULATED_SEEDS'] ?? 500);

/** Whole brokers are slower, so there are fewer of them. */
const brokerSeeds = Math.ceil(seeds / 13);
const diskSeeds = Math.ceil(seeds / 10);
const transactionSeeds = Math.ceil(seeds / 2);
const journalSeeds = Math.ceil(seeds / 2);
const groupSeeds = Math.ceil(seeds / 10);
const delaySeeds = Math.ceil(seeds / 10);
const productSeeds = Math.ceil(seeds / 3);

/** Only lost disks need an operator, and only some swarms use transactions or groups of the new protocols. */
const ofOthers = [
  ...['brokersAdded', 'uncleanElections', 'transactionsCommitted', 'transactionsAborted'],
  ...['settledGroups', 'recordsDelivered', 'recordsPostponed'],
];

it(`${seeds} seeds of a virtual minute and more: every fault, and all that must hold holds`, async () => {
  const beganMs = performance.now();
  const workers = availableParallelism();
  const tally = await runSwarm({ from: 1, seeds, maxMs: Number.POSITIVE_INFINITY, workers, stopAtFirst: true });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(seeds);
  expect(tally.absentFaults).toEqual([]);
  const idle = Object.entries(tally.figures).filter(([, count]) => count === 0);
  expect(idle).toEqual([]);
  // Rare enough that it hides nothing.
  expect(tally.stuck.length).toBeLessThan(seeds / 50);
  expect(tally.shortestMs).toBeGreaterThan(60_000);
  for (const subject of ['registers', 'metadata'] as const) expect(tally.subjects[subject]).toBeGreaterThan(seeds / 3);
});

it(`${brokerSeeds} seeds of whole brokers with Kafka clients: nothing acknowledged is lost, and all else holds`, async () => {
  const beganMs = performance.now();
  const workers = availableParallelism();
  const tally = await runSwarm({
    from: 1,
    seeds: brokerSeeds,
    subject: 'brokers',
    maxMs: Number.POSITIVE_INFINITY,
    workers,
    stopAtFirst: true,
  });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(brokerSeeds);
  const idle = Object.entries(tally.brokerFigures).filter(([name, count]) => count === 0 && !ofOthers.includes(name));
  expect(idle).toEqual([]);
});

it(`${diskSeeds} seeds of brokers whose disks lose data: no record is lost that another replica has`, async () => {
  const beganMs = performance.now();
  const workers = availableParallelism();
  const options = {
    from: 1,
    seeds: diskSeeds,
    subject: 'brokers',
    focus: 'disks',
    workers,
    stopAtFirst: true,
  } as const;
  const tally = await runSwarm({ ...options, maxMs: Number.POSITIVE_INFINITY });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(diskSeeds);
  const injected = diskLossKinds.reduce((sum, kind) => sum + tally.faults[kind], 0);
  expect(injected).toBeGreaterThan(diskSeeds);
  expect(tally.brokerFigures.acknowledgedByAll).toBeGreaterThan(0);
  // A partition may only lose its last whole replica when the others had fallen behind.
  expect(tally.brokerFigures.uncleanElections).toBeLessThanOrEqual(diskSeeds / 20);
});

it(`${journalSeeds} seeds of brokers that lose their power, or whose disk lies: the journal loses no record`, async () => {
  const beganMs = performance.now();
  const options = { from: 1, seeds: journalSeeds, subject: 'brokers', focus: 'journal', stopAtFirst: true } as const;
  const tally = await runSwarm({ ...options, workers: availableParallelism(), maxMs: Number.POSITIVE_INFINITY });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(journalSeeds);
  expect(tally.faults['power loss everywhere']).toBeGreaterThan(0);
  expect(tally.faults['syncs of the journal ignored']).toBeGreaterThan(0);
  expect(tally.brokerFigures.uncleanElections).toBe(0);
});

it(`${transactionSeeds} seeds of transactions: each is visible whole or not at all`, async () => {
  const beganMs = performance.now();
  const workers = availableParallelism();
  const options = { from: 1, seeds: transactionSeeds, subject: 'brokers', focus: 'transactions', workers } as const;
  const tally = await runSwarm({ ...options, stopAtFirst: true, maxMs: Number.POSITIVE_INFINITY });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(transactionSeeds);
  expect(tally.brokerFigures.transactionsCommitted).toBeGreaterThan(5 * transactionSeeds);
  expect(tally.brokerFigures.transactionsAborted).toBeGreaterThan(transactionSeeds);
});

it(`${groupSeeds} seeds of groups that the coordinator assigns: no partition has two owners, and each has one soon`, async () => {
  const beganMs = performance.now();
  const workers = availableParallelism();
  const options = { from: 1, seeds: groupSeeds, subject: 'brokers', focus: 'groups', workers } as const;
  const tally = await runSwarm({ ...options, stopAtFirst: true, maxMs: Number.POSITIVE_INFINITY });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(groupSeeds);
  expect(tally.brokerFigures.settledGroups).toBe(groupSeeds);
  expect(tally.brokerFigures.recordsDelivered).toBeGreaterThan(groupSeeds);
});

it(`${delaySeeds} seeds of records that are due later: each comes once`, async () => {
  const beganMs = performance.now();
  const workers = availableParallelism();
  const options = { from: 1, seeds: delaySeeds, subject: 'brokers', focus: 'delays', workers } as const;
  const tally = await runSwarm({ ...options, stopAtFirst: true, maxMs: Number.POSITIVE_INFINITY });
  console.log(describeTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(delaySeeds);
  expect(tally.brokerFigures.recordsPostponed).toBeGreaterThan(10 * delaySeeds);
});

it(`${productSeeds} seeds of the whole product: readers get what is committed, and every success is true`, async () => {
  const beganMs = performance.now();
  // No operator stops a mirror in the first 20 seeds.
  const range = { from: 41, seeds: productSeeds, maxMs: Number.POSITIVE_INFINITY, workers: availableParallelism() };
  const tally = await runProductSwarm({ ...range, stopAtFirst: true });
  console.log(describeProductTally(tally, performance.now() - beganMs));
  expect(tally.failed).toEqual([]);
  expect(tally.runs).toBe(productSeeds);
  const checked = [
    'transactions committed',
    'partitions read from the store',
    'restores complete',
    'stop a mirror',
  ] as const;
  expect(checked.filter((kind) => tally.counts[kind] === undefined)).toEqual([]);
});
