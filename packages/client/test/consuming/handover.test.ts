import { apis, errorCodes } from '@streambus/kafka';
import { type LogFields, silentLogger } from '@streambus/runtime';
import { isFull } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { type Cluster, NonRetryableError, RetryAfter, type RunOptions } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const hourMs = 3_600_000;
const protocols = [
  ['KIP-848', {}],
  ['the classic protocol', { sessionTimeoutMs: 30_000 }],
] as const;

/** Every fifth record has the key `hot`, and the others have none. */
const skewed = (count: number) =>
  numbered(count).map((record, at) => ({ ...record, key: at % 5 === 0 ? 'hot' : null }));
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
const hotOf = (count: number): number[] => upTo(count).filter((at) => at % 5 === 0);

/** Finishes all records but those with the key `hot`. */
function runAhead(cluster: Cluster, topic: string, options: RunOptions) {
  const done: number[] = [];
  const consumer = cluster.run(topic, { concurrency: 4, ...options }, ({ key, value }) => {
    if (`${key}` === 'hot') throw new RetryAfter(hourMs);
    done.push(Number(`${value}`));
  });
  return { consumer, done };
}

/** Leaves a group at offset 0 of 50 records, of which only those with the key `hot` are unfinished. */
async function leaveRanges(options: Partial<RunOptions> = {}) {
  const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(topic, skewed(50));
  const { consumer, done } = runAhead(cluster, topic, { group, ...options });
  await expect.poll(() => done.length).toBe(40);
  await consumer.close();
  return { topic, group, cluster };
}

/** The values that a new member gets until it has committed the end. */
async function drain(topic: string, options: RunOptions, end: number): Promise<number[]> {
  const seen: number[] = [];
  const consumer = real.connect().run(topic, options, ({ value }) => seen.push(Number(`${value}`)));
  await expect.poll(() => real.committed(options.group, topic)).toEqual({ 0: end });
  await consumer.close();
  return seen;
}

it.each(protocols)('repeats no finished record after a close, with %s', async (_, options) => {
  const { topic, group } = await leaveRanges(options);
  expect(await real.committed(group, topic)).toEqual({ 0: 0 });
  expect(await drain(topic, { group, ...options }, 50)).toEqual(hotOf(50));
});

it('keeps the ranges through members that finish only some records, in batches and in a loop', async () => {
  const { topic, group, cluster } = await leaveRanges();
  const seen: number[] = [];
  for await (const { offset } of cluster.read(topic, { group })) if (seen.push(offset) === 3) break;
  const batches = cluster.runBatches(topic, { group, maxRecords: 3 }, (records) => {
    if (seen.length > 3) throw new RetryAfter(hourMs);
    seen.push(...records.map(({ offset }) => offset));
  });
  await expect.poll(() => seen).toEqual([0, 5, 10, 10, 15, 20]);
  await batches.close();
  expect(await drain(topic, { group }, 50)).toEqual(hotOf(50).slice(5));
});

it('repeats no finished part of a batch that was being bisected, and skips no other part', async () => {
  const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  for (const at of [0, 4, 8]) await cluster.sendAll(topic, numbered(12).slice(at, at + 4));
  const done: number[] = [];
  const stuck = Promise.withResolvers<void>();
  const options = { group, maxRecords: 12, maxWaitMs: hourMs, onError: () => {} };
  const consumer = cluster.runBatches(topic, options, (records) => {
    if (records.length === 12) throw new NonRetryableError('one of them is invalid');
    if (done.length === 0) return done.push(...records.map(({ offset }) => offset));
    stuck.resolve();
    throw new RetryAfter(hourMs);
  });
  await stuck.promise;
  await consumer.close();
  expect([done, await drain(topic, { group }, 12)]).toEqual([upTo(6), upTo(12).slice(6)]);
});

if (isFull()) {
  it('continues far beyond a stuck record, and hands over only that one', async () => {
    const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
    await cluster.sendAll(topic, [{ key: 'hot', value: '0' }, ...numbered(25_000).slice(1)]);
    const { consumer, done } = runAhead(cluster, topic, { group });
    await expect.poll(() => done.length).toBe(24_999);
    await consumer.close();
    expect(await drain(topic, { group }, 25_000)).toEqual([0]);
  });
}

it('stops taking records before their ranges would not fit', async () => {
  const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(topic, skewed(30_000));
  const { consumer, done } = runAhead(cluster, topic, { group });
  // Each waiting record costs 6 bits, so the limit is about 3,900 of them.
  await expect.poll(() => done.length).toBeGreaterThan(15_000);
  await consumer.close();
  expect(done.length).toBeLessThan(16_000);
  const all = [...done, ...(await drain(topic, { group }, 30_000))];
  expect(all.toSorted((one, other) => one - other)).toEqual(upTo(30_000));
});

it('reads everything again after a reset of the offsets, even to the committed offset', async () => {
  const { topic, group, cluster } = await leaveRanges();
  await cluster.admin.resetGroupOffsets(group, 'earliest');
  expect((await drain(topic, { group }, 50)).toSorted((one, other) => one - other)).toEqual(upTo(50));
});

