import {
  type Api,
  apis,
  decodeRequest,
  decodeRequestHeader,
  type ErrorName,
  encodeResponse,
  errorCode,
} from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import type { TransactionCheck } from './transaction-check.ts';
import { createTransactionVerifier } from './transaction-verifier.ts';

type Transactions = ReturnType<typeof decodeRequest<typeof apis.addPartitionsToTxn>>['transactions'];

const errors: ReadonlyMap<number, ErrorName> = new Map([
  [8, 'CONCURRENT_TRANSACTIONS'],
  [9, 'TRANSACTION_ABORTABLE'],
]);

/** Brokers that respond when told to. Partition 9 is in no transaction, and that of partition 8 waits for markers. */
function createPeers() {
  const requests: { readonly broker: number; readonly transactions: Transactions; respond(): void }[] = [];
  const call = async (broker: number, chunks: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> => {
    const frame = Buffer.concat(chunks).subarray(4);
    const { apiVersion, correlationId, bodyStart } = decodeRequestHeader(frame);
    const { transactions } = decodeRequest(apis.addPartitionsToTxn, apiVersion, frame, bodyStart);
    const responded = Promise.withResolvers<void>();
    signal.addEventListener('abort', () => responded.reject(signal.reason));
    requests.push({ broker, transactions, respond: () => responded.resolve() });
    await responded.promise;
    const resultsByTransaction = transactions.map(({ transactionalId, topics }) => ({
      transactionalId,
      topicResults: topics.map(({ name, partitions }) => ({
        name,
        resultsByPartition: partitions.map((partitionIndex) => ({
          partitionIndex,
          partitionErrorCode: errorCode(errors.get(partitionIndex) ?? 'NONE'),
        })),
      })),
    }));
    const body = { throttleTimeMs: 0, errorCode: 0, resultsByTransaction };
    return Buffer.concat(encodeResponse(apis.addPartitionsToTxn as Api, apiVersion, correlationId, body));
  };
  return { call, requests };
}

function setUp(coordinatorOf: Parameters<typeof createTransactionVerifier>[0]['coordinatorOf'] = () => 2) {
  const clock = createManualClock();
  const peers = createPeers();
  const verifier = createTransactionVerifier({ clock, logger: silentLogger, peers, coordinatorOf });
  const connection = new AbortController();
  const ask = (transactionalId: string, partitions: readonly number[], change: Partial<TransactionCheck> = {}) =>
    verifier.verify(
      {
        transactionalId,
        producerId: 1,
        producerEpoch: 0,
        adds: true,
        ...change,
        partitions: partitions.map((partitionIndex) => ({ topic: 'orders', partitionIndex })),
      },
      connection.signal,
    );
  return { clock, connection, requests: peers.requests, ask };
}

describe('queries about transactions', () => {
  it('share the next request while one is open', async () => {
    const { clock, requests, ask } = setUp();
    const responses = [ask('a', [0])];
    await clock.settle();
    responses.push(ask('b', [1, 9]), ask('c', [2]), ask('b', [3]));
    await clock.settle();
    expect(requests).toHaveLength(1);
    requests[0]?.respond();
    await clock.settle();
    expect(requests[1]?.transactions.map(({ transactionalId, topics }) => [transactionalId, topics])).toEqual([
      ['b', [{ name: 'orders', partitions: [1, 9, 3] }]],
      ['c', [{ name: 'orders', partitions: [2] }]],
    ]);
    requests[1]?.respond();
    expect((await Promise.all(responses)).map((refusals) => [...refusals])).toEqual([
      [],
      [['orders-9', 'TRANSACTION_ABORTABLE']],
      [],
      [],
    ]);
    expect(clock.pendingTimers).toBe(0);
  });

  it('of another epoch of the same producer are not mixed', async () => {
    const { clock, requests, ask } = setUp();
    void ask('a', [0]);
    void ask('b', [0], { producerEpoch: 1 });
    void ask('b', [1], { producerEpoch: 2 });
    void ask('b', [2], { producerEpoch: 2, adds: false });
    for (let index = 0; index < 4; index++) {
      await clock.settle();
      requests[index]?.respond();
    }
    const epochs = requests.map(({ transactions }) => transactions.map((one) => [one.producerEpoch, one.verifyOnly]));
    expect(epochs).toEqual([[[0, false]], [[1, false]], [[2, false]], [[2, true]]]);
  });

  it('do not wait for a transaction whose markers take long', async () => {
    const { clock, requests, ask } = setUp();
    void ask('slow', [0]);
    const response = ask('quick', [0]);
    await clock.advance(10);
    requests[1]?.respond();
    expect((await response).size).toBe(0);
  });

  it('are asked again while the markers of the last transaction are missing', async () => {
    const { clock, requests, ask } = setUp();
    const response = ask('slow', [8]);
    for (let index = 0; index < 2; index++) {
      await clock.advance(100);
      requests[index]?.respond();
    }
    await clock.settle();
    expect(requests).toHaveLength(3);
    await clock.advance(1_000);
    requests[2]?.respond();
    expect([...(await response)]).toEqual([['orders-8', 'CONCURRENT_TRANSACTIONS']]);
  });

  it('are refused with a retriable error without a coordinator that responds', async () => {
    const { clock, connection, requests, ask } = setUp((id) => (id === 'nowhere' ? undefined : 2));
    expect([...(await ask('nowhere', [3]))]).toEqual([['orders-3', 'COORDINATOR_NOT_AVAILABLE']]);
    const silent = ask('a', [0, 1]);
    await clock.advance(10_000);
    expect([...(await silent).values()]).toEqual(['NETWORK_EXCEPTION', 'NETWORK_EXCEPTION']);
    // Of a client that has left, nothing is sent.
    void ask('b', [0]);
    const left = ask('c', [0]);
    connection.abort();
    await clock.settle();
    requests[1]?.respond();
    expect([...(await left).values()]).toEqual(['COORDINATOR_NOT_AVAILABLE']);
    expect(requests).toHaveLength(2);
  });

  it('go to the coordinator on this broker without a request', async () => {
    const asked: unknown[] = [];
    const { ask } = setUp(() => ({
      async addPartitions({ partitions, ...request }) {
        asked.push(request);
        return { error: 'NONE', partitions: partitions.map((one) => ({ ...one, error: 'PRODUCER_FENCED' })) };
      },
    }));
    expect([...(await ask('a', [0], { adds: false }))]).toEqual([['orders-0', 'PRODUCER_FENCED']]);
    expect(asked).toEqual([{ transactionalId: 'a', producerId: 1, producerEpoch: 0, verifyOnly: true, apiVersion: 5 }]);
  });
});
