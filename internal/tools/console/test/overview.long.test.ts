import { manageMirrors, mirrorActions } from '@streambus/broker-api';
import { connect } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { apis } from '@streambus/kafka';
import { createTopic, useBroker, useCluster } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { callApi, waiting } from './console-client.ts';

const { overview, access, groups } = apiRoutes;
const adminListen = { host: '127.0.0.1', port: 0 };

describe('the overview of a broker with ACLs', () => {
  const test = useBroker({
    config: { adminListen, authorizerClassName: 'StandardAuthorizer', superUsers: 'User:ANONYMOUS' },
  });
  const headers = { authorization: `Basic ${Buffer.from('ann:secret').toString('base64')}` };
  const ruleFor = (resourceType: 'topic' | 'group' | 'cluster', resourceName: string) =>
    ({ principal: 'User:ann', resourceType, resourceName, operation: 'describe' }) as const;

  it('shows a user only what the ACLs allow now, and says that the rest is unknown', async () => {
    const { broker } = test;
    expect(await callApi(broker, overview.describe)).toMatchObject({ status: 'ok', backup: { state: 'none' } });
    await using cluster = connect(broker.bootstrap);
    const queue = cluster.queue('secret-jobs', { attempts: 1 });
    await queue.add({});
    queue.work({ onError() {} }, () => Promise.reject(new Error('HTTP 503')));
    await vi.waitFor(async () => {
      const { problems } = await callApi(broker, overview.describe);
      expect(problems).toMatchObject([{ summary: '1 failed job in queue secret-jobs' }]);
    }, waiting);
    for (const topic of ['orders', 'secret-salaries']) {
      await createTopic(test.client, topic, 1);
      await cluster.send(topic, { value: 'first' });
      for (const group of ['audit', 'secret-group']) {
        await test.client.call(apis.findCoordinator, 2, { key: group });
        const topics = [
          { name: topic, partitions: [{ partitionIndex: 0, committedOffset: 0, committedMetadata: null }] },
        ];
        await vi.waitFor(async () => {
          const response = await test.client.call(apis.offsetCommit, 7, {
            groupId: group,
            generationIdOrMemberEpoch: -1,
            memberId: '',
            topics,
          });
          expect(response.topics[0]?.partitions[0]?.errorCode).toBe(0);
        }, waiting);
      }
    }
    await callApi(broker, access.setPassword, { names: { user: 'ann' }, body: { password: 'secret' } });
    await callApi(broker, access.addRule, { body: ruleFor('topic', 'orders') });
    await callApi(broker, access.addRule, { body: ruleFor('group', 'audit') });

    const denied = await callApi(broker, overview.describe, { headers });
    expect(denied).toMatchObject({ status: 'unknown', brokers: null, mirrors: null, jobs: { isComplete: false } });
    await callApi(broker, access.addRule, { body: ruleFor('cluster', 'kafka-cluster') });
    const partial = await callApi(broker, overview.describe, { headers });
    expect(partial).toMatchObject({ status: 'unknown', unknown: [{ subject: 'Other topics, queues and groups' }] });

    const shared = await callApi(broker, overview.history);
    expect(shared.lag.largest).toContainEqual({ name: 'secret-group', values: [2] });
    expect((await callApi(broker, overview.history, { headers })).lag.total).toEqual([1]);
    const own = await vi.waitFor(
      async () => {
        for (const topic of ['orders', 'secret-salaries']) await cluster.send(topic, { value: 'next' });
        const history = await callApi(broker, overview.history, { headers });
        expect(history.throughput.largest).toMatchObject([{ name: 'orders' }]);
        return history;
      },
      { ...waiting, interval: 250 },
    );
    expect(own.throughput.total).toEqual(own.throughput.largest[0]?.values);
    expect(JSON.stringify([denied, partial, own])).not.toContain('secret');

    const revoke = (rule: ReturnType<typeof ruleFor>) =>
      callApi(broker, access.removeRule, { query: { ...rule, permission: 'allow', pattern: 'literal', host: '*' } });
    await revoke(ruleFor('group', 'audit'));
    const { lag } = await callApi(broker, overview.history, { headers });
    expect([lag.largest, new Set(lag.total)]).toEqual([[], new Set([0])]);
    await revoke(ruleFor('topic', 'orders'));
    const { throughput } = await callApi(broker, overview.history, { headers });
    expect([throughput.largest, new Set(throughput.total)]).toEqual([[], new Set([null, 0])]);
  });
});

