import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { Cluster } from '../src/cluster/cluster.ts';
import { ClientProcesses } from '../src/kafka/client-processes.ts';
import { errorName } from '../src/kafka/kafka-client.ts';
import { createLoadedCluster } from './support/loaded-cluster.ts';

it('a leader that has not heard of its successor never says that a later offset does not exist', async () => {
  const { world, random, configuration, checker, cluster, load } = createLoadedCluster(1);
  const runUntil = async (isDone: () => boolean) =>
    expect(await world.runUntil(isDone, world.nowUs + 120_000_000)).toBe(true);

  /** The partition on a broker that believes to lead it. */
  const ledBy = (id: number) => {
    const subject = cluster.lives.find(({ watch }) => watch.id === id)?.subject;
    const lookup = subject?.type === 'brokers' ? subject.services?.partitions.lookup('topic1', 0) : undefined;
    return lookup?.kind === 'leading' ? lookup.partition : undefined;
  };

  const processes = new ClientProcesses({
    world,
    cluster,
    random: random.fork(),
    traits: configuration.brokers.clients,
  });
  /** Fetches as librdkafka does before version 2.1: without a leader epoch. */
  const fetchFrom = async (id: number, fetchOffset: number) => {
    const client = processes.create('old consumer');
    const partitions = [{ partition: 0, currentLeaderEpoch: -1, fetchOffset, partitionMaxBytes: 1000 }];
    const request = { maxWaitMs: 0, minBytes: 1, topics: [{ topic: 'topic1', partitions }], forgottenTopicsData: [] };
    let errorCode: number | undefined;
    processes.run(client.parts.process, async () => {
      errorCode = (await client.call(id, apis.fetch, 11, request, 60_000)).responses[0]?.partitions[0]?.errorCode;
    });
    await runUntil(() => errorCode !== undefined || processes.failure !== undefined);
    expect(processes.failure).toBeUndefined();
    return errorName(errorCode as number);
  };

  cluster.boot();
  load.start();
  await runUntil(() => checker.brokers.figures.acknowledgedByAll > 20);
  const former = cluster.members.find(({ id }) => ledBy(id) !== undefined) as Cluster['members'][number];
  const others = cluster.members.filter((member) => member !== former);
  for (const { machine } of others) {
    cluster.network.cut(former.machine, machine);
    cluster.network.cut(machine, former.machine);
  }
  const highWatermark = () => Math.max(...others.map(({ id }) => ledBy(id)?.highWatermark ?? 0));
  const formerEnd = () => ledBy(former.id)?.logEndOffset ?? Number.POSITIVE_INFINITY;
  await runUntil(() => highWatermark() > formerEnd() + 50);
  load.stop();

  expect(await fetchFrom(former.id, highWatermark())).toBe('NOT_LEADER_OR_FOLLOWER');
  const successor = others.find(({ id }) => ledBy(id) !== undefined)?.id as number;
  expect(await fetchFrom(successor, highWatermark() + 1_000_000)).toBe('OFFSET_OUT_OF_RANGE');
});
