import { apis } from '@streambus/kafka';
import {
  createTopic,
  errorName,
  fresh,
  given,
  produce,
  produceValues,
  servedVersions,
  useBroker,
} from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const test = useBroker({ storage: 'temp' });

describe('DescribeCluster', () => {
  it.each(servedVersions(apis.describeCluster))('v%i tells the cluster and its brokers', async (version) => {
    const { clusterId } = await test.client.call(apis.metadata, 9, { topics: [] });
    const response = await test.client.call(apis.describeCluster, version, {
      includeClusterAuthorizedOperations: false,
    });
    const { host, port } = test.broker.kafkaAddress;
    expect(response).toMatchObject({ errorCode: 0, clusterId, controllerId: 1, endpointType: 1 });
    expect(response.brokers).toMatchObject([{ brokerId: 1, host, port, rack: null }]);
  });

  it('v1 has no endpoints of controllers', async () => {
    const response = await test.client.call(apis.describeCluster, 1, {
      includeClusterAuthorizedOperations: false,
      endpointType: 2,
    });
    expect(errorName(response.errorCode)).toBe('MISMATCHED_ENDPOINT_TYPE');
  });
});

describe('DescribeLogDirs', () => {
  it.each(servedVersions(apis.describeLogDirs))('v%i tells the directory and what is in it', async (version) => {
    const [one, two] = [fresh('sized'), fresh('sized')];
    await createTopic(test.client, one, 2);
    await createTopic(test.client, two);
    await produceValues(test.client, one, ['x'.repeat(1000)]);
    const asked = [{ topic: one, partitions: [0, 1, 5] }];
    const { errorCode, results } = await test.client.call(apis.describeLogDirs, version, { topics: asked });
    expect(errorCode).toBe(0);
    expect(results).toMatchObject([{ errorCode: 0, logDir: test.broker.dataDir }]);
    const [dir] = results;
    expect(dir?.topics.map(({ name }) => name)).toEqual([one]);
    expect(dir?.topics[0]?.partitions.map(({ partitionIndex }) => partitionIndex).sort()).toEqual([0, 1]);
    for (const { partitionIndex, partitionSize, offsetLag, isFutureKey } of given(dir?.topics[0]).partitions) {
      expect([offsetLag, isFutureKey]).toEqual([0, false]);
      if (partitionIndex === 0) expect(partitionSize).toBeGreaterThan(1000);
      else expect(partitionSize).toBe(0);
    }
    if (version >= 4) expect(dir?.usableBytes).toBeGreaterThan(0);
    const all = await test.client.call(apis.describeLogDirs, version, { topics: null });
    expect(all.results[0]?.topics.map(({ name }) => name)).toEqual(expect.arrayContaining([one, two]));
    expect((await test.client.call(apis.describeLogDirs, version, { topics: [] })).results[0]?.topics).toEqual([]);
  });
});

describe('InitProducerId', () => {
  const body = { transactionalId: null, transactionTimeoutMs: 1000 };

  it.each(servedVersions(apis.initProducerId))('v%i gives unique ids, of epoch 0', async (version) => {
    const responses = await Promise.all(
      Array.from({ length: 20 }, () => test.client.call(apis.initProducerId, version, body)),
    );
    for (const { errorCode, producerEpoch } of responses) expect([errorCode, producerEpoch]).toEqual([0, 0]);
    expect(new Set(responses.map(({ producerId }) => producerId)).size).toBe(20);
  });

  it.each(servedVersions(apis.initProducerId, 3))(
    'v%i gives a new id to a producer that names one: it may be that of another',
    async (version) => {
      const first = await test.client.call(apis.initProducerId, version, body);
      const given = new Set([first.producerId]);
      const named = [0, first.producerId, first.producerId, 7e12];
      for (const [producerEpoch, producerId] of named.entries()) {
        const response = await test.client.call(apis.initProducerId, version, { ...body, producerId, producerEpoch });
        expect(response).toMatchObject({ errorCode: 0, producerEpoch: 0 });
        given.add(response.producerId);
      }
      expect(given.size).toBe(1 + named.length);
      // The named id is not taken over, and does not move the counter.
      expect(Math.max(...given) - Math.min(...given)).toBeLessThan(2000);
    },
  );

  it.each(servedVersions(apis.initProducerId, 3))(
    'v%i refuses an id without an epoch and an epoch without an id',
    async (version) => {
      for (const identity of [
        { producerId: 1, producerEpoch: -1 },
        { producerId: -1, producerEpoch: 0 },
      ]) {
        const response = await test.client.call(apis.initProducerId, version, { ...body, ...identity });
        expect(errorName(response.errorCode)).toBe('INVALID_REQUEST');
      }
    },
  );
});

describe('OffsetForLeaderEpoch', () => {
  it.each(servedVersions(apis.offsetForLeaderEpoch))('v%i tells where an epoch ends', async (version) => {
    const name = fresh('epochs');
    await createTopic(test.client, name);
    const ask = async (
      leaderEpoch: number,
      currentLeaderEpoch = -1,
      topic = name,
      partition = 0,
    ): Promise<[string, number, number]> => {
      const topics = [{ topic, partitions: [{ partition, currentLeaderEpoch, leaderEpoch }] }];
      const response = await test.client.call(apis.offsetForLeaderEpoch, version, { replicaId: -1, topics });
      const { errorCode, leaderEpoch: found, endOffset } = given(response.topics[0]?.partitions[0]);
      return [errorName(errorCode), version >= 1 ? found : leaderEpoch, endOffset];
    };
    expect(await ask(0)).toEqual(['NONE', 0, 0]);
    await produceValues(test.client, name, ['a', 'b']);
    expect(await ask(0)).toEqual(['NONE', 0, 2]);
    expect((await ask(9))[2]).toBe(-1);
    expect((await ask(-1))[2]).toBe(-1);
    expect((await ask(0, -1, 'nowhere'))[0]).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect((await ask(0, -1, name, 4))[0]).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    if (version < 2) return;
    expect((await ask(0, 0))[0]).toBe('NONE');
    expect((await ask(0, 3))[0]).toBe('UNKNOWN_LEADER_EPOCH');
  });
});

describe('DescribeProducers', () => {
  it('tells the idempotent producers of a partition', async () => {
    const name = fresh('producers');
    await createTopic(test.client, name, 2);
    const { producerId } = await test.client.call(apis.initProducerId, 4, {
      transactionalId: null,
      transactionTimeoutMs: 1,
    });
    const records = [
      { value: 'a', timestamp: 1000 },
      { value: 'b', timestamp: 2000 },
    ];
    await produce(test.client, { topic: name }, records, { producerId, producerEpoch: 0, baseSequence: 0 });
    const topics = [{ name, partitionIndexes: [0, 1, 2] }];
    const response = await test.client.call(apis.describeProducers, 0, { topics });
    const partitions = given(response.topics[0]).partitions;
    expect(partitions.map(({ errorCode }) => errorName(errorCode))).toEqual([
      'NONE',
      'NONE',
      'UNKNOWN_TOPIC_OR_PARTITION',
    ]);
    expect(partitions[0]?.activeProducers).toMatchObject([
      {
        producerId,
        producerEpoch: 0,
        lastSequence: 1,
        lastTimestamp: 2000,
        coordinatorEpoch: -1,
        currentTxnStartOffset: -1,
      },
    ]);
    expect(partitions[1]?.activeProducers).toEqual([]);
  });
});
