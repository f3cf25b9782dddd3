import {
  type ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  type ConfState,
  type NodeId,
  nodeId,
  type ProgressStatus,
} from '@streambus/raft';
import { is, isJsonObject, type Rule, showValue } from '@streambus/runtime';
import type { MembershipChange } from '../api/membership.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { addressesOf, encodeAddresses, problemOfAddress } from './member-addresses.ts';

const types: Readonly<Record<MembershipChange['type'], ConfChangeType>> = {
  addLearner: ConfChangeType.addLearnerNode,
  promote: ConfChangeType.addNode,
  demote: ConfChangeType.addLearnerNode,
  remove: ConfChangeType.removeNode,
  update: ConfChangeType.updateNode,
};

/**
 * Combines steps into one change of the core. They take effect together, through a joint configuration if more than one
 * voter changes.
 *
 * @throws RaftNodeError `RAFT_NODE_CHANGE_INVALID`
 */
export function toConfChange(changes: readonly MembershipChange[]): ConfChangeV2 {
  checkChanges(changes, is.string);
  if (changes.length === 0) throw invalid('the list of changes is empty');
  const ids = changes.map(({ id }) => id);
  const twice = ids.find((id, at) => ids.indexOf(id) !== at);
  if (twice !== undefined) throw invalid(`node ${twice} is changed twice`);
  for (const change of changes) {
    const problem = problemOfAddress(change) ?? misplacedAddress(change);
    if (problem !== undefined) throw invalid(problem);
  }
  return {
    transition: ConfChangeTransition.auto,
    changes: changes.map(({ type, id }): ConfChangeSingle => ({ type: types[type], nodeId: nodeId(id) })),
    context: encodeAddresses(addressesOf(changes)),
  };
}

const fields = {
  type: is.oneOf(...Object.keys(types)),
  id: is.integer(1, Number.MAX_SAFE_INTEGER - 2),
};

/** Checks the types of the fields. @throws RaftNodeError `RAFT_NODE_CHANGE_INVALID` */
export function checkChanges(changes: unknown, address: Rule): void {
  if (!Array.isArray(changes)) throw invalid(`changes is ${showValue(changes)}; it must be an array`);
  for (const [at, change] of changes.entries()) {
    if (!isJsonObject(change)) throw invalid(`changes[${at}] is ${showValue(change)}; it must be { type, id }`);
    for (const [name, [test, allowed]] of Object.entries({ ...fields, address: is.optional(address) })) {
      if (!test(change[name]))
        throw invalid(`changes[${at}].${name} is ${showValue(change[name])}; it must be ${allowed}`);
    }
  }
}

function misplacedAddress({ type, id, address }: MembershipChange): string | undefined {
  if (type === 'update' && address === undefined) return `the update of node ${id} has no address`;
  if (type === 'remove' && address !== undefined) return `the removal of node ${id} has an address`;
  return undefined;
}

/** @returns why a change would not do what its type says, for example because of a mistyped id; otherwise undefined */
export function misnamedChange(
  changes: readonly MembershipChange[],
  { voters, learners }: ConfState,
  promotesOnlyLearners: boolean,
): RaftNodeError | undefined {
  for (const { type, id } of changes) {
    const isVoter = voters.some((voter) => voter === id);
    if (type === 'addLearner' && isVoter) {
      return invalid(`node ${id} is a voter, so it cannot be added as a learner; 'demote' takes its vote away`);
    }
    const isMember = isVoter || learners.some((learner) => learner === id);
    if (type === 'promote' && !isMember && promotesOnlyLearners) {
      return invalid(`node ${id} is not a member, so it cannot be promoted; first add it with 'addLearner'`);
    }
    if (type === 'demote' && !isMember) {
      return invalid(`node ${id} is not a member, so it cannot be demoted; the voters are ${voters.join(', ')}`);
    }
  }
  return undefined;
}

/** The nodes that {@link misnamedChange} requires to be members, and not to be voters. */
export function preconditionsOf(
  changes: readonly MembershipChange[],
  promotesOnlyLearners: boolean,
): { readonly members: readonly NodeId[]; readonly nonVoters: readonly NodeId[] } {
  const idsOf = (wanted: MembershipChange['type']): NodeId[] =>
    changes.filter(({ type }) => type === wanted).map(({ id }) => nodeId(id));
  return {
    members: [...idsOf('demote'), ...(promotesOnlyLearners ? idsOf('promote') : [])],
    nonVoters: idsOf('addLearner'),
  };
}

/** The state of the cluster before a change. */
export interface Succession {
  readonly leader: NodeId;
  readonly members: ConfState;
  readonly isReachable: (id: NodeId) => boolean;
  /** Empty unless this node is the leader. */
  readonly progress: ReadonlyMap<NodeId, ProgressStatus>;
}

/**
 * Chooses the next leader if these changes remove or demote the leader: a reachable voter that stays and has the most
 * entries.
 *
 * @returns undefined if the leader stays, or if there is no such voter
 */
export function chooseHeir(
  changes: readonly MembershipChange[],
  { leader, members, isReachable, progress }: Succession,
): NodeId | undefined {
  const leaving = leavingVoters(changes);
  if (!leaving.has(leader)) return undefined;
  const matchOf = (id: NodeId): number => progress.get(id)?.match ?? 0;
  const [heir] = members.voters
    .filter((id) => !leaving.has(id) && isReachable(id))
    .sort((one, other) => matchOf(other) - matchOf(one));
  return heir;
}

/** The nodes that have no vote after these changes. */
export function leavingVoters(changes: readonly MembershipChange[]): ReadonlySet<number> {
  return new Set(changes.filter(({ type }) => type === 'remove' || type === 'demote').map(({ id }) => id));
}

function invalid(message: string): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_CHANGE_INVALID', message);
}
