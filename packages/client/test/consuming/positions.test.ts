import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { type Assign, type Codec, text, topic } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { createSkippingClock, forever, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const ignore = (): void => {};

it('retries the other partitions of a batch whose handler returns because one was lost', async () => {
  const clock = createSkippingClock();
  const [name, cluster] = [await real.topic(2), real.connect({}, { clock })];
  for (const partition of [0, 1]) await cluster.send(name, { value: 'coffee', partition });
  const options = { group: unique('g'), rebalanceTimeoutMs: 20_000 };
  const started = Promise.withResolvers<void>();
  const processed: number[] = [];
  cluster.runBatches(name, { ...options, maxRecords: 2, maxWaitMs: 3_600_000 }, async (records, { signal }) => {
    if (records.length === 2) {
      started.resolve();
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
    } else for (const { partition } of records) processed.push(partition);
  });
  await started.promise;
  cluster.run(name, options, ({ partition }) => processed.push(partition));
  await expect.poll(clock.skipping(2000, () => processed.toSorted())).toEqual([0, 1]);
});

it('keeps reporting the lag of an idle partition after a seek', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.sendAll(name, numbered(2));
  const consumer = cluster.run(name, { group: unique('g') }, ignore);
  await expect.poll(() => consumer.status().lag).toBe(0);
  consumer.seek({ topic: name, partition: 0 }, 2);
  expect(consumer.status().lag).toBe(0);
});

it('aborts a transaction that catches the failure of process', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(2));
  const result = cluster.transaction(group, async ({ process }) => {
    await process(name, { group }, () => Promise.reject(new Error('no stamps'))).catch(ignore);
    await process(name, { group }, ignore);
  });
  await expect(result).rejects.toThrow('no stamps');
  expect(await cluster.transaction(group, ({ process }) => process(name, { group }, ignore))).toBe(2);
});

it('gives no record to a call of process whose transaction has ended', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  const assigned = Promise.withResolvers<void>();
  const { late } = await cluster.transaction(group, async ({ process }) => {
    const late = process(name, { group, onAssigned: () => assigned.resolve() }, ignore);
    await assigned.promise;
    return { late };
  });
  await cluster.send(name, { value: 'coffee' });
  expect(await late).toBe(0);
  expect(await cluster.transaction(group, ({ process }) => process(name, { group }, ignore))).toBe(1);
});

it('aborts a transaction that returns while process is at a record', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const [started, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const result = cluster.transaction(group, ({ process }) => {
    process(name, { group }, () => {
      started.resolve();
      return done.promise;
    }).catch(ignore);
    return started.promise;
  });
  await expect(result).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  done.resolve();
  expect(await cluster.transaction(group, ({ process }) => process(name, { group }, ignore))).toBe(1);
});

it('does not repeat a transaction whose offsets the group refuses', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.run(name, { group }, ignore).ready;
  let calls = 0;
  const result = cluster.transaction(group, async ({ commitOffsets }) => {
    if (++calls > 1) return;
    await commitOffsets({ groupId: group, memberId: 'gone', generation: 1 }, [
      { topic: name, partition: 0, offset: 0 },
    ]);
  });
  await expect(result).rejects.toMatchObject({ name: 'ClientError' });
});

it('loads a table whose topic is recreated meanwhile', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  // These need several fetches.
  for (let count = 0; count < 8; count++) await cluster.send(name, { key: 'tea', value: 'x'.repeat(900_000) });
  const [started, recreated] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const value: Codec<string> = {
    ...text,
    async decode() {
      started.resolve();
      await recreated.promise;
      return 'old';
    },
  };
  const table = cluster.table(topic(name, { key: text, value }), { maxAheadBytes: 1024 * 1024 });
  await started.promise;
  await cluster.admin.deleteTopic(name);
  await cluster.admin.createTopic(name, { partitions: 1 });
  recreated.resolve();
  expect((await table).size).toBe(0);
});

