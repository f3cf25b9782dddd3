import type { describeLoad } from '@streambus/broker-api';
import type { RequestInputOf, ResponseOf } from '@streambus/kafka';
import type { CommandAnswer, CommandKind, CommandOf, MetadataStateMachine } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, type ManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { Balancer } from '../src/balancer.ts';
// The balancer loads it when it is first needed, which takes real time.
import '../src/balancing-term.ts';
import { servedKey } from '../src/balance-view.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

/** Brokers whose disks are empty and whose producers are silent. */
async function idle(
  _brokerId: number,
  _endsMeasurement: RequestInputOf<typeof describeLoad>['endsMeasurement'],
): Promise<ResponseOf<typeof describeLoad>> {
  return { usedBytes: 0, totalBytes: 1000, measuredMs: 60_000, topics: [] };
}

function storeOf(machine: MetadataStateMachine) {
  return {
    get state() {
      return machine.state;
    },
    subscribe: (listener: Parameters<MetadataStateMachine['onDelta']>[0]) => machine.onDelta(listener),
    read: async () => machine.state,
    submit: async <Kind extends CommandKind>(command: CommandOf<Kind>): Promise<CommandAnswer<Kind>> =>
      machine.apply(command) as CommandAnswer<Kind>,
  };
}

const config = {
  balanceEnable: true,
  balanceCheckIntervalSeconds: 30,
  balanceAbsenceSeconds: 900,
  balanceDiskPercent: 80,
};

/** A controller, until it is stopped. */
function startController(cluster: SimulatedCluster, clock: ManualClock, settings = config): Balancer {
  const { machine, vacated } = cluster;
  return new Balancer(settings, { store: storeOf(machine), clock, logger: silentLogger, askLoad: idle, vacated });
}

function threeBrokers(partitionCount: number): SimulatedCluster {
  const cluster = new SimulatedCluster([1, 2, 3].map((brokerId) => ({ brokerId })));
  cluster.createTopic('orders', { kind: 'automatic', partitionCount, replicationFactor: 3 });
  return cluster;
}

/** Lets copies arrive, and time pass, until nothing moves. */
async function settle(cluster: SimulatedCluster, clock: ManualClock): Promise<void> {
  for (let round = 0; round < 20; round++) {
    cluster.catchUp();
    await clock.advance(30_000);
  }
}

const loads = (cluster: SimulatedCluster): readonly number[] => [1, 2, 3, 4].map((id) => cluster.loadOf(id));
const moving = (cluster: SimulatedCluster): number =>
  [...(cluster.state.topics.get('orders')?.partitions ?? [])].filter(({ addingReplicas }) => addingReplicas.length > 0)
    .length;

it('gives a broker nothing within leader.rebalance.delay.seconds', async () => {
  const clock = createManualClock();
  const cluster = threeBrokers(40);
  const settings = { ...config, leaderRebalanceDelaySeconds: 100 };
  const balancer = startController(cluster, clock, settings);
  await clock.advance(120_000);
  cluster.join({ brokerId: 4 });
  await clock.advance(99_000);
  expect(moving(cluster)).toBe(0);
  await clock.advance(31_000);
  expect(moving(cluster)).toBe(10);
  balancer.stop();
});

it('moves ten partitions at a time, and the next controller continues', async () => {
  const clock = createManualClock();
  const cluster = threeBrokers(40);
  const first = startController(cluster, clock);
  await clock.advance(60_000);
  cluster.join({ brokerId: 4 });
  await clock.advance(29_000);
  expect(moving(cluster)).toBe(0);
  await clock.advance(31_000);
  expect(moving(cluster)).toBe(10);
  first.stop();
  const second = startController(cluster, clock);
  await clock.advance(60_000);
  // It does not know who has started them.
  expect((await second.describe()).waitsFor).toMatch(
    /^10 reassignments that the balancer did not start, such as that of orders-/,
  );
  expect(moving(cluster)).toBe(10);
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([30, 30, 30, 30]);
  second.stop();
});

it('replaces a broker after 15 minutes, and not before', async () => {
  const clock = createManualClock();
  const cluster = threeBrokers(4);
  cluster.join({ brokerId: 4 });
  const controller = startController(cluster, clock);
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([3, 3, 3, 3]);
  cluster.leave(3);
  await clock.advance(890_000);
  expect(loads(cluster)).toEqual([3, 3, 3, 3]);
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([4, 4, 0, 4]);
  cluster.join({ brokerId: 3 });
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([3, 3, 3, 3]);
  // Also one that got its partitions shortly before.
  cluster.leave(4);
  await settle(cluster, clock);
  await settle(cluster, clock);
  cluster.join({ brokerId: 4 });
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([3, 3, 3, 3]);
  controller.stop();
});

it('shows what it would do while it is off, and does not repeat a cancelled move', async () => {
  const clock = createManualClock();
  const cluster = threeBrokers(4);
  const settings = { ...config, balanceEnable: false };
  const controller = startController(cluster, clock, settings);
  cluster.join({ brokerId: 4 });
  await clock.advance(60_000);
  const { isEnabled, next, underWay } = await controller.describe();
  expect([isEnabled, next.length, underWay.length, moving(cluster)]).toEqual([false, 3, 0, 0]);
  settings.balanceEnable = true;
  await clock.advance(30_000);
  expect(moving(cluster)).toBe(3);
  for (const partition of [0, 1, 2, 3]) {
    if (cluster.state.topics.get('orders')?.partitions[partition]?.addingReplicas.length === 1)
      cluster.apply({ kind: 'cancelReassignment', name: 'orders', partition });
  }
  await clock.advance(600_000);
  expect(moving(cluster)).toBeLessThanOrEqual(1);
  controller.stop();
});