describe('the overview of a group that has no committed offset in a partition', () => {
  const test = useBroker({ config: { adminListen } });

  it('counts the retained records of that partition as lag', async () => {
    const { broker, client } = test;
    await createTopic(client, 'orders', 3);
    await using cluster = connect(broker.bootstrap);
    await cluster.send('orders', { partition: 0, value: 'read' });
    await cluster.sendAll(
      'orders',
      Array.from({ length: 100_003 }, () => ({ partition: 1, value: '' })),
    );
    const deleted = [{ name: 'orders', partitions: [{ partitionIndex: 1, offset: 2 }] }];
    await client.call(apis.deleteRecords, 1, { topics: deleted, timeoutMs: 10_000 });
    await client.call(apis.findCoordinator, 2, { key: 'billing' });
    await vi.waitFor(async () => {
      const { topics } = await client.call(apis.offsetCommit, 7, {
        groupId: 'billing',
        generationIdOrMemberEpoch: -1,
        memberId: '',
        topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }] }],
      });
      expect(topics[0]?.partitions[0]?.errorCode).toBe(0);
    }, waiting);

    expect(await callApi(broker, overview.describe)).toMatchObject({
      status: 'warning',
      problems: [{ summary: 'A lag of more than 100,000 records in group billing' }],
    });
    const lag = 100_001;
    expect(await callApi(broker, groups.list)).toMatchObject({ groups: [{ lag }] });
    expect(await callApi(broker, groups.describe, { names: { group: 'billing' } })).toMatchObject({
      lag,
      uncommittedPartitions: 1,
      topics: [{ topic: 'orders', partitions: 2, lag }],
    });
  });
});

describe('the overview of a group that has no committed offset in a topic', () => {
  const test = useBroker({ config: { adminListen } });

  it('is unknown while the group may be far behind, and ok otherwise', async () => {
    const { broker, client } = test;
    await using cluster = connect(broker.bootstrap);
    await createTopic(client, 'orders', 2);
    await createTopic(client, 'notes', 1);
    await cluster.send('notes', { value: '' });
    await cluster.sendAll(
      'orders',
      Array.from({ length: 100_001 }, (_, index) => ({ partition: index % 2, value: '' })),
    );
    const untilOk = () =>
      vi.waitFor(async () => expect(await callApi(broker, overview.describe)).toMatchObject({ status: 'ok' }), waiting);
    await using stuck = new AsyncDisposableStack();
    const hangOn = async (topic: string, group: string): Promise<void> => {
      const records = cluster.read(topic, { group })[Symbol.asyncIterator]();
      stuck.defer(async () => void (await records.return?.()));
      await records.next();
    };

    await cluster.run('orders', { group: 'alerts', from: 'end' }, () => {}).ready;
    await hangOn('notes', 'audit');
    await untilOk();

    await hangOn('orders', 'billing');
    await vi.waitFor(async () => {
      expect(await callApi(broker, overview.describe)).toMatchObject({
        status: 'unknown',
        unknown: [{ reason: expect.stringContaining('group billing have not committed an offset in topic orders,') }],
      });
    }, waiting);

    // Deleted records are no backlog.
    const deleted = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 1 }] }];
    await client.call(apis.deleteRecords, 1, { topics: deleted, timeoutMs: 10_000 });
    await untilOk();
  });
});

describe('the overview of three brokers', () => {
  const { ids, broker, client } = useCluster(3, { adminListen }, { idsFromZero: true });
  const source = useBroker();

  it('is the same at each, and names a broker that is down', async () => {
    await createTopic(client(0), 'orders', 3, {}, 3);
    await createTopic(source.client, 'legacy', 1);
    const settings = Object.entries({ 'bootstrap.servers': source.broker.bootstrap, topics: 'legacy' });
    const { errorMessage } = await client(0).call(manageMirrors, 1, {
      action: mirrorActions.indexOf('create'),
      name: 'old',
      settings: settings.map(([key, value]) => ({ key, value })),
      topics: [],
    });
    expect(errorMessage).toBeNull();
    await vi.waitFor(async () => {
      const { mirrors } = await client(0).call(manageMirrors, 1, { action: 0, name: '', settings: [], topics: [] });
      expect(mirrors[0]?.partitions).toMatchObject([{ state: 'complete' }]);
    }, waiting);
    for (const id of ids) {
      await vi.waitFor(async () => {
        expect(await callApi(broker(id), overview.describe)).toMatchObject({
          status: 'ok',
          problems: [],
          unknown: [],
          brokers: ids.map((each) => ({ id: each, status: 'active' })),
          mirrors: [{ name: 'old', state: 'active', problem: null }],
        });
      }, waiting);
    }

    await broker(2).close();
    await vi.waitFor(async () => {
      const { problems } = await callApi(broker(0), overview.describe);
      const summaries = problems.map(({ summary }) => summary);
      expect(summaries).toContain('No response from broker 2');
      expect(summaries).toContainEqual(expect.stringMatching(/under-replicated partitions, affecting .*orders/));
    }, waiting);
    expect((await callApi(broker(0), overview.history)).timesMs).toHaveLength(1);
  });
});
