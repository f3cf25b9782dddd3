/**
 * Decides whether a JoinGroup request may act on a classic group. The first rule that applies wins, so the order of the
 * tables is the ranking of "Refused joins" in docs/internals/specifications/rebalances.md.
 */

import type { GroupErrorName } from '../api/errors.ts';
import type { JoinGroupRequest } from '../api/requests.ts';
import { type Group, type Member, supportsProtocols } from '../state/group.ts';
import { createGroup, mayCreateGroup, mayHold, mayWait, type PartitionState } from '../state/partition-state.ts';
import { checkJoinRequest, protocolBytes } from './members.ts';
import { holderOf, identifySender, type Outsider, type Sender } from './senders.ts';

export type Admission =
  | { readonly kind: 'admitted'; readonly group: Group; readonly sender: Exclude<Sender<Member>, Outsider> }
  | { readonly kind: 'refused'; readonly error: GroupErrorName }
  /** The response has no member id, so that the client starts again as a newcomer. */
  | { readonly kind: 'overLimit'; readonly error: GroupErrorName }
  /** Like `overLimit`, but the sender is a member, and must be removed. */
  | { readonly kind: 'displaced'; readonly group: Group; readonly member: Member };

/** A request, with what the partition has under its group id. */
interface Lookup {
  readonly state: PartitionState;
  readonly request: JoinGroupRequest;
  readonly group: Group | undefined;
}

interface Rule {
  readonly error: GroupErrorName;
  applies(lookup: Lookup): boolean;
}

/** The rules that leave no group to join. */
const lookupRules: readonly Rule[] = [
  { error: 'COORDINATOR_NOT_AVAILABLE', applies: ({ state }) => !mayWait(state) },
  { error: 'INCONSISTENT_GROUP_PROTOCOL', applies: ({ group }) => group?.managed !== undefined },
  { error: 'COORDINATOR_NOT_AVAILABLE', applies: ({ group }) => group?.deleting === true },
  { error: 'UNKNOWN_MEMBER_ID', applies: ({ group, request }) => group === undefined && request.memberId !== '' },
  {
    error: 'INCONSISTENT_GROUP_PROTOCOL',
    applies: ({ group, request }) =>
      group === undefined && (request.protocolType === '' || request.protocols.length === 0),
  },
  {
    error: 'COORDINATOR_NOT_AVAILABLE',
    applies: ({ group, state, request }) => group === undefined && !mayCreateGroup(state, request.groupId),
  },
];

/** Creates a missing group, also if a limit then refuses the request, and changes nothing else. */
export function admit(state: PartitionState, request: JoinGroupRequest): Admission {
  const fieldError = checkJoinRequest(state, request);
  if (fieldError !== 'NONE') return { kind: 'refused', error: fieldError };
  const lookup: Lookup = { state, request, group: state.groups.get(request.groupId) };
  const broken = lookupRules.find((rule) => rule.applies(lookup));
  if (broken !== undefined) return { kind: 'refused', error: broken.error };

  const group = lookup.group ?? createGroup(state, request.groupId);
  const sender = identifySender(group, request);
  const excess = checkLimits(state, group, request, sender);
  if (excess !== undefined) return excess;
  if (!supportsProtocols(group, request.protocolType, request.protocols)) {
    return { kind: 'refused', error: 'INCONSISTENT_GROUP_PROTOCOL' };
  }
  return 'error' in sender ? { kind: 'refused', error: sender.error } : { kind: 'admitted', group, sender };
}

const groupIsFull: Admission = { kind: 'overLimit', error: 'GROUP_MAX_SIZE_REACHED' };

function checkLimits(
  state: PartitionState,
  group: Group,
  request: JoinGroupRequest,
  sender: Sender<Member>,
): Admission | undefined {
  const { maxMembersPerGroup, maxMetadataBytesPerGroup } = state.options;
  // The request takes over the bytes and the place of the member that it concerns.
  const concerned = holderOf(group, request.groupInstanceId) ?? group.members.get(request.memberId);
  const growth = protocolBytes(request.protocols) - protocolBytes(concerned?.protocols ?? []);
  if (group.memberBytes + growth > maxMetadataBytesPerGroup) return groupIsFull;
  if (!mayHold(state, growth)) return { kind: 'overLimit', error: 'COORDINATOR_NOT_AVAILABLE' };
  if (!findsPlace(group, concerned, maxMembersPerGroup)) {
    return concerned?.memberId === request.memberId ? { kind: 'displaced', group, member: concerned } : groupIsFull;
  }
  return sender.kind === 'newcomer' && group.pendingMembers.size >= maxMembersPerGroup ? groupIsFull : undefined;
}

/**
 * The join phase gives out the places again, in order of arrival. This is how a group shrinks to a lowered limit, here
 * from three members to two:
 *
 * ```text
 * JoinGroup of   state                places before   result
 * leader A       Stable               A B C           A occupies one, and starts the join phase
 * C              PreparingRebalance   A               C takes the last one
 * C, a retry     PreparingRebalance   A C             C occupies one
 * B              PreparingRebalance   A C             B is displaced, and the phase ends with A and C
 * ```
 */
function findsPlace(group: Group, concerned: Member | undefined, places: number): boolean {
  return group.state === 'PreparingRebalance'
    ? concerned?.hasJoined === true || group.joinedMembers < places
    : concerned !== undefined || group.members.size < places;
}
