import { apis, errorCodes } from '@streambus/kafka';
import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { NonRetryableError } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const seeds = seedRange(20);

const real = useRealCluster();

type Target = number | 'beginning' | 'end' | Date;
type Seek = (target: Target) => void;

interface Scenario {
  /** Runs at the start of the handler. `visit` counts the calls for this offset, from 1. */
  handle(offset: number, visit: number, seek: Seek): unknown;
  onError?(offset: number, seek: Seek): unknown;
}

/** Processes `count` records, each with its offset in seconds as timestamp. @returns the committed results */
async function run(count: number, { handle, onError }: Scenario, broker = new Interceptor()): Promise<number[]> {
  // Retention would delete records with timestamps of 1970 at its next check.
  const [name, results, group] = [await real.topic(1, { 'retention.ms': -1 }), await real.topic(), unique('g')];
  const cluster = real.connect({}, { dial: broker.dial });
  await cluster.sendAll(
    name,
    Array.from({ length: count }, (_, offset) => ({ value: `${offset}`, timestamp: offset * 1000 })),
  );
  const visits = new Map<number, number>();
  const seek: Seek = (target) => consumer.seek({ topic: name, partition: 0 }, target);
  const options = {
    group,
    retryDelayMs: 1,
    onError: (_: unknown, record?: { offset: number }) => void (record && onError?.(record.offset, seek)),
  };
  const consumer = cluster.runInTransactions(unique('id'), name, options, async ({ value, offset }, transaction) => {
    if (offset >= count) return;
    const visit = (visits.get(offset) ?? 0) + 1;
    visits.set(offset, visit);
    await handle(offset, visit, seek);
    // Awaiting it would let a slow broker end the transaction after fewer records.
    void transaction.send(results, { value });
  });
  // A seek to the end is committed only with a later record.
  await expect
    .poll(async () => {
      if (consumer.status().partitions[0]?.offset === count) await cluster.send(name, { value: 'last' });
      return (await real.committed(group, name))[0];
    })
    .toBeGreaterThan(count);
  await consumer.close();
  await cluster.send(results, { value: 'end' });
  await expect.poll(() => real.values(results)).toContain('end');
  return (await real.values(results)).slice(0, -1).map(Number);
}

function failIf(condition: boolean): void {
  if (condition) throw new Error('invalid');
}

const all = [0, 1, 2, 3, 4, 5, 6];
const targets = [
  { target: 3, expected: all },
  { target: 5, expected: [0, 1, 2, 5, 6] },
  { target: 'end', expected: [0, 1, 2] },
  { target: new Date(5000), expected: [0, 1, 2, 5, 6] },
  { target: 1, expected: all },
  { target: new Date(1000), expected: all },
  { target: 'beginning', expected: all },
] as const;

it.each(targets)('keeps aborted records if onError seeks to $target', async ({ target, expected }) => {
  const results = await run(7, {
    handle: (offset, visit) => failIf(offset === 3 && visit === 1),
    onError: (_, seek) => seek(target),
  });
  expect(results).toEqual(expected);
});

it.each(targets)('keeps aborted records if a handler seeks to $target and throws', async ({ target, expected }) => {
  const results = await run(7, {
    handle(offset, visit, seek) {
      if (offset !== 3 || visit > 1) return;
      seek(target);
      failIf(true);
    },
  });
  expect(results).toEqual(expected);
});

it('keeps aborted records if a seek is made during the abort', async () => {
  const results = await run(7, {
    handle(offset, _, seek) {
      if (offset === 3) setImmediate(() => seek(4));
      failIf(offset === 3);
    },
  });
  expect(results).toEqual([0, 1, 2, 4, 5, 6]);
});

