import type { MemberSession } from '../api/member-sessions.ts';
import type { Deadline } from './deadlines.ts';
import type { DeadlineEvent } from './group.ts';
import type { PartitionState, Turn } from './partition-state.ts';

/** A client that lost its coordinator may need this long to find the next one. */
const leastMs = 5_000;

/** The sessions of all members, except those that a waiting call keeps alive. */
export function memberSessions(state: PartitionState, monotonicMs: number): MemberSession[] {
  return Array.from(sessionTimers(state), ({ groupId, memberId, timer }) => ({
    groupId,
    memberId,
    remainingMs: Math.max(0, timer.atMs - monotonicMs),
  }));
}

/** Extends the loaded sessions by the time for which the former coordinator may still renew them. */
export function inheritSessions(state: PartitionState, formerLeaseMs: number): void {
  for (const { timer } of [...sessionTimers(state)]) setInherited(state, timer, timer.atMs + formerLeaseMs);
}

function setInherited(state: PartitionState, timer: Deadline<DeadlineEvent>, atMs: number): void {
  state.deadlines.set(timer, atMs);
  state.inheritedSessions.set(timer, atMs);
}

/** Resumes the sessions of members that have sent no request since the partition was loaded. */
export function resumeSessions({ state, moment }: Turn, sessions: readonly MemberSession[]): void {
  const remaining = new Map<string, Map<string, number>>();
  for (const { groupId, memberId, remainingMs } of sessions) {
    const members = remaining.get(groupId) ?? new Map<string, number>();
    remaining.set(groupId, members.set(memberId, remainingMs));
  }
  for (const { groupId, memberId, timer } of [...sessionTimers(state)]) {
    const remainingMs = remaining.get(groupId)?.get(memberId);
    // A request of the member has moved the timer.
    if (remainingMs === undefined || timer.atMs !== state.inheritedSessions.get(timer)) continue;
    const atMs = moment.monotonicMs + Math.max(leastMs, remainingMs);
    if (atMs < timer.atMs) setInherited(state, timer, atMs);
  }
}

interface SessionTimer {
  readonly groupId: string;
  readonly memberId: string;
  readonly timer: Deadline<DeadlineEvent>;
}

function* sessionTimers({ deadlines }: PartitionState): Generator<SessionTimer, void, undefined> {
  for (const timer of deadlines.active()) {
    const { event } = timer;
    if (event.type === 'session') yield { groupId: event.group.groupId, memberId: event.member.memberId, timer };
    else if (event.type === 'managed' && event.timer.kind === 'session')
      yield { groupId: event.group.groupId, memberId: event.timer.memberId, timer };
  }
}
