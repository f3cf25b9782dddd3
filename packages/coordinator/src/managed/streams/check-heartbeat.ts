import type { GroupErrorName } from '../../api/errors.ts';
import type { StreamsGroupHeartbeatRequest } from '../../api/streams-groups.ts';
import { isStorable, isValidGroupId } from '../../state/member-checks.ts';
import { Refusal } from '../refusal.ts';
import { awayEpoch } from './member.ts';
import { topologyProblem } from './topology/topology-problem.ts';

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
