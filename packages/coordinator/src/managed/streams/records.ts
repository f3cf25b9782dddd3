import { encodeMessage, type MessageInputOf, type MessageSchema } from '@streambus/kafka';
import type { OffsetsRecord } from '../../api/offsets-log.ts';
import { lateRecord } from '../late-record.ts';
import { firstStoredState, memberStates, type StreamsMember } from './member.ts';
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
import type { StreamsState } from './streams-state.ts';
import { listTasks, type TaskList, type Tasks } from './tasks/tasks.ts';
import type { Topology } from './topology/topology.ts';

type InGroup = Pick<StreamsState, 'groupId'>;

/** The group epoch. */
export function epochRecord(group: StreamsState): OffsetsRecord {
  const { groupId, epoch, topicsHash: metadataHash, validatedTopologyEpoch, assignmentSettings } = group;
  const lastAssignmentConfigs = Array.from(assignmentSettings, ([key, value]) => ({ key, value }));
  const value = { epoch, metadataHash, validatedTopologyEpoch, lastAssignmentConfigs };
  return record(streamsGroupMetadataKey, { groupId }, streamsGroupMetadataValue, value);
}

export function topologyRecord({ groupId }: InGroup, topology: Topology): OffsetsRecord {
  return record(streamsGroupTopologyKey, { groupId }, streamsGroupTopologyValue, topology);
}

/** The epoch of the target assignment. */
export function assignmentEpochRecord({ groupId, assignmentEpoch, assignedAtMs }: StreamsState): OffsetsRecord {
  const value = { assignmentEpoch, assignmentTimestamp: assignedAtMs };
  return record(streamsGroupTargetAssignmentMetadataKey, { groupId }, streamsGroupTargetAssignmentMetadataValue, value);
}

/** The record that stores a member's metadata. */
export function memberRecord({ groupId }: InGroup, { memberId, details }: StreamsMember): OffsetsRecord {
  return record(streamsGroupMemberMetadataKey, { groupId, memberId }, streamsGroupMemberMetadataValue, details);
}

/** The target assignment of the member. */
export function targetRecord(
  { groupId }: InGroup,
  { memberId, target }: Pick<StreamsMember, 'memberId' | 'target'>,
): OffsetsRecord {
  return lateRecord(encodeMessage(streamsGroupTargetAssignmentMemberKey, 0, { groupId, memberId }), () => {
    const value = {
      activeTasks: listTasks(target.active),
      standbyTasks: listTasks(target.standby),
      warmupTasks: listTasks(target.warmup),
    };
    return encodeMessage(streamsGroupTargetAssignmentMemberValue, 0, value, true);
  });
}

/** The tasks that the member has now. */
export function currentRecord({ groupId }: InGroup, { memberId, current }: StreamsMember): OffsetsRecord {
  return lateRecord(encodeMessage(streamsGroupCurrentMemberAssignmentKey, 0, { groupId, memberId }), () => {
    const { memberEpoch, previousMemberEpoch, state, assigned, revoking } = current;
    const value = {
      memberEpoch,
      previousMemberEpoch,
      state: firstStoredState + memberStates.indexOf(state),
      activeTasks: withEpochs(assigned.active),
      standbyTasks: listTasks(assigned.standby),
      warmupTasks: listTasks(assigned.warmup),
      activeTasksPendingRevocation: withEpochs(revoking.active),
      standbyTasksPendingRevocation: listTasks(revoking.standby),
      warmupTasksPendingRevocation: listTasks(revoking.warmup),
    };
    return encodeMessage(streamsGroupCurrentMemberAssignmentValue, 0, value, true);
  });
}

/** Deletes all records of a member. */
export function memberTombstones({ groupId }: InGroup, memberId: string): OffsetsRecord[] {
  const keys = [
    streamsGroupCurrentMemberAssignmentKey,
    streamsGroupTargetAssignmentMemberKey,
    streamsGroupMemberMetadataKey,
  ];
  return keys.map((schema) => ({ key: encodeMessage(schema, 0, { groupId, memberId }), value: null }));
}

/** All records of the group. */
export function* groupRecords(group: StreamsState): Generator<OffsetsRecord, void, undefined> {
  const members = [...group.members.values()];
  for (const member of members) yield memberRecord(group, member);
  if (group.topology !== undefined) yield topologyRecord(group, group.topology);
  yield epochRecord(group);
  for (const member of members) yield targetRecord(group, member);
  yield assignmentEpochRecord(group);
  for (const member of members) yield currentRecord(group, member);
}

function withEpochs(tasks: Tasks): (TaskList & { readonly assignmentEpochs: readonly number[] })[] {
  return listTasks(tasks).map(({ subtopologyId, partitions }) => {
    const epochs = tasks.get(subtopologyId);
    return { subtopologyId, partitions, assignmentEpochs: partitions.map((partition) => epochs?.get(partition) ?? 0) };
  });
}

function record<Key extends MessageSchema, Value extends MessageSchema>(
  keySchema: Key,
  key: MessageInputOf<Key>,
  valueSchema: Value,
  value: MessageInputOf<Value>,
): OffsetsRecord {
  return { key: encodeMessage(keySchema, 0, key), value: encodeMessage(valueSchema, 0, value, true) };
}
