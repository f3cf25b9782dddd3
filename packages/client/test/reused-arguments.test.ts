import { type Api, apis } from '@streambus/kafka';
import { describe, expect, it } from 'vitest';
import { type Admin, type ClientError, type Cluster, type ReceivedRecord, text, topic } from '../src/index.ts';
import { readOptions } from '../src/support/options/check-options.ts';
import { Interceptor } from './support/intercept.ts';
import { isExternal, numbered, unique, useRealCluster } from './support/real-cluster.ts';

const real = useRealCluster();

/** Makes a call with arguments that throw at any access after the call has returned. */
function lending<Result>(call: (lend: <T extends object>(value: T) => T) => Result): Result {
  const revokers: (() => void)[] = [];
  const result = call((value) => {
    const { proxy, revoke } = Proxy.revocable(value, {});
    revokers.push(revoke);
    return proxy;
  });
  for (const revoke of revokers) revoke();
  return result;
}

describe('sending', () => {
  it.each([
    ['an array', (records: object[]) => ({ records, clear: () => records.splice(0) })],
    ['a Set', (items: object[], records = new Set(items)) => ({ records, clear: () => records.clear() })],
  ])('sends all of %s that is cleared after sendAll', async (_, wrap) => {
    const [name, cluster] = [await real.topic(), real.connect({ maxBufferedBytes: 16_384 })];
    const { records, clear } = wrap(numbered(300));
    const sent = lending((lend) => cluster.sendAll(lend(topic(name)), records as Iterable<{ value: string }>));
    clear();
    expect(await sent).toBe(300);
    expect(await real.values(name)).toHaveLength(300);
  });

  it.skipIf(isExternal)('keeps the deduplication id of a record that waits', async () => {
    const [name, cluster] = [await real.topic(1, { 'streambus.delay.enable': 'true' }), real.connect()];
    await lending((lend) => cluster.send(name, lend({ value: 'a', deduplicate: lend({ id: 'first' }) })));
    await expect.poll(() => real.values(name)).toEqual(['a']);
  });

  it('keeps the group and the offsets of commitOffsets', async () => {
    const [name, groupId, cluster] = [await real.topic(), unique('g'), real.connect()];
    await cluster.transaction(groupId, ({ commitOffsets }) =>
      lending((lend) => commitOffsets(lend({ groupId }), lend([lend({ topic: name, partition: 0, offset: 1 })]))),
    );
    await expect.poll(() => real.committed(groupId, name)).toEqual({ 0: 1 });
  });
});

describe('reading', () => {
  async function filled(): Promise<[name: string, cluster: Cluster]> {
    const [name, cluster] = [await real.topic(), real.connect()];
    await cluster.sendAll(name, numbered(2, { key: 'k' }));
    return [name, cluster];
  }

  it('keeps the topic and the options of read', async () => {
    const [name, cluster] = await filled();
    const records = lending((lend) =>
      cluster.read(lend(topic(name)), lend({ until: 'end', partitions: lend([0]), from: lend({ 0: 1 }) } as const)),
    );
    expect(await Array.fromAsync(records)).toMatchObject([{ offset: 1 }]);
  });

  it('keeps the start time of a group loop', async () => {
    const [name, cluster] = await filled();
    const from = new Date(0);
    const records = lending((lend) => cluster.read(name, lend({ group: unique('g'), from })));
    from.setTime(Number.NaN);
    const iterator = records[Symbol.asyncIterator]();
    expect((await iterator.next()).value.offset).toBe(0);
    await iterator.return?.();
  });

  it.each(['run', 'runBatches', 'work', 'runInTransactions'] as const)('keeps the options of %s', async (method) => {
    const [[name, cluster], failed, group] = [await filled(), await real.topic(), unique('g')];
    const fail = (): Promise<void> => Promise.reject(new Error('no stamps'));
    const consumer = lending((lend) => {
      const options = lend({ group, maxAttempts: 1, deadLetterTopic: lend(topic(failed)), onError: () => {} });
      const topics = lend([lend(topic(name))]);
      return method === 'runInTransactions'
        ? cluster.runInTransactions(group, topics, options, fail)
        : cluster[method as 'run'](topics, options, fail);
    });
    await consumer.ready;
    await expect.poll(async () => (await real.values(failed)).toSorted()).toEqual(['0', '1']);
  });

  it('keeps the options of process', async () => {
    const [[name, cluster], group] = [await filled(), unique('g')];
    const seen: ReceivedRecord[] = [];
    await cluster.transaction(group, ({ process }) =>
      lending((lend) => process(name, lend({ group, from: lend({ 0: 1 }) }), (record) => seen.push(record))),
    );
    expect(seen).toMatchObject([{ offset: 1 }]);
  });

  it('keeps the topic and the options of table', async () => {
    const [name, cluster] = await filled();
    const errors: unknown[] = [];
    const value = { ...text, decode: (): string => JSON.parse('{') };
    const onError = (error: unknown): void => void errors.push(error);
    await lending((lend) => cluster.table(lend(topic(name, { value })), lend({ onError })));
    expect(errors).toMatchObject([{ code: 'CLIENT_SCHEMA' }, { code: 'CLIENT_SCHEMA' }]);
  });
});

