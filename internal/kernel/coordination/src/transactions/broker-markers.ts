import { callPeer, type PeerRpc } from '@streambus/broker-api';
import type { DecisionMarker, TransactionPartition } from '@streambus/coordinator';
import {
  apis,
  type ErrorName,
  errorName,
  type WriteTxnMarkersRequestInput,
  type WriteTxnMarkersResponse,
} from '@streambus/kafka';
import { type Clock, type Deferred, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import { BatchedRequests } from '../requests/batched-requests.ts';
import { partitionKey } from './transaction-check.ts';

const writeTxnMarkers = { api: apis.writeTxnMarkers, version: 2 };

/** Limit on partitions per request, so that encoding fits into one turn of the event loop. */
const maxPartitionsPerRequest = 1_000;

/** A marker for one partition of the other broker. */
interface Item {
  readonly marker: DecisionMarker;
  readonly partition: TransactionPartition;
  readonly signal: AbortSignal;
  readonly response: Deferred<ErrorName>;
}

/** Markers for the partitions of one other broker. Markers of many transactions share a request. */
export class BrokerMarkers {
  readonly #broker: number;
  readonly #peers: Pick<PeerRpc, 'call'>;
  readonly #logger: Logger;
  readonly #requests: BatchedRequests;
  #waiting: Item[] = [];

  constructor(
    broker: number,
    { peers, logger, clock }: { readonly peers: Pick<PeerRpc, 'call'>; readonly logger: Logger; readonly clock: Clock },
  ) {
    this.#broker = broker;
    this.#peers = peers;
    this.#logger = logger;
    this.#requests = new BatchedRequests(clock, (signal) => this.#send(signal));
  }

  /**
   * Resolves with the broker's response, or with `NETWORK_EXCEPTION` if there is none. A marker whose signal is aborted
   * is not sent any more.
   */
  write(marker: DecisionMarker, partition: TransactionPartition, signal: AbortSignal): Promise<ErrorName> {
    const response = Promise.withResolvers<ErrorName>();
    // The other partitions of the transaction, and other transactions that were decided with it, are added in the same turn.
    if (this.#waiting.length === 0) queueMicrotask(() => this.#requests.next());
    this.#waiting.push({ marker, partition, signal, response });
    return response.promise;
  }

  #send(signal: AbortSignal): Promise<void> | undefined {
    const items = this.#take();
    return items.length === 0 ? undefined : this.#exchange(items, signal);
  }

  #take(): readonly Item[] {
    const taken: Item[] = [];
    let next = 0;
    for (; next < this.#waiting.length && taken.length < maxPartitionsPerRequest; next++) {
      const item = this.#waiting[next] as Item;
      if (item.signal.aborted) item.response.resolve('NOT_COORDINATOR');
      else taken.push(item);
    }
    this.#waiting = this.#waiting.slice(next);
    return taken;
  }

  /** Never rejects. */
  async #exchange(items: readonly Item[], signal: AbortSignal): Promise<void> {
    const byMarker = [...Map.groupBy(items, ({ marker }) => marker).values()];
    try {
      const response = await callPeer(this.#peers, this.#broker, writeTxnMarkers, requestOf(byMarker), signal);
      for (const [index, ofMarker] of byMarker.entries()) {
        const errors = errorsOf(response.markers[index]);
        for (const { partition, response } of ofMarker)
          response.resolve(errors.get(partitionKey(partition)) ?? 'NETWORK_EXCEPTION');
      }
    } catch (thrown) {
      const error = reportIfProgrammingError(thrown) ? 'UNKNOWN_SERVER_ERROR' : 'NETWORK_EXCEPTION';
      const broker = this.#broker;
      this.#logger.debug(
        { err: toError(thrown), broker },
        'cannot write the markers of transactions on another broker',
      );
      for (const { response } of items) response.resolve(error);
    }
  }
}

function requestOf(byMarker: readonly (readonly Item[])[]): WriteTxnMarkersRequestInput {
  return {
    markers: byMarker.flatMap((items) => {
      const [first] = items;
      if (first === undefined) return [];
      const { committed: transactionResult, ...marker } = first.marker;
      const topics = Array.from(
        Map.groupBy(items, ({ partition }) => partition.topic),
        ([name, ofTopic]) => ({ name, partitionIndexes: ofTopic.map(({ partition }) => partition.partitionIndex) }),
      );
      return [{ ...marker, transactionResult, topics }];
    }),
  };
}

function errorsOf(marker: WriteTxnMarkersResponse['markers'][number] | undefined): ReadonlyMap<string, ErrorName> {
  const errors = (marker?.topics ?? []).flatMap(({ name: topic, partitions }) =>
    partitions.map(
      ({ partitionIndex, errorCode }) => [partitionKey({ topic, partitionIndex }), errorName(errorCode)] as const,
    ),
  );
  return new Map(errors);
}
