import { apis, errorCodes, zeroUuid } from '@streambus/kafka';
import { type SocketAddress, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ClusterLink } from '../src/cluster/cluster-link.ts';
import { readOptions } from '../src/support/options/check-options.ts';
import { FakeCluster } from './support/fake-cluster.ts';

const [oldId, newId] = ['11111111-2222-3333-4444-555555555555', '99999999-2222-3333-4444-555555555555'];

/** Three brokers. Each reports its entry of `ids` as the id of `orders`, and is down while that is undefined. */
async function start() {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const brokers = [0, 1, 2].map((nodeId) => ({ nodeId, host: '127.0.0.1', port: 9092 + nodeId, rack: null }));
  const state = {
    ids: [oldId, oldId, oldId] as (string | undefined)[],
    next: undefined as string | undefined,
    count: 1,
  };
  const partition = { errorCode: 0, partitionIndex: 0, leaderId: 0, leaderEpoch: 0, replicaNodes: [0], isrNodes: [0] };
  const fakes: FakeCluster[] = [];
  for (const { nodeId, port } of brokers) {
    const broker = new FakeCluster('orders', 1);
    fakes.push(broker);
    broker.overrides.set('Metadata', () => {
      const topicId = state.next ?? state.ids[nodeId];
      state.next = undefined;
      if (topicId === undefined) return 'drop';
      const partitions = Array.from({ length: state.count }, (_, partitionIndex) => ({ ...partition, partitionIndex }));
      const topic =
        topicId === zeroUuid
          ? { errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, partitions: [] }
          : { errorCode: 0, partitions };
      return { brokers, controllerId: 0, topics: [{ ...topic, name: 'orders', topicId }] };
    });
    await broker.listen(network, port);
  }
  const link = new ClusterLink(brokers, readOptions({}), {
    clock,
    random: createSeededRandom(1),
    logger: silentLogger,
    dial: (address: SocketAddress, timeoutMs: number) => network.connect(address, { timeoutMs }),
  });
  onTestFinished(() => link.close());
  /** Refreshes the metadata from a broker that reports `first`. @returns the id in the view */
  const refresh = async (first: string, ids: (string | undefined)[]): Promise<string | undefined> => {
    Object.assign(state, { ids, next: first });
    await clock.until(link.follow(['orders'], false));
    return link.view.topic('orders')?.id;
  };
  return { clock, link, state, refresh, fakes, brokers, partition };
}

it('does not return to the old id of a recreated topic because one broker lags', async () => {
  const { refresh } = await start();
  expect(await refresh(oldId, [oldId, oldId, oldId])).toBe(oldId);
  expect(await refresh(newId, [oldId, newId, undefined])).toBe(newId);
  expect(await refresh(oldId, [oldId, newId, newId])).toBe(newId);
  expect(await refresh(oldId, [oldId, newId, undefined])).toBe(newId);
});

it('does not take an old id that it has never seen for a recreation', async () => {
  const { refresh } = await start();
  expect(await refresh(newId, [oldId, newId, newId])).toBe(newId);
  expect(await refresh(oldId, [oldId, newId, newId])).toBe(newId);
});

it('returns to an earlier id that the brokers agree on', async () => {
  const { refresh } = await start();
  for (const id of [oldId, newId, oldId]) expect(await refresh(id, [id, id, undefined])).toBe(id);
});

it('lowers the partition count of a topic only when it is recreated', async () => {
  const { link, state, refresh } = await start();
  const counts = [];
  for (const [id, count] of [
    [oldId, 3],
    [oldId, 2],
    [newId, 2],
  ] as const) {
    state.count = count;
    await refresh(id, [id, id, id]);
    counts.push(link.view.partitionsOf('orders').length);
  }
  expect(counts).toEqual([3, 3, 2]);
});

it.each([
  { deleted: 'all brokers', ids: [zeroUuid, zeroUuid, zeroUuid], isUsed: false, isKept: false },
  { deleted: 'all brokers', ids: [zeroUuid, zeroUuid, zeroUuid], isUsed: true, isKept: true },
  { deleted: 'one broker', ids: [zeroUuid, oldId, oldId], isUsed: false, isKept: true },
])(
  'a topic that $deleted have missed for a minute, in use: $isUsed, stays cached: $isKept',
  async ({ ids, isUsed, isKept }) => {
    const { clock, link, state, refresh } = await start();
    await refresh(oldId, [oldId, oldId, oldId]);
    await refresh(zeroUuid, ids);
    await clock.advance(60_000);
    state.next = zeroUuid;
    await clock.until(link.refresh(isUsed ? ['orders'] : []));
    await clock.advance(2000);
    expect(link.view.topic('orders') !== undefined).toBe(isKept);
  },
);

it.each(['is opening', 'waits for metadata'])('releases a reserved connection that %s', async (stage) => {
  const { clock, link, refresh } = await start();
  if (stage === 'is opening') await refresh(oldId, [oldId, oldId, oldId]);
  const connectionId = link.reserveConnection('fetch');
  const connecting = link.connect({ broker: 0 }, connectionId).catch((thrown: unknown) => thrown);
  await Promise.resolve();
  link.releaseConnection(connectionId);
  expect(await clock.until(connecting)).toMatchObject({ code: 'CLIENT_CLOSED' });
});

it.for([{ hanging: [0] }, { hanging: [2] }, { hanging: [0, 1] }])(
  'gets metadata although the brokers $hanging hang and the others are busy',
  async ({ hanging }) => {
    const { clock, link, fakes } = await start();
    await clock.until(link.refresh());
    const connections = await clock.until(Promise.all(fakes.map((_, broker) => link.connect({ broker }))));
    for (const [broker, connection] of connections.entries()) {
      const isHanging = hanging.includes(broker);
      if (isHanging) fakes[broker]?.hang();
      // As with a write that waits for the hanging follower, the healthy brokers have been silent for longer.
      vi.spyOn(connection, 'silentMs', 'get').mockReturnValue(isHanging ? 1000 : 1010);
    }
    const beganMs = clock.monotonicMs();
    await clock.until(link.callAnyBroker(apis.metadata, { topics: [] }));
    // Simulated time: one attempt every 1.5 s, of which two go to `any` and one to each hanging broker.
    expect(clock.monotonicMs() - beganMs).toBeLessThan(1500 * (2 + hanging.length) + 100);
  },
);

it('leaves a hanging leader that the metadata omits before the first check of a request', async () => {
  const { clock, link, fakes, brokers, partition } = await start();
  await clock.until(link.follow(['orders'], false));
  await clock.until(Promise.all([0, 1].map((broker) => link.call({ broker }, apis.metadata, { topics: [] }))));
  fakes[0]?.hang();
  const response = link.call({ broker: 0 }, apis.metadata, { topics: [] });
  const beganMs = clock.monotonicMs();
  // Resolves after the call has its connection, so the request is sent while the metadata still lists the broker.
  await clock.until(link.connect({ broker: 0 }));
  brokers.shift();
  Object.assign(partition, { leaderId: 1, leaderEpoch: 1 });
  link.view.apply(await clock.until(link.call({ broker: 1 }, apis.metadata, { topics: [{ name: 'orders' }] })));
  await expect(clock.until(response)).rejects.toMatchObject({ code: 'CLIENT_UNREACHABLE', retriable: true });
  // Simulated time: the first check comes within a second, the request timeout after 30.
  expect(clock.monotonicMs() - beganMs).toBeLessThan(2000);
});