it('reads everything again after a seek', async () => {
  const { topic, group, cluster } = await leaveRanges();
  const seen = new Set<number>();
  const onAssigned = (): void => consumer.seek({ topic, partition: 0 }, 0);
  const consumer = cluster.run(topic, { group, onAssigned }, ({ offset }) => seen.add(offset));
  await expect.poll(() => seen.size).toBe(50);
});

it('gives every record from the committed offset on to transactions', async () => {
  const { topic, group, cluster } = await leaveRanges();
  const seen: number[] = [];
  cluster.runInTransactions(unique('id'), topic, { group }, ({ offset }) => seen.push(offset));
  await expect.poll(() => seen).toEqual(upTo(50));
});

it.each(['OFFSET_METADATA_TOO_LARGE', 'INVALID_COMMIT_OFFSET_SIZE', 'COORDINATOR_NOT_AVAILABLE'] as const)(
  'commits without ranges if the coordinator refuses them with %s',
  async (error) => {
    const [topic, group] = [await real.topic(), unique('g')];
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (_: LogFields, message: string) => void warnings.push(message) };
    const interceptor = new Interceptor();
    const cluster = real.connect({}, { dial: interceptor.dial, logger });
    interceptor.on(apis.offsetCommit, (response) => {
      interceptor.off(apis.offsetCommit);
      const refuse = <Entry>(entry: Entry) => ({ ...entry, errorCode: errorCodes[error] });
      return {
        ...response,
        topics: response.topics.map((each) => ({ ...each, partitions: each.partitions.map(refuse) })),
      };
    });
    await cluster.sendAll(topic, skewed(50));
    const { consumer, done } = runAhead(cluster, topic, { group });
    await expect.poll(() => done.length).toBe(40);
    await consumer.close();
    expect(warnings).toEqual([expect.stringContaining('offset.metadata.max.bytes')]);
    expect((await drain(topic, { group }, 50)).toSorted((one, other) => one - other)).toEqual(upTo(50));
  },
);

it('commits the transaction marker after the last record, so that its expiry stops nothing', async () => {
  const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.transaction(unique('id'), (transaction) => transaction.send(topic, { value: 'last' }));
  await expect.poll(() => real.values(topic)).toEqual(['last']);
  const consumer = cluster.run(topic, { group }, (): Promise<void> => consumer.close());
  await consumer;
  expect(await real.committed(group, topic)).toEqual({ 0: 2 });
});

it('says how to continue after records have expired, and continues in both ways', async () => {
  const [topic, cluster] = [await real.topic(), real.connect()];
  const groups = [unique('g'), unique("Ann's g")] as const;
  await cluster.send(topic, { value: '0' });
  for (const group of groups) await drain(topic, { group }, 1);
  await cluster.sendAll(topic, numbered(3).slice(1));
  await cluster.admin.deleteRecords([{ topic, partition: 0, offset: 2 }]);
  for (const [group, word] of [
    [groups[0], groups[0]],
    [groups[1], `'Ann'\\''s g${groups[1].slice(-9)}'`],
  ] as const)
    await expect(cluster.run(topic, { group }, () => {})).rejects.toMatchObject({
      code: 'CLIENT_RECORDS_MISSING',
      message: expect.stringContaining(
        `set onMissing to skip them, or stop the members of the group and run: streambus groups reset ${word} ${topic}-0 --to-beginning`,
      ),
    });
  expect(await drain(topic, { group: groups[0], onMissing: () => {} }, 3)).toEqual([2]);
  await cluster.admin.resetGroupOffsets(groups[1], 'earliest');
  expect(await drain(topic, { group: groups[1] }, 3)).toEqual([2]);
});

it('logs the failure of a handler that has no onError, besides the process warning', async () => {
  const warnings = collectWarnings();
  const [topic, group] = [await real.topic(), unique('g')];
  const logged = Promise.withResolvers<LogFields>();
  const cluster = real.connect({}, { logger: { ...silentLogger, error: (fields) => logged.resolve(fields) } });
  await cluster.send(topic, { value: 'coffee' });
  const err = new NonRetryableError('no beans');
  cluster.run(topic, { group }, () => Promise.reject(err));
  expect(await logged.promise).toEqual({ group, topic, partition: 0, offset: 0, err });
  expect(warnings).toEqual([expect.stringContaining('no beans')]);
});

it('reports the lag of a paused consumer', async () => {
  const [topic, cluster] = [await real.topic(), real.connect()];
  const consumer = cluster.run(topic, { group: unique('g') }, () => {});
  await expect.poll(() => consumer.status().lag).toBe(0);
  consumer.pause();
  // The fetch that was in flight at the pause can report only the first of them.
  for (const lag of [25, 50]) {
    await cluster.sendAll(topic, numbered(25));
    await expect.poll(() => consumer.status().lag).toBe(lag);
  }
});
