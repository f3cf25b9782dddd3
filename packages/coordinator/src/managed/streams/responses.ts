import { optionalStreamsDefaults } from '../../api/group-settings.ts';
import type { StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse } from '../../api/streams-groups.ts';
import { samePartitions } from '../consumer/owned-partitions.ts';
import type { Refusal } from '../refusal.ts';
import type { Change } from './change.ts';
import type { MemberDetails, StreamsMember } from './member.ts';
import type { StreamsGroup } from './streams-group.ts';
import { listTasks, sameTasksByRole, type Tasks, type TasksByRole, taskRoles, tasksFrom } from './tasks/tasks.ts';
import type { GroupStatus } from './topology/configure-topology.ts';
import { sourceTopicsOf } from './topology/topology.ts';

/** Codes of the protocol, besides those of topics. */
const statusCodes = { staleTopology: 0, shutdown: 4, assignmentDelayed: 5, missingClientTags: 6 } as const;

/** A change with the response that waits for it. */
export interface ChangeWithResponse {
  readonly change: Change;
  readonly response: StreamsGroupHeartbeatResponse;
}

/** The state before and after a heartbeat. */
export interface Progress {
  readonly tasks: TasksByRole;
  readonly endpoint: MemberDetails['userEndpoint'];
  readonly epoch: number;
  /** Whether the target assignment belongs to the current epoch. */
  readonly isAssigned: boolean;
}

const nothing = {
  errorMessage: null,
  heartbeatIntervalMs: 0,
  acceptableRecoveryLagLegacy: 0,
  taskOffsetIntervalMs: 0,
  acceptableRecoveryLag: -1,
  status: [],
  activeTasks: null,
  standbyTasks: null,
  warmupTasks: null,
  topologyDescriptionRequired: false,
  endpointInformationEpoch: 0,
  partitionsByUserEndpoint: null,
  missingTopics: [],
} as const;

/** The response to a request that is refused. */
export function refusedHeartbeat({ error, message }: Refusal): StreamsGroupHeartbeatResponse {
  return { ...nothing, error, errorMessage: message, memberId: '', memberEpoch: 0 };
}

/** The response to a member that leaves. */
export function leftGroup(memberId: string, memberEpoch: number): StreamsGroupHeartbeatResponse {
  return { ...nothing, error: 'NONE', memberId, memberEpoch };
}

/** The response to a member that stays. */
export function respond(
  change: Change,
  member: StreamsMember,
  request: StreamsGroupHeartbeatRequest,
  before: Progress,
): ChangeWithResponse {
  const { turn, streams } = change;
  const { current, details } = member;
  const settings = turn.state.surroundings.settingsOf(streams.groupId).streams;
  const hasNewTasks = request.memberEpoch === 0 || !sameTasksByRole(before.tasks, current.assigned);
  const hasNewEndpoint = JSON.stringify(details.userEndpoint) !== JSON.stringify(before.endpoint);
  const isNewGroup = before.epoch === 1;
  if (!isNewGroup && (hasNewEndpoint || (hasNewTasks && details.userEndpoint !== null))) streams.endpointEpoch++;
  const { active, standby, warmup } = current.assigned;
  const showsTasks = hasNewTasks || mayHaveMissedTasks(current.assigned, request);
  const response: StreamsGroupHeartbeatResponse = {
    ...nothing,
    error: 'NONE',
    memberId: member.memberId,
    memberEpoch: current.memberEpoch,
    heartbeatIntervalMs: settings.heartbeatIntervalMs,
    taskOffsetIntervalMs: settings.taskOffsetIntervalMs ?? optionalStreamsDefaults.taskOffsetIntervalMs,
    acceptableRecoveryLag: settings.acceptableRecoveryLag ?? optionalStreamsDefaults.acceptableRecoveryLag,
    status: statusOf(change, member, request, before.isAssigned),
    activeTasks: showsTasks ? listTasks(active) : null,
    standbyTasks: showsTasks ? listTasks(standby) : null,
    warmupTasks: showsTasks ? listTasks(warmup) : null,
    topologyDescriptionRequired:
      request.apiVersion >= 1 &&
      details.topologyEpoch === streams.topology?.epoch &&
      streams.description.ask(turn.moment.monotonicMs),
    endpointInformationEpoch: streams.endpointEpoch,
    partitionsByUserEndpoint:
      request.endpointInformationEpoch === streams.endpointEpoch ? null : partitionsByEndpoint(streams),
    missingTopics: streams.configured.missingTopics,
  };
  return { change, response };
}

