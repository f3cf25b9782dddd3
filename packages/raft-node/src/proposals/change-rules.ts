import {
  ConfChangeType,
  type LogIndex,
  type NodeId,
  namesMember,
  type ProgressStatus,
  type Raft,
} from '@streambus/raft';
import { RaftNodeError } from '../errors/errors.ts';
import type { CheckedChange } from '../messages/forward-message.ts';
import type { FollowerWatch } from './follower-watch.ts';

type Followers = Pick<FollowerWatch, 'isConnected' | 'problemOf'>;

/**
 * How many entries a learner may lag behind the commit index when it is promoted. A busy leader appends this many in a
 * few round trips.
 */
const maxPromotionLagEntries = 1000;

/** Why a leader must not append this membership change; undefined if it may. */
export function refuseChange(
  { changes, members = [], nonVoters = [] }: CheckedChange,
  raft: Raft,
  followers: Followers,
): RaftNodeError | undefined {
  const { progress, hardState, confState } = raft.status();
  const voters = new Set<NodeId>(confState.voters);
  const changed = members.find((id) => !namesMember(confState, id)) ?? nonVoters.find((id) => voters.has(id));
  if (changed !== undefined) return overtaken(changed);
  for (const { type, nodeId } of changes) {
    const member = progress.get(nodeId);
    const isPromoted = type === ConfChangeType.addNode && member?.learner === true;
    const refusal = isPromoted ? refusePromotion(nodeId, member, hardState.commit, followers) : undefined;
    if (refusal !== undefined) return refusal;
    if (type === ConfChangeType.updateNode && member === undefined) return notMember(nodeId);
    const isStranger = type === ConfChangeType.addNode && member === undefined;
    if (isStranger && !followers.isConnected(nodeId)) return stranger(nodeId);
    if (type === ConfChangeType.addNode) voters.add(nodeId);
    else if (type !== ConfChangeType.updateNode) voters.delete(nodeId);
  }
  const keepsVoters = voters.size === confState.voters.length && confState.voters.every((id) => voters.has(id));
  return (
    refuseVoters([...voters], raft.id, followers) ??
    (keepsVoters ? undefined : refuseUnreliable([...voters], raft.id, followers))
  );
}

/**
 * A voter that lags counts for the quorum but cannot acknowledge new entries yet (Raft dissertation, section 4.2.1).
 */
function refusePromotion(
  id: NodeId,
  { match }: ProgressStatus,
  commit: LogIndex,
  followers: Followers,
): RaftNodeError | undefined {
  const hasResponded = match > 0 && followers.isConnected(id);
  const lagEntries = commit - match;
  if (hasResponded && lagEntries <= maxPromotionLagEntries) return undefined;
  const state = match === 0 ? 'has not responded yet' : hasResponded ? 'has not caught up' : 'is not connected';
  const rule = hasResponded ? `may lack at most ${maxPromotionLagEntries}` : 'must be running and connected';
  const message = `learner ${id} ${state}: it has ${match} of ${commit} committed entries, and a new voter ${rule}`;
  return new RaftNodeError('RAFT_NODE_NOT_CAUGHT_UP', message, { retriable: true });
}

/** Without a connected quorum the new voters could neither elect a leader nor undo the change. */
function refuseVoters(voters: readonly NodeId[], self: NodeId, followers: Followers): RaftNodeError | undefined {
  const away = voters.filter((id) => id !== self && !followers.isConnected(id));
  if (away.length * 2 < voters.length || voters.length === 0) return undefined;
  const message = `the voters would be ${voters.join(', ')}, of which ${away.join(', ')} are not connected: no majority would be left`;
  return new RaftNodeError('RAFT_NODE_NO_MAJORITY', message, { retriable: true });
}

function refuseUnreliable(voters: readonly NodeId[], self: NodeId, followers: Followers): RaftNodeError | undefined {
  const problems = voters.flatMap((id) => {
    const problem = followers.isConnected(id) ? followers.problemOf(id) : 'is not connected';
    return id === self || problem === undefined ? [] : `node ${id} ${problem}`;
  });
  if (problems.length * 2 < voters.length || voters.length === 0) return undefined;
  const message = `the voters would be ${voters.join(', ')}, but ${problems.join(', and ')}: no majority would be left`;
  return new RaftNodeError('RAFT_NODE_NO_MAJORITY', message, { retriable: true });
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