it('notices new partitions as a static classic leader that has restarted', async () => {
  const clock = createSkippingClock();
  const assign: Assign = (members, partitions) => new Map(members.map(({ id }) => [id, partitions]));
  const [name, cluster] = [await real.topic(), real.connect({}, { clock })];
  const options = { group: unique('g'), instanceId: 'pod-1', assign };
  const first = cluster.run(name, options, ignore);
  await first.ready;
  await first.close();
  const second = cluster.run(name, options, ignore);
  await second.ready;
  await cluster.admin.growTopic(name, 2);
  await expect.poll(clock.skipping(3000, () => second.status().partitions.length)).toBe(2);
});

it('reports a handler that still runs on a partition that was lost during close', async () => {
  const clock = createSkippingClock();
  const [name, cluster] = [await real.topic(2), real.connect({}, { clock })];
  for (const partition of [0, 1]) await cluster.send(name, { value: 'coffee', partition });
  const options = { group: unique('g'), rebalanceTimeoutMs: 20_000 };
  const signals: AbortSignal[] = [];
  const done = Promise.withResolvers<void>();
  const first = cluster.run(name, { ...options, concurrency: 2 }, async (_, { signal }) => {
    signals.push(signal);
    await done.promise;
    if (signal.aborted) await forever();
  });
  await expect.poll(() => signals.length).toBe(2);
  const closed = first.close({ timeoutMs: Infinity });
  cluster.run(name, options, ignore);
  await expect.poll(clock.skipping(2000, () => signals.some(({ aborted }) => aborted))).toBe(true);
  done.resolve();
  await expect(closed).rejects.toMatchObject({ abandoned: { unfinished: [{ topic: name }] } });
});

it("with from: 'end', reads a topic that a pattern first matches in a restart from its beginning", async () => {
  const [prefix, group, cluster] = [unique('audit'), unique('g'), real.connect()];
  const early = [await real.topic(2, {}, prefix), await real.topic(1, {}, prefix)];
  for (const name of early) await cluster.send(name, { value: 'old' });
  const seen: string[] = [];
  const start = () =>
    cluster.run(new RegExp(`^${prefix}`), { group, from: 'end' }, ({ value }) => seen.push(`${value}`));
  const first = start();
  await first.ready;
  await first.close();
  const late = await real.topic(1, {}, prefix);
  await cluster.send(late, { value: 'while stopped' });
  await start().ready;
  await cluster.send(late, { value: 'after the restart' });
  await expect.poll(() => seen.at(-1)).toBe('after the restart');
  expect(seen).toEqual(['while stopped', 'after the restart']);
});

it('notices a truncation below an offset that a transaction has committed', async () => {
  const [name, group, first] = [await real.topic(), unique('g'), real.connect()];
  await first.send(name, { value: 'coffee' });
  await first.transaction(group, ({ process }) => process(name, { group }, ignore));
  await first.close();
  // A broker without the record has become the leader.
  const { dial } = new Interceptor()
    .on(apis.metadata, (response) => ({
      ...response,
      topics: response.topics.map((each) => ({
        ...each,
        partitions: each.partitions.map((one) => ({ ...one, leaderEpoch: one.leaderEpoch + 1 })),
      })),
    }))
    .on(apis.offsetForLeaderEpoch, (response) => ({
      ...response,
      topics: [{ topic: name, partitions: [{ partition: 0, errorCode: 0, leaderEpoch: 0, endOffset: 0 }] }],
    }));
  const missing: unknown[] = [];
  real.connect({}, { dial }).run(name, { group, onMissing: (part) => void missing.push(part) }, ignore);
  await expect.poll(() => missing).toMatchObject([{ reason: 'replaced', from: 0, to: 1 }]);
});

it("with from: 'end', a seek in onAssigned leaves the other partitions at their end", async () => {
  const [name, group, cluster] = [await real.topic(2), unique('g'), real.connect()];
  for (const partition of [0, 1]) await cluster.send(name, { value: `old ${partition}`, partition });
  const received: string[] = [];
  const onAssigned = (): void => consumer.seek({ topic: name, partition: 0 }, 0);
  const consumer = cluster.run(name, { group, from: 'end', onAssigned }, ({ value }) => received.push(String(value)));
  await consumer.ready;
  await cluster.send(name, { value: 'new', partition: 1 });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 1, 1: 2 });
  await consumer.close();
  expect(received.toSorted()).toEqual(['new', 'old 0']);
});