it('keeps aborted records if an async onError seeks during the retry', async () => {
  const [retried, sought] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const results = await run(7, {
    async handle(offset, visit) {
      if (offset === 3 && visit > 1) {
        retried.resolve();
        await sought.promise;
      }
      failIf(offset === 3);
    },
    async onError(offset, seek) {
      await retried.promise;
      seek(offset + 1);
      sought.resolve();
    },
  });
  expect(results).toEqual([0, 1, 2, 4, 5, 6]);
});

it.each([
  { outcome: 'retries an aborted record that fails once', isPermanent: false, expected: [0, 1, 2, 4, 5, 6] },
  { outcome: 'can skip an aborted record that keeps failing', isPermanent: true, expected: [0, 2, 4, 5, 6] },
])('$outcome while a seek waits for it', async ({ isPermanent, expected }) => {
  const results = await run(7, {
    handle: (offset, visit) => failIf(offset === 3 || (offset === 1 && (isPermanent ? visit > 1 : visit === 2))),
    onError: (offset, seek) => (offset === 3 || isPermanent) && seek(offset + 1),
  });
  expect(results).toEqual(expected);
});

it('does not repeat the records before a seek if their commit succeeded with an unknown outcome', async () => {
  let responses = 0;
  const broker = new Interceptor().on(apis.endTxn, (response) => {
    if (++responses === 1) return 'drop';
    return responses === 2 ? { ...response, errorCode: errorCodes.INVALID_TXN_STATE } : response;
  });
  const results = await run(7, { handle: (offset, _, seek) => offset === 2 && seek(7) }, broker);
  expect(results).toEqual([0, 1, 2]);
});

it('repeats from the target of a backward seek in a transaction that commits', async () => {
  const results = await run(5, { handle: (offset, visit, seek) => offset === 3 && visit === 1 && seek(2) });
  expect(results).toEqual([0, 1, 2, 3, 2, 3, 4]);
});

it('keeps aborted records if onError seeks while the end of another topic is unknown', async () => {
  const [name, added, results, group] = [await real.topic(), await real.topic(), await real.topic(), unique('g')];
  const broker = new Interceptor().on(apis.listOffsets, (response) => ({
    ...response,
    topics: response.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((partition) =>
        topic.name === added ? { ...partition, errorCode: errorCodes.LEADER_NOT_AVAILABLE } : partition,
      ),
    })),
  }));
  const cluster = real.connect({}, { dial: broker.dial });
  const first = cluster.run(name, { group, from: 'end' }, () => {});
  await first.ready;
  await first.close();
  await cluster.sendAll(name, numbered(7));
  const consumer = cluster.runInTransactions(
    unique('id'),
    [name, added],
    { group, from: 'end', retryDelayMs: 1, onError: (_, record) => record && consumer.seek(record, record.offset + 1) },
    ({ value, offset }, transaction) => {
      failIf(offset === 3);
      void transaction.send(results, { value });
    },
  );
  await expect.poll(() => real.values(results)).toContain('6');
  expect(await real.values(results)).toEqual(['0', '1', '2', '4', '5', '6']);
});

it.each(['handler', 'onError'])('calls the handler on a seek back to a record that %s has skipped', async (caller) => {
  const [name, results, group] = [await real.topic(), await real.topic(), unique('g')];
  const cluster = real.connect();
  await cluster.sendAll(name, numbered(3));
  const seek: Seek = (target) => consumer.seek({ topic: name, partition: 0 }, target);
  const attempts: number[] = [];
  const consumer = cluster.runInTransactions(
    unique('id'),
    name,
    { group, onError: () => void (caller === 'onError' && seek(2)) },
    ({ value, offset }, transaction, { attempt }) => {
      if (offset === 1 && attempts.push(attempt) === 1) {
        if (caller === 'handler') seek(2);
        throw new NonRetryableError('invalid');
      }
      void transaction.send(results, { value });
    },
  );
  await expect.poll(() => real.values(results)).toEqual(['0', '2']);
  seek(1);
  await expect.poll(() => real.values(results)).toEqual(['0', '2', '1', '2']);
  expect(attempts).toEqual([1, 1]);
});

