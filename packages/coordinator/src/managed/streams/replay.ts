import type { MessageOf } from '@streambus/kafka';
import type { PartitionState } from '../../state/partition-state.ts';
import { type InGroup, type OfMember, type ReplayRecord, replayOf, replaySteps } from '../replay-record.ts';
import { createMember, unassigned } from './create-member.ts';
import { createStreamsGroup } from './create-streams-group.ts';
import { type CurrentTasks, firstStoredState, memberStates, type StreamsMember } from './member.ts';
import {
  streamsGroupCurrentMemberAssignmentKey,
  streamsGroupCurrentMemberAssignmentValue,
  streamsGroupMemberMetadataKey,
  streamsGroupMemberMetadataValue,
  streamsGroupMetadataKey,
  streamsGroupMetadataValue,
  streamsGroupTargetAssignmentMemberKey,
  streamsGroupTargetAssignmentMemberValue,
  streamsGroupTargetAssignmentMetadataKey,
  streamsGroupTargetAssignmentMetadataValue,
  streamsGroupTopologyKey,
  streamsGroupTopologyValue,
} from './schemas.ts';
import { StreamsGroup } from './streams-group.ts';
import { eachTask, noTasksOfAnyRole, type TasksByRole, tasksFrom, withoutTasks } from './tasks/tasks.ts';
import { normalizedTopology } from './topology/topology.ts';

const { find, findOrCreate, findOrAddMember, replayTargetEpoch } = replaySteps<StreamsGroup, StreamsMember>(
  'streams',
  createStreamsGroup,
  (group, _streams, memberId) => createMember(group, memberId),
);

/** Replays one record, by the type of its key. */
export const replayByType: ReadonlyMap<number, ReplayRecord> = new Map([
  replayOf(streamsGroupMetadataKey, streamsGroupMetadataValue, replayEpoch),
  replayOf(streamsGroupTopologyKey, streamsGroupTopologyValue, replayTopology),
  replayOf(streamsGroupMemberMetadataKey, streamsGroupMemberMetadataValue, replayMember),
  replayOf(streamsGroupTargetAssignmentMetadataKey, streamsGroupTargetAssignmentMetadataValue, replayTargetEpoch),
  replayOf(streamsGroupTargetAssignmentMemberKey, streamsGroupTargetAssignmentMemberValue, replayTarget),
  replayOf(streamsGroupCurrentMemberAssignmentKey, streamsGroupCurrentMemberAssignmentValue, replayCurrent),
]);

function replayEpoch(
  state: PartitionState,
  { groupId }: InGroup,
  value: MessageOf<typeof streamsGroupMetadataValue> | null,
): void {
  if (value === null) {
    const group = state.groups.get(groupId);
    if (group?.managed instanceof StreamsGroup) group.managed = undefined;
    return;
  }
  const streams = findOrCreate(state, groupId);
  streams.epoch = value.epoch;
  streams.topicsHash = value.metadataHash;
  streams.validatedTopologyEpoch = value.validatedTopologyEpoch;
  streams.assignmentSettings = new Map(value.lastAssignmentConfigs?.map((setting) => [setting.key, setting.value]));
}

function replayTopology(
  state: PartitionState,
  { groupId }: InGroup,
  value: MessageOf<typeof streamsGroupTopologyValue> | null,
): void {
  if (value !== null) findOrCreate(state, groupId).topology = normalizedTopology(value);
}

function replayMember(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof streamsGroupMemberMetadataValue> | null,
): void {
  if (value === null) {
    const streams = find(state, key.groupId);
    const member = streams?.members.get(key.memberId);
    if (member !== undefined) streams?.remove(member);
    return;
  }
  const [streams, member] = findOrAddMember(state, key);
  streams.setDetails(member, value);
}

function replayTarget(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof streamsGroupTargetAssignmentMemberValue> | null,
): void {
  if (value === null) {
    const member = find(state, key.groupId)?.members.get(key.memberId);
    if (member !== undefined) member.target = noTasksOfAnyRole;
    return;
  }
  const [, member] = findOrAddMember(state, key);
  member.target = {
    active: tasksFrom(value.activeTasks, 0),
    standby: tasksFrom(value.standbyTasks, 0),
    warmup: tasksFrom(value.warmupTasks, 0),
  };
}

function replayCurrent(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof streamsGroupCurrentMemberAssignmentValue> | null,
): void {
  if (value === null) {
    const streams = find(state, key.groupId);
    const member = streams?.members.get(key.memberId);
    if (member !== undefined) streams?.setCurrent(member, unassigned);
    return;
  }
  const [streams, member] = findOrAddMember(state, key);
  const { memberEpoch } = value;
  const current: CurrentTasks = {
    memberEpoch,
    previousMemberEpoch: value.previousMemberEpoch,
    state: memberStates[value.state - firstStoredState] ?? 'unrevoked',
    assigned: {
      active: tasksFrom(value.activeTasks, memberEpoch),
      standby: tasksFrom(value.standbyTasks, memberEpoch),
      warmup: tasksFrom(value.warmupTasks, memberEpoch),
    },
    revoking: {
      active: tasksFrom(value.activeTasksPendingRevocation, memberEpoch),
      standby: tasksFrom(value.standbyTasksPendingRevocation, memberEpoch),
      warmup: tasksFrom(value.warmupTasksPendingRevocation, memberEpoch),
    },
  };
  fenceFormerOwners(streams, member, current);
  streams.setCurrent(member, current);
}

/**
 * Removes a member's active tasks from other members that still appear to own them. This happens when the record in
 * which another member gave up its tasks could not be written, but the next record could. That member must join again,
 * as it may have been removed meanwhile; until then it keeps its other tasks.
 */
function fenceFormerOwners(streams: StreamsGroup, member: StreamsMember, current: CurrentTasks): void {
  const taken = [current.assigned.active, current.revoking.active];
  const formerOwners = new Set<StreamsMember>();
  for (const tasks of taken) {
    for (const [subtopologyId, partition] of eachTask(tasks)) {
      const owner = streams.activeOwnerOf(subtopologyId, partition);
      if (owner !== undefined && owner !== member) formerOwners.add(owner);
    }
  }
  const remaining = (tasks: TasksByRole): TasksByRole => ({
    ...tasks,
    active: taken.reduce(withoutTasks, tasks.active),
  });
  for (const owner of formerOwners) {
    const { assigned, revoking } = owner.current;
    streams.setCurrent(owner, { ...unassigned, assigned: remaining(assigned), revoking: remaining(revoking) });
  }
}