/**
 * A client whose last request failed reports everything, and needs its tasks again: the lost response may have changed
 * them. Apache Kafka 4.4 resends assignments in consumer groups only, so its streams members can miss their new tasks.
 */
function mayHaveMissedTasks(assigned: TasksByRole, request: StreamsGroupHeartbeatRequest): boolean {
  const reported = reportedTasks(request);
  if (reported === undefined) return false;
  const isComplete = request.taskOffsets !== null && request.taskEndOffsets !== null;
  return isComplete || taskRoles.some((role) => !samePartitions(reported[role], assigned[role]));
}

function statusOf(
  { turn, streams }: Change,
  { details }: StreamsMember,
  { apiVersion }: StreamsGroupHeartbeatRequest,
  isAssigned: boolean,
): GroupStatus[] {
  const status: GroupStatus[] = [];
  const add = (code: keyof typeof statusCodes, statusDetail: string): void => {
    status.push({ statusCode: statusCodes[code], statusDetail });
  };
  const { topology, configured, shutdownBy } = streams;
  if (topology !== undefined && details.topologyEpoch < topology.epoch)
    add('staleTopology', `the member has topology epoch ${details.topologyEpoch}, its group has ${topology.epoch}`);
  if (!isAssigned) add('assignmentDelayed', 'the group waits a moment for further changes before it assigns its tasks');
  if (configured.problem !== undefined) status.push(configured.problem);
  if (shutdownBy !== undefined) add('shutdown', `member ${shutdownBy} asked all members of the group to shut down`);
  const { rackAwareAssignmentTags } = turn.state.surroundings.settingsOf(streams.groupId).streams;
  const missing = rackAwareAssignmentTags.filter((tag) => details.clientTags.every(({ key }) => key !== tag));
  if (missing.length > 0 && apiVersion >= 1) {
    const settings = missing.map((tag) => `client.tag.${tag}`).join(', ');
    add('missingClientTags', `standby tasks are spread by client tags that the member does not have: set ${settings}`);
  }
  return status;
}

/** The tasks that the member reports as owned; undefined if it reports nothing. */
export function reportedTasks({
  activeTasks,
  standbyTasks,
  warmupTasks,
}: StreamsGroupHeartbeatRequest): TasksByRole | undefined {
  if (activeTasks === null || standbyTasks === null || warmupTasks === null) return undefined;
  return { active: tasksFrom(activeTasks, 0), standby: tasksFrom(standbyTasks, 0), warmup: tasksFrom(warmupTasks, 0) };
}

type Endpoint = NonNullable<StreamsGroupHeartbeatResponse['partitionsByUserEndpoint']>[number];

/** The partitions whose state each endpoint has, so that members can send queries there. */
function partitionsByEndpoint(streams: StreamsGroup): Endpoint[] {
  return [...streams.members.values()].flatMap((member) => endpointOf(streams, member));
}

function endpointOf(streams: StreamsGroup, { details, current }: StreamsMember): Endpoint[] {
  const { userEndpoint } = details;
  if (userEndpoint === null) return [];
  const { active, standby, warmup } = current.assigned;
  return [
    {
      userEndpoint,
      activePartitions: partitionsOf(streams, active),
      standbyPartitions: [...partitionsOf(streams, standby), ...partitionsOf(streams, warmup)],
    },
  ];
}

function partitionsOf({ topology, topics }: StreamsGroup, tasks: Tasks): Endpoint['activePartitions'] {
  return listTasks(tasks).flatMap(({ subtopologyId, partitions }) => {
    const subtopology = topology?.subtopologies.find((candidate) => candidate.subtopologyId === subtopologyId);
    if (subtopology === undefined) return [];
    return sourceTopicsOf(subtopology).flatMap((topic) => {
      // A task reads nothing from a topic with fewer partitions.
      const count = topics.byName(topic)?.partitionCount ?? 0;
      const present = partitions.filter((partition) => partition < count);
      return present.length === 0 ? [] : [{ topic, partitions: present }];
    });
  });
}
