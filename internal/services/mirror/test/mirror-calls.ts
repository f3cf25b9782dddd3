import { type MirrorAction, manageMirrors, mirrorActions, writeMirrorSettings } from '@streambus/broker-api';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import type { ProtocolClient } from '@streambus-testing/broker';
import { fresh, given } from '@streambus-testing/broker';
import { expect, vi } from 'vitest';
import { PartitionReports } from '../src/requests/partition-reports.ts';
import { Refusal } from '../src/requests/refusal.ts';

/** The requests of `streambus mirror` for one mirror. */
export function mirrorCalls(client: ProtocolClient, name: string) {
  const call = (action: MirrorAction, settings: Readonly<Record<string, string>> = {}, more = {}, version = 1) =>
    client.call(manageMirrors, version, {
      action: mirrorActions.indexOf(action),
      name,
      settings: writeMirrorSettings(Object.entries(settings)),
      topics: [],
      ...more,
    });
  const succeed = async (...request: Parameters<typeof call>) => {
    const { errorMessage, mirrors } = await call(...request);
    expect(errorMessage).toBeNull();
    return given(mirrors[0]);
  };
  const missing = async () => given((await succeed('list')).missing).map(({ message }) => message);
  return {
    call,
    succeed,
    missing,
    create: (from: string, topics: string, more: Readonly<Record<string, string>> = {}) =>
      succeed('create', { 'bootstrap.servers': from, topics, ...more }),
    stop: (options: { readonly acceptLoss?: boolean; readonly topics?: string[] } = {}) => succeed('stop', {}, options),
    /** Ends a stop after it has marked the topics, as a crash of the broker would. */
    async interruptStop(options: { readonly acceptLoss?: boolean } = {}) {
      using _ = beforeAction('drain', () => Promise.reject(new Refusal('INVALID_REQUEST', 'interrupted')));
      expect(await call('stop', {}, options)).toMatchObject({ errorMessage: 'interrupted' });
    },
    whenMissing: (...expected: readonly unknown[]) => expect.poll(missing, { interval: 100 }).toEqual(expected),
  };
}

/** Runs `work` once, before a broker of this process next sends an action to all brokers. */
export function beforeAction(action: MirrorAction, work: () => Promise<unknown>): Disposable {
  const { ask } = PartitionReports.prototype;
  const spy = vi.spyOn(PartitionReports.prototype, 'ask');
  return spy.mockImplementation(async function (this: PartitionReports, ...request) {
    if (request[0] === action) {
      spy.mockRestore();
      await work();
    }
    return ask.apply(this, request);
  });
}

/** Registers a new transactional producer. */
export async function initProducer(client: ProtocolClient) {
  const transactionalId = fresh('producer');
  await client.call(apis.findCoordinator, 3, { key: transactionalId, keyType: 1 });
  let producer = { producerId: -1, producerEpoch: -1 };
  const initialize = async (): Promise<number> => {
    const request = { transactionalId, transactionTimeoutMs: 600_000 };
    const { errorCode, producerId, producerEpoch } = await client.call(apis.initProducerId, 4, request);
    producer = { producerId, producerEpoch };
    return errorCode;
  };
  await expect.poll(initialize).toBe(0);
  return { transactionalId, ...producer };
}

/** Writes one record to partition 0 in a new transaction. @returns what ends it */
export async function beginTransaction(
  client: ProtocolClient,
  topic: string,
  value: string,
): Promise<(committed: boolean, errorCode?: number) => Promise<void>> {
  const { transactionalId, ...producer } = await initProducer(client);
  await client.call(apis.addPartitionsToTxn, 3, {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: topic, partitions: [0] }],
  });
  const options = { ...producer, timestamp: Date.now(), baseSequence: 0, isTransactional: true };
  const records = encodeRecordBatch([{ value }], options);
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  const { responses } = await client.call(apis.produce, 9, { transactionalId, acks: -1, timeoutMs: 10_000, topicData });
  expect(responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
  return async (committed, errorCode = 0) => {
    const before = await endOffsetOf(client, topic);
    expect(await client.call(apis.endTxn, 3, { transactionalId, ...producer, committed })).toMatchObject({
      errorCode,
    });
    if (errorCode === 0) await expect.poll(() => endOffsetOf(client, topic)).toBeGreaterThan(before);
  };
}

/** The high watermark of partition 0; -1 if it is unknown. */
export async function endOffsetOf(client: ProtocolClient, name: string): Promise<number> {
  const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const response = await client.call(apis.listOffsets, 5, { replicaId: -1, isolationLevel: 0, topics });
  return response.topics[0]?.partitions[0]?.offset ?? -1;
}
