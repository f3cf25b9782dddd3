import { apis } from '@streambus/kafka';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { type Assign, json, type TopicPartition, text, topic } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import {
  collectWarnings,
  createSkippingClock,
  forever,
  numbered,
  unique,
  useRealCluster,
} from '../support/real-cluster.ts';

const real = useRealCluster();
const ignore = (): void => {};

/** A custom assignor selects the classic protocol. */
const assign: Assign = (members, partitions) =>
  new Map(
    members.map(({ id }, index) => [id, partitions.filter(({ partition }) => partition % members.length === index)]),
  );

describe.each([
  ['default', {}],
  ['classic', { assign }],
])('with the %s protocol', (_, protocol) => {
  it('has one member for all consumers of a group, which end independently', async () => {
    const [orders, refunds, cluster] = [await real.topic(2), await real.topic(), real.connect()];
    const options = { ...protocol, group: unique('g'), instanceId: 'pod-1' };
    const seen: string[] = [];
    const start = (name: string) => cluster.run(name, options, ({ value }) => seen.push(String(value)));
    const first = start(orders);
    await first.ready;
    const [second, third] = [start(refunds), start(orders)];
    const counts = () => [first, second, third].map((consumer) => consumer.status().partitions.length);
    await expect.poll(counts).toEqual([1, 1, 1]);
    expect((await cluster.admin.group(options.group)).members).toHaveLength(1);
    await first.close();
    await expect.poll(counts).toEqual([0, 1, 2]);
    for (const partition of [0, 1]) await cluster.send(orders, { value: `order ${partition}`, partition });
    await cluster.send(refunds, { value: 'refund' });
    await expect.poll(() => seen.toSorted()).toEqual(['order 0', 'order 1', 'refund']);
  });

  it('follows the topics of a pattern as they come and go, except its dead letters', async () => {
    const clock = createSkippingClock();
    const prefix = unique('audit');
    const [named, early, dead] = [await real.topic(), await real.topic(1, {}, prefix), await real.topic(1, {}, prefix)];
    const cluster = real.connect({}, { clock });
    const seen: unknown[] = [];
    const topics = [topic(named, { value: json<{ item: string }>() }), new RegExp(`^${prefix}`, 'g')];
    const consumer = cluster.run(topics, { ...protocol, group: unique('g'), deadLetterTopic: dead }, ({ value }) => {
      expectTypeOf(value).toEqualTypeOf<{ item: string } | Buffer | null>();
      seen.push(Buffer.isBuffer(value) ? String(value) : value);
    });
    await cluster.send(named, { value: '{"item":"tea"}' });
    await expect.poll(() => seen).toEqual([{ item: 'tea' }]);
    const late = await real.topic(1, {}, prefix);
    await real.connect().send(late, { value: 'late' });
    await cluster.admin.deleteTopic(early);
    const assigned = (): string[] => {
      clock.skip(1000);
      return consumer
        .status()
        .partitions.map((each) => each.topic)
        .sort();
    };
    await expect.poll(assigned).toEqual([late, named].sort());
    await expect.poll(() => seen).toEqual([{ item: 'tea' }, 'late']);
  });
});

it('as the classic leader, notices new partitions of any topic of the group', async () => {
  const clock = createSkippingClock();
  const [orders, refunds, group] = [await real.topic(3), await real.topic(), unique('g')];
  const leader = real.connect({}, { clock });
  await leader.run(orders, { group, assign }, ignore).ready;
  const other = real.connect().run(refunds, { group, assign }, ignore);
  const count = (): number => {
    clock.skip(3000);
    return other.status().partitions.length;
  };
  await expect.poll(count).toBe(1);
  await leader.admin.growTopic(refunds, 2);
  await expect.poll(count).toBe(2);
});

it('as the classic leader, ignores a missing topic of another member', async () => {
  const [orders, refunds, group] = [await real.topic(), await real.topic(), unique('g')];
  const clock = createSkippingClock();
  const lagging = new Interceptor();
  const [leader, other] = [real.connect({}, { clock }), real.connect({}, { dial: lagging.dial })];
  const done = Promise.withResolvers<void>();
  const consumer = leader.run(orders, { group, assign }, () => done.resolve());
  await consumer.ready;
  await other.send(refunds, { value: 'refund' });
  // The other client does not learn of the deletion.
  lagging.on(apis.metadata, (response) => ({ ...response, topics: [] }));
  await real.connect().admin.deleteTopic(refunds);
  const joined = other.run(refunds, { group, assign }, ignore);
  await expect.poll(clock.skipping(1000, () => joined.status().state)).toBe('running');
  await leader.send(orders, { value: 'coffee' });
  await Promise.race([done.promise, consumer]);
  expect(consumer.status().state).toBe('running');
});

