import type { Core } from '../core/core.ts';
import { noteLonger } from '../core/legacy-followers.ts';
import { becomeFollower } from '../core/transitions.ts';
import { handleTransfer } from '../leader/leadership-transfer.ts';
import { proposeAsLeader } from '../leader/proposals.ts';
import { handleReadAcknowledgement, handleReadIndex, releasePostponedReads, renewLease } from '../leader/reads.ts';
import {
  broadcastAppend,
  broadcastHeartbeat,
  fillPipeline,
  maybeCommit,
  maybeSendAppend,
  sendTimeoutNow,
} from '../leader/replication.ts';
import type { Progress } from '../progress/progress.ts';
import { type LogIndex, noNode, zeroIndex } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';

/** The part of {@link step} for leaders. */
export function stepLeader(core: Core, message: Message): void {
  switch (message.type) {
    case MessageType.beat:
      renewLease(core);
      broadcastHeartbeat(core);
      return;
    case MessageType.checkQuorum:
      checkQuorum(core);
      return;
    case MessageType.propose:
      proposeAsLeader(core, message.entries);
      return;
    case MessageType.readIndex:
      handleReadIndex(core, message);
      return;
    default: {
      const progress = core.tracker.progress.get(message.from);
      if (progress !== undefined) stepMember(core, message, progress);
    }
  }
}

/** Handles messages about one member. */
function stepMember(core: Core, message: Message, progress: Progress): void {
  switch (message.type) {
    case MessageType.appendResponse:
      progress.recentActive = true;
      if (message.reject) handleRefusal(core, message, progress);
      else handleAcceptance(core, message, progress);
      return;
    case MessageType.heartbeatResponse:
      handleHeartbeatResponse(core, message, progress);
      return;
    case MessageType.snapshotStatus:
      handleSnapshotStatus(message, progress);
      return;
    case MessageType.unreachable:
      progress.becomeUnreachable();
      return;
    case MessageType.transferLeader:
      handleTransfer(core, message, progress);
      return;
    default:
      return;
  }
}

/** Steps down without a quorum, because there may be another leader (section 6.2). */
function checkQuorum(core: Core): void {
  if (!core.tracker.quorumActive()) {
    core.logger.warn({ term: core.term }, 'raft leader steps down: no quorum responds');
    becomeFollower(core, core.term, noNode);
  }
  for (const [id, progress] of core.tracker.progress) {
    if (id !== core.settings.id) progress.recentActive = false;
  }
}

/** The follower's log does not match at this index. Continues with an earlier one (section 3.5). */
function handleRefusal(core: Core, message: Message, progress: Progress): void {
  const hint = refusalHint(core, message);
  core.logger.debug({ from: message.from, index: message.index, hint }, 'raft append was refused');
  if (!progress.maybeDecrease(message.index, hint)) return;
  if (progress.state === 'replicate') progress.becomeProbe();
  maybeSendAppend(core, message.from, progress, true);
}

/** The follower's entry at its hint has term `logTerm`. Entries of this log with a higher term cannot match. */
function refusalHint(core: Core, message: Message): LogIndex {
  if (message.logTerm === 0) return message.rejectHint;
  return core.log.findConflictByTerm(message.rejectHint, message.logTerm).index;
}

/** The follower, or this node's own storage, has all entries up to `message.index`. */
function handleAcceptance(core: Core, message: Message, progress: Progress): void {
  const { from, index } = message;
  if (index > core.log.lastIndex) {
    noteLonger(core, message);
    return;
  }
  const probed = progress.state === 'probe' && progress.match === index;
  if (!progress.maybeUpdate(index) && !probed) return;
  resumeReplication(core, index, progress);
  if (maybeCommit(core)) {
    releasePostponedReads(core);
    broadcastAppend(core);
  } else if (from !== core.settings.id && progress.canBumpCommit(core.log.committed)) {
    maybeSendAppend(core, from, progress, true);
  }
  if (from === core.settings.id) return;
  fillPipeline(core, from, progress);
  if (from === core.leadTransferee && progress.match === core.log.lastIndex) sendTimeoutNow(core, from);
}

function resumeReplication(core: Core, index: LogIndex, progress: Progress): void {
  switch (progress.state) {
    case 'probe':
      progress.becomeReplicate();
      return;
    case 'snapshot':
      // The follower has caught up to the start of the log, with this snapshot or another one, so entries can be sent
      // again.
      if (progress.match + 1 >= core.log.firstIndex) progress.becomeReplicate();
      return;
    case 'replicate':
      progress.inflights.freeTo(index);
      return;
  }
}

function handleHeartbeatResponse(core: Core, message: Message, progress: Progress): void {
  progress.recentActive = true;
  progress.onHeartbeatResponse(core.settings.probeTimeoutTicks);
  // The follower responds but lacks entries, or is being probed. An append finds out whether earlier ones were lost.
  if (progress.match < core.log.lastIndex || progress.state === 'probe') {
    maybeSendAppend(core, message.from, progress, true);
  }
  handleReadAcknowledgement(core, message);
}

function handleSnapshotStatus(message: Message, progress: Progress): void {
  if (progress.state !== 'snapshot') return;
  if (message.reject) progress.pendingSnapshot = zeroIndex;
  progress.becomeProbe();
  // After success the acknowledgement is about to arrive. After a failure, wait for the next heartbeat response.
  progress.flowPaused = true;
}
