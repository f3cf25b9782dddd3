/** JoinGroup in a classic group. The specification is docs/internals/specifications/rebalances.md. */

import { assert, randomUuid } from '@streambus/runtime';
import type { JoinGroupRequest, JoinGroupResponse } from '../api/requests.ts';
import type { CallToken } from '../state/effects.ts';
import { type Group, type Member, offersSame } from '../state/group.ts';
import type { Turn } from '../state/partition-state.ts';
import { renewSession } from '../state/sessions.ts';
import { type Admission, admit } from './admission.ts';
import { generationResponse } from './generation.ts';
import {
  changeProtocols,
  evictMember,
  insertMember,
  joinError,
  memberOfRequest,
  respondToSync,
  syncError,
  waitForJoin,
} from './members.ts';
import { checkRollCall, rebalance } from './rebalance.ts';
import { redeemId, reserveId } from './reservations.ts';
import { type JoinCall, succeedMember } from './succession.ts';

/** From this version on, a dynamic newcomer first gets an id, and enters with a second request (KIP-394). */
const reservesIdFromVersion = 4;

/** A client id becomes a part of the member id, which must fit in a record. */
const maxClientIdLength = 255;

/** The result of a call that gets its response later, from the end of the join phase or of an append. */
const waits = Symbol('waits');
type Result = JoinGroupResponse | typeof waits;

export function handleJoin(turn: Turn, request: JoinGroupRequest, token: CallToken): void {
  const response = resultOf(turn, request, token);
  if (response !== waits) turn.effects.push({ type: 'respond', api: 'JoinGroup', token, response });
}

function resultOf(turn: Turn, request: JoinGroupRequest, token: CallToken): Result {
  const admission = admit(turn.state, request);
  switch (admission.kind) {
    case 'refused':
      return joinError(request.memberId, admission.error);
    case 'overLimit':
      return joinError('', admission.error);
    case 'displaced':
      evictMember(turn, admission.group, admission.member);
      checkRollCall(turn, admission.group);
      return joinError('', 'GROUP_MAX_SIZE_REACHED');
    case 'admitted':
      return serve({ turn, group: admission.group, request, token }, admission);
  }
}

function serve(call: JoinCall, { sender }: Extract<Admission, { kind: 'admitted' }>): Result {
  const { turn, group, request } = call;
  switch (sender.kind) {
    case 'newcomer': {
      const memberId = newMemberId(call);
      if (request.groupInstanceId !== null || request.apiVersion < reservesIdFromVersion) return enter(call, memberId);
      reserveId(turn, group, memberId, request.sessionTimeoutMs);
      return joinError(memberId, 'MEMBER_ID_REQUIRED');
    }
    case 'invited':
      redeemId(turn, group, request.memberId);
      return enter(call, request.memberId);
    case 'successor':
      succeedMember(call, sender.member, newMember(call, newMemberId(call)));
      return waits;
    case 'member':
      if (!isRetry(group, sender.member, request)) return askForChange(call, sender.member);
      // The session rests while a SyncGroup call waits.
      if (sender.member.syncToken === undefined) renewSession(turn, sender.member);
      return generationResponse(group, sender.member);
  }
}

function newMemberId({ turn, request }: JoinCall): string {
  return `${request.groupInstanceId ?? clientIdOf(request)}-${randomUuid(turn.state.random)}`;
}

function newMember({ group, request }: JoinCall, memberId: string): Member {
  return memberOfRequest(group, memberId, { ...request, clientId: clientIdOf(request) });
}

function clientIdOf({ clientId }: JoinGroupRequest): string {
  return clientId.slice(0, maxClientIdLength);
}

function enter(call: JoinCall, memberId: string): Result {
  const { turn, group, request, token } = call;
  if (group.members.size === 0) group.protocolType = request.protocolType;
  assert(
    group.protocolType === request.protocolType,
    () => `group ${group.groupId} of type ${group.protocolType} admitted a member of type ${request.protocolType}`,
  );
  const member = newMember(call, memberId);
  insertMember(turn.state, group, member);
  waitForJoin(turn, group, member, token);
  rebalance(turn, group, { cause: 'memberJoined', reason: request.reason ?? '' });
  return waits;
}

/**
 * Whether the member has only missed the response that began the present generation. The leader of a `Stable` group
 * has already sent this generation's assignment, so its JoinGroup is never a retry, and starts a rebalance.
 */
function isRetry({ phase, leaderId }: Group, member: Member, { protocols }: JoinGroupRequest): boolean {
  const mayHaveMissed = phase.name === 'assigning' || (phase.name === 'working' && member.memberId !== leaderId);
  return mayHaveMissed && offersSame(member, protocols);
}

function askForChange({ turn, group, request, token }: JoinCall, member: Member): Result {
  // The rebalance would respond too, but it would also restart the session, which must rest while the member waits.
  respondToSync(turn, member, syncError('REBALANCE_IN_PROGRESS'));
  member.sessionTimeoutMs = request.sessionTimeoutMs;
  member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
  changeProtocols(turn.state, group, member, request.protocols);
  waitForJoin(turn, group, member, token);
  rebalance(turn, group, { cause: 'memberRejoined', reason: request.reason ?? '' });
  return waits;
}
