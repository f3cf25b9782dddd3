import { randomUuid } from '@streambus/runtime';
import type { GroupErrorName } from '../api/errors.ts';
import type { JoinGroupRequest } from '../api/requests.ts';
import { encodeGroupKey } from '../records/group-records.ts';
import { Deadline } from '../state/deadlines.ts';
import type { CallToken } from '../state/effects.ts';
import {
  type DeadlineEvent,
  type Group,
  type Member,
  offersSame,
  selectProtocol,
  supportsProtocols,
} from '../state/group.ts';
import { checkMember } from '../state/member-checks.ts';
import { append, createGroup, mayCreateGroup, mayHold, mayWait, type Turn } from '../state/partition-state.ts';
import { renewSession } from '../state/sessions.ts';
import { encodeGeneration, generationResponse, topicsOfMembers } from './generation.ts';
import {
  changeProtocols,
  checkJoinRequest,
  createMember,
  extractMember,
  insertMember,
  joinError,
  memberOfRequest,
  protocolBytes,
  respondToJoin,
  respondToSync,
  substituteMember,
  syncError,
  waitForJoin,
} from './members.ts';
import { checkRollCall, rebalance } from './rebalance.ts';

/** From this version on, a new dynamic member must rejoin with the member id that it is assigned (KIP-394). */
const memberIdRequiredFromVersion = 4;
/** From this version on, a static leader that rejoins can be told to skip the assignment (KIP-814). */
const skipAssignmentFromVersion = 9;
/** The longest prefix of the client id that is used in a member id. */
const clientIdInMemberId = 255;

interface Join {
  readonly turn: Turn;
  readonly request: JoinGroupRequest;
  readonly token: CallToken;
}

export function handleJoin(turn: Turn, given: JoinGroupRequest, token: CallToken): void {
  const request = { ...given, clientId: given.clientId.slice(0, clientIdInMemberId) };
  const join = { turn, request, token };
  const group = groupToJoin(join);
  if (group === undefined) return;
  if (request.memberId === '') joinAsNew(join, group);
  else joinAsKnown(join, group);
}

/** Returns the group, which is created if necessary, or undefined after the request was refused. */
function groupToJoin(join: Join): Group | undefined {
  const { turn, request } = join;
  const error = checkJoinRequest(turn.state, request);
  if (error !== 'NONE') return refuse(join, error);
  if (!mayWait(turn.state)) return refuse(join, 'COORDINATOR_NOT_AVAILABLE');
  const group = findOrCreateGroup(turn, request);
  if (typeof group === 'string') return refuse(join, group);
  const refusal = checkCapacity(turn, group, request);
  if (refusal !== 'NONE') return refuse(join, refusal, '');
  const isSupported = supportsProtocols(group, request.protocolType, request.protocols);
  return isSupported ? group : refuse(join, 'INCONSISTENT_GROUP_PROTOCOL');
}

function refuse(join: Join, error: Parameters<typeof joinError>[1], memberId = join.request.memberId): undefined {
  const response = joinError(memberId, error);
  join.turn.effects.push({ type: 'respond', api: 'JoinGroup', token: join.token, response });
}

/** Only new members can create a group. */
function findOrCreateGroup(
  turn: Turn,
  request: JoinGroupRequest,
): Group | 'UNKNOWN_MEMBER_ID' | 'COORDINATOR_NOT_AVAILABLE' | 'INCONSISTENT_GROUP_PROTOCOL' {
  const { state } = turn;
  const group = state.groups.get(request.groupId);
  if (group?.managed !== undefined) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (group !== undefined) return group.deleting ? 'COORDINATOR_NOT_AVAILABLE' : group;
  if (request.memberId !== '') return 'UNKNOWN_MEMBER_ID';
  if (request.protocolType === '' || request.protocols.length === 0) return 'INCONSISTENT_GROUP_PROTOCOL';
  if (!mayCreateGroup(state, request.groupId)) return 'COORDINATOR_NOT_AVAILABLE';
  return createGroup(state, request.groupId);
}

/**
 * Applies the limits on bytes and members. Each join phase fills the group's places again, in order of arrival.
 */
