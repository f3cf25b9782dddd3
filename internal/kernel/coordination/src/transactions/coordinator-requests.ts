import { callPeer, type PeerRpc } from '@streambus/broker-api';
import {
  type AddPartitionsToTxnRequestInput,
  type AddPartitionsToTxnResponse,
  apis,
  type ErrorName,
  errorName,
} from '@streambus/kafka';
import { type Clock, type Deferred, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { BatchedRequests } from '../requests/batched-requests.ts';
import { partitionKey, refuseAll, type TransactionCheck, type TransactionRefusals } from './transaction-check.ts';

const addPartitionsToTxn = { api: apis.addPartitionsToTxn, version: 5 };

/**
 * Limit on partitions per request, so that encoding fits into one turn of the event loop. A single check may exceed it.
 */
const maxPartitionsPerRequest = 1_000;

interface PendingRequest {
  readonly request: TransactionCheck;
  readonly signal: AbortSignal;
  readonly response: Deferred<TransactionRefusals>;
}

/** Checks of one transaction that share an entry of the request. */
type Entry = readonly [PendingRequest, ...PendingRequest[]];

interface Dependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly peers: Pick<PeerRpc, 'call'>;
}

/**
 * Sends transaction checks to the coordinators on one other broker. While a request is in flight, further checks are
 * batched for the next one, so many transactions share a request without waiting for a timer.
 */
export class CoordinatorRequests {
  readonly #broker: number;
  readonly #dependencies: Dependencies;
  readonly #requests: BatchedRequests;
  #waiting: PendingRequest[] = [];

  constructor(broker: number, dependencies: Dependencies) {
    this.#broker = broker;
    this.#dependencies = dependencies;
    this.#requests = new BatchedRequests(dependencies.clock, (signal) => this.#sendWaiting(signal));
  }

  ask(request: TransactionCheck, signal: AbortSignal): Promise<TransactionRefusals> {
    const response = Promise.withResolvers<TransactionRefusals>();
    this.#waiting.push({ request, signal, response });
    this.#requests.next();
    return response.promise;
  }

  #sendWaiting(signal: AbortSignal): Promise<void> | undefined {
    const entries = this.#takeWaiting();
    return entries.length === 0 ? undefined : this.#send(entries, signal);
  }

  /** Takes as many checks as fit into a request. Different checks of one transactional id cannot share a request. */
  #takeWaiting(): readonly Entry[] {
    const entries = new Map<string, [PendingRequest, ...PendingRequest[]]>();
    const later: PendingRequest[] = [];
    let partitions = 0;
    for (const requested of this.#waiting) {
      const { request, signal, response } = requested;
      if (signal.aborted) {
        response.resolve(refuseAll(request, 'COORDINATOR_NOT_AVAILABLE'));
        continue;
      }
      const entry = entries.get(request.transactionalId);
      const isFull = partitions > 0 && partitions + request.partitions.length > maxPartitionsPerRequest;
      if (isFull || (entry !== undefined && !isSameProducer(entry[0].request, request))) {
        later.push(requested);
        continue;
      }
      partitions += request.partitions.length;
      if (entry === undefined) entries.set(request.transactionalId, [requested]);
      else entry.push(requested);
    }
    this.#waiting = later;
    return [...entries.values()];
  }

  /** Sends the checks and resolves each with its result. Never rejects. */
  async #send(entries: readonly Entry[], signal: AbortSignal): Promise<void> {
    const { peers, logger } = this.#dependencies;
    const broker = this.#broker;
    const requested = entries.flat();
    try {
      const response = await callPeer(peers, broker, addPartitionsToTxn, requestOf(entries), signal);
      const errors = errorsOf(response);
      for (const { request, response } of requested) response.resolve(refusalsOf(request, errors));
    } catch (thrown) {
      const error = reportIfProgrammingError(thrown) ? 'UNKNOWN_SERVER_ERROR' : 'NETWORK_EXCEPTION';
      logger.debug({ err: toError(thrown), broker }, 'cannot verify transactions: their coordinator does not respond');
      for (const { request, response } of requested) response.resolve(refuseAll(request, error));
    }
  }
}

function isSameProducer(a: TransactionCheck, b: TransactionCheck): boolean {
  return a.producerId === b.producerId && a.producerEpoch === b.producerEpoch && a.adds === b.adds;
}

function requestOf(entries: readonly Entry[]): AddPartitionsToTxnRequestInput {
  return {
    transactions: entries.map((requested) => {
      const { transactionalId, producerId, producerEpoch, adds } = requested[0].request;
      const partitions = requested.flatMap(({ request }) => request.partitions);
      const topics = Array.from(
        Map.groupBy(partitions, ({ topic }) => topic),
        ([name, ofTopic]) => ({ name, partitions: [...new Set(ofTopic.map(({ partitionIndex }) => partitionIndex))] }),
      );
      return { transactionalId, producerId, producerEpoch, verifyOnly: !adds, topics };
    }),
  };
}

/** The error codes of partitions, by transactional id and {@link partitionKey}. */
type ErrorCodes = ReadonlyMap<string, ReadonlyMap<string, number>>;

function errorsOf({ resultsByTransaction }: AddPartitionsToTxnResponse): ErrorCodes {
  return new Map(
    resultsByTransaction.map(({ transactionalId, topicResults }) => {
      const errors = topicResults.flatMap(({ name: topic, resultsByPartition }) =>
        resultsByPartition.map(
          ({ partitionIndex, partitionErrorCode }) =>
            [partitionKey({ topic, partitionIndex }), partitionErrorCode] as const,
        ),
      );
      return [transactionalId, new Map(errors)];
    }),
  );
}

function refusalsOf({ transactionalId, partitions }: TransactionCheck, errors: ErrorCodes): TransactionRefusals {
  const refusals = new Map<string, ErrorName>();
  for (const partition of partitions) {
    const key = partitionKey(partition);
    const code = errors.get(transactionalId)?.get(key);
    // A partition that the response lacks is not confirmed.
    const error = code === undefined ? 'COORDINATOR_NOT_AVAILABLE' : errorName(code);
    if (error !== 'NONE') refusals.set(key, error);
  }
  return refusals;
}
