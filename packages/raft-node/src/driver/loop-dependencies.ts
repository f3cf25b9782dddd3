import type { LogIndex, Raft } from '@streambus/raft';
import type { Clock, Logger, Random } from '@streambus/runtime';
import type { RaftNodeEvent } from '../api/events.ts';
import type { RaftNodeObserver } from '../api/observer.ts';
import type { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import type { LeaderTasks } from '../leadership/leader-tasks.ts';
import type { PeerNetwork, PeerNetworkIdentity } from '../peers/peer-network.ts';
import type { PendingProposals } from '../proposals/pending-proposals.ts';
import type { ProposalReview } from '../proposals/proposal-review.ts';
import type { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import type { ReplicaStorage } from '../storage/replica-storage.ts';
import type { RestingTicker } from './resting-ticker.ts';
import type { RaftNodeSettings } from './settings.ts';

/** What a `Replica` gives to its `CoreLoop` and `Supervisor`. */
export interface LoopDependencies {
  readonly settings: RaftNodeSettings;
  readonly raft: Raft;
  readonly storage: ReplicaStorage;
  readonly machine: SessionedStateMachine;
  readonly review: ProposalReview | undefined;
  readonly proposals: PendingProposals;
  readonly leaderTasks: LeaderTasks;
  /** Undefined for a node without a transport. */
  readonly network: PeerNetwork | undefined;
  readonly identity: PeerNetworkIdentity;
  /** The storage was empty when this process started, so votes and acknowledgements of an earlier run would be lost. */
  readonly isNew: boolean;
  /** Undefined for storage in memory. */
  readonly directory: string | undefined;
  readonly clock: Clock;
  readonly ticker: Pick<RestingTicker, 'catchUp' | 'wake'>;
  readonly random: Random;
  readonly logger: Logger;
  readonly observer: RaftNodeObserver;
  readonly report: ReportProblem;
  readonly isFull: () => boolean;
  /** The error for new proposals; undefined while this node accepts them. */
  readonly refusal: () => RaftNodeError | undefined;
  readonly emit: (event: RaftNodeEvent) => void;
  /** This node was removed from the cluster by the entry at this index or an earlier one. */
  readonly onRemoved: (index: LogIndex) => void;
  readonly onFailed: (error: RaftNodeError) => void;
}
