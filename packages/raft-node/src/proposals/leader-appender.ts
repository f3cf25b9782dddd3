import {
  ConfChangeType,
  isProposalDropped,
  type LogIndex,
  logIndex,
  type NodeId,
  namesMember,
  type ProgressStatus,
  type Raft,
  type RaftError,
  type Term,
} from '@streambus/raft';
import { RaftNodeError } from '../errors/errors.ts';
import type { CheckedChange } from '../messages/forward-message.ts';
import type { ProposalReview } from './proposal-review.ts';

/** The entries that proposals have become in the leader's log. */
export interface Appended {
  readonly firstIndex: LogIndex;
  readonly term: Term;
}

/**
 * How many entries a learner may lag behind the commit index when it is promoted. A busy leader appends this many in a
 * few round trips.
 */
const maxPromotionLagEntries = 1000;

/** Appends to the leader's log, or returns the reason why it cannot. */
export class LeaderAppender {
  readonly #raft: Raft;
  readonly #isConnected: (id: NodeId) => boolean;
  readonly #problemOf: (id: NodeId) => string | undefined;

  /**
   * @param isConnected - whether that node and this one have accepted each other, or will once it is a member
   * @param problemOf - why a majority cannot rely on a connected node
   */
  constructor(raft: Raft, isConnected: (id: NodeId) => boolean, problemOf: (id: NodeId) => string | undefined) {
    this.#problemOf = problemOf;
    this.#raft = raft;
    this.#isConnected = isConnected;
  }

  propose(data: readonly Uint8Array[], review: ProposalReview | undefined): Appended | RaftNodeError {
    const raft = this.#raft;
    return this.#append(data.length, () => raft.propose(review?.(data, raft.term, raft.lastIndex + 1) ?? data));
  }

  change(change: CheckedChange): Appended | RaftNodeError {
    return this.#refuseChange(change) ?? this.#append(1, () => this.#raft.proposeConfChange(change));
  }

  /** The core appends synchronously, so the last index after the call identifies these entries. */
  #append(count: number, toCore: () => void): Appended | RaftNodeError {
    const raft = this.#raft;
    if (raft.role !== 'leader')
      return new RaftNodeError('RAFT_NODE_NOT_LEADER', 'this node is not the leader', { retriable: true });
    try {
      toCore();
    } catch (thrown) {
      if (isProposalDropped(thrown)) return dropped(thrown);
      throw thrown;
    }
    return { firstIndex: logIndex(raft.lastIndex - count + 1), term: raft.term };
  }

  #refuseChange({ changes, members = [], nonVoters = [] }: CheckedChange): RaftNodeError | undefined {
    const { progress, hardState, confState } = this.#raft.status();
    const voters = new Set<NodeId>(confState.voters);
    const changed = members.find((id) => !namesMember(confState, id)) ?? nonVoters.find((id) => voters.has(id));
    if (changed !== undefined) return overtaken(changed);
    for (const { type, nodeId } of changes) {
      const member = progress.get(nodeId);
      const isPromoted = type === ConfChangeType.addNode && member?.learner === true;
      const refusal = isPromoted ? this.#refusePromotion(nodeId, member, hardState.commit) : undefined;
      if (refusal !== undefined) return refusal;
      if (type === ConfChangeType.updateNode && member === undefined) return notMember(nodeId);
      const isStranger = type === ConfChangeType.addNode && member === undefined;
      if (isStranger && !this.#isConnected(nodeId)) return stranger(nodeId);
      if (type === ConfChangeType.addNode) voters.add(nodeId);
      else if (type !== ConfChangeType.updateNode) voters.delete(nodeId);
    }
    const keepsVoters = voters.size === confState.voters.length && confState.voters.every((id) => voters.has(id));
    return this.#refuseVoters([...voters]) ?? (keepsVoters ? undefined : this.#refuseUnreliable([...voters]));
  }

  /**
   * A voter that lags counts for the quorum but cannot acknowledge new entries yet (Raft dissertation, section 4.2.1).
   */
  #refusePromotion(id: NodeId, { match }: ProgressStatus, commit: LogIndex): RaftNodeError | undefined {
    const hasResponded = match > 0 && this.#isConnected(id);
    const lagEntries = commit - match;
    if (hasResponded && lagEntries <= maxPromotionLagEntries) return undefined;
    const state = match === 0 ? 'has not responded yet' : hasResponded ? 'has not caught up' : 'is not connected';
    const rule = hasResponded ? `may lack at most ${maxPromotionLagEntries}` : 'must be running and connected';
    const message = `learner ${id} ${state}: it has ${match} of ${commit} committed entries, and a new voter ${rule}`;
    return new RaftNodeError('RAFT_NODE_NOT_CAUGHT_UP', message, { retriable: true });
  }

  /** Without a connected quorum the new voters could neither elect a leader nor undo the change. */
  #refuseVoters(voters: readonly NodeId[]): RaftNodeError | undefined {
    const away = voters.filter((id) => id !== this.#raft.id && !this.#isConnected(id));
    if (away.length * 2 < voters.length || voters.length === 0) return undefined;
    const message = `the voters would be ${voters.join(', ')}, of which ${away.join(', ')} are not connected: no majority would be left`;
    return new RaftNodeError('RAFT_NODE_NO_MAJORITY', message, { retriable: true });
  }

  #refuseUnreliable(voters: readonly NodeId[]): RaftNodeError | undefined {
    const problems = voters.flatMap((id) => {
      const problem = this.#isConnected(id) ? this.#problemOf(id) : 'is not connected';
      return id === this.#raft.id || problem === undefined ? [] : `node ${id} ${problem}`;
    });
    if (problems.length * 2 < voters.length || voters.length === 0) return undefined;
    const message = `the voters would be ${voters.join(', ')}, but ${problems.join(', and ')}: no majority would be left`;
    return new RaftNodeError('RAFT_NODE_NO_MAJORITY', message, { retriable: true });
  }
}

function overtaken(id: NodeId): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_CHANGE_PENDING', `another membership change concerns node ${id}`, {
    retriable: true,
  });
}

function notMember(id: NodeId): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_CHANGE_INVALID', `node ${id} is not a member, so its address cannot change`);
}

/** Making an unstarted node a voter risks losing the majority, and without a majority the change cannot be undone. */
function stranger(id: NodeId): RaftNodeError {
  const message = `node ${id} is not a member and is not connected, so it cannot become a voter: first add it with 'addLearner', and start it with whenEmpty 'join'`;
  return new RaftNodeError('RAFT_NODE_NOT_CAUGHT_UP', message, { retriable: true });
}

function dropped(error: RaftError): RaftNodeError {
  const code = error.code === 'RAFT_UNCOMMITTED_FULL' ? 'RAFT_NODE_QUEUE_FULL' : 'RAFT_NODE_NOT_LEADER';
  return new RaftNodeError(code, error.message, { cause: error, retriable: error.retriable });
}
