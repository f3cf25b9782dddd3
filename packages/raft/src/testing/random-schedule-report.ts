import type { LogIndex } from '../types/identifiers.ts';
import type { SharedOptions } from './memory-node.ts';

export interface RandomScheduleOptions {
  /** The seed that determines the whole run. */
  readonly seed: number;
  /** Voters at the beginning. */
  readonly voters: number;
  /** How many random steps before the network heals. */
  readonly steps: number;
  /** Whether nodes 1 to `voters` + 2 join and leave. Default false. */
  readonly membershipChanges?: boolean;
  /** Options for all nodes. */
  readonly raft?: Partial<SharedOptions>;
}

/** The faults that a schedule injects. */
export type FaultKind =
  /** Starts or stops delaying the messages to a node. */
  | 'delay'
  | 'drop'
  | 'duplicate'
  | 'reorder'
  | 'cutLink'
  | 'partition'
  | 'crash'
  | 'restart'
  | 'compact'
  | 'campaign'
  | 'forgetLeader'
  | 'transfer'
  | 'unreachable';

/** The result of a random schedule. */
export interface RandomScheduleReport {
  /** The highest index committed. */
  readonly committed: LogIndex;
  /** The highest term. */
  readonly term: number;
  /** Elections that were won. */
  readonly elections: number;
  /** The number of completed reads. */
  readonly reads: number;
  /** How often each fault was injected. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** Ticks from the end of the faults to a leader with every voter caught up. */
  readonly recoveryTicks: number;
  /**
   * False only without pre-vote and check-quorum, if a voter missed the replacement of all members that it knew, and
   * campaigns among former voters. It never happens with a fixed membership.
   */
  readonly converged: boolean;
}

export function noFaults(): Record<FaultKind, number> {
  return {
    delay: 0,
    drop: 0,
    duplicate: 0,
    reorder: 0,
    cutLink: 0,
    partition: 0,
    crash: 0,
    restart: 0,
    compact: 0,
    campaign: 0,
    forgetLeader: 0,
    transfer: 0,
    unreachable: 0,
  };
}
