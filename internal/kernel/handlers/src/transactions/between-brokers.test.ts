import type { PeerHandler } from '@streambus/broker-api';
import type { PartitionMarkers } from '@streambus/coordination';
import { CoordinatorError, type TransactionCoordinator } from '@streambus/coordinator';
import { type AddPartitionsToTxnResponse, apis, errorName, type WriteTxnMarkersResponse } from '@streambus/kafka';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { transactionPeerHandlers } from './transaction-handlers.ts';

const slow = 'slow';
const never = new AbortController().signal;

function createBroker() {
  const clock = createManualClock();
  const partitionMarkers: PartitionMarkers = {
    write: (_, { topic }, { timeout } = {}) => (topic === slow && timeout ? timeout : Promise.resolve('NONE')),
  };
  const addPartitions: TransactionCoordinator['addPartitions'] = async ({ transactionalId, partitions }, call) => {
    if (transactionalId === slow)
      await new Promise((_, reject) =>
        call?.signal?.addEventListener('abort', () =>
          reject(new CoordinatorError('COORDINATOR_CALL_CANCELLED', 'the caller cancelled the request')),
        ),
      );
    return { error: 'NONE', partitions: partitions.map((partition) => ({ ...partition, error: 'NONE' })) };
  };
  const transactions = { addPartitions } as TransactionCoordinator;
  const handlers = transactionPeerHandlers({ clock, partitionMarkers, transactions });
  const handle = async (api: PeerHandler['api'], request: object): Promise<unknown> => {
    const handler = handlers.find(({ api: { key } }) => key === api.key);
    return handler?.handle(2, request as never, never, null);
  };
  return { clock, handle };
}

describe('a request of another broker', () => {
  it('gets a response for the other partitions when the replicas of one are slow', async () => {
    const { clock, handle } = createBroker();
    const topics = ['orders', slow].map((name) => ({ name, partitionIndexes: [0] }));
    const marker = { producerId: 1, producerEpoch: 0, coordinatorEpoch: 0, transactionVersion: 2 };
    const response = handle(apis.writeTxnMarkers, { markers: [{ ...marker, transactionResult: true, topics }] });
    await clock.advance(100);
    const { markers } = (await response) as WriteTxnMarkersResponse;
    const errors = markers[0]?.topics.map(({ partitions }) => errorName(partitions[0]?.errorCode ?? -1));
    expect(errors).toEqual(['NONE', 'REQUEST_TIMED_OUT']);
    expect(clock.pendingTimers).toBe(0);
  });

  it('gets a response for the other transactions when one waits for markers', async () => {
    const { clock, handle } = createBroker();
    const topics = [{ name: 'orders', partitions: [0] }];
    const transactions = ['quick', slow].map((transactionalId) => ({
      transactionalId,
      producerId: 1,
      producerEpoch: 0,
      verifyOnly: false,
      topics,
    }));
    const response = handle(apis.addPartitionsToTxn, { transactions });
    await clock.advance(100);
    const { resultsByTransaction } = (await response) as AddPartitionsToTxnResponse;
    const errors = resultsByTransaction.map(({ topicResults }) =>
      errorName(topicResults[0]?.resultsByPartition[0]?.partitionErrorCode ?? -1),
    );
    expect(errors).toEqual(['NONE', 'CONCURRENT_TRANSACTIONS']);
  });
});
