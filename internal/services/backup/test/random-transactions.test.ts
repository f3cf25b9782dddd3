import { committedBatchOf, encodeEmptyBatch, stampBatch, transactionsTopicName } from '@streambus/kafka';
import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { metadataOf } from './simulated-metadata.ts';
import { type ClockChanges, coordinator, type Draw, type Entry, TransactionHistory } from './transaction-history.ts';
import { startMs, WrittenBackup } from './written-backup.ts';

const seeds = seedRange(6, 250);
const coordinatorId = '00000000-0000-4000-8000-000000000002';

const gap = (): Uint8Array => encodeEmptyBatch({ firstOffset: 0, lastOffset: 0, partitionLeaderEpoch: 0 });

function compact(entries: readonly Entry[], endOffset: number, isCoordinator: boolean): readonly Uint8Array[] {
  const isEnded = ({ producerId }: Entry, offset: number): boolean =>
    entries.slice(offset + 1, endOffset).some((later) => later.producerId === producerId && !later.transaction);
  return entries.map((entry, offset) => {
    if (!isEnded(entry, offset)) return entry.batch;
    if (isCoordinator || entry.transaction?.committed === false) return gap();
    return entry.transaction ? committedBatchOf(entry.batch) : entry.batch;
  });
}

/** Uploads each log until another time. @returns also the records that were not deleted, whether saved or not */
async function upload(history: TransactionHistory, draw: Draw, removes: boolean) {
  const backup = new WrittenBackup();
  const topics = [...metadataOf().topics.values()].flatMap((topic) => [
    { ...topic, name: transactionsTopicName, topicId: coordinatorId, partitions: topic.partitions.slice(0, 1) },
    { ...topic, configs: new Map([['cleanup.policy', 'compact,delete']]) },
  ]);
  await backup.metadata(0, 5, { topics });
  const records = [];
  const unmarked = [];
  for (const [log, entries] of history.logs.entries()) {
    const passMs = 5000 + draw(draw(2) === 0 ? 100 : 5000);
    const readMs = passMs + draw(200);
    const saved = entries.filter(({ atMs }) => atMs <= readMs);
    unmarked.push(...entries.slice(saved.length).flatMap(({ ended }) => (ended?.committed ? ended : [])));
    const someOffset = (): number => (removes && draw(3) === 0 ? Math.min(draw(saved.length + 5), saved.length) : 0);
    const startOffset = log === coordinator ? 0 : Math.max(0, someOffset() - 1);
    const batches = compact(saved, someOffset(), log === coordinator);
    for (const [offset, batch] of batches.entries()) stampBatch(batch, 0, offset, 0);
    const key = log === coordinator ? `${coordinatorId}/0` : log;
    const written = { [key]: { batches: batches.slice(startOffset), startOffset } };
    const savedMs = history.clock(log, passMs) - startMs;
    // The names of a broker's objects never go back.
    await backup.recent(savedMs, written, { brokerId: log + 1, nameMs: Math.max(savedMs, 0) });
    records.push(
      ...entries.flatMap(({ transaction }, offset) =>
        transaction && offset >= startOffset ? { transaction, log, offset } : [],
      ),
    );
  }
  return { backup, records, unmarked };
}

/** Whether a warning lists an offset, or counts it among those after its list. */
function covers(warning: string, offset: number): boolean {
  const [, listed = '', last] = /offsets ([\d, ]+?)(?: and \d+ more up to (\d+))?$/.exec(warning) ?? [];
  const offsets = listed.split(', ').map(Number);
  return offsets.includes(offset) || (offset > Math.max(...offsets) && offset <= Number(last));
}