function checkCapacity(
  turn: Turn,
  group: Group,
  request: JoinGroupRequest,
): 'NONE' | 'GROUP_MAX_SIZE_REACHED' | 'COORDINATOR_NOT_AVAILABLE' {
  const { state } = turn;
  const { maxMembersPerGroup, maxMetadataBytesPerGroup } = state.options;
  const { memberId, groupInstanceId } = request;
  const currentId = groupInstanceId === null ? memberId : (group.staticMembers.get(groupInstanceId) ?? memberId);
  const member = group.members.get(currentId);
  const addedBytes = protocolBytes(request.protocols) - (member === undefined ? 0 : protocolBytes(member.protocols));
  if (group.memberBytes + addedBytes > maxMetadataBytesPerGroup) return 'GROUP_MAX_SIZE_REACHED';
  if (!mayHold(state, addedBytes)) return 'COORDINATOR_NOT_AVAILABLE';
  if (hasCapacity(group, member, memberId, maxMembersPerGroup)) return 'NONE';
  if (member !== undefined && member.memberId === memberId) extractMember(state, group, member);
  checkRollCall(turn, group);
  return 'GROUP_MAX_SIZE_REACHED';
}

function hasCapacity(group: Group, member: Member | undefined, memberId: string, maxMembers: number): boolean {
  if (memberId === '' && member === undefined && group.pendingMembers.size >= maxMembers) return false;
  switch (group.state) {
    case 'Empty':
    case 'Dead':
      return true;
    case 'PreparingRebalance':
      return member?.hasJoined === true || group.joinedMembers < maxMembers;
    case 'CompletingRebalance':
    case 'Stable':
      return member !== undefined || group.members.size < maxMembers;
  }
}

function joinAsNew(join: Join, group: Group): void {
  const { turn, request } = join;
  const { groupInstanceId } = request;
  const newMemberId = `${groupInstanceId ?? request.clientId}-${randomUuid(turn.state.random)}`;
  if (groupInstanceId !== null) {
    const oldMember = group.members.get(group.staticMembers.get(groupInstanceId) ?? '');
    if (oldMember === undefined) addMember(join, group, newMemberId);
    else replaceStaticMember(join, group, oldMember, newMemberId);
    return;
  }
  if (request.apiVersion < memberIdRequiredFromVersion) {
    addMember(join, group, newMemberId);
    return;
  }
  const deadline = new Deadline<DeadlineEvent>({ type: 'pendingMember', group, memberId: newMemberId });
  group.pendingMembers.set(newMemberId, deadline);
  turn.state.deadlines.set(deadline, turn.moment.monotonicMs + request.sessionTimeoutMs);
  refuse(join, 'MEMBER_ID_REQUIRED', newMemberId);
}

function addMember(join: Join, group: Group, memberId: string): void {
  const { turn, request, token } = join;
  if (group.members.size === 0) group.protocolType = request.protocolType;
  const member = memberOfRequest(group, memberId, request);
  insertMember(turn.state, group, member);
  waitForJoin(turn, group, member, token);
  rebalance(turn, group, { cause: 'memberJoined', reason: reasonOf(request) });
}

function joinAsKnown(join: Join, group: Group): void {
  const { turn, request } = join;
  const { memberId, groupInstanceId } = request;
  const pending = group.pendingMembers.get(memberId);
  if (pending !== undefined) {
    if (groupInstanceId !== null) {
      refuse(join, 'UNKNOWN_MEMBER_ID');
      return;
    }
    group.pendingMembers.delete(memberId);
    turn.state.deadlines.clear(pending);
    addMember(join, group, memberId);
    return;
  }
  const error = checkMember(group, memberId, groupInstanceId);
  const member = group.members.get(memberId);
  if (error !== 'NONE' || member === undefined) {
    refuse(join, error === 'NONE' ? 'UNKNOWN_MEMBER_ID' : error);
    return;
  }
  rejoin(join, group, member);
}

function rejoin(join: Join, group: Group, member: Member): void {
  const { turn, request, token } = join;
  const isLeader = group.leaderId === member.memberId;
  const unchanged = offersSame(member, request.protocols);
  // Repeating a JoinGroup is harmless, except from the leader of a `Stable` group, for which it means "assign again".
  const goesOn = unchanged && (group.state === 'CompletingRebalance' || (group.state === 'Stable' && !isLeader));
  if (goesOn) {
    const response = generationResponse(group, member);
    turn.effects.push({ type: 'respond', api: 'JoinGroup', token, response });
    if (member.syncToken === undefined) renewSession(turn, member);
    return;
  }
  updateMember(turn, group, member, request);
  respondToSync(turn, member, syncError('REBALANCE_IN_PROGRESS'));
  waitForJoin(turn, group, member, token);
  rebalance(turn, group, { cause: 'memberRejoined', reason: reasonOf(request) });
}

