import { assert } from '@streambus/runtime';
import type { GroupErrorName } from '../api/errors.ts';
import type { JoinGroupRequest, JoinGroupResponse, MemberProtocol, SyncGroupResponse } from '../api/requests.ts';
import { Deadline } from '../state/deadlines.ts';
import type { CallToken } from '../state/effects.ts';
import type { Group, Member } from '../state/group.ts';
import { isStorable, isValidGroupId } from '../state/member-checks.ts';
import { notice, type PartitionState, type Turn } from '../state/partition-state.ts';
import { isGeneration } from '../state/phase.ts';

/** The longest instance id, as in Kafka. */
const maxInstanceIdLength = 249;

const emptyBytes = new Uint8Array(0);

/** The session timeout until a new member has received its member id, as in Kafka. */
export const newMemberJoinTimeoutMs: number = 5 * 60_000;

/** Creates a member that is not in a group yet. */
export function createMember(
  group: Group,
  fields: Omit<Member, 'session' | 'hasJoined' | 'joinToken' | 'syncToken' | 'assignment'> & {
    readonly assignment?: Uint8Array;
  },
): Member {
  const member: Member = {
    assignment: emptyBytes,
    ...fields,
    hasJoined: false,
    joinToken: undefined,
    syncToken: undefined,
    get session() {
      return session;
    },
  };
  const session = new Deadline({ type: 'session' as const, group, member });
  return member;
}

/** Creates a member from its JoinGroup request. */
export function memberOfRequest(group: Group, memberId: string, request: JoinGroupRequest): Member {
  return createMember(group, {
    memberId,
    groupInstanceId: request.groupInstanceId,
    clientId: request.clientId,
    clientHost: request.clientHost,
    rebalanceTimeoutMs: request.rebalanceTimeoutMs,
    sessionTimeoutMs: request.sessionTimeoutMs,
    protocols: ownProtocols(request.protocols),
    idTold: request.memberId !== '',
  });
}

/** Copies the protocol metadata: views would keep the whole request buffer in memory as long as the member exists. */
function ownProtocols(protocols: readonly MemberProtocol[]): MemberProtocol[] {
  return protocols.map(({ name, metadata }) => ({ name, metadata: new Uint8Array(metadata) }));
}

/** Size of the protocols in memory, in bytes. */
export function protocolBytes(protocols: readonly MemberProtocol[]): number {
  let bytes = 0;
  for (const { name, metadata } of protocols) bytes += name.length + metadata.length;
  return bytes;
}

export function insertMember(state: PartitionState, group: Group, member: Member): void {
  assert(!group.members.has(member.memberId), () => `group ${group.groupId} already has member ${member.memberId}`);
  group.members.set(member.memberId, member);
  if (member.groupInstanceId !== null) group.staticMembers.set(member.groupInstanceId, member.memberId);
  group.leaderId ??= member.memberId;
  state.memberCount++;
  vote(group, member, 1);
  hold(state, group, protocolBytes(member.protocols) + member.assignment.length);
}

/** Removes the member from the group. Its waiting calls must already have their responses. */
export function extractMember(state: PartitionState, group: Group, member: Member): void {
  assert(!member.hasJoined && member.syncToken === undefined, () => `member ${member.memberId} has a waiting call`);
  assert(group.members.delete(member.memberId), () => `group ${group.groupId} has no member ${member.memberId}`);
  const { groupInstanceId } = member;
  if (groupInstanceId !== null && group.staticMembers.get(groupInstanceId) === member.memberId) {
    group.staticMembers.delete(groupInstanceId);
  }
  if (group.leaderId === member.memberId) group.leaderId = group.members.keys().next().value ?? null;
  if (isGeneration(group.phase)) group.phase.owingSync.delete(member.memberId);
  state.deadlines.clear(member.session);
  state.memberCount--;
  vote(group, member, -1);
  hold(state, group, -protocolBytes(member.protocols) - member.assignment.length);
}

/** Puts another member id of a static member in its place, as the leader and as a member that owes a SyncGroup. */
export function substituteMember(state: PartitionState, group: Group, outgoing: Member, incoming: Member): void {
  const { phase } = group;
  const leads = group.leaderId === outgoing.memberId;
  if (isGeneration(phase) && phase.owingSync.has(outgoing.memberId)) phase.owingSync.add(incoming.memberId);
  extractMember(state, group, outgoing);
  insertMember(state, group, incoming);
  if (leads) group.leaderId = incoming.memberId;
}

/** Removes a member. Its waiting calls get UNKNOWN_MEMBER_ID. The caller sees to the rebalance. */
export function evictMember(turn: Turn, group: Group, member: Member): void {
  respondToJoin(turn, group, member, joinError('', 'UNKNOWN_MEMBER_ID'));
  respondToSync(turn, member, syncError('UNKNOWN_MEMBER_ID'));
  extractMember(turn.state, group, member);
}

/** Evicts a member that missed a deadline, and counts and logs that. */
export function expireMember(
  turn: Turn,
  group: Group,
  member: Member,
  missed: 'heartbeat' | 'join' | 'rejoin' | 'sync',
): void {
  turn.state.counters.expiredMembers++;
  notice(turn, { type: 'notice', event: 'memberExpired', groupId: group.groupId, memberId: member.memberId, missed });
  evictMember(turn, group, member);
}

