import { apis } from '@streambus/kafka';
import { createTopic, fresh, given, produce, useCluster } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

const { ids, client, broker, leadersOf } = useCluster(3, { adminListen: { host: '127.0.0.1', port: 0 } });

/** Samples of brokers whose name begins so, by name and labels. */
async function samplesOf(prefix: string, of: readonly number[] = ids): Promise<Readonly<Record<string, number>>> {
  const texts = await Promise.all(
    of.map(async (id) => {
      const { host, port } = given(broker(id).adminAddress);
      return (await fetch(`http://${host}:${port}/metrics`)).text();
    }),
  );
  const samples = texts.flatMap((text) => [...text.matchAll(/^(streambus_\S+) (\S+)$/gm)]);
  return Object.fromEntries(
    samples.flatMap(([, name = '', value]) => (name.startsWith(prefix) ? [[name, Number(value)]] : [])),
  );
}

/** Commits an offset for the first partition of a topic; returns the broker that keeps the group. */
async function commit(groupId: string, topic: string): Promise<number> {
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }];
  return vi.waitFor(async () => {
    const found = await client(1).call(apis.findCoordinator, 2, { key: groupId });
    expect(found.errorCode).toBe(0);
    const { topics } = await client(found.nodeId).call(apis.offsetCommit, 7, {
      groupId,
      generationIdOrMemberEpoch: -1,
      memberId: '',
      topics: [{ name: topic, partitions }],
    });
    expect(topics[0]?.partitions[0]?.errorCode).toBe(0);
    return found.nodeId;
  }, waitOptions);
}

it('every broker forgets the offsets and the metrics of a deleted topic, whichever broker deletes it', async () => {
  const topic = fresh('gone');
  await createTopic(client(1), topic, 3);
  for (const [partition, leader] of (await leadersOf(topic, 1)).entries()) {
    await vi.waitFor(
      async () => expect((await produce(client(leader), { topic, partition }, [{ value: 'a' }])).errorCode).toBe(0),
      waitOptions,
    );
  }
  const coordinators = new Map<number, string>();
  for (let index = 0; coordinators.size < ids.length; index++) {
    const groupId = `${topic}-${index}`;
    coordinators.set(await commit(groupId, topic), groupId);
  }
  const counts = async () =>
    Promise.all(
      ids.map(
        async (id) => Object.keys(await samplesOf(`streambus_produced_records_total{topic="${topic}"`, [id])).length,
      ),
    );
  expect(await counts()).toEqual([1, 1, 1]);
  await client(1).call(apis.deleteTopics, 5, { topicNames: [topic], timeoutMs: 10_000 });
  await vi.waitFor(async () => expect(await counts()).toEqual([0, 0, 0]), waitOptions);
  await createTopic(client(1), topic, 3);
  for (const [coordinator, groupId] of coordinators) {
    const { topics } = await client(coordinator).call(apis.offsetFetch, 7, {
      groupId,
      topics: [{ name: topic, partitionIndexes: [0] }],
      requireStable: false,
    });
    expect(topics[0]?.partitions[0]).toMatchObject({ committedOffset: -1, errorCode: 0 });
  }
});

it('the lag of a group is shown for partitions of all leaders, by the broker that keeps the group', async () => {
  const [topic, groupId] = [fresh('read'), fresh('readers')];
  await createTopic(client(1), topic, 3);
  const leaders = await leadersOf(topic, 1);
  expect(new Set(leaders).size).toBe(3);
  for (const [partition, leader] of leaders.entries()) {
    await vi.waitFor(async () => {
      const records = [{ value: 'a' }, { value: 'b' }, { value: 'c' }];
      expect((await produce(client(leader), { topic, partition }, records)).errorCode).toBe(0);
    }, waitOptions);
  }
  const coordinator = await vi.waitFor(async () => {
    const found = await client(1).call(apis.findCoordinator, 2, { key: groupId });
    expect(found.errorCode).toBe(0);
    return found.nodeId;
  }, waitOptions);
  const partitions = [0, 1, 2].map((partitionIndex) => ({
    partitionIndex,
    committedOffset: partitionIndex,
    committedMetadata: null,
  }));
  await vi.waitFor(async () => {
    const commit = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics: [{ name: topic, partitions }] };
    const { topics } = await client(coordinator).call(apis.offsetCommit, 7, commit);
    expect(given(topics[0]).partitions.map(({ errorCode }) => errorCode)).toEqual([0, 0, 0]);
  }, waitOptions);
  const series = (partition: number): string =>
    `streambus_group_lag_records{group="${groupId}",topic="${topic}",partition="${partition}"}`;
  await vi.waitFor(async () => {
    const lags = await samplesOf('streambus_group_lag_records');
    expect(lags).toEqual({ [series(0)]: 3, [series(1)]: 2, [series(2)]: 1 });
  }, waitOptions);

  // The lag of a partition without a leader is not 0: it is missing, and counted.
  const lost = leaders.findIndex((leader) => leader !== coordinator);
  await broker(given(leaders[lost])).close();
  await vi.waitFor(async () => {
    const samples = await samplesOf('streambus_group_lag', [coordinator]);
    expect(samples).toMatchObject({ streambus_group_lag_unknown_partitions: 1 });
    expect(Object.keys(samples)).not.toContain(series(lost));
    expect(Object.keys(samples)).toHaveLength(3);
  }, waitOptions);
});
