import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describeBackup } from '@streambus/broker-api';
import { apis, batchTimestampType, decodeTransactionMarker, encodeRecordBatch, errorName } from '@streambus/kafka';
import {
  createTopic,
  makeDirectory,
  type ProtocolClient,
  runCommand,
  startWithClient,
  valuesFrom,
} from '@streambus-testing/broker';
import type { StartBrokerOptions } from 'streambus';
import { expect, it } from 'vitest';

// Producers that outlive a cluster connect to the restored one at the same address, with the ids that they had.

interface Producer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

function start(dir: string, config: StartBrokerOptions['config'] = {}) {
  const sizes = { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1 };
  return startWithClient({ storage: { dir }, config: { ...sizes, ...config } });
}

/** Starts brokers: one that is backed up, its successor that is not, and the one restored from the backup. */
function brokersIn(directory: string) {
  const [backup, data, restored] = [join(directory, 'backup'), join(directory, 'data'), join(directory, 'restored')];
  mkdirSync(backup);
  return {
    saved: () => start(data, { backupLocation: `file:${backup}` }),
    unsaved: () => start(data),
    async restored() {
      const { code, stderr } = await runCommand(['restore', '--from', `file:${backup}`, '--data-dir', restored]);
      expect(code, stderr).toBe(0);
      return start(restored);
    },
  };
}

async function register(client: ProtocolClient, transactionalId: string): Promise<Producer> {
  await client.call(apis.findCoordinator, 3, { key: transactionalId, keyType: 1 });
  let producer = { transactionalId, producerId: -1, producerEpoch: -1 };
  const initialize = async (): Promise<number> => {
    const request = { transactionalId, transactionTimeoutMs: 600_000 };
    const { errorCode, producerId, producerEpoch } = await client.call(apis.initProducerId, 4, request);
    producer = { transactionalId, producerId, producerEpoch };
    return errorCode;
  };
  await expect.poll(initialize).toBe(0);
  return producer;
}

/** Writes the producer's first record of a topic, and adds the partition to its transaction (KIP-890). */
async function write(client: ProtocolClient, { transactionalId, ...ids }: Producer, topic: string, value: string) {
  const options = { ...ids, timestamp: Date.now(), baseSequence: 0, isTransactional: true };
  const topicData = [{ name: topic, partitionData: [{ index: 0, records: encodeRecordBatch([{ value }], options) }] }];
  const { responses } = await client.call(apis.produce, 12, { transactionalId, acks: -1, timeoutMs: 9000, topicData });
  return errorName(responses[0]?.partitionResponses[0]?.errorCode ?? -1);
}

async function commit(client: ProtocolClient, producer: Producer) {
  const response = await client.call(apis.endTxn, 5, { ...producer, committed: true });
  return { error: errorName(response.errorCode), next: { ...producer, producerEpoch: response.producerEpoch } };
}

it.each([{ wasOpen: false }, { wasOpen: true }])(
  'does not commit the rest of a transaction whose start is not in the backup: %o',
  async ({ wasOpen }) => {
    using directory = makeDirectory();
    const brokers = brokersIn(directory.path);
    let running: Producer;
    {
      await using saved = await brokers.saved();
      for (const topic of ['earlier', 'debits', 'credits']) await createTopic(saved.client, topic);
      await expect.poll(() => saved.client.call(describeBackup, 0, {})).toMatchObject({ problem: null });
      running = await register(saved.client, 'bank');
      if (wasOpen) expect(await write(saved.client, running, 'earlier', 'earlier')).toBe('NONE');
    }
    {
      await using unsaved = await brokers.unsaved();
      const { client } = unsaved;
      await register(client, 'other');
      if (wasOpen) running = (await commit(client, running)).next;
      await expect.poll(() => write(client, running, 'debits', 'debit')).toBe('NONE');
    }
    await using restored = await brokers.restored();
    const { client } = restored;
    await register(client, 'other');
    const errors = [await write(client, running, 'credits', 'credit'), (await commit(client, running)).error];
    expect(errors).toEqual(['INVALID_PRODUCER_EPOCH', 'PRODUCER_FENCED']);

    const restarted = await register(client, 'bank');
    expect(await write(client, restarted, 'credits', 'again')).toBe('NONE');
    expect((await commit(client, restarted)).error).toBe('NONE');
    // The marker is written after the response, and its value begins with a zero byte.
    const values = await valuesFrom(client, 'credits');
    expect(values.filter((value) => !value?.startsWith('\0'))).toEqual(['again']);
  },
);

