import type { AppendEffect, CallToken } from '../../state/effects.ts';
import type { AddPartitionsResponse, ProducerResponse, TransactionPartition } from '../api/requests.ts';
import type { DecisionMarker } from '../api/transaction-coordinator.ts';

/** The response to a call, for all APIs. */
export interface Outcome extends ProducerResponse {
  /** Set if partitions of one request have different errors. */
  readonly partitions?: AddPartitionsResponse['partitions'];
}

/** The response to a call. Every token gets exactly one. */
interface ResponseEffect {
  readonly type: 'respond';
  readonly token: CallToken;
  readonly outcome: Outcome;
}

/** Ends a transaction in its partitions. The driver reports when all of them have the marker. */
export interface MarkersEffect {
  readonly type: 'writeMarkers';
  readonly transactionalId: string;
  readonly marker: DecisionMarker;
  readonly partitions: readonly TransactionPartition[];
}

/** Allocates a producer id. The driver reports it. */
interface AllocateEffect {
  readonly type: 'allocateProducerId';
}

/** The markers of a commit are written. */
interface CommittedEffect {
  readonly type: 'committed';
  /** Since the client's request. */
  readonly latencyMs: number;
}

/** An event for the operator's log. */
export type TransactionNotice =
  | {
      readonly type: 'notice';
      readonly event: 'timedOut' | 'fenced';
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly timeoutMs: number;
    }
  | {
      readonly type: 'notice';
      readonly event: 'tooManyIds' | 'tooManyPartitions';
      readonly transactionalId: string;
      readonly limit: number;
    }
  | { readonly type: 'notice'; readonly event: 'expired'; readonly transactionalIds: number };

/** An effect for the driver to execute. Effects are executed in order. */
export type TransactionEffect =
  ResponseEffect | AppendEffect | MarkersEffect | AllocateEffect | CommittedEffect | TransactionNotice;
