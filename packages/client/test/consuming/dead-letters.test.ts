import { createHash } from 'node:crypto';
import { apis } from '@streambus/kafka';
import { isFull } from '@streambus/runtime/seeds';
import { assert, expect, it } from 'vitest';
import {
  type Cluster,
  type DeadLetterFilter,
  dismissDeadLetters,
  json,
  listDeadLetters,
  NonRetryableError,
  type OutgoingRecord,
  RetryAfter,
  replayDeadLetters,
  topic,
} from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, isExternal, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

/** Sends the records to a new topic, and lets a group give up on each. */
async function fail(records: readonly OutgoingRecord[], config = {}, deadConfig = {}) {
  const [source, dead] = [await real.topic(3, config), await real.topic(1, deadConfig, 'dead')];
  const cluster = real.connect();
  await cluster.sendAll(source, records);
  const group = unique('billing');
  const consumer = cluster.run(source, { group, deadLetterTopic: dead, concurrency: 50, onError() {} }, ({ key }) => {
    throw new NonRetryableError(`cannot bill ${key}`);
  });
  await expect.poll(() => consumer.status().lag).toBe(0);
  await consumer.close();
  expect(await real.values(dead)).toHaveLength(records.length);
  return { cluster, source, dead, group };
}

const all = (cluster: Cluster, name: string) => Array.fromAsync(cluster.read(name, { until: 'end' }));
async function first(cluster: Cluster, name: string) {
  const [record] = await all(cluster, name);
  assert(record, `${name} is empty`);
  return record;
}
const keys = async (cluster: Cluster, dead: string, filter?: DeadLetterFilter) =>
  (await Array.fromAsync(listDeadLetters(cluster, dead, filter))).map(({ record }) => String(record.key)).sort();
const orders = ['ann', 'bob', 'cyd'].map((key, index) => ({ key, value: JSON.stringify({ total: index }) }));

it('lists dead letters with their origin, and decodes them for the filter', async () => {
  const { cluster, source, dead, group } = await fail(orders.map((order) => ({ ...order, partition: 2 })));
  const typed = topic(dead, { value: json<{ total: number }>() });
  const letters = await Array.fromAsync(
    listDeadLetters(cluster, typed, { filter: async ({ record }) => record.value.total === 1 }),
  );
  expect(letters).toMatchObject([
    {
      source: { topic: source, partition: 2, offset: 1 },
      group,
      attempts: 1,
      message: 'cannot bill bob',
      isReplayed: false,
    },
  ]);
  expect(await keys(cluster, dead, { source, group, since: new Date(0) })).toEqual(['ann', 'bob', 'cyd']);
  for (const filter of [{ source: 'other' }, { group: 'other' }, { since: new Date(Date.now() + 60_000) }])
    expect(await keys(cluster, dead, filter)).toEqual([]);
});

it('replays bytes, headers and tombstones to their partitions, in order', async () => {
  const headers = { trace: ['a', null, Buffer.of(0xff)] };
  const records = [
    { key: 'ann', value: Buffer.of(0, 0xfe), headers, partition: 1 },
    { key: 'ann', value: '', partition: 1 },
    { key: 'ann', value: null, partition: 1 },
    { value: 'no key', partition: 0 },
  ];
  const { cluster, source, dead } = await fail(records);
  expect(await replayDeadLetters(cluster, dead, { source })).toEqual({ replayed: 4, skipped: [] });
  const read = await all(cluster, source);
  for (const [partition, count] of [
    [0, 1],
    [1, 3],
  ] as const) {
    const own = read
      .filter((each) => each.partition === partition)
      .map(({ key, value, headers }) => ({ key, value, headers }));
    expect(own).toHaveLength(2 * count);
    expect(own.slice(count)).toEqual(own.slice(0, count));
  }
});

