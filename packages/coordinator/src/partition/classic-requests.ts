import type { HeartbeatRequest, JoinGroupRequest, LeaveGroupRequest, SyncGroupRequest } from '../api/requests.ts';
import { handleHeartbeat } from '../groups/heartbeat.ts';
import { handleJoin } from '../groups/join-group.ts';
import { handleLeave } from '../groups/leave-group.ts';
import { handleSync } from '../groups/sync.ts';
import { joinClassicMember } from '../managed/consumer/classic-join.ts';
import {
  heartbeatOfClassicMember,
  leaveConsumerGroup,
  syncClassicMember,
} from '../managed/consumer/classic-members.ts';
import { ConsumerGroup } from '../managed/consumer/consumer-group.ts';
import { returnToClassic } from '../managed/consumer/downgrade.ts';
import { endStreamsProtocol } from '../managed/streams/leave.ts';
import { StreamsGroup } from '../managed/streams/streams-group.ts';
import type { CallToken } from '../state/effects.ts';
import type { Group } from '../state/group.ts';
import type { Turn } from '../state/partition-state.ts';

/** Handles JoinGroup in a group of either protocol for consumers. */
export function joinGroup(turn: Turn, request: JoinGroupRequest, token: CallToken): void {
  const found = findConsumers(turn, request.groupId);
  if (found !== undefined && found.consumers.members.size > 0) {
    joinClassicMember(turn, found.group, found.consumers, request, token);
    return;
  }
  if (found !== undefined && request.memberId === '') returnToClassic(turn, found.group, found.consumers);
  endEmptyStreams(turn, request);
  handleJoin(turn, request, token);
}

/** Lets consumers reuse the group id of a stopped Kafka Streams application. */
function endEmptyStreams(turn: Turn, { groupId, memberId }: JoinGroupRequest): void {
  const group = turn.state.groups.get(groupId);
  if (!(group?.managed instanceof StreamsGroup) || group.deleting || memberId !== '') return;
  if (group.managed.members.size === 0) endStreamsProtocol(turn, group, group.managed);
}

export function syncGroup(turn: Turn, request: SyncGroupRequest, token: CallToken): void {
  const found = findConsumers(turn, request.groupId);
  if (found === undefined) handleSync(turn, request, token);
  else syncClassicMember(turn, found.group, found.consumers, request, token);
}

export function heartbeat(turn: Turn, request: HeartbeatRequest, token: CallToken): void {
  const found = findConsumers(turn, request.groupId);
  if (found === undefined) {
    handleHeartbeat(turn, request, token);
    return;
  }
  const error = heartbeatOfClassicMember(turn, found.consumers, request);
  turn.effects.push({ type: 'respond', api: 'Heartbeat', token, response: { error } });
}

export function leaveGroup(turn: Turn, request: LeaveGroupRequest, token: CallToken): void {
  const found = findConsumers(turn, request.groupId);
  if (found === undefined) handleLeave(turn, request, token);
  else leaveConsumerGroup(turn, found.group, found.consumers, request, token);
}

function findConsumers(
  { state }: Turn,
  groupId: string,
): { readonly group: Group; readonly consumers: ConsumerGroup } | undefined {
  const group = state.groups.get(groupId);
  return group?.managed instanceof ConsumerGroup && !group.deleting ? { group, consumers: group.managed } : undefined;
}
