import { assert } from '@streambus/runtime';
import type { JoinGroupResponse } from '../api/requests.ts';
import { encodeGroupKey, encodeGroupValue } from '../records/group-records.ts';
import { subscribedTopics } from '../records/subscription.ts';
import {
  assertGroup,
  enterPhase,
  type Group,
  type Member,
  memberMetadata,
  rebalanceTimeoutMs,
  selectProtocol,
  sortedMembers,
} from '../state/group.ts';
import { append, type Turn } from '../state/partition-state.ts';
import { renewSession } from '../state/sessions.ts';
import { clearAssignment, respondToJoin } from './members.ts';

/** Begins a generation of the present members, and tells the joined ones. It is stored later, with its assignment. */
export function beginGeneration(turn: Turn, group: Group, leader: Member): void {
  assert(leader.hasJoined, () => `group ${group.groupId}: leader ${leader.memberId} has not joined`);
  const members = sortedMembers(group);
  group.leaderId = leader.memberId;
  numberGeneration(turn, group, selectProtocol(group));
  enterPhase(group, { name: 'assigning', owingSync: new Set(members.map(({ memberId }) => memberId)) }, turn.moment);
  for (const member of members) {
    clearAssignment(turn.state, group, member);
    // The session of an absent static member keeps running, or repeated rebalances would keep it forever.
    if (!member.hasJoined) continue;
    member.idTold ||= member.joinToken !== undefined;
    respondToJoin(turn, group, member, generationResponse(group, member));
    renewSession(turn, member);
  }
  turn.state.deadlines.set(group.syncDeadline, turn.moment.monotonicMs + rebalanceTimeoutMs(group));
  assertGroup(group);
}

/**
 * Begins a generation without members. No client is told of it, so its record is appended without a waiting call or a
 * retry.
 */
export function beginEmptyGeneration(turn: Turn, group: Group): void {
  numberGeneration(turn, group, null);
  enterPhase(group, { name: 'vacant' }, turn.moment);
  assertGroup(group);
  const metadata = encodeGeneration(group);
  append(turn, [{ key: encodeGroupKey(group.groupId), value: metadata }], { kind: 'emptied', group, metadata });
}

function numberGeneration(turn: Turn, group: Group, protocolName: string | null): void {
  assert(group.state === 'PreparingRebalance', () => `group ${group.groupId} begins a generation in ${group.state}`);
  turn.state.deadlines.clear(group.joinDeadline);
  group.generationId++;
  group.protocolName = protocolName;
  group.subscribedTopics = topicsOfMembers(group);
}

/** The JoinGroup response that tells a member of the present generation. Only the leader gets the list of members. */
export function generationResponse(group: Group, { memberId }: Member): JoinGroupResponse {
  const { generationId, protocolType, protocolName, leaderId } = group;
  const listed = memberId === leaderId ? sortedMembers(group) : [];
  return {
    error: 'NONE',
    generationId,
    protocolType,
    protocolName,
    leader: leaderId ?? '',
    skipAssignment: false,
    memberId,
    members: listed.map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      metadata: memberMetadata(member, protocolName),
    })),
  };
}

/**
 * The value of the group's record.
 *
 * @param proposed - assignments by member id that take effect once they are durable; default: those in effect
 */
export function encodeGeneration(group: Group, proposed?: ReadonlyMap<string, Uint8Array>): Uint8Array {
  return encodeGroupValue({
    protocolType: group.protocolType ?? '',
    generation: group.generationId,
    protocol: group.protocolName,
    leader: group.leaderId,
    currentStateTimestamp: group.stateTimestampMs,
    members: sortedMembers(group).map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      rebalanceTimeout: member.rebalanceTimeoutMs,
      sessionTimeout: member.sessionTimeoutMs,
      subscription: memberMetadata(member, group.protocolName),
      assignment: proposed === undefined ? member.assignment : (proposed.get(member.memberId) ?? new Uint8Array(0)),
    })),
  });
}

/**
 * The union of the members' subscriptions, or undefined if it is unknown. One unreadable subscription makes it unknown,
 * because that member may read any topic, whose offsets must then not be deleted.
 */
export function topicsOfMembers({ protocolType, protocolName, members }: Group): ReadonlySet<string> | undefined {
  if (protocolType !== 'consumer' || protocolName === null) return undefined;
  const subscriptions = Array.from(members.values(), (member) =>
    subscribedTopics(memberMetadata(member, protocolName)),
  );
  return subscriptions.every((topics) => topics !== undefined) ? new Set(subscriptions.flat()) : undefined;
}
