import type { GroupErrorName } from '../../api/errors.ts';
import type { StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse } from '../../api/streams-groups.ts';
import type { CallToken } from '../../state/effects.ts';
import { mayWait, type Turn } from '../../state/partition-state.ts';
import { appendChange } from '../changes.ts';
import { Refusal } from '../refusal.ts';
import { findManaged, knownMember } from '../take-over.ts';
import { waitForAssignment } from '../target-assignment.ts';
import { type Change, nextEpoch } from './change.ts';
import { checkHeartbeat } from './check-heartbeat.ts';
import { joinGroup } from './join.ts';
import { leaveGroup } from './leave.ts';
import type { StreamsMember } from './member.ts';
import { reconcile } from './reconcile.ts';
import { currentRecord } from './records.ts';
import { type ChangeWithResponse, refusedHeartbeat, reportedTasks, respond } from './responses.ts';
import type { StreamsGroup } from './streams-group.ts';
import { updateTarget } from './target-assignment.ts';
import {
  isWithoutTasks,
  type TaskList,
  type TasksByRole,
  taskRoles,
  withoutTasks,
  withoutTasksByRole,
} from './tasks/tasks.ts';
import { normalizedTopology } from './topology/topology.ts';
import { updateMember } from './update-member.ts';

/**
 * Handles StreamsGroupHeartbeat.
 *
 * @param awaitsTarget - whether to delay the response until a target assignment that takes several turns is ready
 */
export function handleHeartbeat(
  turn: Turn,
  request: StreamsGroupHeartbeatRequest,
  token: CallToken,
  awaitsTarget = true,
): void {
  const respond = (response: StreamsGroupHeartbeatResponse) =>
    ({ type: 'respond', api: 'managed', token, response }) as const;
  const outcome = heartbeat(turn, request);
  if (outcome instanceof Refusal) {
    turn.effects.push(respond(refusedHeartbeat(outcome)));
    return;
  }
  const { change, response } = outcome;
  const failed = (error: GroupErrorName) =>
    respond(refusedHeartbeat(new Refusal(error, 'the change of the group could not be stored')));
  const { memberEpoch, activeTasks, topologyDescriptionRequired } = response;
  const hasChanges = activeTasks !== null || topologyDescriptionRequired;
  const handled = { token, request, memberEpoch, hasChanges, refusal: failed('NOT_COORDINATOR') };
  const isWaiting = awaitsTarget && waitForAssignment(turn, change.group, handled);
  const onStored = (nowMs: number): void => {
    if (activeTasks !== null) change.streams.members.get(request.memberId)?.reports.sent(nowMs);
  };
  const changeResponse = isWaiting ? undefined : { token, stored: respond(response), failed, onStored };
  appendChange(turn, change.group, change.records, changeResponse);
}

function heartbeat(turn: Turn, request: StreamsGroupHeartbeatRequest): ChangeWithResponse | Refusal {
  const refusal = checkHeartbeat(request);
  if (refusal !== undefined) return refusal;
  if (!mayWait(turn.state)) return new Refusal('COORDINATOR_NOT_AVAILABLE', 'too many requests are waiting');
  const { groupId, memberEpoch, topology } = request;
  if (topology !== null) {
    const joined = joinGroup(turn, request, normalizedTopology(topology));
    return joined instanceof Refusal ? joined : continueMember(joined.change, joined.member, request);
  }
  const found = findManaged<StreamsGroup>(turn.state, groupId, 'streams');
  if (found instanceof Refusal) return found;
  const change: Change = { turn, group: found.group, streams: found.managed, records: [] };
  const member = knownMember(found.managed, request);
  if (member instanceof Refusal) return member;
  if (memberEpoch < 0) return leaveGroup(change, member, request);
  const reported = reportedTasks(request);
  return (
    checkEpoch(member, memberEpoch, reported) ??
    checkTasks(found.managed, request) ??
    continueMember(change, member, request)
  );
}

/** Only a member that has missed the last response may have the previous epoch, and it must still have its tasks. */
function checkEpoch(
  { memberId, current }: StreamsMember,
  memberEpoch: number,
  reported: TasksByRole | undefined,
): Refusal | undefined {
  if (memberEpoch === current.memberEpoch) return undefined;
  const hasMissedResponse =
    memberEpoch < current.memberEpoch &&
    memberEpoch === current.previousMemberEpoch &&
    reported !== undefined &&
    taskRoles.every((role) => withoutTasks(reported[role], current.assigned[role]).size === 0);
  if (hasMissedResponse) return undefined;
  return new Refusal(
    'FENCED_MEMBER_EPOCH',
    `member ${memberId} has epoch ${current.memberEpoch}, not ${memberEpoch}; it must give up its tasks and join again`,
  );
}