it.each([
  { outcome: 'retries', skips: false, expected: ['0', '1', '2', '4'] },
  { outcome: 'lets onError skip', skips: true, expected: ['0', '2', '3', '4'] },
])('$outcome a record whose unawaited send fails before a later seek', async ({ skips, expected }) => {
  const [name, results, group] = [await real.topic(), await real.topic(), unique('g')];
  const cluster = real.connect();
  await cluster.sendAll(name, numbered(5));
  const seek: Seek = (target) => consumer.seek({ topic: name, partition: 0 }, target);
  let hasFailed = false;
  const onError = (): void => {
    hasFailed = true;
    if (skips) seek(2);
  };
  const consumer = cluster.runInTransactions(
    unique('id'),
    name,
    { group, retryDelayMs: 1, onError },
    ({ value, offset }, transaction) => {
      if (offset === 2 && !(skips && hasFailed)) seek(4);
      void transaction.send(results, { value: offset === 1 && !hasFailed ? 'x'.repeat(2_000_000) : value });
    },
  );
  await expect.poll(() => real.values(results)).toContain('4');
  expect(await real.values(results)).toEqual(expected);
});

it.each(['handler', 'onError'])('counts the attempts of a record if %s seeks back to its time', async (caller) => {
  const [name, deadLetterTopic, group] = [await real.topic(), await real.topic(), unique('g')];
  const cluster = real.connect();
  const { timestamp } = await cluster.send(name, { value: 'invalid' });
  const seek = (): void => consumer.seek({ topic: name, partition: 0 }, new Date(timestamp));
  const attempts: number[] = [];
  const consumer = cluster.runInTransactions(
    unique('id'),
    name,
    { group, deadLetterTopic, maxAttempts: 3, retryDelayMs: 1, onError: () => void (caller === 'onError' && seek()) },
    (_, __, { attempt }) => {
      attempts.push(attempt);
      if (caller === 'handler') seek();
      failIf(true);
    },
  );
  await expect.poll(() => attempts.length).toBeGreaterThanOrEqual(3);
  expect(attempts).toEqual([1, 2, 3]);
  await expect.poll(() => real.values(deadLetterTopic)).toEqual(['invalid']);
});

it.each(seeds)('writes each finished record under random seeks and failures (TEST_SEED=%i)', async (seed) => {
  const [random, count] = [createSeededRandom(seed), 30];
  const below = (limit: number): number => random.below(limit);
  const finished = new Set<number>();
  /** How often each record may be written: once, and once more for each seek back to it. */
  const allowed = new Map<number, number>();
  let [position, faults] = [0, 8];
  const seekRandomly = (seek: Seek): void => {
    const target = Math.min(Math.max(position + below(9) - 3, 0), count - 1);
    for (const offset of finished) if (offset >= target) allowed.set(offset, (allowed.get(offset) ?? 1) + 1);
    if (position >= target && !finished.has(position)) allowed.set(position, (allowed.get(position) ?? 1) + 1);
    // A seek to the offset after a failed record gives that record up, even if it had finished before.
    seek(below(2) === 0 && !finished.has(target - 1) ? target : new Date(target * 1000));
  };
  const results = await run(count, {
    handle(offset, _, seek) {
      position = offset;
      // No fault at the last record, so that its commit ends the run.
      if (offset < count - 1 && faults > 0 && below(3) === 0) {
        faults--;
        const kind = below(4);
        if (kind < 2) seekRandomly(seek);
        if (kind === 2) setImmediate(() => seekRandomly(seek));
        failIf(kind > 0);
      }
      finished.add(offset);
    },
    onError: (_, seek) => below(2) === 0 && seekRandomly(seek),
  });
  expect(new Set(results)).toEqual(finished);
  const timesWritten = (offset: number): number => results.filter((result) => result === offset).length;
  expect([...finished].filter((offset) => timesWritten(offset) > (allowed.get(offset) ?? 1))).toEqual([]);
});
