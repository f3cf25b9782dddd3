import { apis } from '@streambus/kafka';
import { errorName, fresh, given, produce, servedVersions, useCluster, valuesFrom } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

// Leaderships are given back by hand here.
const { ids, client, broker, leadersOf } = useCluster(3, { autoLeaderRebalanceEnable: false });

interface Registered {
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly leader: number;
}

async function partitionsOf(topic: string, told = 1): Promise<Registered[]> {
  const { topics } = await client(told).call(apis.metadata, 9, { topics: [{ name: topic }] });
  return given(topics[0])
    .partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
    .map(({ replicaNodes, isrNodes, leaderId }) => ({ replicas: replicaNodes, isr: isrNodes, leader: leaderId }));
}

async function createOn(name: string, replicas: readonly (readonly number[])[]): Promise<void> {
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const { topics } = await client(1).call(apis.createTopics, 7, {
    topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }],
  });
  expect(errorName(given(topics[0]).errorCode)).toBe('NONE');
}

/** It waits for a condition, so a busy machine only takes longer. */
const longTimeout = { timeout: 20_000 };

/** Produces to the current leader, through changes of leader. */
async function send(topic: string, partition: number, value: string): Promise<void> {
  await vi.waitFor(async () => {
    const leader = given((await partitionsOf(topic))[partition]).leader;
    const { errorCode } = await produce(client(leader), { topic, partition }, [{ value }]);
    expect(errorName(errorCode)).toBe('NONE');
  }, longTimeout);
}

/** Asks a broker to move partitions; `null` gives a move up. */
async function move(
  told: number,
  name: string,
  targets: readonly (readonly [number, number[] | null])[],
): Promise<string[]> {
  const partitions = targets.map(([partitionIndex, replicas]) => ({ partitionIndex, replicas }));
  const response = await client(told).call(apis.alterPartitionReassignments, 0, { topics: [{ name, partitions }] });
  expect(errorName(response.errorCode)).toBe('NONE');
  return given(response.responses[0]).partitions.map(({ errorCode }) => errorName(errorCode));
}

describe('AlterPartitionReassignments', () => {
  it('moves batches that exceed a lowered max.message.bytes', async () => {
    const topic = fresh('lowered');
    await createOn(topic, [[1]]);
    await send(topic, 0, 'x'.repeat(10_000));
    const configs = [{ name: 'max.message.bytes', configOperation: 0, value: '1000' }];
    const resources = [{ resourceType: 2, resourceName: topic, configs }];
    const { responses } = await client(2).call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    expect(errorName(given(responses[0]).errorCode)).toBe('NONE');
    expect(await move(2, topic, [[0, [2]]])).toEqual(['NONE']);
    await expect.poll(() => partitionsOf(topic, 2)).toEqual([{ replicas: [2], isr: [2], leader: 2 }]);
    const refused = await produce(client(2), { topic, partition: 0 }, [{ value: 'x'.repeat(10_000) }]);
    expect(errorName(refused.errorCode)).toBe('MESSAGE_TOO_LARGE');
  });

  it('moves partitions with their records, whichever broker is asked', async () => {
    for (const told of ids) {
      const topic = fresh('moved');
      await createOn(topic, [
        [1, 3],
        [2, 1],
      ]);
      for (const value of ['a', 'b']) await send(topic, 0, value);
      expect(
        await move(told, topic, [
          [0, [2]],
          [1, [3, 1]],
        ]),
      ).toEqual(['NONE', 'NONE']);
      await vi.waitFor(
        async () =>
          expect(await partitionsOf(topic)).toEqual([
            { replicas: [2], isr: [2], leader: 2 },
            { replicas: [3, 1], isr: [3, 1], leader: expect.toBeOneOf([1, 3]) },
          ]),
        waitOptions,
      );
      await vi.waitFor(async () => expect(await valuesFrom(client(2), topic)).toEqual(['a', 'b']), waitOptions);
      await send(topic, 0, 'c');
      expect(await valuesFrom(client(2), topic)).toEqual(['a', 'b', 'c']);
    }
  });

  it('says of each partition why it cannot be moved, and moves the others', async () => {
    const topic = fresh('refused');
    await createOn(topic, [[1], [1], [1]]);
    const targets = [
      [0, [9]],
      [1, []],
      [2, [2]],
      [3, [2]],
      [0, null],
    ] as const;
    expect(
      await move(
        2,
        topic,
        targets.map(([index, to]) => [index, to && [...to]]),
      ),
    ).toEqual([
      ...['INVALID_REPLICA_ASSIGNMENT', 'INVALID_REPLICA_ASSIGNMENT', 'NONE'],
      ...['UNKNOWN_TOPIC_OR_PARTITION', 'NO_REASSIGNMENT_IN_PROGRESS'],
    ]);
    await vi.waitFor(async () => expect(given((await partitionsOf(topic))[2]).replicas).toEqual([2]), waitOptions);
  });

  it('refuses more partitions than one request may move', async () => {
    const partitions = Array.from({ length: 10_001 }, (_, partitionIndex) => ({ partitionIndex, replicas: [1] }));
    const response = await client(1).call(apis.alterPartitionReassignments, 0, {
      topics: [{ name: 'any', partitions }],
    });
    expect([errorName(response.errorCode), response.responses]).toEqual(['POLICY_VIOLATION', []]);
  });
});

