import type { GroupErrorName } from '../../api/errors.ts';
import type { StreamsGroupHeartbeatRequest } from '../../api/streams-groups.ts';
import { isStorable, isValidGroupId } from '../../state/member-checks.ts';
import { Refusal } from '../refusal.ts';
import { awayEpoch } from './member.ts';
import { undecidedRepartitionTopic } from './topology/partition-counts.ts';
import type { Subtopology, Topology } from './topology/topology.ts';

/** Validates a request without looking at the group. Returns undefined if it is valid. */
export function checkHeartbeat(request: StreamsGroupHeartbeatRequest): Refusal | undefined {
  const problem = textProblem(request) ?? (request.memberEpoch === 0 ? joinProblem(request) : updateProblem(request));
  if (problem !== undefined) return invalid(problem);
  const { topology } = request;
  if (topology === null) return undefined;
  if (topology.subtopologies.some(({ sourceTopicRegex }) => sourceTopicRegex.length > 0))
    return invalid('source topics cannot be chosen by a regular expression');
  const topologyError = topologyProblem(topology);
  return topologyError === undefined ? undefined : invalid(topologyError, 'STREAMS_INVALID_TOPOLOGY');
}

function invalid(problem: string, error: GroupErrorName = 'INVALID_REQUEST'): Refusal {
  return new Refusal(error, problem);
}

function textProblem(request: StreamsGroupHeartbeatRequest): string | undefined {
  const { groupId, memberId, instanceId, rackId, processId, clientId } = request;
  if (!isValidGroupId(groupId, { mayBeEmpty: false })) return 'the group id is empty or too long';
  if (memberId === '') return 'the member id is empty';
  if (instanceId === '') return 'the instance id is empty';
  if (rackId === '') return 'the rack id is empty';
  const texts = [memberId, instanceId, rackId, processId, clientId];
  return texts.every((text) => text === null || isStorable(text)) ? undefined : 'an id is too long';
}

function joinProblem(request: StreamsGroupHeartbeatRequest): string | undefined {
  const { rebalanceTimeoutMs, topology, activeTasks, standbyTasks, warmupTasks } = request;
  if (rebalanceTimeoutMs < 0) return 'a member that joins must give its rebalance timeout';
  if (topology === null) return 'a member that joins must give its topology';
  const hasNoTasks = [activeTasks, standbyTasks, warmupTasks].every((tasks) => tasks?.length === 0);
  return hasNoTasks ? undefined : 'a member that joins must say that it has no tasks';
}

function updateProblem(request: StreamsGroupHeartbeatRequest): string | undefined {
  const { memberEpoch, instanceId, topology, activeTasks, standbyTasks, warmupTasks } = request;
  if (memberEpoch < awayEpoch) return `the member epoch is ${memberEpoch}; the lowest is ${awayEpoch}`;
  if (memberEpoch === awayEpoch && instanceId === null)
    return 'only a member with an instance id can leave temporarily';
  if (topology !== null) return 'only a member that joins can give a topology';
  const missing = [activeTasks, standbyTasks, warmupTasks].filter((tasks) => tasks === null).length;
  return missing === 0 || missing === 3 ? undefined : 'a member must give its tasks of every role, or none';
}

/** Describes what is wrong with a topology, regardless of which topics exist; undefined if it is valid. */
function topologyProblem(topology: Topology): string | undefined {
  const ids = new Set<string>();
  for (const subtopology of topology.subtopologies) {
    const { subtopologyId: id } = subtopology;
    if (ids.has(id)) return `there are two subtopologies ${id}`;
    ids.add(id);
    const problem = subtopologyProblem(subtopology);
    if (problem !== undefined) return `subtopology ${id} ${problem}`;
  }
  const unknown = undecidedRepartitionTopic(topology);
  return unknown === undefined ? undefined : `cannot determine the partition count of repartition topic ${unknown}`;
}

function subtopologyProblem(subtopology: Subtopology): string | undefined {
  const { sourceTopics, repartitionSourceTopics, stateChangelogTopics, copartitionGroups } = subtopology;
  if (sourceTopics.length + repartitionSourceTopics.length === 0) return 'has no source topics';
  const fixed = stateChangelogTopics.find(({ partitions }) => partitions !== 0);
  if (fixed !== undefined)
    return `asks for ${fixed.partitions} partitions of changelog ${fixed.name}, whose number follows from the tasks`;
  for (const group of copartitionGroups) {
    const isValid =
      group.sourceTopics.every((index) => index in sourceTopics) &&
      group.repartitionSourceTopics.every((index) => index in repartitionSourceTopics);
    if (!isValid) return 'has a group of copartitioned topics with a topic that it does not read';
  }
  return undefined;
}