/** Replaces the member's protocols; the metadata is copied. */
export function changeProtocols(
  state: PartitionState,
  group: Group,
  member: Member,
  protocols: readonly MemberProtocol[],
): void {
  vote(group, member, -1);
  hold(state, group, protocolBytes(protocols) - protocolBytes(member.protocols));
  member.protocols = ownProtocols(protocols);
  vote(group, member, 1);
}

export function changeAssignment(state: PartitionState, group: Group, member: Member, assignment: Uint8Array): void {
  hold(state, group, assignment.length - member.assignment.length);
  member.assignment = assignment;
}

export function clearAssignment(state: PartitionState, group: Group, member: Member): void {
  changeAssignment(state, group, member, emptyBytes);
}

function vote(group: Group, member: Member, count: 1 | -1): void {
  for (const { name } of member.protocols) {
    const votes = (group.protocolVotes.get(name) ?? 0) + count;
    if (votes === 0) group.protocolVotes.delete(name);
    else group.protocolVotes.set(name, votes);
  }
}

function hold(state: PartitionState, group: Group, bytes: number): void {
  group.memberBytes += bytes;
  state.memberBytes += bytes;
}

/**
 * Lets the member's JoinGroup call wait for the rebalance. An earlier waiting call of the member gets
 * REBALANCE_IN_PROGRESS.
 */
export function waitForJoin(turn: Turn, group: Group, member: Member, token: CallToken): void {
  respondToJoin(turn, group, member, joinError(member.memberId, 'REBALANCE_IN_PROGRESS'));
  member.hasJoined = true;
  member.joinToken = token;
  group.joinedMembers++;
  turn.state.waiters.set(token, { kind: 'join', group, member });
  // Only this call ties a member without a known id to its client, so the call may hold its place for a limited time.
  if (member.idTold) turn.state.deadlines.clear(member.session);
  else turn.state.deadlines.set(member.session, turn.moment.monotonicMs + newMemberJoinTimeoutMs);
}

/** Detaches the waiting JoinGroup call; the member remains joined. */
export function takeJoinToken(state: PartitionState, member: Member): CallToken | undefined {
  const token = member.joinToken;
  if (token !== undefined) state.waiters.delete(token);
  member.joinToken = undefined;
  return token;
}

/** Ends the member's join, and responds to its JoinGroup call if that is still pending. */
export function respondToJoin(turn: Turn, group: Group, member: Member, response: JoinGroupResponse): void {
  if (!member.hasJoined) return;
  member.hasJoined = false;
  group.joinedMembers--;
  const token = takeJoinToken(turn.state, member);
  if (token !== undefined) turn.effects.push({ type: 'respond', api: 'JoinGroup', token, response });
}

/**
 * Lets the member's SyncGroup call wait for the assignment. An earlier waiting call of the member gets
 * REBALANCE_IN_PROGRESS.
 */
export function waitForSync(turn: Turn, group: Group, member: Member, token: CallToken): void {
  respondToSync(turn, member, syncError('REBALANCE_IN_PROGRESS'));
  member.syncToken = token;
  turn.state.waiters.set(token, { kind: 'sync', group, member });
  turn.state.deadlines.clear(member.session);
}

/** Responds to the member's waiting SyncGroup call, if any. */
export function respondToSync(turn: Turn, member: Member, response: SyncGroupResponse): void {
  const token = member.syncToken;
  if (token === undefined) return;
  member.syncToken = undefined;
  turn.state.waiters.delete(token);
  turn.effects.push({ type: 'respond', api: 'SyncGroup', token, response });
}

/** The response to a failed JoinGroup. */
export function joinError(memberId: string, error: JoinGroupResponse['error']): JoinGroupResponse {
  return {
    error,
    generationId: -1,
    protocolType: null,
    protocolName: null,
    leader: '',
    skipAssignment: false,
    memberId,
    members: [],
  };
}

/** The response to a failed SyncGroup. */
export function syncError(error: SyncGroupResponse['error']): SyncGroupResponse {
  return { error, protocolType: null, protocolName: null, assignment: emptyBytes };
}

/** Validates the fields of a JoinGroup request that do not depend on the group. */
export function checkJoinRequest(state: PartitionState, request: JoinGroupRequest): GroupErrorName {
  const { options } = state;
  if (!isValidGroupId(request.groupId, { mayBeEmpty: false })) return 'INVALID_GROUP_ID';
  const { sessionTimeoutMs } = request;
  if (sessionTimeoutMs < options.minSessionTimeoutMs || sessionTimeoutMs > options.maxSessionTimeoutMs) {
    return 'INVALID_SESSION_TIMEOUT';
  }
  const instanceId = request.groupInstanceId;
  if (instanceId !== null && instanceId.length > maxInstanceIdLength) return 'INVALID_REQUEST';
  const names = [
    request.protocolType,
    request.memberId,
    request.clientHost,
    ...request.protocols.map(({ name }) => name),
  ];
  if (!names.every(isStorable)) return 'INVALID_REQUEST';
  const distinct = new Set(request.protocols.map(({ name }) => name));
  if (distinct.size !== request.protocols.length || request.rebalanceTimeoutMs < 0) return 'INVALID_REQUEST';
  return 'NONE';
}
