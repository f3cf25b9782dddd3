import { type LogIndex, noNode } from '../types/identifiers.ts';
import { type Message, type MessageFields, MessageType } from '../types/message.ts';
import type { Core } from './core.ts';

/**
 * Handles the case that a voter has lost entries that it had acknowledged. Raft assumes that this never happens, but
 * disks fail. Then a candidate that lacks a committed entry can win. Nodes that still have the entry detect it.
 */

/**
 * The extra fields of a vote rejection that tell the candidate that it lacks a committed entry; otherwise undefined.
 */
export function objectionTo(core: Core, candidate: Message): Omit<MessageFields, 'type'> | undefined {
  const { log, settings } = core;
  if (!settings.guardCommitted || log.committed === 0) return undefined;
  const isComplete = candidate.index >= log.committed && candidate.logTerm >= (log.termAt(log.committed) ?? 0);
  const { index, term: logTerm } = log.lastId;
  return isComplete ? undefined : { index, logTerm, commit: log.committed };
}

/**
 * Whether a candidate must withdraw after a rejection. It does so only if the rejecting voter can win instead, with
 * this node's vote. Otherwise a cluster that has continued without the entry would never elect a leader.
 */
export function mustGiveWay(core: Core, { reject, commit, index, logTerm }: Message): boolean {
  if (!core.settings.guardCommitted || !reject || commit === 0) return false;
  const { lastId } = core.log;
  return logTerm > lastId.term || (logTerm === lastId.term && index > lastId.index);
}

/** Whether a leader's message shows that its log lacks an entry that this node knows to be committed. */
export function lacksCommitted({ log }: Core, { index, logTerm, entries }: Message): boolean {
  const differs = (at: LogIndex, term: number): boolean => {
    const own = at > 0 && at <= log.committed ? log.termAt(at) : undefined;
    return own !== undefined && own !== term;
  };
  return (
    differs(index, logTerm) || (index < log.committed && entries.some((entry) => differs(entry.index, entry.term)))
  );
}

/** Makes this node refuse the leader of this term. */
export function refuseLeader(core: Core, leader: Message): void {
  core.refusedTerm = core.term;
  core.leader = noNode;
  core.logger.error(
    { leader: leader.from, term: core.term, committed: core.log.committed },
    'raft rejects a leader that lacks committed entries, because a voter has lost the end of its log. To continue without these entries, remove this node, and add it again on an empty directory',
  );
}

/** Whether this message comes from a leader that was refused. */
export function isRefused(core: Core, { type }: Message): boolean {
  if (core.refusedTerm !== core.term) return false;
  switch (type) {
    case MessageType.append:
    case MessageType.heartbeat:
    case MessageType.snapshot:
    case MessageType.timeoutNow:
      return true;
    default:
      return false;
  }
}
