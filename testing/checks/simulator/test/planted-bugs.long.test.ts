import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it, vi } from 'vitest';
import { plantedBugs } from '../src/plant/planted-bugs.ts';
import { runSwarm } from '../src/swarm/swarm.ts';
import { everyFocus, kindsOf, seedsPerChange } from './support/swarms.ts';

vi.setConfig({ testTimeout: 900_000 });

/**
 * Seeds that have shown each bug, and are tried first. When a change gives a seed another meaning, the search goes on
 * from `TEST_SEED`, and the test prints the seed to enter here.
 */
const knownSeeds: Readonly<Record<string, number>> = {
  'vote-twice': 2,
  'acknowledge-before-sync': 1,
  'vote-not-written': 14,
  'commit-by-counting': 4,
  'apply-twice': 1,
  'lease-after-pause': 31,
  'snapshot-without-sessions': 2,
  'read-without-barrier': 5,
  'snapshot-without-delta': 10,
  'acknowledge-before-in-sync': 1,
  'elect-outside-in-sync': 1,
  'high-watermark-ahead': 1,
  'sent-counts-as-safe': 17,
  'unsynced-reported-as-safe': 8,
  'no-truncation': 5,
  'missing-files-go-unnoticed': 17,
  'marker-lost': 15,
  'stable-offset-too-high': 1,
  'damaged-replica-stays': 24,
  'aborted-ranges-forgotten': 29,
  'decision-before-durable': 8,
  'refusal-ignored': 6,
  'revocation-not-awaited': 3,
  'older-copy-votes': 148,
  'journal-not-read': 3,
  'journal-reused-early': 8,
  'reserved-delay-not-synced': 52,
  'delivery-limit-ignored': 1,
  'assignment-before-durable': 10,
};
const withinSeeds = 1000;

/** By what it shows that a transaction is not what its producer was told, or that its end is missing. */
const brokenTransactions = [
  'Transactions Are Whole',
  'Aborted Records Are Never Seen',
  'Fenced Producers Write Nothing',
  'Nothing Beyond the Last Stable Offset',
  'The Last Stable Offset Advances',
  'Inputs Are Counted Once',
  'Liveness of Brokers',
];

/** By what it shows that something is gone: to clients, to the brokers themselves, and from what groups keep in a partition. */
const lostRecords = [
  'Acknowledged Records Stay',
  'Reads Agree',
  'Once and in Order',
  'High Watermark Never Goes Back',
  'No Trouble Without a Fault',
  'Committed Offsets',
  'Group Work',
  'Liveness of Brokers',
];

const earlyPromise = 'Durable Before Promised';

const brokenInvariants: Readonly<Record<string, readonly string[]>> = {
  'vote-twice': ['Single Vote', 'Election Safety', earlyPromise],
  'acknowledge-before-sync': [earlyPromise, 'Acknowledged is Durable', 'Committed Entries Stay', 'Leader Completeness'],
  'vote-not-written': [earlyPromise],
  'commit-by-counting': ['Commitment by Counting'],
  'apply-twice': ['Applied Once', 'Correct Results'],
  'lease-after-pause': ['Read Barrier', 'Linearizability'],
  'snapshot-without-sessions': ['State Machine Safety', 'Applied Once'],
  'read-without-barrier': ['Metadata Model', 'Read Barrier'],
  'snapshot-without-delta': ['Metadata Deltas'],
  'acknowledge-before-in-sync': lostRecords,
  'elect-outside-in-sync': lostRecords,
  'high-watermark-ahead': lostRecords,
  'sent-counts-as-safe': lostRecords,
  'unsynced-reported-as-safe': [earlyPromise],
  'no-truncation': ['Replicas Agree', ...lostRecords],
  'missing-files-go-unnoticed': ['Replicas Agree', ...lostRecords],
  'damaged-replica-stays': ['Replicas Agree', ...lostRecords],
  'older-copy-votes': ['Election Safety', 'Leader Completeness', 'Committed Entries Stay', ...lostRecords],
  'journal-not-read': ['Replicas Agree', ...lostRecords],
  'journal-reused-early': ['Replicas Agree', ...lostRecords],
  'reserved-delay-not-synced': [earlyPromise, 'Replicas Agree', ...lostRecords],
  'marker-lost': brokenTransactions,
  'stable-offset-too-high': brokenTransactions,
  'aborted-ranges-forgotten': brokenTransactions,
  'decision-before-durable': brokenTransactions,
  'refusal-ignored': brokenTransactions,
  'revocation-not-awaited': ['One Owner', 'Group Work'],
  'assignment-before-durable': ['One Owner', 'Group Work'],
  'delivery-limit-ignored': ['Work Queue'],
};

const common = { from: firstSeed, maxMs: Number.POSITIVE_INFINITY, workers: 1 } as const;

it.each(Object.entries(plantedBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the simulation finds $name: $what',
  async ({ name, subject, focus }) => {
    const { failed, runs } = await runSwarm({
      ...common,
      tryFirst: [knownSeeds[name] ?? 1],
      seeds: withinSeeds,
      stopAtFirst: true,
      planted: name,
      kinds: [{ subject, focus }],
    });
    const [first] = failed;
    console.log(`${name}: run ${runs}, seed ${first?.seed}: ${first?.message}`);
    expect(brokenInvariants[name], `TEST_SEED=${firstSeed}, seed ${first?.seed}`).toContain(first?.invariant);
  },
);

it.each(['vote-not-written', 'unsynced-reported-as-safe'])(
  'at least three of the seeds that CI runs find %s',
  async (planted) => {
    const { failed } = await runSwarm({
      ...common,
      from: 1,
      seeds: seedsPerChange,
      kinds: kindsOf(everyFocus),
      planted,
      stopAtFirst: false,
      isEnough: (tally) => tally.failed.length >= 3,
    });
    expect(failed.map(({ invariant }) => invariant)).toEqual([earlyPromise, earlyPromise, earlyPromise]);
  },
);

it('a bug that is not known, or whose file has changed, is not planted and not forgotten either', async () => {
  const swarm = runSwarm({ ...common, seeds: 1, stopAtFirst: true, planted: 'no such bug' });
  await expect(swarm).rejects.toThrow("there is no bug 'no such bug'");
});
