import { apis, encodeRecordBatch, errorCodes, offsetsTopicName } from '@streambus/kafka';
import { formatAddress, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { ClusterLink } from '../src/cluster/cluster-link.ts';
import { type ClientPorts, type Cluster, type ConnectOptions, createCluster } from '../src/index.ts';
import { readOptions } from '../src/support/options/check-options.ts';
import { FakeCluster, topicId } from './support/fake-cluster.ts';
import { forever } from './support/real-cluster.ts';
import { describeWorkers } from './support/share-group.ts';

/** Three brokers in virtual time. The victim is the only bootstrap address, and leads until it is fenced or demoted. */
async function start(options: ConnectOptions = {}) {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const fakes = [new FakeCluster('orders', 1), new FakeCluster('orders', 1), new FakeCluster('orders', 1)] as const;
  const [victim, successor] = fakes;
  const state = { victim: 'active' as 'active' | 'fenced' | 'demoted', unconfirmed: [] as number[] };
  for (const [at, fake] of fakes.entries()) {
    await fake.listen(network);
    fake.override(apis.metadata, ({ topics }) => {
      // A fenced broker does not learn of it.
      const status = fake === victim && state.victim === 'fenced' ? 'active' : state.victim;
      const leaderId = status === 'active' ? 1 : 2;
      const brokers = fakes.map(({ address }, index) => ({
        nodeId: index + 1,
        ...address,
      }));
      const partitions = [
        { errorCode: 0, partitionIndex: 0, leaderId, leaderEpoch: leaderId, replicaNodes: [1, 2], isrNodes: [1, 2] },
      ];
      return {
        controllerId: at + 1,
        demotedBrokers: status === 'demoted' ? [1] : [],
        isUnconfirmed: state.unconfirmed.includes(at + 1),
        brokers: brokers.slice(status === 'fenced' ? 1 : 0),
        topics: (topics ?? [{ name: offsetsTopicName }]).map(({ name }) => ({
          errorCode: 0,
          name,
          topicId,
          isQueue: name === 'mail',
          partitions,
        })),
      };
    });
    fake.override(apis.listGroups, () => ({ errorCode: 0, groups: [] }));
  }
  const warnings: string[] = [];
  const ports: ClientPorts = {
    clock,
    random: createSeededRandom(1),
    logger: { ...silentLogger, warn: (_: unknown, message: string) => void warnings.push(message) },
    dial: (to, timeoutMs) => network.connect(to, { timeoutMs }),
  };
  const cluster = createCluster(formatAddress(victim.address), options, ports);
  const link = new ClusterLink([victim.address], readOptions(options), ports);
  /** Expects a call to wait for three seconds, and to end soon after the failover. */
  const failOver = async <T>(call: Promise<T>, status: typeof state.victim = 'fenced'): Promise<T> => {
    expect(await Promise.race([call, clock.advance(3000).then(() => 'waiting')])).toBe('waiting');
    state.victim = status;
    const beganMs = clock.monotonicMs();
    const result = await clock.until(call);
    expect(clock.monotonicMs() - beganMs).toBeLessThanOrEqual(300);
    return result;
  };
  return { clock, fakes, victim, successor, state, cluster, link, warnings, failOver };
}

const send = (cluster: Cluster, value: string) => cluster.send('orders', { value });

it.for(['fenced', 'demoted'] as const)(
  'sends in order to the successor of a silent leader that is %s',
  async (status) => {
    const { clock, cluster, victim, successor, failOver } = await start();
    victim.override(apis.produce, () => void victim.hang());
    const first = send(cluster, 'a');
    await clock.advance(10);
    await failOver(Promise.all([first, send(cluster, 'b')]), status);
    expect(successor.partitions[0]).toEqual(['a', 'b']);
  },
);

it('ends the backoff of records whose leader closes connections', async () => {
  const { cluster, victim, successor, failOver } = await start();
  victim.override(apis.produce, () => 'drop');
  await failOver(send(cluster, 'a'));
  expect(successor.partitions[0]).toEqual(['a']);
});

it('lists groups without a silent broker', async () => {
  const { clock, cluster, victim, failOver } = await start();
  await clock.until(cluster.admin.groups());
  victim.hang();
  expect(await failOver(cluster.admin.groups())).toEqual([]);
});

it('does not ask a demoted broker for metadata or groups', async () => {
  const { clock, cluster, victim, state } = await start();
  state.victim = 'demoted';
  await clock.until(cluster.admin.groups());
  victim.requests.length = 0;
  for (let round = 0; round < 10; round++) await clock.until(cluster.admin.groups());
  expect(victim.requests).toEqual([]);
});

it('learns of a demotion from a slow response, although its calls need no metadata', async () => {
  const { clock, link, victim, state } = await start();
  await clock.until(link.refresh());
  state.victim = 'demoted';
  victim.override(apis.listGroups, () => ({ throttleTimeMs: 100, errorCode: 0, groups: [] }));
  for (let round = 0; round < 2; round++) await clock.until(link.call('controller', apis.listGroups, {}));
  await clock.advance(200);
  expect((await clock.until(link.connect('controller'))).address).not.toBe(formatAddress(victim.address));
});

it('learns of a demotion without a slow response, and replaces its leaders and coordinators', async () => {
  const { clock, link, victim, state } = await start();
  const findCoordinator = async () => (await clock.until(link.connect({ coordinator: 'group', key: 'g' }))).address;
  await clock.until(link.follow(['orders'], false));
  expect(await findCoordinator()).toBe(formatAddress(victim.address));
  state.victim = 'demoted';
  for (let round = 0; round < 6; round++)
    await Promise.all([link.call('any', apis.listGroups, {}), clock.advance(1000)]);
  expect(link.view.leaderOf('orders', 0)?.id).toBe(2);
  expect(await findCoordinator()).not.toBe(formatAddress(victim.address));
});

it('names the remedy when attempts to connect time out', async () => {
  const { clock, cluster, victim } = await start({ timeoutMs: 12_000 });
  await clock.until(send(cluster, 'a'));
  victim.override(apis.produce, () => {
    victim.hang();
    return 'drop';
  });
  await expect(clock.until(send(cluster, 'b'))).rejects.toThrow('streambus cluster drain 1');
});

it('fails a long poll as unknown, and a request that was not sent as rejected', async () => {
  const { clock, link, victim, failOver } = await start();
  await clock.until(link.refresh());
  victim.hang();
  const calls = (['requests', 'jobs'] as const).map((connectionId) =>
    link.call({ broker: 1 }, apis.fetch, { maxWaitMs: 15_000, minBytes: 1, topics: [] }, { connectionId }),
  );
  expect(await failOver(Promise.allSettled(calls))).toMatchObject(
    ['unknown', 'rejected'].map((outcome) => ({ reason: { code: 'CLIENT_UNREACHABLE', retriable: true, outcome } })),
  );
});

it('notices the silence of a broker that has only a long poll', async () => {
  const { clock, link, victim, failOver } = await start();
  await clock.until(link.refresh());
  victim.hang();
  const poll = link.call({ broker: 1 }, apis.fetch, { maxWaitMs: 15_000, minBytes: 1, topics: [] });
  expect(await failOver(poll.catch(String))).toContain('the cluster no longer lists this broker');
});

it.for(['fenced', 'demoted'] as const)('frees a worker whose fetch waits at a leader that is %s', async (status) => {
  const { cluster, fakes, victim, successor, failOver } = await start();
  for (const fake of fakes) {
    describeWorkers(fake);
    const assignment = { topicPartitions: [{ topicId, partitions: [0] }] };
    fake.override(apis.shareGroupHeartbeat, () => ({
      errorCode: 0,
      throttleTimeMs: 0,
      memberId: 'a',
      memberEpoch: 1,
      heartbeatIntervalMs: 5000,
      assignment,
    }));
    fake.override(apis.shareFetch, ({ maxRecords }) => {
      if (fake === victim || maxRecords === 0) fake.hang();
      const records = encodeRecordBatch([{ value: 'found' }]);
      const acquiredRecords = [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }];
      const currentLeader = { leaderId: 2, leaderEpoch: 2 };
      const found = {
        partitionIndex: 0,
        errorCode: 0,
        acknowledgeErrorCode: 0,
        currentLeader,
        records,
        acquiredRecords,
      };
      return {
        errorCode: 0,
        throttleTimeMs: 0,
        acquisitionLockTimeoutMs: 30_000,
        nodeEndpoints: [],
        responses: [{ topicId, partitions: [found] }],
      };
    });
  }
  const first = new Promise<string>((resolve) => {
    cluster.work('orders', { group: 'workers', from: 'end', uncommitted: true }, ({ value }) => {
      successor.hang();
      resolve(`${value}`);
      return forever();
    });
  });
  expect(await failOver(first, status)).toBe('found');
});