it('sends each dead letter once, whichever filters select it', async () => {
  const { cluster, source, dead } = await fail(orders);
  const to = await real.topic();
  const onlyBob: DeadLetterFilter = { filter: ({ record }) => String(record.key) === 'bob' };
  expect((await replayDeadLetters(cluster, dead, { ...onlyBob, source, to })).replayed).toBe(1);
  expect(await keys(cluster, dead)).toEqual(['ann', 'cyd']);
  expect((await replayDeadLetters(cluster, dead, { source, to })).replayed).toBe(2);
  expect((await replayDeadLetters(cluster, dead, { source, to })).replayed).toBe(0);
  expect(await real.values(to)).toHaveLength(3);
  expect(await real.values(source)).toHaveLength(3);
  expect((await replayDeadLetters(cluster, dead, { ...onlyBob, source, to, includeReplayed: true })).replayed).toBe(1);
});

it('skips dismissed dead letters until they are asked for', async () => {
  const { cluster, source, dead } = await fail(orders);
  await expect(dismissDeadLetters(cluster, dead, { group: undefined })).rejects.toThrow('filter: () => true');
  const filter: DeadLetterFilter['filter'] = ({ cause }) => cause === 'NonRetryableError: cannot bill bob';
  expect(await dismissDeadLetters(cluster, dead, { filter })).toEqual({ dismissed: 1 });
  expect(await keys(cluster, dead)).toEqual(['ann', 'cyd']);
  expect((await replayDeadLetters(cluster, dead, { source })).replayed).toBe(2);
  expect(await dismissDeadLetters(cluster, dead, { source })).toEqual({ dismissed: 0 });
  expect(await keys(cluster, dead, { includeReplayed: true })).toEqual(['ann', 'cyd']);
  expect((await replayDeadLetters(cluster, dead, { source, includeDismissed: true })).replayed).toBe(1);
  expect(await keys(cluster, dead, { includeDismissed: true })).toEqual([]);
});

it('describes whatever was thrown, and drops the cause before the value', async () => {
  const [source, dead] = [await real.topic(), await real.topic(1, { 'max.message.bytes': 2000 })];
  const noise = (bytes: number) => createHash('shake256', { outputLength: bytes }).update(`${bytes}`).digest();
  const refused = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' });
  const circular = new Error('again');
  circular.cause = circular;
  const thrown = [
    new AggregateError([refused]),
    { status: 503, request: { token: 'secret' } },
    circular,
    new Error('x'.repeat(5000), { cause: refused }),
    new AggregateError(
      [200, 201, 202, 203, 204].map((bytes) => noise(bytes).toString('base64')),
      'large',
    ),
  ];
  const cluster = real.connect();
  const record = { key: 'ann', value: noise(1200), headers: { '__dlq.errors.cause': 'earlier' } };
  await cluster.sendAll(
    source,
    thrown.map(() => record),
  );
  const options = { group: unique('g'), deadLetterTopic: dead, maxAttempts: 1, onError() {} };
  cluster.run(source, options, ({ offset }) => Promise.reject(thrown[offset]));
  await expect.poll(() => real.values(dead)).toHaveLength(thrown.length);
  const letters = await Array.fromAsync(listDeadLetters(cluster, dead));
  expect(letters.map(({ message, cause }) => [message, cause])).toEqual([
    ['Error [ECONNREFUSED]: refused', 'AggregateError\nCaused by: Error [ECONNREFUSED]: refused'],
    ['{ status: 503, request: [Object] }', '{ status: 503, request: [Object] }'],
    ['again', 'Error: again'],
    ['x'.repeat(1000), `Error: ${'x'.repeat(1000)}\nCaused by: Error [ECONNREFUSED]: refused`],
    ['large', 'large'],
  ]);
  expect(letters.at(-1)?.record.value).toEqual(record.value);
});

