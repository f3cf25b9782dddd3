import { apis, encodeRecordBatch } from '@streambus/kafka';
import {
  createTopic,
  errorName,
  fetchFrom,
  fresh,
  given,
  produce,
  produceValues,
  useCluster,
  valuesFrom,
} from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

const { ids, client, broker, leadersOf } = useCluster(3);

describe('three brokers', () => {
  it('tell the same cluster and the same brokers', async () => {
    const responses = await Promise.all(ids.map((id) => client(id).call(apis.metadata, 9, { topics: [] })));
    expect(new Set(responses.map(({ clusterId }) => clusterId)).size).toBe(1);
    const all = ids.map((id) => ({ nodeId: id, ...broker(id).kafkaAddress }));
    for (const { brokers: told } of responses) expect(told).toMatchObject(all);
  });

  it('spread a topic, and each tells who leads it', async () => {
    const topic = fresh('spread');
    await createTopic(client(2), topic, 6);
    for (const id of ids) {
      await vi.waitFor(
        async () => expect((await leadersOf(topic, id)).toSorted()).toEqual([1, 1, 2, 2, 3, 3]),
        waitOptions,
      );
    }
  });

  it('confirm DeleteRecords only when the followers have deleted the records too', async () => {
    const topic = fresh('deleted');
    const created = { name: topic, numPartitions: 1, replicationFactor: 3, assignments: [], configs: [] };
    await client(1).call(apis.createTopics, 5, { topics: [created], timeoutMs: 30_000 });
    const [leader = 0] = await leadersOf(topic, 1);
    await vi.waitFor(
      async () => expect(await produceValues(client(leader), topic, ['a', 'b', 'c'])).toBeGreaterThanOrEqual(0),
      waitOptions,
    );
    const deleteBefore = async (offset: number, timeoutMs: number) => {
      const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset }] }];
      const response = await client(leader).call(apis.deleteRecords, 2, { topics, timeoutMs });
      return errorName(given(response.topics[0]?.partitions[0]).errorCode);
    };
    expect(await deleteBefore(1, 0)).toBe('REQUEST_TIMED_OUT');
    expect(await deleteBefore(2, 30_000)).toBe('NONE');
    expect(await deleteBefore(2, 0)).toBe('NONE');
  });

  it('serve what they lead, and send away who asks the wrong one', async () => {
    const topic = fresh('led');
    await createTopic(client(1), topic, 1);
    const [leader = 0] = await leadersOf(topic, 1);
    await vi.waitFor(
      async () => expect(await produceValues(client(leader), topic, ['a', 'b'])).toBeGreaterThanOrEqual(0),
      waitOptions,
    );
    expect(await valuesFrom(client(leader), topic)).toEqual(['a', 'b']);
    const other = ids.find((id) => id !== leader) ?? 0;
    const refused = await produce(client(other), { topic }, [{ value: 'c' }]);
    const unread = await fetchFrom(client(other), { topic, offset: 0 });
    expect([errorName(refused.errorCode), errorName(unread.errorCode)]).toEqual([
      'NOT_LEADER_OR_FOLLOWER',
      'NOT_LEADER_OR_FOLLOWER',
    ]);
  });

  it('serve consumers as followers too, from Fetch 11 on (KIP-392)', async () => {
    const topic = fresh('followed');
    await createTopic(client(1), topic, 1, {}, 3);
    const [leader = 0] = await leadersOf(topic, 1);
    await vi.waitFor(
      async () => expect(await produceValues(client(leader), topic, ['a'])).toBeGreaterThanOrEqual(0),
      waitOptions,
    );
    for (const id of ids.filter((id) => id !== leader)) {
      await vi.waitFor(async () => expect(await valuesFrom(client(id), topic)).toContain('a'), waitOptions);
      const { errorCode } = await fetchFrom(client(id), { topic, offset: 0, version: 10 });
      expect(errorName(errorCode)).toBe('NOT_LEADER_OR_FOLLOWER');
    }
  });

  it('describe the producers of a partition as followers too (KIP-664)', async () => {
    const topic = fresh('producers');
    await createTopic(client(1), topic, 1, {}, 3);
    const [leader = -1] = await leadersOf(topic, 1);
    const producer = { producerId: 77, producerEpoch: 0, baseSequence: 0 };
    await vi.waitFor(async () => {
      expect(await produce(client(leader), { topic }, [{ value: 'a' }], producer)).toMatchObject({ errorCode: 0 });
    }, waitOptions);
    const request = { topics: [{ name: topic, partitionIndexes: [0] }] };
    for (const id of ids) {
      await vi.waitFor(async () => {
        const { topics } = await client(id).call(apis.describeProducers, 0, request);
        expect(topics[0]?.partitions).toMatchObject([{ errorCode: 0, activeProducers: [{ producerId: 77 }] }]);
      }, waitOptions);
    }
  });

  it('tell who asks the wrong one where the leader is (KIP-951)', async () => {
    const topic = fresh('hinted');
    await createTopic(client(1), topic, 1);
    const [leader = 0] = await leadersOf(topic, 1);
    const other = client(ids.find((id) => id !== leader) ?? 0);
    const endpoint = { nodeId: leader, ...broker(leader).kafkaAddress, rack: null };
    const currentLeader = { leaderId: leader, leaderEpoch: 0 };
    const records = encodeRecordBatch([{ value: 'a' }]);
    const produced = await other.call(apis.produce, 10, {
      acks: -1,
      timeoutMs: 1000,
      topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
    });
    expect(produced.responses[0]?.partitionResponses[0]).toMatchObject({ currentLeader });
    expect(produced.nodeEndpoints).toEqual([endpoint]);
    const { topics } = await other.call(apis.metadata, 12, { topics: [{ name: topic }] });
    const fetched = await other.call(apis.fetch, 16, {
      maxWaitMs: 0,
      minBytes: 0,
      topics: [
        { topicId: given(topics[0]).topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] },
      ],
      forgottenTopicsData: [],
    });
    expect(fetched.responses[0]?.partitions[0]).toMatchObject({ currentLeader });
    expect(fetched.nodeEndpoints).toEqual([endpoint]);
  });

  it('name the same coordinator of a group', async () => {
    const group = fresh('group');
    const find = async (id: number): Promise<number> => {
      const { coordinators } = await client(id).call(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: [group] });
      const found = given(coordinators[0]);
      expect(errorName(found.errorCode)).toBe('NONE');
      return found.nodeId;
    };
    const first = await vi.waitFor(() => find(1), waitOptions);
    for (const id of ids) await vi.waitFor(async () => expect(await find(id)).toBe(first), waitOptions);
  });

  it('keep the groups that they coordinate, and send away who asks the wrong one', async () => {
    const orders = fresh('orders');
    await createTopic(client(1), orders);
    const groups = Array.from({ length: 12 }, () => fresh('group'));
    const coordinators = new Set<number>();
    for (const groupId of groups) {
      const { coordinators: found } = await client(1).call(apis.findCoordinator, 4, {
        keyType: 0,
        coordinatorKeys: [groupId],
      });
      const coordinator = given(found[0]).nodeId;
      coordinators.add(coordinator);
      const commit = async (id: number): Promise<string> => {
        const partitions = [{ partitionIndex: 0, committedOffset: 7, committedMetadata: '' }];
        const topics = [{ name: orders, partitions }];
        const response = await client(id).call(apis.offsetCommit, 5, { groupId, memberId: '', topics });
        return errorName(given(response.topics[0]?.partitions[0]).errorCode);
      };
      await vi.waitFor(async () => expect(await commit(coordinator)).toBe('NONE'), waitOptions);
      const other = ids.find((id) => id !== coordinator) ?? 0;
      expect(await commit(other)).toBe('NOT_COORDINATOR');
    }
    expect([...coordinators].sort()).toEqual([1, 2, 3]);
  });

  it('copy a topic, and acknowledge when the copies have it', async () => {
    const topic = fresh('copied');
    await createTopic(client(1), topic, 1, { 'min.insync.replicas': '3' }, 3);
    const [leader = 0] = await leadersOf(topic, 1);
    const values = Array.from({ length: 20 }, (_, index) => `value ${index}`);
    await vi.waitFor(async () => expect(await produceValues(client(leader), topic, ['first'])).toBe(0), waitOptions);
    for (const value of values) await produceValues(client(leader), topic, [value]);
    expect(await valuesFrom(client(leader), topic)).toEqual(['first', ...values]);
  });

  it('take one for dead whose process has ended', async () => {
    const topic = fresh('gone');
    await createTopic(client(1), topic, 3);
    await vi.waitFor(async () => expect((await leadersOf(topic, 1)).toSorted()).toEqual([1, 2, 3]), waitOptions);
    const lost = (await leadersOf(topic, 1)).indexOf(3);
    const copied = fresh('handed-on');
    await createTopic(client(1), copied, 3, {}, 3);
    await vi.waitFor(async () => expect((await leadersOf(copied, 1)).toSorted()).toEqual([1, 2, 3]), waitOptions);
    const moved = (await leadersOf(copied, 1)).indexOf(3);
    const strict = fresh('strict');
    await createTopic(client(1), strict, 1, { 'min.insync.replicas': '3' }, 3);
    await vi.waitFor(async () => {
      const { errorCode } = await produce(client(3), { topic: copied, partition: moved }, [{ value: 'kept' }]);
      expect(errorName(errorCode)).toBe('NONE');
    }, waitOptions);
    await broker(3).close();
    // What only the lost one had is away; what others have goes on.
    await vi.waitFor(async () => expect((await leadersOf(topic, 1))[lost]).toBe(-1), waitOptions);
    const heir = given((await leadersOf(copied, 1))[moved]);
    expect([1, 2]).toContain(heir);
    await vi.waitFor(
      async () => expect(await valuesFrom(client(heir), copied, 0, moved)).toEqual(['kept']),
      waitOptions,
    );
    // Fewer have it than must.
    await vi.waitFor(async () => {
      const leader = given((await leadersOf(strict, 1))[0]);
      const { errorCode } = await produce(client(leader), { topic: strict }, [{ value: 'refused' }]);
      expect(errorName(errorCode)).toBe('NOT_ENOUGH_REPLICAS');
    }, waitOptions);
  });
});
