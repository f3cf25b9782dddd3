import { callPeer, commonVersion, type PeerRpc, shareStates } from '@streambus/broker-api';
import { CoordinatorError } from '@streambus/coordinator';
import { type MetadataStore, metadataLevel } from '@streambus/metadata';
import { type Clock, type Deferred, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { BatchedRequests } from '../requests/batched-requests.ts';
import type { OperationInput, Result } from './share-state-operations.ts';

export interface CoordinatorCallsDependencies {
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly logger: Logger;
  readonly clock: Clock;
}

/**
 * Limit on operations and batches per request, so that encoding it fits into one turn of the event loop. The first
 * operation may have more batches.
 */
const maxOperationsPerRequest = 500;
const maxBatchesPerRequest = 5_000;

interface PendingRequest {
  readonly operation: OperationInput;
  readonly response: Deferred<Result>;
}

/**
 * Operations for the coordinators on one other broker. While a request is in flight, further operations are batched for
 * the next request.
 */
export class CoordinatorCalls {
  readonly #broker: number;
  readonly #peers: Pick<PeerRpc, 'call'>;
  readonly #store: Pick<MetadataStore, 'state'>;
  readonly #logger: Logger;
  readonly #requests: BatchedRequests;
  #waiting: PendingRequest[] = [];

  constructor(broker: number, { peers, store, logger, clock }: CoordinatorCallsDependencies) {
    this.#broker = broker;
    this.#peers = peers;
    this.#store = store;
    this.#logger = logger;
    this.#requests = new BatchedRequests(clock, (signal) => this.#send(signal));
  }

  /**
   * Resolves with the broker's response. Rejects with `NOT_COORDINATOR` if there is none: the operation may have been
   * carried out.
   */
  call(operation: OperationInput): Promise<Result> {
    const response = Promise.withResolvers<Result>();
    // Further operations of the same client request are added in the same turn.
    if (this.#waiting.length === 0) queueMicrotask(() => this.#requests.next());
    this.#waiting.push({ operation, response });
    return response.promise;
  }

  #send(signal: AbortSignal): Promise<void> | undefined {
    const requested = this.#take();
    return requested.length === 0 ? undefined : this.#exchange(requested, signal);
  }

  #take(): readonly PendingRequest[] {
    let count = 0;
    let batches = 0;
    for (const { operation } of this.#waiting) {
      batches += operation.batches.length;
      if (count === maxOperationsPerRequest || (count > 0 && batches > maxBatchesPerRequest)) break;
      count++;
    }
    return this.#waiting.splice(0, count);
  }

  /** Never rejects. */
  async #exchange(requested: readonly PendingRequest[], signal: AbortSignal): Promise<void> {
    const broker = this.#broker;
    try {
      const request = { operations: requested.map(({ operation }) => operation) };
      const api = commonVersion(shareStates, metadataLevel(this.#store.state));
      const { results } = await callPeer(this.#peers, broker, api, request, signal);
      for (const [index, { response }] of requested.entries()) {
        const result = results[index];
        if (result === undefined) response.reject(noResponseError(broker));
        else response.resolve(result);
      }
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#logger.debug({ err: toError(thrown), broker }, 'the coordinator of share states does not respond');
      for (const { response } of requested) response.reject(noResponseError(broker));
    }
  }
}

function noResponseError(broker: number): CoordinatorError {
  return new CoordinatorError('NOT_COORDINATOR', `broker ${broker}, the coordinator, does not respond`, {
    retriable: true,
    outcome: 'unknown',
  });
}
