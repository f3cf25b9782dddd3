import { encodeMessage } from '@streambus/kafka';
import type { StreamsGroupHeartbeatRequest } from '../../api/streams-groups.ts';
import type { Group } from '../../state/group.ts';
import { mayHold, type Turn } from '../../state/partition-state.ts';
import { Refusal } from '../refusal.ts';
import { groupToJoin } from '../take-over.ts';
import { outdateAssignment } from '../target-assignment.ts';
import { type Change, removeMember } from './change.ts';
import { createMember } from './create-member.ts';
import { createStreamsGroup } from './create-streams-group.ts';
import { awayEpoch, type StreamsMember } from './member.ts';
import { currentRecord, memberRecord, memberTombstones, targetRecord, topologyRecord } from './records.ts';
import { streamsGroupTopologyValue } from './schemas.ts';
import { StreamsGroup } from './streams-group.ts';
import { type Topology, topologyBytes } from './topology/topology.ts';

/** Approximate memory for a new member, before it has tasks. */
const newMemberBytes = 2000;

/**
 * Finds or adds the member of a request with epoch 0.
 *
 * @param topology - that of the request, normalized
 */
export function joinGroup(
  turn: Turn,
  request: StreamsGroupHeartbeatRequest,
  topology: Topology,
): { readonly change: Change; readonly member: StreamsMember } | Refusal {
  const { state } = turn;
  const present = state.groups.get(request.groupId)?.managed;
  const refusal = present instanceof StreamsGroup ? checkMember(turn, present, request, topology) : undefined;
  if (refusal !== undefined) return refusal;
  const isFirst = !(present instanceof StreamsGroup) || present.members.size === 0;
  const addedBytes = isFirst ? topologyBytes(topology) : 0;
  if (addedBytes > state.options.maxMetadataBytesPerGroup)
    return new Refusal('STREAMS_INVALID_TOPOLOGY', `the topology is too large: ${addedBytes} bytes`);
  if (!mayHold(state, newMemberBytes + addedBytes))
    return new Refusal('COORDINATOR_NOT_AVAILABLE', 'the coordinator has no memory for another member');
  const joinable = groupToJoin(turn, request.groupId, 'streams');
  if (joinable instanceof Refusal) return joinable;
  const { group } = joinable;
  const streams = streamsOf(turn, group);
  const change: Change = { turn, group, streams, records: [...joinable.records] };
  if (streams.members.size === 0) startGroup(change, topology);
  return { change, member: findMember(change, request) };
}

function streamsOf({ state }: Turn, group: Group): StreamsGroup {
  if (group.managed instanceof StreamsGroup) return group.managed;
  const created = createStreamsGroup(state, group);
  group.managed = created;
  return created;
}

/** Checks whether the member may join the group, which changes only afterwards. */
function checkMember(
  { state }: Turn,
  streams: StreamsGroup,
  { memberId, instanceId }: StreamsGroupHeartbeatRequest,
  topology: Topology,
): Refusal | undefined {
  const { groupId, members, staticMembers } = streams;
  const holder = members.get((instanceId === null ? undefined : staticMembers.get(instanceId)) ?? memberId);
  if (holder !== undefined && holder.memberId !== memberId && holder.current.memberEpoch !== awayEpoch)
    return new Refusal(
      'UNRELEASED_INSTANCE_ID',
      `member ${holder.memberId} of group ${groupId} has instance id ${instanceId} and has not left`,
    );
  if (holder === undefined && members.size >= state.surroundings.settingsOf(groupId).streams.maxMembers)
    return new Refusal('GROUP_MAX_SIZE_REACHED', `group ${groupId} has ${members.size} members`);
  const present = streams.topology;
  if (members.size === 0 || present === undefined || present.epoch > topology.epoch) return undefined;
  if (isSameTopology(present, topology)) return undefined;
  return new Refusal(
    'INVALID_REQUEST',
    `the members of group ${groupId} have another topology; stop all of them before you start the new one`,
  );
}

/** The first member supplies the topology, and may have to wait for more members. */
function startGroup({ turn, group, streams, records }: Change, topology: Topology): void {
  if (streams.topology === undefined || !isSameTopology(streams.topology, topology)) {
    streams.topology = topology;
    records.push(topologyRecord(streams, topology));
  }
  const { initialRebalanceDelayMs } = turn.state.surroundings.settingsOf(group.groupId).streams;
  if (initialRebalanceDelayMs > 0)
    turn.state.deadlines.set(streams.initialDelay, turn.moment.monotonicMs + initialRebalanceDelayMs);
}

function findMember(change: Change, { memberId, instanceId }: StreamsGroupHeartbeatRequest): StreamsMember {
  const { group, streams } = change;
  const holderId = instanceId === null ? undefined : streams.staticMembers.get(instanceId);
  const holder = streams.members.get(holderId ?? memberId);
  if (holder !== undefined) return holder.memberId === memberId ? holder : replaceMember(change, holder, memberId);
  const member = createMember(group, memberId);
  streams.insert(member);
  return member;
}

/** Transfers a static member's state to its successor, which has a new member id. */
function replaceMember(change: Change, old: StreamsMember, memberId: string): StreamsMember {
  const { turn, group, streams, records } = change;
  const { details, current, target } = old;
  // The new member id may exist already: the client had no instance id before, or a failed append left part of it.
  const former = streams.members.get(memberId);
  if (former !== undefined) removeMember(change, former);
  turn.state.deadlines.clear(old.session);
  turn.state.deadlines.clear(old.revocation);
  const successor = { details, current: { ...current, memberEpoch: 0, previousMemberEpoch: 0 }, target };
  const member = createMember(group, memberId, successor);
  outdateAssignment(group);
  streams.remove(old);
  streams.insert(member);
  records.push(...memberTombstones(streams, old.memberId));
  records.push(memberRecord(streams, member), targetRecord(streams, member), currentRecord(streams, member));
  return member;
}

/** Whether two normalized topologies are the same, with the same epoch. */
function isSameTopology(one: Topology, other: Topology): boolean {
  const [left, right] = [one, other].map((topology) => encodeMessage(streamsGroupTopologyValue, 0, topology));
  return left !== undefined && right !== undefined && Buffer.compare(left, right) === 0;
}
