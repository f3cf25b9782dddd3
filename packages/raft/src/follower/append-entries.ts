import type { Core } from '../core/core.ts';
import { lacksCommitted, refuseLeader } from '../core/lost-entries.ts';
import { becomeFollower, switchConfiguration } from '../core/transitions.ts';
import { fromConfState, memberIds } from '../membership/configuration.ts';
import { namesMember } from '../types/conf-state.ts';
import { minIndex, nextTerm, noNode } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import type { Snapshot } from '../types/snapshot.ts';

/** How a follower handles its leader's messages. */

/** Appends entries, or responds with the index where the logs may match (section 3.5). */
export function handleAppend(core: Core, message: Message): void {
  const { log, term } = core;
  if (lacksCommitted(core, message)) {
    refuseLeader(core, message);
    return;
  }
  const reply = { type: MessageType.appendResponse, to: message.from, term };
  if (message.index < log.committed) {
    core.outbox.send({ ...reply, index: log.committed });
    return;
  }
  const previous = { index: message.index, term: message.logTerm };
  const lastNew = log.maybeAppend({ previous, entries: message.entries }, message.commit);
  if (lastNew !== undefined) {
    core.outbox.send({ ...reply, index: lastNew });
    return;
  }
  // Skips a whole term per refusal instead of one entry: the leader cannot have entries above its own term.
  const hint = log.findConflictByTerm(minIndex(message.index, log.lastIndex), message.logTerm);
  core.logger.debug({ index: message.index, logTerm: message.logTerm, hint: hint.index }, 'raft refused an append');
  core.outbox.send({ ...reply, index: message.index, reject: true, rejectHint: hint.index, logTerm: hint.term });
}

/** Handles a heartbeat: adopts the commit index, and echoes the read context. */
export function handleHeartbeat(core: Core, message: Message): void {
  core.log.commitTo(message.commit);
  core.outbox.send({
    type: MessageType.heartbeatResponse,
    to: message.from,
    term: core.term,
    context: message.context,
  });
}

/** Handles a snapshot: installs it, or responds with the commit index. */
export function handleSnapshot(core: Core, message: Message): void {
  const restored = message.snapshot !== undefined && restoreSnapshot(core, message.snapshot);
  const index = restored ? core.log.lastIndex : core.log.committed;
  core.outbox.send({ type: MessageType.appendResponse, to: message.from, term: core.term, index });
}

/**
 * Replaces the log by a snapshot from the leader (chapter 5).
 *
 * @returns false when the snapshot is not needed, or this node is not in its membership
 */
function restoreSnapshot(core: Core, snapshot: Snapshot): boolean {
  const { index, term, confState } = snapshot.metadata;
  const { log, settings } = core;
  if (index <= log.committed) return false;
  if (core.role !== 'follower') {
    core.logger.warn({ role: core.role, index }, 'raft received a snapshot while it was not a follower');
    becomeFollower(core, nextTerm(core.term), noNode);
    return false;
  }
  if (!namesMember(confState, settings.id)) {
    core.logger.warn({ id: settings.id, index }, 'raft ignored a snapshot whose members do not include this node');
    return false;
  }
  if (log.matches({ index, term })) {
    // The log already has the entries, so commit them instead.
    log.commitTo(index);
    return false;
  }
  log.restore(snapshot);
  const configuration = fromConfState(confState);
  switchConfiguration(core, { configuration, fresh: new Set(memberIds(configuration)) });
  core.logger.info({ index, term }, 'raft restores a snapshot');
  return true;
}