async function allocate(client: ProtocolClient): Promise<number> {
  const request = { transactionalId: null, transactionTimeoutMs: 600_000 };
  const { errorCode, producerId } = await client.call(apis.initProducerId, 4, request);
  expect(errorName(errorCode)).toBe('NONE');
  return producerId;
}

/** Writes the first record of an idempotent producer. */
async function writeFirst(client: ProtocolClient, producerId: number, value: string): Promise<void> {
  const options = { producerId, producerEpoch: 0, timestamp: Date.now(), baseSequence: 0 };
  const topicData = [
    { name: 'orders', partitionData: [{ index: 0, records: encodeRecordBatch([{ value }], options) }] },
  ];
  const produce = async () => {
    const { responses } = await client.call(apis.produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
    return errorName(responses[0]?.partitionResponses[0]?.errorCode ?? -1);
  };
  await expect.poll(produce).toBe('NONE');
}

it.each([2 ** 53 - 2, 2 ** 53 - 1])(
  'allocates producer ids although a saved record has the id %d',
  async (producerId) => {
    using directory = makeDirectory();
    const brokers = brokersIn(directory.path);
    {
      await using saved = await brokers.saved();
      await createTopic(saved.client, 'orders');
      await expect.poll(() => saved.client.call(describeBackup, 0, {})).toMatchObject({ problem: null });
      await writeFirst(saved.client, producerId, 'foreign');
    }
    await using restored = await brokers.restored();
    await writeFirst(restored.client, await allocate(restored.client), 'new');
    expect(await valuesFrom(restored.client, 'orders')).toEqual(['foreign', 'new']);
  },
);

it('aborts an open transaction of the older protocol after the marker of its predecessor was deleted', async () => {
  using directory = makeDirectory();
  const brokers = brokersIn(directory.path);
  {
    await using unsaved = await brokers.unsaved();
    const { client } = unsaved;
    await createTopic(client, 'debits');
    const producer = await register(client, 'bank');
    const { transactionalId, ...ids } = producer;
    const begin = async (baseSequence: number): Promise<void> => {
      const request = {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: ids.producerId,
        v3AndBelowProducerEpoch: ids.producerEpoch,
        v3AndBelowTopics: [{ name: 'debits', partitions: [0] }],
      };
      await expect
        .poll(() => client.call(apis.addPartitionsToTxn, 3, request))
        .toMatchObject({ resultsByTopicV3AndBelow: [{ resultsByPartition: [{ partitionErrorCode: 0 }] }] });
      const options = { ...ids, timestamp: Date.now(), baseSequence, isTransactional: true };
      const records = encodeRecordBatch([{ value: 'debit' }], options);
      const topicData = [{ name: 'debits', partitionData: [{ index: 0, records }] }];
      await client.call(apis.produce, 9, { transactionalId, acks: -1, timeoutMs: 30_000, topicData });
    };
    await begin(0);
    await client.call(apis.endTxn, 3, { ...producer, committed: true });
    await begin(1);
    const fromMarker = [{ topic: 'debits', partitions: [{ partition: 0, fetchOffset: 1, partitionMaxBytes: 1 }] }];
    const { responses } = await client.call(apis.fetch, 12, { maxWaitMs: 0, minBytes: 0, topics: fromMarker });
    const marker = responses[0]?.partitions[0]?.records ?? new Uint8Array(0);
    expect(decodeTransactionMarker(marker)?.decidedMs).toBeGreaterThan(0);
    expect(batchTimestampType(marker)).toBe('append');
    const topics = [{ name: 'debits', partitions: [{ partitionIndex: 0, offset: 2 }] }];
    await client.call(apis.deleteRecords, 2, { topics, timeoutMs: 30_000 });
  }
  {
    await using saved = await brokers.saved();
    await expect.poll(() => saved.client.call(describeBackup, 0, {})).toMatchObject({ problem: null });
  }
  await using restored = await brokers.restored();
  const topics = [{ topic: 'debits', partitions: [{ partition: 0, fetchOffset: 2, partitionMaxBytes: 10_000 }] }];
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes: 10_000, isolationLevel: 1, topics };
  const read = async () => (await restored.client.call(apis.fetch, 12, request)).responses[0]?.partitions[0];
  await expect.poll(read).toMatchObject({ lastStableOffset: 4 });
  expect((await read())?.abortedTransactions).toMatchObject([{ firstOffset: 2 }]);
});
