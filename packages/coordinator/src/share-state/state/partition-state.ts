import type { SharePartitionKey, ShareState, ShareStateSummary } from '../../api/share-state.ts';
import { type Deadline, Deadlines } from '../../state/deadlines.ts';
import type { AppendEffect, AppendId, CallToken, Moment } from '../../state/effects.ts';
import type { ResolvedShareStateOptions } from '../api/options.ts';
import { Entries, type Entry } from './entries.ts';
import type { Fenced } from './share-partition.ts';

export type ShareStateRequest =
  | {
      readonly api: 'initialize';
      readonly key: SharePartitionKey;
      readonly state: Pick<ShareState, 'stateEpoch' | 'startOffset'>;
    }
  | { readonly api: 'read'; readonly key: SharePartitionKey; readonly leaderEpoch: number }
  | {
      readonly api: 'write';
      readonly key: SharePartitionKey;
      readonly leaderEpoch: number;
      readonly change: ShareState;
    }
  | { readonly api: 'summarize'; readonly key: SharePartitionKey }
  | { readonly api: 'delete'; readonly key: SharePartitionKey; readonly stateEpoch: number };

export type ShareStateError =
  Fenced | 'SHARE_STATE_MISSING' | 'NOT_COORDINATOR' | 'COORDINATOR_NOT_AVAILABLE' | 'COORDINATOR_LOAD_IN_PROGRESS';

export interface ShareStateOutcome {
  readonly error: 'NONE' | ShareStateError;
  /** The result of `read`. */
  readonly state?: ShareState;
  /** The result of `summarize`; undefined if there is no state. */
  readonly summary?: ShareStateSummary;
}

/** The response to a call. Every token gets exactly one. */
interface ResponseEffect {
  readonly type: 'respond';
  readonly token: CallToken;
  readonly outcome: ShareStateOutcome;
}

/** An effect for the driver to execute. Effects are executed in order. */
export type ShareStateEffect = ResponseEffect | AppendEffect;

/** An append of one entry, with the calls that wait for it. */
export interface PendingAppend {
  readonly entry: Entry;
  readonly calls: Map<CallToken, ShareStateOutcome>;
  readonly timeout: Deadline<AppendId>;
}

/** Monotonic counters. */
export interface ShareStateCounters {
  snapshots: number;
  updates: number;
  failedAppends: number;
}

export interface PartitionState {
  readonly options: ResolvedShareStateOptions;
  readonly entries: Entries;
  /** Appends in progress, in their order. */
  readonly appends: Map<AppendId, PendingAppend>;
  /** The append that each call waits for. */
  readonly calls: Map<CallToken, PendingAppend>;
  nextAppendId: number;
  /**
   * The highest epoch of a deleted state. New states start above it, even within the second in which it was deleted.
   */
  lastDeletedEpoch: number;
  readonly deadlines: Deadlines<AppendId>;
  readonly counters: ShareStateCounters;
}

/** The processing of one input: the state, the current time, and the effects so far. */
export interface Turn {
  readonly state: PartitionState;
  readonly moment: Moment;
  readonly effects: ShareStateEffect[];
}

export function createPartitionState(options: ResolvedShareStateOptions): PartitionState {
  return {
    options,
    entries: new Entries(),
    appends: new Map(),
    calls: new Map(),
    nextAppendId: 1,
    lastDeletedEpoch: 0,
    deadlines: new Deadlines(),
    counters: { snapshots: 0, updates: 0, failedAppends: 0 },
  };
}
