/**
 * A restarted static member takes the place of its former self, under a new member id (KIP-345). If possible, the
 * generation survives, and is stored again with that id:
 *
 * ```text
 * event                   holder of the instance id   in the log   JoinGroup of the successor
 * a1 is a member          a1                          a1
 * it restarts and joins   a2, and a1 is fenced        a1           waits
 * the append succeeds     a2                          a2           gets the generation, and the id a2
 * or it fails             a1 again                    a1           gets the error, and no id
 * ```
 *
 * The response must wait: a coordinator that loaded `a1` after a failover would fence a client that uses `a2`.
 */

import { assert } from '@streambus/runtime';
import type { GroupErrorName } from '../api/errors.ts';
import type { JoinGroupRequest, JoinGroupResponse } from '../api/requests.ts';
import { encodeGroupKey } from '../records/group-records.ts';
import type { CallToken } from '../state/effects.ts';
import { assertGroup, type Group, type Member, selectProtocol } from '../state/group.ts';
import { append, type Turn } from '../state/partition-state.ts';
import type { Succession } from '../state/pending-append.ts';
import { renewSession } from '../state/sessions.ts';
import { encodeGeneration, generationResponse, topicsOfMembers } from './generation.ts';
import { joinError, respondToJoin, respondToSync, substituteMember, syncError, waitForJoin } from './members.ts';
import { rebalance } from './rebalance.ts';

/** An admitted JoinGroup request. */
export interface JoinCall {
  readonly turn: Turn;
  readonly group: Group;
  readonly request: JoinGroupRequest;
  readonly token: CallToken;
}

/** From this version on, a leader can be told not to compute an assignment (KIP-814). */
const skipsAssignmentFromVersion = 9;

/** Puts the successor, which is not in the group yet, in the place of the predecessor. The call waits. */
export function succeedMember({ turn, group, request, token }: JoinCall, predecessor: Member, successor: Member): void {
  const { generationId, leaderId } = group;
  successor.assignment = predecessor.assignment;
  handOver(turn, group, predecessor, successor, {
    join: joinError(predecessor.memberId, 'FENCED_INSTANCE_ID'),
    sync: 'FENCED_INSTANCE_ID',
  });
  waitForJoin(turn, group, successor, token);
  if (group.state !== 'Stable' || selectProtocol(group) !== group.protocolName) {
    rebalance(turn, group, { cause: 'staticMemberReplaced', reason: request.reason ?? '' });
    return;
  }
  continueGeneration(group);
  const metadata = encodeGeneration(group);
  append(turn, [{ key: encodeGroupKey(group.groupId), value: metadata }], {
    kind: 'staticMember',
    group,
    metadata,
    generationId,
    predecessor,
    successor,
    restraint:
      request.apiVersion >= skipsAssignmentFromVersion
        ? { kind: 'skipAssignment' }
        : { kind: 'formerLeader', leaderId: leaderId ?? '' },
  });
}

/** Responds to the successor, whose id is durable. */
export function onSuccessionStored(turn: Turn, succession: Succession): void {
  if (isOvertaken(succession)) return;
  const { group, successor } = succession;
  successor.idTold ||= successor.joinToken !== undefined;
  respondToJoin(turn, group, successor, restrainedResponse(succession));
  renewSession(turn, successor);
}

/** Reinstates the predecessor, which the log still has. */
export function onSuccessionFailed(turn: Turn, succession: Succession, error: GroupErrorName): void {
  if (isOvertaken(succession)) return;
  const { group, predecessor, successor } = succession;
  handOver(turn, group, successor, predecessor, { join: joinError('', error), sync: 'COORDINATOR_NOT_AVAILABLE' });
  renewSession(turn, predecessor);
  continueGeneration(group);
}

/** The two members may subscribe to different topics, and no new generation will determine them. */
function continueGeneration(group: Group): void {
  group.subscribedTopics = topicsOfMembers(group);
  assertGroup(group);
}

/** Whether a rebalance or the removal of the successor has taken care of its call while the append ran. */
function isOvertaken({ group, generationId, successor }: Succession): boolean {
  return group.state !== 'Stable' || group.generationId !== generationId || !group.members.has(successor.memberId);
}

/** Moves an instance id to another member id, in either direction, and ends the waiting calls of the outgoing one. */
function handOver(
  turn: Turn,
  group: Group,
  outgoing: Member,
  incoming: Member,
  responses: { readonly join: JoinGroupResponse; readonly sync: GroupErrorName },
): void {
  assert(
    outgoing.groupInstanceId !== null && outgoing.groupInstanceId === incoming.groupInstanceId,
    () => `group ${group.groupId}: ${outgoing.memberId} and ${incoming.memberId} do not share an instance id`,
  );
  respondToJoin(turn, group, outgoing, responses.join);
  respondToSync(turn, outgoing, syncError(responses.sync));
  substituteMember(turn.state, group, outgoing, incoming);
}

function restrainedResponse({ group, successor, restraint }: Succession): JoinGroupResponse {
  const response = generationResponse(group, successor);
  return restraint.kind === 'skipAssignment'
    ? { ...response, skipAssignment: group.leaderId === successor.memberId }
    : { ...response, leader: restraint.leaderId, members: [] };
}
