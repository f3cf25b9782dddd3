import type { Core } from '../core/core.ts';
import { abortLeaderTransfer, switchConfiguration } from '../core/transitions.ts';
import { isVoter } from '../membership/configuration.ts';
import {
  applySimpleChange,
  type ChangeRefusal,
  type ChangeResult,
  enterJoint,
  leaveJoint,
} from '../membership/configuration-change.ts';
import { type ConfChangeV2, jointTransition, leavesJoint } from '../types/conf-change.ts';
import type { ConfState } from '../types/conf-state.ts';
import { RaftError } from '../types/errors.ts';
import { noNode } from '../types/identifiers.ts';
import { resign } from './leadership-transfer.ts';
import { broadcastAppend, broadcastEntries, maybeCommit } from './replication.ts';

const refusals: Readonly<Record<ChangeRefusal, string>> = {
  alreadyJoint: 'the configuration is joint already; leave it first',
  notJoint: 'there is no joint configuration to leave',
  noVoters: 'there are no voters; a joint configuration needs some',
  simpleInJoint: 'the configuration is joint; it must be left before another change',
  manyVoters: 'more than one voter would change; that takes a joint configuration',
  removesAllVoters: 'no voter would be left',
};

/**
 * Applies a committed membership change.
 *
 * @throws RaftError `RAFT_CONF_CHANGE_INVALID`
 */
export function applyConfChange(core: Core, change: ConfChangeV2): ConfState {
  const result = computeChange(core, change);
  if (typeof result === 'string') {
    throw new RaftError('RAFT_CONF_CHANGE_INVALID', `membership change cannot be made: ${refusals[result]}`);
  }
  const state = switchConfiguration(core, result);
  if (core.role === 'leader' && state.voters.length > 0) onMembershipChanged(core);
  return state;
}

/** Adapts the leader to a new membership. */
function onMembershipChanged(core: Core): void {
  const { tracker, settings } = core;
  const own = tracker.progress.get(settings.id);
  if (own === undefined || own.learner) {
    // Section 4.2.2: a leader that is no longer a voter steps down after its removal is committed.
    if (!settings.stepDownOnRemoval) return;
    // The other nodes may not know yet that the change is committed. Until then they need this node's vote.
    broadcastAppend(core);
    resign(core);
    return;
  }
  // A smaller quorum may commit more entries, and new members should get entries without waiting for a heartbeat.
  if (maybeCommit(core)) broadcastAppend(core);
  else broadcastEntries(core);
  if (core.leadTransferee !== noNode && !isVoter(tracker.configuration, core.leadTransferee)) abortLeaderTransfer(core);
}

function computeChange(core: Core, change: ConfChangeV2): ChangeResult | ChangeRefusal {
  const { configuration } = core.tracker;
  if (leavesJoint(change)) return leaveJoint(configuration);
  const joint = jointTransition(change);
  if (joint !== undefined) return enterJoint(configuration, change.changes, joint.autoLeave);
  return applySimpleChange(configuration, change.changes);
}
