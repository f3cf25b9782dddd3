import type { GroupErrorName } from '../api/errors.ts';
import type { HeartbeatRequest } from '../api/requests.ts';
import type { CallToken } from '../state/effects.ts';
import type { Group, Member } from '../state/group.ts';
import { checkMember, isValidGroupId } from '../state/member-checks.ts';
import type { Turn } from '../state/partition-state.ts';
import { keepAlive } from '../state/sessions.ts';
import { expireMember } from './members.ts';
import { rebalance } from './rebalance.ts';

export function handleHeartbeat(turn: Turn, request: HeartbeatRequest, token: CallToken): void {
  turn.effects.push({ type: 'respond', api: 'Heartbeat', token, response: { error: heartbeat(turn, request) } });
}

function heartbeat(turn: Turn, request: HeartbeatRequest): GroupErrorName {
  if (!isValidGroupId(request.groupId, { mayBeEmpty: false })) return 'INVALID_GROUP_ID';
  const group = turn.state.groups.get(request.groupId);
  if (group === undefined) return 'UNKNOWN_MEMBER_ID';
  const error = checkMember(group, request.memberId, request.groupInstanceId);
  if (error !== 'NONE') return error;
  if (request.generationId !== group.generationId) return 'ILLEGAL_GENERATION';
  const member = group.members.get(request.memberId);
  if (member !== undefined) keepAlive(turn, member);
  // The error means "send JoinGroup", which only the join phase waits for.
  return group.state === 'PreparingRebalance' ? 'REBALANCE_IN_PROGRESS' : 'NONE';
}

/** Removes a member whose session timed out. */
export function onSessionDeadline(turn: Turn, group: Group, member: Member): void {
  expireMember(turn, group, member, member.joinToken === undefined ? 'heartbeat' : 'join');
  rebalance(turn, group, { cause: 'sessionExpired', reason: `member ${member.memberId} sent no heartbeat in time` });
}
