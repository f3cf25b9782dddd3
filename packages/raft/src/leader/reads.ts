import type { Core } from '../core/core.ts';
import { emptyBytes } from '../types/entry.ts';
import { type LogIndex, noNode } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { broadcastHeartbeat } from './replication.ts';

/** Linearizable reads without a log entry (section 6.4). */

export function readContext(message: Message): Uint8Array {
  return message.entries[0]?.data ?? emptyBytes;
}

export function handleReadIndex(core: Core, message: Message): void {
  // The reader could not tell which read the response is for.
  if (readContext(message).length === 0) return;
  if (!committedInCurrentTerm(core)) {
    // Before the first commit in its term, a leader does not know the current commit index.
    if (core.postponedReads.length < core.settings.maxPendingReads) core.postponedReads.push(message);
    return;
  }
  confirmRead(core, message);
}

/** The leader has committed an entry in its term. Continues the reads that waited for that. */
export function releasePostponedReads(core: Core): void {
  if (core.postponedReads.length === 0 || !committedInCurrentTerm(core)) return;
  const reads = core.postponedReads.splice(0);
  for (const read of reads) confirmRead(core, read);
}

/**
 * Handles a heartbeat response. It confirms the reads up to its context, because the follower still accepts this
 * leader.
 */
export function handleReadAcknowledgement(core: Core, message: Message): void {
  if (message.context.length === 0) return;
  const read = core.pendingReads.get(message.context);
  if (read === undefined) return;
  read.acknowledged.add(message.from);
  if (core.tracker.voteResult((id) => (read.acknowledged.has(id) ? true : undefined)) !== 'won') return;
  core.lease.renew(read.askedTick);
  for (const { request, index } of core.pendingReads.confirmTo(message.context)) {
    if (request !== undefined) respondToRead(core, request, index);
  }
}

/** Makes the next heartbeats renew the lease, like a read without a reader. */
export function renewLease(core: Core): void {
  if (core.settings.readOnlyMode !== 'leaseBased' || core.pendingReads.full) return;
  enqueue(core, undefined);
}

function confirmRead(core: Core, message: Message): void {
  const leases = core.settings.readOnlyMode === 'leaseBased';
  if (core.tracker.singleVoter || (leases && core.lease.held)) {
    respondToRead(core, message, core.log.committed);
    return;
  }
  if (core.pendingReads.full) return;
  enqueue(core, message);
  broadcastHeartbeat(core);
}

function enqueue(core: Core, request: Message | undefined): void {
  const { settings, lease, log } = core;
  const acknowledged = new Set([settings.id]);
  core.pendingReads.add({ request, index: log.committed, askedTick: lease.now, acknowledged });
}

function respondToRead(core: Core, request: Message, index: LogIndex): void {
  const context = readContext(request);
  if (request.from === noNode || request.from === core.settings.id) {
    core.readStates.push({ index, context });
    return;
  }
  core.outbox.send({
    type: MessageType.readIndexResponse,
    to: request.from,
    term: core.term,
    index,
    entries: request.entries,
  });
}

function committedInCurrentTerm(core: Core): boolean {
  return core.log.termAt(core.log.committed) === core.term;
}