/** @returns the faults of a restore, and its warnings about atomicity */
async function check(seed: number, isUpgraded: readonly boolean[], removes: boolean, clockChanges: ClockChanges = 0) {
  const random = createSeededRandom(seed);
  const draw: Draw = (below) => random.below(below);
  const history = new TransactionHistory(draw, isUpgraded, clockChanges);
  const { backup, records, unmarked } = await upload(history, draw, removes);
  const { logs, problems, transactionsMs, abortedTransactions, doubtfulTransactions, unsaved } = await backup.restore();
  const warnings = problems.filter((problem) => problem.includes('may not be atomic'));
  const faults = logs.some(({ openTransactions }) => openTransactions > 0) ? ['a transaction is open'] : [];
  for (const [transaction, own] of Map.groupBy(records, (record) => record.transaction)) {
    const { value, producerId, committed, decidedMs } = transaction;
    const visible = own.filter(({ log, offset }) => logs[log]?.committed[offset] === value).length;
    // A warning has the offset of a record or of the marker.
    const isNamed = own.some(({ log, offset }) => {
      // Beside a broker whose clock is far ahead, all others are reported as outdated.
      if (unsaved.some(({ topic, partition }) => topic === 't' && partition === log)) return true;
      const marker = history.logs[log]?.findIndex(
        (one, at) => at > offset && one.producerId === producerId && !one.transaction,
      );
      return doubtfulTransactions.some(
        (doubt) =>
          doubt.topic === 't' &&
          doubt.partition === log &&
          [offset, marker].includes(doubt.offset) &&
          warnings.some((warning) => warning.startsWith(`t-${log}:`) && covers(warning, doubt.offset)),
      );
    });
    const isListed = own.some(({ log, offset }) =>
      abortedTransactions.some(({ partition, fromOffset }) => partition === log && fromOffset === offset),
    );
    const name = `the transaction of producer ${producerId} at ${decidedMs - transactionsMs} ms`;
    if (visible > 0 && !committed) faults.push(`${name} is visible without a commit`);
    if (visible === own.length || isNamed) continue;
    if (visible > 0) faults.push(`${name} is restored in part`);
    // Storing a decision takes up to 3 s here.
    else if (committed && decidedMs < transactionsMs - 3000 && !isListed) faults.push(`${name} is lost`);
  }
  return { faults, warnings, lacksMarker: unmarked.some(({ decidedMs }) => decidedMs <= transactionsMs) };
}

async function faultsOfSeeds(run: (seed: number) => ReturnType<typeof check>): Promise<string[]> {
  const found: string[] = [];
  for (const seed of seeds) {
    const { faults } = await run(seed);
    found.push(...faults.map((fault) => `TEST_SEED=${seed}: ${fault}`));
  }
  return found;
}

const versions = [
  { markers: 'this version', isUpgraded: [true, true, true] },
  { markers: 'earlier versions', isUpgraded: [false, false, false] },
  { markers: 'both', isUpgraded: [true, false, true] },
];

it.each(versions)(
  'restores a transaction whole or not at all, or names it, with markers of $markers',
  async ({ isUpgraded }) => {
    expect(await faultsOfSeeds((seed) => check(seed, isUpgraded, true))).toEqual([]);
  },
);

it.each(versions)("does so when the coordinator's clock changes, with markers of $markers", async ({ isUpgraded }) => {
  expect(await faultsOfSeeds((seed) => check(seed, isUpgraded, seed % 2 === 0, 1 + (seed % 3)))).toEqual([]);
});

it.each(versions)('does so when that clock goes back for a while, with markers of $markers', async ({ isUpgraded }) => {
  expect(await faultsOfSeeds((seed) => check(seed, isUpgraded, seed % 2 === 0, 'back'))).toEqual([]);
});

it('names the last offset of more transactions in doubt than a warning lists', async () => {
  const { faults, warnings } = await check(273_867_498, [true, false, true], true, 1);
  expect(warnings).toContainEqual(expect.stringMatching(/, 73 and 1 more up to 75$/));
  expect(faults).toEqual([]);
});

it('needs no warning if all markers of the kept transactions are saved', async () => {
  for (const seed of seeds) {
    const { faults, warnings, lacksMarker } = await check(seed, [true, true, true], false);
    expect([...faults, ...(lacksMarker ? [] : warnings)], `TEST_SEED=${seed}`).toEqual([]);
  }
});