it('waits out the timeouts for a broker that the cluster keeps, and names the remedy', async () => {
  const { clock, cluster, victim, warnings } = await start({ timeoutMs: 10_000, requestTimeoutMs: 12_000 });
  await clock.until(send(cluster, 'a'));
  victim.hang();
  const advice = expect.stringMatching(`${formatAddress(victim.address)}.*streambus cluster drain 1`);
  await expect(clock.until(send(cluster, 'b'))).rejects.toMatchObject({ outcome: 'unknown', message: advice });
  expect(warnings).toEqual([]);
});

it('names the remedy in the warning of an outage', async () => {
  const { clock, cluster, victim, warnings } = await start({ requestTimeoutMs: 12_000 });
  await clock.until(send(cluster, 'a'));
  victim.hang();
  void send(cluster, 'b');
  await clock.advance(13_000);
  expect(warnings).toEqual([expect.stringContaining('streambus cluster drain 1')]);
});

it('prefers confirmed metadata, and uses unconfirmed metadata if there is no other', async () => {
  const { clock, link, state } = await start();
  Object.assign(state, { victim: 'fenced', unconfirmed: [1] });
  await clock.until(link.follow(['orders'], false));
  expect(link.view.leaderOf('orders', 0)?.id).toBe(2);
  state.unconfirmed = [1, 2, 3];
  expect(await clock.until(link.call('any', apis.metadata, { topics: [] }))).toMatchObject({ isUnconfirmed: true });
});