if (isFull()) {
  it('dismisses more dead letters than one receipt holds', async () => {
    const dead = await real.topic(2);
    const cluster = real.connect();
    await cluster.sendAll(
      dead,
      Array.from({ length: 1001 }, (_, index) => ({ key: `${index}`, value: 'x' })),
    );
    expect(await dismissDeadLetters(cluster, dead, { filter: () => true })).toEqual({ dismissed: 1001 });
    expect(await keys(cluster, dead)).toEqual([]);
  });

  it('keeps the receipts of finished steps when it is interrupted', async () => {
    const { cluster, source, dead } = await fail(
      Array.from({ length: 700 }, (_, index) => ({ key: `${index}`, value: 'x' })),
    );
    const to = await real.topic();
    const stop = new AbortController();
    const filter: DeadLetterFilter['filter'] = ({ record }) => {
      if (record.offset === 600) stop.abort(new Error('enough'));
      return true;
    };
    await expect(replayDeadLetters(cluster, dead, { source, to, filter, signal: stop.signal })).rejects.toThrow(
      'enough',
    );
    expect((await replayDeadLetters(cluster, dead, { source, to })).replayed).toBe(200);
    expect(new Set((await all(cluster, to)).map(({ key }) => String(key))).size).toBe(700);
  });
}

it.each([dismissDeadLetters, replayDeadLetters])('%o obeys its signal while no broker responds', async (call) => {
  const stop = new AbortController();
  const broker = new Interceptor().on(apis.listOffsets, () => {
    stop.abort(new Error('too late'));
    return 'drop';
  });
  const cluster = real.connect({ timeoutMs: Infinity }, { dial: broker.dial });
  await expect(call(cluster, await real.topic(), { source: 'orders', signal: stop.signal })).rejects.toThrow(
    'too late',
  );
});

it('does not take a dead letter of a recreated topic for a replayed one', async () => {
  const { cluster, source, dead } = await fail(orders.slice(0, 1));
  const letter = await first(cluster, dead);
  await replayDeadLetters(cluster, dead, { source });
  await cluster.admin.deleteTopic(dead);
  await cluster.admin.createTopic(dead, { partitions: 1 });
  await cluster.send(dead, { ...letter, timestamp: letter.timestamp + 1 });
  expect(await keys(cluster, dead)).toEqual(['ann']);
});

it('completes a shortened dead letter from its source, and never sends it as a tombstone', async () => {
  const large = (key: string) => ({
    key,
    value: Buffer.from(crypto.getRandomValues(new Uint8Array(5000))),
    partition: 0,
  });
  const records = [large('ann'), large('bob')] as const;
  const { cluster, source, dead } = await fail(records, {}, { 'max.message.bytes': 2000 });
  await cluster.admin.deleteRecords([{ topic: source, partition: 0, offset: 1 }]);
  const { replayed, skipped } = await replayDeadLetters(cluster, dead, { source });
  expect([replayed, skipped]).toEqual([
    1,
    [{ partition: 0, offset: expect.any(Number), reason: expect.stringContaining('no longer has') }],
  ]);
  expect((await all(cluster, source)).map(({ value }) => value)).toEqual([records[1].value, records[1].value]);
  expect(await keys(cluster, dead)).toEqual(['ann']);
});

it('completes a dead letter whose producer had a clock that was ahead', async () => {
  const { cluster, source, dead } = await fail([{ value: null, timestamp: Date.now() + 60_000 }]);
  expect(await replayDeadLetters(cluster, dead, { source })).toEqual({ replayed: 1, skipped: [] });
});

it('sends no other record that has come to stand at the offset of the one that failed', async () => {
  const { cluster, source, dead } = await fail([{ value: null, partition: 0 }]);
  await cluster.admin.deleteTopic(source);
  await cluster.admin.createTopic(source, { partitions: 3 });
  await cluster.send(source, { value: 'imported', partition: 0, timestamp: Date.now() - 60_000 });
  const { replayed, skipped } = await replayDeadLetters(cluster, dead, { source, trustOffsets: true });
  expect([replayed, skipped.length]).toEqual([0, 1]);
});

