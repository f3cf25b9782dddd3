import { apis, encodeRecordBatch } from '@streambus/kafka';
import type { ProtocolClient } from '@streambus-testing/broker';
import {
  createTopic,
  errorName,
  type FetchedPartition,
  fresh,
  given,
  recordsIn,
  useCluster,
} from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

const { ids, client, leadersOf } = useCluster(
  3,
  {},
  { idsFromZero: true, noTailCache: true, tinySegments: true, linkDelayMs: 5 },
);

interface Producer {
  readonly transactionalId: string;
  readonly coordinator: ProtocolClient;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** Registers a transactional producer at its coordinator. */
async function register(transactionalId: string): Promise<Producer> {
  const nodeId = await vi.waitFor(async () => {
    const { coordinators } = await client(1).call(apis.findCoordinator, 4, {
      keyType: 1,
      coordinatorKeys: [transactionalId],
    });
    expect(coordinators).toMatchObject([{ errorCode: 0 }]);
    return given(coordinators[0]).nodeId;
  }, waitOptions);
  const coordinator = client(nodeId);
  return vi.waitFor(async () => {
    const request = { transactionalId, transactionTimeoutMs: 60_000, producerId: -1, producerEpoch: -1 };
    const { errorCode, producerId, producerEpoch } = await coordinator.call(apis.initProducerId, 5, request);
    expect(errorName(errorCode)).toBe('NONE');
    return { transactionalId, coordinator, producerId, producerEpoch };
  }, waitOptions);
}

/**
 * Writes a value to each partition, each at its leader, in a transaction of the second generation. A busy machine may still end the one
 * before; clients try again then.
 */
async function write(
  { transactionalId, producerId, producerEpoch }: Producer,
  topic: string,
  leaders: readonly number[],
  value: string,
): Promise<void> {
  const options = { producerId, producerEpoch, baseSequence: 0, isTransactional: true, timestamp: Date.now() };
  const records = encodeRecordBatch([{ value }], options);
  const writeTo = async (leader: number, index: number): Promise<string> => {
    const topicData = [{ name: topic, partitionData: [{ index, records }] }];
    const request = { transactionalId, acks: -1, timeoutMs: 10_000, topicData };
    const { responses } = await client(leader).call(apis.produce, 12, request);
    const error = errorName(given(responses[0]?.partitionResponses[0]).errorCode);
    return error === 'CONCURRENT_TRANSACTIONS' ? writeTo(leader, index) : error;
  };
  expect(await Promise.all(leaders.map(writeTo))).toEqual(leaders.map(() => 'NONE'));
}

async function end({ coordinator, ...producer }: Producer, committed: boolean): Promise<Producer> {
  const { errorCode, producerId, producerEpoch } = await coordinator.call(apis.endTxn, 5, { ...producer, committed });
  expect(errorName(errorCode)).toBe('NONE');
  return { ...producer, coordinator, producerId, producerEpoch };
}

async function readCommitted(leader: ProtocolClient, topic: string, partition: number): Promise<FetchedPartition> {
  const partitions = [{ partition, fetchOffset: 0, partitionMaxBytes: 100_000 }];
  const { responses } = await leader.call(apis.fetch, 11, {
    maxWaitMs: 0,
    minBytes: 1,
    maxBytes: 100_000,
    isolationLevel: 1,
    topics: [{ topic, partitions }],
    forgottenTopicsData: [],
  });
  return given(responses[0]?.partitions[0]);
}

describe('a transaction over three brokers', () => {
  it('is committed in the partitions of all of them, and the next one begins', async () => {
    const topic = fresh('paid');
    await createTopic(client(1), topic, 6);
    const leaders = await leadersOf(topic, 1);
    expect(new Set(leaders)).toEqual(new Set(ids));
    let producer = await register(fresh('payer'));
    for (const [index, committed] of [true, false, true].entries()) {
      await write(producer, topic, leaders, `${index}`);
      const { producerEpoch } = producer;
      producer = await end(producer, committed);
      expect(producer.producerEpoch).toBe(producerEpoch + 1);
    }
    for (const [partition, leader] of leaders.entries()) {
      await vi.waitFor(async () => {
        const fetched = await readCommitted(client(leader), topic, partition);
        // A marker is repeated when its response is late, so that the offsets behind it vary.
        const records = recordsIn(fetched.records).filter(({ value }) => /^[012]$/.test(value ?? ''));
        expect(records.map(({ value }) => value)).toEqual(['0', '1', '2']);
        expect(fetched).toMatchObject({
          lastStableOffset: fetched.highWatermark,
          abortedTransactions: [{ producerId: producer.producerId, firstOffset: records[1]?.offset }],
        });
      }, waitOptions);
    }
  });
});
