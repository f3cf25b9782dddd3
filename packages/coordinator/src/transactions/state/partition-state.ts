import { Deadline, Deadlines } from '../../state/deadlines.ts';
import type { AppendId, CallToken, Moment } from '../../state/effects.ts';
import { type MemoryBudget, PrefixBytes, unlimitedMemory } from '../../state/memory-budget.ts';
import type { ResolvedTransactionCoordinatorOptions } from '../api/options.ts';
import type { TransactionEffect } from './effects.ts';
import type { Call, DeadlineEvent, Transaction } from './transaction.ts';

/** Monotonic counters. */
export interface TransactionCounters {
  commits: number;
  aborts: number;
  timeouts: number;
  failedAppends: number;
}

/** An append of one transactional id. */
export interface PendingAppend {
  readonly transaction: Transaction;
  /** Whether it is the tombstone of an expired id. */
  readonly expires: boolean;
}

/** The state of one partition of the transaction log. */
export interface PartitionState {
  readonly options: ResolvedTransactionCoordinatorOptions;
  readonly coordinatorEpoch: number;
  readonly budget: MemoryBudget;
  readonly transactions: Map<string, Transaction>;
  /** The estimated memory of `transactions`. */
  memoryBytes: number;
  readonly bytesByPrefix: PrefixBytes;
  /** The transactions that are ongoing, or decided but still missing markers. */
  readonly open: Set<Transaction>;
  readonly calls: Map<CallToken, Call>;
  /** The calls that wait for a transaction's append or markers. */
  readonly waiting: Map<Transaction, Set<Call>>;
  /** Calls that wait for a producer id, and allocated ids that no call needed in the end. */
  readonly waitingForId: Call[];
  readonly spareProducerIds: number[];
  /** Appends in progress, in their order. */
  readonly appends: Map<AppendId, PendingAppend>;
  nextAppendId: number;
  /** Transactions whose last append failed. */
  readonly unstored: Set<Transaction>;
  /** Transactions that are complete, which is not stored yet. */
  readonly completed: Set<Transaction>;
  readonly deadlines: Deadlines<DeadlineEvent>;
  readonly retry: Deadline<DeadlineEvent>;
  readonly completions: Deadline<DeadlineEvent>;
  readonly expiration: Deadline<DeadlineEvent>;
  /** The transactional ids that the current expiration check has not visited yet. */
  expirationSweep: Iterator<Transaction> | undefined;
  readonly counters: TransactionCounters;
}

/** The processing of one input: the state, the current time, and the effects so far. */
export interface Turn {
  readonly state: PartitionState;
  readonly moment: Moment;
  readonly effects: TransactionEffect[];
}

export function createPartitionState(
  options: ResolvedTransactionCoordinatorOptions,
  coordinatorEpoch: number,
  budget: MemoryBudget = unlimitedMemory,
): PartitionState {
  return {
    options,
    coordinatorEpoch,
    budget,
    transactions: new Map(),
    memoryBytes: 0,
    bytesByPrefix: new PrefixBytes(),
    open: new Set(),
    calls: new Map(),
    waiting: new Map(),
    waitingForId: [],
    spareProducerIds: [],
    appends: new Map(),
    nextAppendId: 1,
    unstored: new Set(),
    completed: new Set(),
    deadlines: new Deadlines(),
    retry: new Deadline({ type: 'retry' }),
    completions: new Deadline({ type: 'completions' }),
    expiration: new Deadline({ type: 'expiration' }),
    expirationSweep: undefined,
    counters: { commits: 0, aborts: 0, timeouts: 0, failedAppends: 0 },
  };
}

export const bytesOfId = (transactionalId: string): number => 400 + 2 * transactionalId.length;

export function addTransaction(state: PartitionState, transaction: Transaction): void {
  state.transactions.set(transaction.transactionalId, transaction);
  countBytes(state, transaction.transactionalId, bytesOfId(transaction.transactionalId));
}

export function removeTransaction(state: PartitionState, transactionalId: string): void {
  if (state.transactions.delete(transactionalId)) countBytes(state, transactionalId, -bytesOfId(transactionalId));
}

function countBytes(state: PartitionState, transactionalId: string, bytes: number): void {
  state.memoryBytes += bytes;
  state.bytesByPrefix.add(transactionalId, bytes);
}