it('completes a dead letter that has only a position if it may trust offsets', async () => {
  const [source, dead] = [await real.topic(), await real.topic()];
  const cluster = real.connect();
  await cluster.send(source, { value: 'coffee' });
  const headers = { '__dlq.errors.topic': source, '__dlq.errors.partition': '0', '__dlq.errors.offset': '0' };
  await cluster.send(dead, { value: null, headers });
  expect((await replayDeadLetters(cluster, dead, { source })).skipped[0]?.reason).toContain('trustOffsets');
  await replayDeadLetters(cluster, dead, { source, trustOffsets: true });
  expect(await real.values(source)).toEqual(['coffee', 'coffee']);
});

it('does not end before the dead letters behind an open transaction', async () => {
  const dead = await real.topic();
  const cluster = real.connect();
  await cluster.transaction(unique('id'), async (transaction) => {
    await transaction.send(dead, { key: 'ann', value: '1' });
    await cluster.send(dead, { key: 'bob', value: '2' });
    await expect(keys(real.connect({ timeoutMs: 1000 }), dead)).rejects.toMatchObject({ code: 'CLIENT_TIMEOUT' });
  });
  expect(await keys(cluster, dead)).toEqual(['ann', 'bob']);
});

it('warns of a compacted dead-letter topic', async () => {
  const warnings = collectWarnings();
  const { dead } = await fail(orders, {}, { 'cleanup.policy': 'compact' });
  await expect.poll(() => warnings.join()).toContain(`the deadLetterTopic ${dead} is compacted`);
});

it('overwrites the values of a compacted topic only on request', async () => {
  const { cluster, source, dead } = await fail(orders, { 'cleanup.policy': 'compact' });
  await expect(replayDeadLetters(cluster, dead, { source })).rejects.toThrow(/cleanup.policy=compact.*overwrite/);
  expect(await real.values(source)).toHaveLength(3);
  expect((await replayDeadLetters(cluster, dead, { source, overwrite: true })).replayed).toBe(3);
});

it('writes to no topic but the one that the caller names', async () => {
  const { cluster, source, dead } = await fail(orders.slice(0, 1));
  const other = await real.topic();
  const letter = await first(cluster, dead);
  await cluster.send(dead, { value: 'forged', headers: { ...letter.headers, '__dlq.errors.topic': other } });
  expect((await replayDeadLetters(cluster, dead, { source })).replayed).toBe(1);
  expect(await real.values(other)).toEqual([]);
});

it.skipIf(isExternal)('is not dropped as a duplicate of the record that failed', async () => {
  const { cluster, source, dead } = await fail([{ key: 'ann', value: 'coffee', deduplicate: 'order-1' }], {
    'streambus.delay.enable': 'true',
  });
  await replayDeadLetters(cluster, dead, { source });
  await expect.poll(async () => (await real.values(source)).length).toBe(2);
});

it('makes no dead letter while a handler waits out an outage', async () => {
  const [source, dead] = [await real.topic(), await real.topic()];
  const cluster = real.connect();
  await cluster.sendAll(source, orders);
  let refusals = 0;
  const stored: string[] = [];
  cluster.run(source, { group: unique('g'), deadLetterTopic: dead, maxAttempts: 1 }, ({ key }) => {
    if (refusals++ < 20) throw new RetryAfter(1);
    stored.push(String(key));
  });
  await expect.poll(() => stored.length).toBe(3);
  expect(await real.values(dead)).toEqual([]);
});

it('replays a record that fits its topic only compressed', async () => {
  const { cluster, source, dead } = await fail([{ value: 'x'.repeat(5000) }]);
  const to = await real.topic(1, { 'max.message.bytes': 2000 });
  expect(await replayDeadLetters(cluster, dead, { source, to })).toEqual({ replayed: 1, skipped: [] });
  expect(await real.values(to)).toEqual(['x'.repeat(5000)]);
});
