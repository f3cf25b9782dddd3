import type { ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse } from '../../api/consumer-groups.ts';
import type { GroupErrorName } from '../../api/errors.ts';
import type { CallToken } from '../../state/effects.ts';
import { mayWait, type Turn } from '../../state/partition-state.ts';
import { Refusal } from '../refusal.ts';
import { findManaged, knownMember } from '../take-over.ts';
import { waitForAssignment } from '../target-assignment.ts';
import { type Change, type ChangeWithResponse, nextEpoch, storeChange } from './change.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { checkHeartbeat } from './heartbeat-faults.ts';
import { joinGroup } from './join.ts';
import { leaveGroup } from './leave.ts';
import type { ConsumerMember } from './member.ts';
import {
  areListed,
  listPartitions,
  listsAny,
  type OwnedPartitions,
  owns,
  partitionsFrom,
  samePartitions,
  withoutPartitions,
} from './owned-partitions.ts';
import { refreshRegexes } from './regexes.ts';
import { takeStep } from './take-step.ts';
import { updateTarget } from './target-assignment.ts';
import { checkSubscription, updateMember } from './update-member.ts';

/**
 * Handles ConsumerGroupHeartbeat.
 *
 * @param awaitsTarget - whether to delay the response until a target assignment that takes several turns is ready
 */
export function handleHeartbeat(
  turn: Turn,
  request: ConsumerGroupHeartbeatRequest,
  token: CallToken,
  awaitsTarget = true,
): void {
  const respond = (response: ConsumerGroupHeartbeatResponse) =>
    ({ type: 'respond', api: 'managed', token, response }) as const;
  const outcome = heartbeat(turn, request);
  if (outcome instanceof Refusal) {
    turn.effects.push(respond(refusedHeartbeat(outcome)));
    return;
  }
  const { change, response } = outcome;
  const failed = (error: GroupErrorName) =>
    respond(refusedHeartbeat(new Refusal(error, 'the change of the group could not be stored')));
  const { memberId, memberEpoch, assignment } = response;
  const isWaiting =
    awaitsTarget &&
    waitForAssignment(turn, change.group, {
      token,
      memberEpoch,
      hasChanges: assignment !== null,
      refusal: failed('NOT_COORDINATOR'),
      request: { ...request, memberId: memberId ?? request.memberId },
    });
  const onStored = (nowMs: number): void => {
    if (assignment !== null) change.consumers.members.get(memberId ?? '')?.reports.sent(nowMs);
  };
  storeChange(change, isWaiting ? undefined : { token, stored: respond(response), failed, onStored });
}

/** The response to a request that is refused. */
export function refusedHeartbeat({ error, message }: Refusal): ConsumerGroupHeartbeatResponse {
  return { error, errorMessage: message, memberId: null, memberEpoch: 0, heartbeatIntervalMs: 0, assignment: null };
}

function heartbeat(turn: Turn, request: ConsumerGroupHeartbeatRequest): ChangeWithResponse | Refusal {
  const refusal = checkHeartbeat(request, turn.state.surroundings.settingsOf(request.groupId).consumer.assignors);
  if (refusal !== undefined) return refusal;
  if (!mayWait(turn.state)) return new Refusal('COORDINATOR_NOT_AVAILABLE', 'too many requests are waiting');
  if (request.memberEpoch === 0) {
    const joined = joinGroup(turn, request);
    return joined instanceof Refusal ? joined : continueMember(joined.change, joined.member, request);
  }
  const found = findManaged<ConsumerGroup>(turn.state, request.groupId, 'consumer');
  if (found instanceof Refusal) return found;
  const change = { turn, group: found.group, consumers: found.managed, records: [] };
  const member = knownMember(found.managed, request);
  if (member instanceof Refusal) return member;
  if (request.memberEpoch < 0) return leaveGroup(change, member, request.memberEpoch);
  return (
    checkEpoch(member, request) ??
    checkSubscription(turn.state, found.group, request, member.subscription) ??
    continueMember(change, member, request)
  );
}

/**
 * Only a member that has missed the last response may have the previous epoch, and it must still have its partitions.
 */
function checkEpoch(
  { memberId, current }: ConsumerMember,
  { memberEpoch, topicPartitions }: ConsumerGroupHeartbeatRequest,
): Refusal | undefined {
  if (memberEpoch === current.memberEpoch) return undefined;
  const hasMissedResponse =
    memberEpoch < current.memberEpoch &&
    memberEpoch === current.previousMemberEpoch &&
    topicPartitions?.every(({ topicId, partitions }) =>
      partitions.every((partition) => owns(current.assigned, topicId, partition)),
    ) === true;
  if (hasMissedResponse) return undefined;
  return new Refusal(
    'FENCED_MEMBER_EPOCH',
    `member ${memberId} has epoch ${current.memberEpoch}, not ${memberEpoch}; it must give up its partitions and join again`,
  );
}

/** Updates the member from its request, and moves it closer to its target assignment. */
function continueMember(
  change: Change,
  member: ConsumerMember,
  request: ConsumerGroupHeartbeatRequest,
): ChangeWithResponse {
  const { turn, group, consumers } = change;
  const before = member.current.assigned;
  const update = updateMember(change, member, request);
  refreshRegexes(change, request.maySee);
  if (update.needsAssignment || consumers.haveTopicsChanged()) nextEpoch(change);
  updateTarget(change);
  const { monotonicMs } = turn.moment;
  const times = turn.state.surroundings.settingsOf(group.groupId).consumer;
  if (request.memberEpoch === 0) member.reports.clear();
  const reported = member.reports.read(request.topicPartitions ?? undefined, monotonicMs) ?? null;
  takeStep(change, member, { reported, hasNewSubscription: update.hasNewSubscription });
  if (member.current.state !== 'unrevoked') member.reports.forget();
  turn.state.deadlines.set(member.session, monotonicMs + times.sessionTimeoutMs);
  const { assigned, memberEpoch } = member.current;
  const added = withoutPartitions(assigned, before);
  const isRepeated = added.size === 0 && request.topicPartitions !== null;
  const given = isRepeated
    ? withoutPartitions(assigned, partitionsFrom(request.topicPartitions ?? [], memberEpoch))
    : added;
  if (given.size > 0) {
    const revokesFirst = listsAny(request.topicPartitions ?? [], member.current.revoking);
    member.reports.give(given, monotonicMs, times.heartbeatIntervalMs, revokesFirst);
  }
  const isShown =
    request.memberEpoch === 0 ||
    isComplete(request) ||
    !samePartitions(before, assigned) ||
    hasMissedAssignment(request, assigned);
  return {
    change,
    response: {
      error: 'NONE',
      errorMessage: null,
      memberId: member.memberId,
      memberEpoch,
      heartbeatIntervalMs: times.heartbeatIntervalMs,
      assignment: isShown ? { topicPartitions: listPartitions(assigned) } : null,
    },
  };
}

/** An earlier response may have been lost, and the client cannot detect that if its later requests arrived first. */
function hasMissedAssignment({ topicPartitions }: ConsumerGroupHeartbeatRequest, assigned: OwnedPartitions): boolean {
  return topicPartitions !== null && !areListed(assigned, topicPartitions);
}

/** A client whose last request failed resends all fields, and needs its assignment again. */
function isComplete(request: ConsumerGroupHeartbeatRequest): boolean {
  const { rebalanceTimeoutMs, subscribedTopicNames, subscribedTopicRegex, topicPartitions } = request;
  const hasSubscription = subscribedTopicNames !== null || subscribedTopicRegex !== null;
  return rebalanceTimeoutMs >= 0 && hasSubscription && topicPartitions !== null;
}