function updateMember(turn: Turn, group: Group, member: Member, request: JoinGroupRequest): void {
  changeProtocols(turn.state, group, member, request.protocols);
  member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
  member.sessionTimeoutMs = request.sessionTimeoutMs;
}

/** Replaces a static member that rejoins without its member id. The previous member id is fenced. */
function replaceStaticMember(join: Join, group: Group, oldMember: Member, newMemberId: string): void {
  const { turn, request, token } = join;
  const { state } = turn;
  const oldLeaderId = group.leaderId;
  respondToJoin(turn, group, oldMember, joinError(oldMember.memberId, 'FENCED_INSTANCE_ID'));
  respondToSync(turn, oldMember, syncError('FENCED_INSTANCE_ID'));
  const member = createMember(group, {
    ...memberOfRequest(group, newMemberId, request),
    assignment: oldMember.assignment,
  });
  substituteMember(state, group, oldMember, member);
  waitForJoin(turn, group, member, token);
  if (group.state !== 'Stable') {
    // Only a durable assignment can be inherited, and this group has none for the coming generation.
    rebalance(turn, group, { cause: 'staticMemberReplaced', reason: reasonOf(request) });
    return;
  }
  if (selectProtocol(group) !== group.protocolName) {
    rebalance(turn, group, { cause: 'staticMemberReplaced', reason: reasonOf(request) });
    return;
  }
  storeReplacement(join, group, { oldMember, member, oldLeaderId });
}

function storeReplacement(
  join: Join,
  group: Group,
  replacement: { readonly oldMember: Member; readonly member: Member; readonly oldLeaderId: string | null },
): void {
  const metadata = encodeGeneration(group);
  group.subscribedTopics = topicsOfMembers(group);
  append(join.turn, [{ key: encodeGroupKey(group.groupId), value: metadata }], {
    kind: 'staticMember',
    group,
    generationId: group.generationId,
    ...replacement,
    maySkipAssignment: join.request.apiVersion >= skipAssignmentFromVersion,
    metadata,
  });
}

/** Completes the replacement of a static member after its append succeeded or failed. */
export function onReplacementStored(
  turn: Turn,
  stored: {
    readonly group: Group;
    readonly generationId: number;
    readonly oldMember: Member;
    readonly member: Member;
    readonly oldLeaderId: string | null;
    readonly maySkipAssignment: boolean;
  },
  error: GroupErrorName,
): void {
  const { group, member } = stored;
  const isCurrent = group.members.get(member.memberId) === member;
  // A rebalance may have started meanwhile; the member then waits for it.
  if (!isCurrent || group.state !== 'Stable' || group.generationId !== stored.generationId) return;
  if (error !== 'NONE') {
    respondToJoin(turn, group, member, joinError('', error));
    revertReplacement(turn, group, stored);
    return;
  }
  member.idTold ||= member.joinToken !== undefined;
  const response = generationResponse(group, member);
  // The stored assignment stays in force. Before version 9, the response can say so only by naming another leader.
  const forVersion = stored.maySkipAssignment
    ? { skipAssignment: group.leaderId === member.memberId }
    : { leader: stored.oldLeaderId ?? '', members: [] };
  respondToJoin(turn, group, member, { ...response, ...forVersion });
  renewSession(turn, member);
}

function revertReplacement(
  turn: Turn,
  group: Group,
  stored: { readonly oldMember: Member; readonly member: Member; readonly oldLeaderId: string | null },
): void {
  const { member, oldMember } = stored;
  respondToSync(turn, member, syncError('COORDINATOR_NOT_AVAILABLE'));
  substituteMember(turn.state, group, member, oldMember);
  group.subscribedTopics = topicsOfMembers(group);
  renewSession(turn, oldMember);
}

/** Releases a member id whose client did not join in time, or left. */
export function removePendingMember(turn: Turn, group: Group, memberId: string): void {
  const deadline = group.pendingMembers.get(memberId);
  if (deadline === undefined) return;
  group.pendingMembers.delete(memberId);
  turn.state.deadlines.clear(deadline);
  checkRollCall(turn, group);
}

function reasonOf(request: JoinGroupRequest): string {
  return request.reason ?? '';
}