describe('admin', () => {
  /** The first response of this API is lost, so that the call is retried. */
  function retrying(api: Api): Admin {
    const interceptor = new Interceptor();
    interceptor.on(api, () => {
      interceptor.off(api);
      return 'drop';
    });
    return real.connect({}, { dial: interceptor.dial }).admin;
  }

  it.each([
    ['accessRules', apis.describeAcls],
    ['deleteAccessRules', apis.deleteAcls],
  ] as const)('retries %s with the original filter', async (method, api) => {
    const found = lending((lend) => retrying(api)[method](lend({ principal: `User:${unique('ann')}` })));
    // A broker without an authorizer refuses the retry.
    const withoutAuthorizer = (error: ClientError) => (error.kafkaError === 'SECURITY_DISABLED' ? [] : error);
    expect(await found.catch(withoutAuthorizer)).toEqual([]);
  });

  it('retries with the original quotas', async () => {
    const [user, values] = [unique('u'), { producer_byte_rate: 1000 }];
    await lending((lend) => retrying(apis.alterClientQuotas).setQuotas(lend({ user }), lend(values)));
    const listed = await lending((lend) => retrying(apis.describeClientQuotas).quotas(lend({ user })));
    expect(listed).toEqual([{ user, values }]);
  });

  it('retries with the original password options', async () => {
    const [user, admin] = [unique('u'), retrying(apis.alterUserScramCredentials)];
    await lending((lend) =>
      admin.setPassword(user, 'secret', lend({ iterations: 4096, mechanisms: lend(['SCRAM-SHA-256'] as const) })),
    );
    expect(await admin.users()).toContainEqual({
      user,
      credentials: [{ mechanism: 'SCRAM-SHA-256', iterations: 4096 }],
    });
  });

  it('retries with the original partitions', async () => {
    const [name, admin] = [await real.topic(), retrying(apis.alterPartitionReassignments)];
    const replicas = (await admin.topics()).find((each) => each.name === name)?.partitions[0]?.replicas ?? [];
    const partition = { topic: name, partition: 0 };
    const calls = lending((lend) => [
      admin.reassign(lend([lend({ ...partition, replicas: lend(replicas) })])),
      retrying(apis.electLeaders).electLeaders(lend([lend(partition)])),
    ]);
    expect(await Promise.all(calls)).toEqual([undefined, undefined]);
  });

  it('keeps the topics of a reset', async () => {
    const [name, { admin }] = [await real.topic(), real.connect()];
    const planned = lending((lend) => admin.resetGroupOffsets(unique('g'), 'earliest', lend({ topics: lend([name]) })));
    expect(await planned).toMatchObject([{ topic: name }]);
  });
});

it('connect keeps sasl by reference, so that programs can rotate a password', () => {
  const sasl = { mechanism: 'PLAIN' as const, username: 'ann', password: 'old' };
  const settings = readOptions({ sasl });
  sasl.password = 'new';
  expect(settings.sasl).toMatchObject({ password: 'new' });
});