it('does not return to a fenced broker, although it never refreshes its view', async () => {
  const { clock, link, state, victim } = await start();
  const ask = () => clock.until(link.call('any', apis.metadata, { topics: [] }));
  await ask();
  Object.assign(state, { victim: 'fenced', unconfirmed: [1] });
  await ask();
  let requests = 0;
  victim.override(apis.metadata, () => void requests++);
  for (let second = 0; second < 30; second++) {
    await clock.advance(1000);
    await ask();
  }
  expect(requests).toBe(0);
});

it('avoids a fenced broker that has not failed it yet', async () => {
  const { clock, link, state, victim } = await start();
  const ask = () => clock.until(link.call('any', apis.metadata, { topics: [] }));
  await clock.until(link.connect({ broker: 2 }));
  state.victim = 'fenced';
  while ((await ask()).brokers.length === 3);
  victim.override(apis.metadata, () => 'drop');
  for (let count = 0; count < 20; count++) expect((await ask()).brokers).toHaveLength(2);
});

it('keeps asking other brokers for metadata that fail at first', async () => {
  const { clock, link, fakes, victim } = await start();
  await clock.until(link.refresh());
  victim.hang();
  const backMs = clock.monotonicMs() + 5000;
  for (const fake of fakes) fake.override(apis.metadata, () => (clock.monotonicMs() < backMs ? 'drop' : undefined));
  await clock.until(link.refresh());
  expect(clock.monotonicMs() - backMs).toBeLessThan(1000);
});

it('does not let stale metadata bring back a fenced broker', async () => {
  const { clock, link, state } = await start();
  const ask = (broker: number) => clock.until(link.call({ broker }, apis.metadata, { topics: [{ name: 'orders' }] }));
  state.victim = 'fenced';
  const [stale, current] = [await ask(1), await ask(2)];
  for (const response of [current, stale]) link.view.apply(response);
  expect([[...link.view.brokers.keys()], link.view.controller]).toEqual([[2, 3], 2]);
});

it('sends nothing of its own while brokers respond', async () => {
  const { clock, cluster, fakes } = await start();
  await clock.until(send(cluster, 'a'));
  for (const { requests } of fakes) requests.length = 0;
  await clock.until(send(cluster, 'b'));
  await clock.advance(20_000);
  expect(fakes.flatMap(({ requests }) => requests)).toMatchObject([{ api: 'Produce' }]);
});

it('does not send the first admin read to an unconfirmed broker', async () => {
  const { clock, cluster, fakes, victim, state } = await start();
  Object.assign(state, { victim: 'fenced', unconfirmed: [1] });
  const results = [
    { user: 'ann', errorCode: 0, errorMessage: null, credentialInfos: [{ mechanism: 1, iterations: 4096 }] },
  ];
  for (const fake of fakes)
    fake.override(apis.describeUserScramCredentials, () => ({
      throttleTimeMs: 0,
      errorMessage: null,
      errorCode: 0,
      results: fake === victim ? [] : results,
    }));
  expect(await clock.until(cluster.admin.users())).toMatchObject([{ user: 'ann' }]);
});

it.for([
  [
    'the latest records of orders may be missing',
    (cluster: Cluster) => Array.fromAsync(cluster.read('orders', { until: 'end' })),
  ],
  [
    'the topic orders may no longer exist',
    (cluster: Cluster) => cluster.admin.createTopic('orders', { ifNotExists: true }),
  ],
] as const)('warns that %s, and fails with strict', async ([consequence, call]) => {
  using emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const run = async (strict: boolean): Promise<void> => {
    const { clock, cluster, fakes, state } = await start({ strict, timeoutMs: 2000 });
    state.unconfirmed = [1, 2, 3];
    const partitions = [{ partitionIndex: 0, errorCode: 0, offset: 0 }];
    for (const fake of fakes) {
      fake.override(apis.listOffsets, () => ({ isUnconfirmed: true, topics: [{ name: 'orders', partitions }] }));
      fake.override(apis.createTopics, () => ({
        topics: [{ name: 'orders', errorCode: errorCodes.TOPIC_ALREADY_EXISTS }],
      }));
    }
    await clock.until<unknown>(call(cluster));
  };
  await expect(run(true)).rejects.toThrow(consequence);
  await run(false);
  expect(emitWarning.mock.calls).toEqual([
    [expect.stringContaining(consequence), 'StreamBusWarning', 'SB_UNCONFIRMED'],
  ]);
});

it('refuses the counts of a queue under strict if no broker is confirmed', async () => {
  const { clock, state, cluster } = await start({ strict: true, timeoutMs: 3000 });
  state.unconfirmed = [1, 2, 3];
  await expect(clock.until(cluster.queue('mail').counts())).rejects.toThrow('the queue mail may be out of date');
});
