import type { GroupErrorName } from '../api/errors.ts';
import type { LeaveGroupRequest, LeaveGroupResponse, LeavingMember } from '../api/requests.ts';
import type { CallToken, ResponseEffect } from '../state/effects.ts';
import type { Group } from '../state/group.ts';
import { isValidGroupId } from '../state/member-checks.ts';
import type { Turn } from '../state/partition-state.ts';
import { evictMember } from './members.ts';
import { rebalance } from './rebalance.ts';
import { releaseId } from './reservations.ts';
import { identifySender, type Roster } from './senders.ts';

/** Handles LeaveGroup, unless the group is a consumer group. */
export function handleLeave(turn: Turn, request: LeaveGroupRequest, token: CallToken): void {
  if (!isValidGroupId(request.groupId, { mayBeEmpty: false })) {
    turn.effects.push(leaveResponse(token, 'INVALID_GROUP_ID'));
    return;
  }
  const group = turn.state.groups.get(request.groupId);
  const entries = applyEntries(request, (entry) =>
    group === undefined ? 'UNKNOWN_MEMBER_ID' : leaveClassicGroup(turn, group, entry),
  );
  turn.effects.push(leaveResponse(token, 'NONE', entries));
}

function leaveClassicGroup(turn: Turn, group: Group, entry: LeavingMember): GroupErrorName {
  if (releaseId(turn, group, entry.memberId)) return 'NONE';
  return removeNamed(group, entry, (member) => {
    evictMember(turn, group, member);
    rebalance(turn, group, { cause: 'memberLeft', reason: entry.reason ?? '' });
  });
}

/** Applies the entries in order, so that each sees the effects of those before it. Returns those of the response. */
export function applyEntries(
  request: LeaveGroupRequest,
  apply: (entry: LeavingMember) => GroupErrorName,
): LeaveGroupResponse['members'] {
  return request.members.map((entry) => ({
    memberId: entry.memberId,
    groupInstanceId: entry.groupInstanceId,
    error: apply(entry),
  }));
}

/** Calls `remove` for the member that the entry names, if any. An instance id suffices to name a static member. */
export function removeNamed<Member>(
  roster: Roster<Member>,
  entry: LeavingMember,
  remove: (member: Member) => void,
): GroupErrorName {
  const sender = identifySender(roster, entry);
  if (!('member' in sender)) return sender.kind === 'fenced' ? sender.error : 'UNKNOWN_MEMBER_ID';
  remove(sender.member);
  return 'NONE';
}

export function leaveResponse(
  token: CallToken,
  error: GroupErrorName,
  members: LeaveGroupResponse['members'] = [],
): ResponseEffect {
  return { type: 'respond', api: 'LeaveGroup', token, response: { error, members } };
}
