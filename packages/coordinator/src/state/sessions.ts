import type { Member } from './group.ts';
import type { Turn } from './partition-state.ts';

/** Restarts the member's session timeout. */
export function renewSession(turn: Turn, member: Member): void {
  turn.state.deadlines.set(member.session, turn.moment.monotonicMs + member.sessionTimeoutMs);
}

/** Restarts the session timeout, unless the member has a pending call, which already keeps the session alive. */
export function keepAlive(turn: Turn, member: Member): void {
  if (member.joinToken === undefined && member.syncToken === undefined) renewSession(turn, member);
}