it('reports its state and lag, pauses, resumes and seeks', async () => {
  const [name, group, cluster] = [await real.topic(2), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(5, { key: 'a', partition: 0 }));
  const [zero, one] = [
    { topic: name, partition: 0 },
    { topic: name, partition: 1 },
  ];
  const seen: string[] = [];
  const consumer = cluster.run(topic(name, { value: text }), { group, concurrency: 3 }, ({ value }) => {
    if (seen.push(value) === 2) consumer.pause([zero]);
  });
  expect(consumer.status()).toEqual({
    state: 'joining',
    partitions: [],
    lag: undefined,
    lastError: undefined,
    problem: undefined,
    isHealthy: false,
  });
  await expect.poll(() => seen).toEqual(['0', '1']);
  await cluster.send(name, { value: 'other', partition: 1 });
  await expect
    .poll(() => consumer.status())
    .toMatchObject({
      state: 'running',
      lag: 3,
      partitions: expect.arrayContaining([
        { ...zero, offset: 2, lag: 3, isPaused: true },
        { ...one, offset: 1, lag: 0, isPaused: false },
      ]),
    });
  expect(seen.splice(0)).toEqual(['0', '1', 'other']);
  seen.push('', '');
  consumer.resume();
  await expect.poll(() => seen.slice(2)).toEqual(['2', '3', '4']);
  consumer.pause();
  consumer.seek(zero, 3);
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 3, 1: 1 });
  consumer.resume([{ topic: name }]);
  await expect.poll(() => seen.slice(5)).toEqual(['3', '4']);
  consumer.seek(one, 'beginning');
  await expect.poll(() => seen.slice(7)).toEqual(['other']);
  expect(() => consumer.seek({ topic: name, partition: 2 }, 0)).toThrow('not assigned');
  expect(() => consumer.seek(zero, -1)).toThrow('the target of seek is -1');
  expect(() => consumer.pause([0] as never)).toThrow('the argument of pause is [ 0 ]');
});

it('knows where it starts when it is ready', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.send(name, { value: 'old' });
  const first = Promise.withResolvers<string>();
  await cluster.run(name, { group: unique('g'), from: 'end' }, ({ value }) => first.resolve(String(value))).ready;
  await cluster.send(name, { value: 'new' });
  expect(await first.promise).toBe('new');
});

it.each(['name', 'pattern'])(
  'is not ready before its group has a start, if partitions of a %s come late',
  async (kind) => {
    const [name, group, clock] = [await real.topic(), unique('g'), createSkippingClock()];
    const broker = new Interceptor().on(apis.consumerGroupHeartbeat, (response) => ({
      ...response,
      assignment: { topicPartitions: [] },
    }));
    const cluster = real.connect({}, { dial: broker.dial, clock });
    await cluster.send(name, { value: 'old' });
    const consumer = cluster.run(kind === 'name' ? name : new RegExp(name), { group, from: 'end' }, () => {});
    await expect.poll(clock.skipping(500, () => consumer.status().state)).toBe('running');
    expect(await real.committed(group, name)).toEqual({ 0: 1 });
  },
);

it.each(['run', 'runInTransactions'] as const)(
  '%s calls its hooks around the records, and can seek in onAssigned',
  async (method) => {
    const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
    await cluster.sendAll(name, numbered(10));
    const events: unknown[] = [];
    const options = {
      group,
      async onAssigned(partitions: readonly TopicPartition[]) {
        await real.values(name);
        for (const partition of partitions) consumer.seek(partition, 8);
        events.push(['assigned', partitions]);
      },
      onRevoked: (...parameters: unknown[]) => events.push(['revoked', ...parameters]),
    };
    const handler = ({ offset }: { offset: number }): unknown => events.push(offset);
    const consumer =
      method === 'run'
        ? cluster.run(name, options, handler)
        : cluster.runInTransactions(unique('id'), name, options, handler);
    await expect.poll(() => real.committed(group, name)).toEqual({ 0: 10 });
    await consumer.close();
    const partitions = [{ topic: name, partition: 0 }];
    expect(events).toEqual([['assigned', partitions], 8, 9, ['revoked', partitions, { isLost: false }]]);
  },
);

it('outlasts an onRevoked that hangs', async () => {
  const warnings = collectWarnings();
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const done = Promise.withResolvers<void>();
  cluster.run(name, { group: unique('g'), onRevoked: forever }, () => done.resolve());
  await done.promise;
  await expect(cluster.close({ timeoutMs: 500 })).rejects.toThrow('running handlers');
  expect(warnings).toEqual([expect.stringContaining('onRevoked failed: it did not finish')]);
});

it('aborts a handler that keeps a partition from moving', async () => {
  const clock = createSkippingClock();
  const [name, group, cluster] = [await real.topic(2), unique('g'), real.connect({}, { clock })];
  for (const partition of [0, 1]) await cluster.send(name, { value: 'coffee', partition });
  const signals: AbortSignal[] = [];
  const lost = Promise.withResolvers<unknown>();
  const options = { group, rebalanceTimeoutMs: 20_000 };
  cluster.run(
    name,
    { ...options, concurrency: 2, onRevoked: (_, context) => lost.resolve(context) },
    (_, { signal }) => {
      signals.push(signal);
      return new Promise((resolve) => signal.addEventListener('abort', resolve));
    },
  );
  await expect.poll(() => signals.length).toBe(2);
  let taken = 0;
  cluster.run(name, options, () => taken++);
  await expect.poll(clock.skipping(2000, () => taken)).toBe(1);
  expect([await lost.promise, signals.filter(({ aborted }) => aborted).length]).toEqual([{ isLost: true }, 1]);
  await cluster.close({ timeoutMs: 0 }).catch(ignore);
});