/** A member can only have tasks that the topology has. */
function checkTasks(
  { configured: { problem, subtopologies } }: StreamsGroup,
  { activeTasks, standbyTasks, warmupTasks }: StreamsGroupHeartbeatRequest,
): Refusal | undefined {
  if (problem !== undefined) return undefined;
  const isKnown = ({ subtopologyId, partitions }: TaskList): boolean => {
    const taskCount = subtopologies.get(subtopologyId)?.taskCount ?? 0;
    return taskCount > 0 && partitions.every((partition) => partition >= 0 && partition < taskCount);
  };
  const unknown = [activeTasks, standbyTasks, warmupTasks]
    .flatMap((tasks) => tasks ?? [])
    .find((list) => !isKnown(list));
  if (unknown === undefined) return undefined;
  const { subtopologyId, partitions } = unknown;
  return new Refusal(
    'INVALID_REQUEST',
    `subtopology ${subtopologyId} does not have the tasks ${partitions.join(', ')}`,
  );
}

/** Updates the member from its request, and moves it closer to its target assignment. */
function continueMember(
  change: Change,
  member: StreamsMember,
  request: StreamsGroupHeartbeatRequest,
): ChangeWithResponse {
  const { turn, streams } = change;
  const before = { tasks: member.current.assigned, endpoint: member.details.userEndpoint, epoch: streams.epoch };
  const needsAssignment = updateMember(change, member, request);
  if (refreshGroup(change) || needsAssignment) nextEpoch(change);
  const isAssigned = updateTarget(change);
  const { monotonicMs } = turn.moment;
  const { sessionTimeoutMs, heartbeatIntervalMs } = turn.state.surroundings.settingsOf(streams.groupId).streams;
  if (request.memberEpoch === 0) member.reports.clear();
  const reported = reportedTasks(request);
  reconcileMember(change, member, member.reports.read(reported, monotonicMs));
  if (member.current.state !== 'unrevoked') member.reports.forget();
  turn.state.deadlines.set(member.session, monotonicMs + sessionTimeoutMs);
  const { assigned } = member.current;
  const added = withoutTasksByRole(assigned, before.tasks);
  const given = isWithoutTasks(added) && reported !== undefined ? withoutTasksByRole(assigned, reported) : added;
  if (!isWithoutTasks(given)) {
    const revokesFirst = reported !== undefined && !isWithoutTasks(withoutTasksByRole(reported, assigned));
    member.reports.give(given, monotonicMs, heartbeatIntervalMs, revokesFirst);
  }
  if (request.shutdownApplication) streams.shutdownBy = member.memberId;
  return respond(change, member, request, { ...before, isAssigned });
}

/** Applies changes of topics and settings, and returns whether there were any. */
function refreshGroup({ turn, streams }: Change): boolean {
  const { numStandbyReplicas, rackAwareAssignmentTags } = turn.state.surroundings.settingsOf(streams.groupId).streams;
  const settings = new Map([['num.standby.replicas', String(numStandbyReplicas)]]);
  if (rackAwareAssignmentTags.length > 0) settings.set('rack.aware.assignment.tags', rackAwareAssignmentTags.join(','));
  const { presentTopicsHash, presentValidatedEpoch, assignmentSettings } = streams;
  const isSame =
    presentTopicsHash === streams.topicsHash &&
    presentValidatedEpoch === streams.validatedTopologyEpoch &&
    settings.size === assignmentSettings.size &&
    Array.from(settings).every(([name, value]) => assignmentSettings.get(name) === value);
  if (isSame) return false;
  streams.topicsHash = presentTopicsHash;
  streams.validatedTopologyEpoch = presentValidatedEpoch;
  streams.assignmentSettings = settings;
  return true;
}

/**
 * Brings the member one step closer to its target assignment.
 *
 * @param reported - the tasks that it reports as owned
 */
function reconcileMember(
  { turn, streams, records }: Change,
  member: StreamsMember,
  reported: TasksByRole | undefined,
): void {
  const { current, target, details } = member;
  const next = reconcile(current, {
    targetEpoch: streams.assignmentEpoch,
    target,
    reported,
    isFree: (role, subtopologyId, partition) =>
      streams.holders
        .of(subtopologyId, partition)
        .every(
          (holder) =>
            holder.member === member ||
            (holder.member.details.processId !== details.processId && !(role === 'active' && holder.role === 'active')),
        ),
  });
  if (next === current) return;
  streams.setCurrent(member, next);
  records.push(currentRecord(streams, member));
  const { deadlines } = turn.state;
  if (next.state === 'unrevoked')
    deadlines.set(member.revocation, turn.moment.monotonicMs + Math.max(0, details.rebalanceTimeoutMs));
  else deadlines.clear(member.revocation);
}