it('forgets a topic that is deleted and created again while its partitions move', async () => {
  const clock = createManualClock();
  const cluster = threeBrokers(4);
  const controller = startController(cluster, clock);
  cluster.join({ brokerId: 4 });
  await clock.advance(60_000);
  expect(moving(cluster)).toBe(3);
  cluster.apply({ kind: 'deleteTopic', name: 'orders' });
  cluster.createTopic('orders', {
    kind: 'explicit',
    replicas: [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
      [1, 3, 2],
    ],
  });
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([3, 3, 3, 3]);
  expect((await controller.describe()).underWay).toEqual([]);
  controller.stop();
});

/** Four brokers that have had their share. Broker 4 has only a replica of `old`. */
async function withOldTopic(clock: ManualClock) {
  const cluster = threeBrokers(1);
  cluster.join({ brokerId: 4 });
  cluster.createTopic('old', { kind: 'explicit', replicas: [[4]] });
  const controller = startController(cluster, clock);
  await settle(cluster, clock);
  expect(cluster.state.brokers.get(4)?.configs.has(servedKey)).toBe(true);
  return { cluster, controller };
}

it('replaces a broker with one that the deletion of a topic has left empty, also after controller changes', async () => {
  const clock = createManualClock();
  const { cluster, controller } = await withOldTopic(clock);
  cluster.apply({ kind: 'deleteTopic', name: 'old' });
  controller.stop();
  const second = startController(cluster, clock);
  await settle(cluster, clock);
  second.stop();
  // The third controller has started after the deletion, so it knows only the metadata.
  cluster.vacated.clear();
  const third = startController(cluster, clock);
  cluster.leave(3);
  await settle(cluster, clock);
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([1, 1, 0, 1]);
  third.stop();
});

it('gives a broker its share again after it has emptied it because of a full disk', async () => {
  const clock = createManualClock();
  const { cluster, controller } = await withOldTopic(clock);
  controller.stop();
  const { topicId = '' } = cluster.state.topics.get('old') ?? {};
  const topics = [{ topicId, partitions: [{ partition: 0, sizeBytes: 100, writtenBytes: 0 }] }];
  const askLoad: typeof idle = async (id) =>
    id === 4 && cluster.replicas().get('old-0')?.includes(4)
      ? { ...(await idle(id, false)), usedBytes: 820, topics }
      : idle(id, false);
  const { machine, vacated } = cluster;
  const second = new Balancer(config, { store: storeOf(machine), clock, logger: silentLogger, askLoad, vacated });
  await settle(cluster, clock);
  expect(cluster.replicas().get('old-0')).not.toContain(4);
  expect(loads(cluster)).toEqual([1, 1, 1, 1]);
  second.stop();
});

it('says how to use a broker that an operator has emptied, if no other one can replace an absent broker', async () => {
  const clock = createManualClock();
  const { cluster, controller } = await withOldTopic(clock);
  cluster.apply({ kind: 'beginReassignment', name: 'old', partition: 0, targetReplicas: [1] });
  cluster.catchUp();
  cluster.apply({ kind: 'deleteTopic', name: 'old' });
  cluster.leave(3);
  await settle(cluster, clock);
  await settle(cluster, clock);
  expect(loads(cluster)).toEqual([1, 1, 1, 0]);
  expect((await controller.describe()).waitsFor).toContain('--broker 4 --unset balance.share.given');
  controller.stop();
});

it('says so if only full disks could take the replicas of an absent broker', async () => {
  const clock = createManualClock();
  const { cluster, controller: first } = await withOldTopic(clock);
  first.stop();
  const askLoad: typeof idle = async (id) => ({ ...(await idle(id, false)), usedBytes: 820 });
  const { machine, vacated } = cluster;
  const controller = new Balancer(config, { store: storeOf(machine), clock, logger: silentLogger, askLoad, vacated });
  cluster.leave(3);
  await settle(cluster, clock);
  await settle(cluster, clock);
  expect((await controller.describe()).waitsFor).toMatch(
    /^disk space for the replicas of broker 3; .* would be over \d+ % full$/,
  );
  controller.stop();
});

it('ignores traffic that was measured while a broker was demoted', async () => {
  const clock = createManualClock();
  const cluster = threeBrokers(6);
  const before = [...cluster.replicas().values()];
  const topicId = cluster.state.topics.get('orders')?.topicId ?? '';
  const partitions = before.flatMap(([leader], partition) =>
    leader === 1 ? { partition, sizeBytes: 1, writtenBytes: 1e9 } : [],
  );
  const askLoad: typeof idle = async (id, ends) => ({
    ...(await idle(id, ends)),
    measuredMs: 300_000,
    topics: id === 1 ? [{ topicId, partitions }] : [],
  });
  const { machine, vacated } = cluster;
  const balancer = new Balancer(config, { store: storeOf(machine), clock, logger: silentLogger, askLoad, vacated });
  const third = {
    kind: 'updateBroker',
    brokerId: 3,
    incarnation: cluster.state.brokers.get(3)?.incarnation ?? '',
  } as const;
  cluster.apply({ ...third, demotion: { stage: 'demoted', symptom: 'disk', sinceMs: 0 } });
  await clock.advance(200_000);
  cluster.apply({ ...third, demotion: null });
  await clock.advance(200_000);
  expect([...cluster.replicas().values()]).toEqual(before);
  await clock.advance(300_000);
  expect([...cluster.replicas().values()]).not.toEqual(before);
  balancer.stop();
});
