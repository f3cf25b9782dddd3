import { assert } from '@streambus/runtime';
import type { Role } from '../api/ready.ts';
import { toConfState } from '../membership/configuration.ts';
import type { ChangeResult } from '../membership/configuration-change.ts';
import type { ConfState } from '../types/conf-state.ts';
import { asIndex, type NodeId, nextTerm, noNode, type Term } from '../types/identifiers.ts';
import type { Core } from './core.ts';

/** Changes of role (dissertation, figure 3.3; pre-candidates: section 9.6). */

/** Becomes a follower of `leader` in `term`; 0 if the leader is unknown. */
export function becomeFollower(core: Core, term: Term, leader: NodeId): void {
  resetForTerm(core, term);
  if (leader !== noNode) hearLeader(core, leader);
  enterRole(core, 'follower');
}

/** Becomes a follower of the sender, which is the leader of this term. */
export function hearLeader(core: Core, leader: NodeId): void {
  core.electionElapsedTicks = 0;
  core.leader = leader;
  if (core.settings.readOnlyMode === 'leaseBased') core.promisedTicks = core.settings.electionTimeoutTicks;
}

/** Becomes a candidate in the next term, and votes for itself. */
export function becomeCandidate(core: Core): void {
  assert(core.role !== 'leader', 'a leader campaigns');
  resetForTerm(core, nextTerm(core.term));
  core.vote = core.settings.id;
  enterRole(core, 'candidate');
}

/** Becomes a pre-candidate, without a change of term or vote. */
export function becomePreCandidate(core: Core): void {
  assert(core.role !== 'leader', 'a leader campaigns');
  core.tracker.resetVotes();
  core.leader = noNode;
  enterRole(core, 'preCandidate');
}

export function abortLeaderTransfer(core: Core): void {
  core.leadTransferee = noNode;
}

/** Resets the state that belongs to the role, and to the term if it changes. */
export function resetForTerm(core: Core, term: Term): void {
  if (term !== core.term) {
    assert(term > core.term, () => `term goes from ${core.term} to ${term}`);
    core.term = term;
    core.vote = noNode;
  }
  core.leader = noNode;
  core.electionElapsedTicks = 0;
  core.heartbeatElapsedTicks = 0;
  const { electionTimeoutTicks } = core.settings;
  core.randomizedElectionTimeoutTicks = electionTimeoutTicks + core.random.below(electionTimeoutTicks);
  abortLeaderTransfer(core);
  core.tracker.reset(core.settings.id, core.log.lastIndex);
  core.pendingConfIndex = asIndex(0);
  core.uncommittedBytes = 0;
  core.lease.reset();
  core.pendingReads.clear();
  core.postponedReads.length = 0;
}

export function enterRole(core: Core, role: Role): void {
  const from = core.role;
  core.role = role;
  if (from !== role || role === 'candidate') {
    core.logger.debug({ term: core.term, from, to: role, leader: core.leader }, 'raft role changed');
  }
}

/** Makes `result` the current membership. For a leader, {@link applyConfChange} does more. */
export function switchConfiguration(core: Core, result: ChangeResult): ConfState {
  core.tracker.switchTo(result.configuration, result.fresh, core.log.lastIndex);
  const state = toConfState(result.configuration);
  core.logger.info({ ...state }, 'raft membership changed');
  core.lease.lapse();
  return state;
}