describe('ElectLeaders', () => {
  it.each(servedVersions(apis.electLeaders))(
    'v%i gives partitions back to their preferred leaders',
    async (version) => {
      const topic = fresh('preferred');
      await createOn(topic, [
        [1, 2],
        [2, 1],
      ]);
      // Another order of the same replicas is no move: the leader stays.
      expect(await move(1, topic, [[0, [2, 1]]])).toEqual(['NONE']);
      expect(await leadersOf(topic, 1)).toEqual([1, 2]);
      const elect = async (partitions: number[], electionType = 0): Promise<string[]> => {
        const topicPartitions = [{ topic, partitions }];
        const response = await client(3).call(apis.electLeaders, version, { electionType, topicPartitions });
        return given(response.replicaElectionResults[0]).partitionResult.map(({ errorCode }) => errorName(errorCode));
      };
      expect(await elect([0, 1, 5])).toEqual(['NONE', 'ELECTION_NOT_NEEDED', 'UNKNOWN_TOPIC_OR_PARTITION']);
      await vi.waitFor(async () => expect(await leadersOf(topic, 1)).toEqual([2, 2]), waitOptions);
      if (version === 0) return;
      expect(await elect([0], 1)).toEqual(['ELECTION_NOT_NEEDED']);
      expect(await elect([0], 7)).toEqual(['INVALID_REQUEST']);
    },
  );

  it('refuses an unclean election of all partitions while one has no leader', async () => {
    const all = { electionType: 1, topicPartitions: null };
    const electAll = async () => errorName((await client(1).call(apis.electLeaders, 2, all)).errorCode);
    expect(await electAll()).toBe('NONE');
    const topic = fresh('leaderless');
    await createOn(topic, [[3]]);
    await broker(3).close();
    await vi.waitFor(async () => expect(await leadersOf(topic, 1)).toEqual([-1]), waitOptions);
    expect(await electAll()).toBe('INVALID_REQUEST');
  });
});

describe('ListPartitionReassignments', () => {
  it('lists what is in progress, until that is cancelled', async () => {
    const topic = fresh('stuck');
    await createOn(topic, [[1], [2]]);
    const list = async (told: number, asked: { name: string; partitionIndexes: number[] }[] | null = null) =>
      (await client(told).call(apis.listPartitionReassignments, 0, { topics: asked })).topics;
    expect(await list(1)).toEqual([]);
    // No replica arrives at a broker that is away.
    await broker(3).close();
    expect(await move(2, topic, [[0, [3]]])).toEqual(['NONE']);
    const moving = { partitionIndex: 0, replicas: [3, 1], addingReplicas: [3], removingReplicas: [1] };
    for (const told of [1, 2]) expect(await list(told)).toEqual([{ name: topic, partitions: [moving] }]);
    expect(await list(1, [{ name: topic, partitionIndexes: [1, 7] }])).toEqual([]);
    expect(await move(1, topic, [[0, null]])).toEqual(['NONE']);
    expect(await list(2)).toEqual([]);
    expect((await partitionsOf(topic))[0]).toEqual({ replicas: [1], isr: [1], leader: 1 });
  });
});
