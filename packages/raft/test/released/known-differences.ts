import {
  EntryType,
  isRaftError,
  type LogIndex,
  logIndex,
  type Message,
  MessageType,
  noLimit,
  noNode,
  type RaftOptions,
  type Ready,
  type Status,
  type Storage,
} from '../../src/index.ts';

/*
 * Where the core differs from 0.2.0 on purpose. Each corrects a wrong result, and has a test in `edge-cases.test.ts`
 * unless another file is named.
 *
 * The comparison of a node ends at these calls, as if it had crashed:
 *
 * 1. A leader that is no longer a voter, in a cluster with one voter, confirms a read with that voter. 0.2.0 answers at
 *    once, although the voter may have elected itself and committed more. See "a removed leader" in `reads.test.ts`.
 * 2. A membership change that is dropped leaves no trace. 0.2.0 counts it as pending, and replaces its retry with an
 *    empty entry.
 * 3. A follower ignores a transfer to node 0, as a leader does. 0.2.0 asks for a transfer to the follower itself.
 *
 * The comparison continues through these, with the input or output of 0.2.0 adjusted:
 *
 * 4. A `Ready` with a snapshot has `mustSync`. 0.2.0 lets the caller acknowledge a snapshot that a crash can still lose.
 * 5. `maxInflightBytes: 0` acts as 1. With 0, a leader of 0.2.0 sends a follower no entries after the first probe.
 *
 * The schedules do not reach this one, because they compact only entries that were reported as applied:
 *
 * 6. A node campaigns although the caller has compacted entries that it has not yet reported as applied. 0.2.0 throws.
 *
 * These have their tests in `recovery.test.ts`. The comparison of a node ends at them:
 *
 * 7. A change that is applied behind a pending snapshot leaves the snapshot's membership alone. 0.2.0 alters it.
 * 8. A node that started with two changes above its commit index commits the first instead of campaigning. 0.2.0
 *    campaigns with the membership before both.
 * 9. A leader proposes to leave a joint membership when a transfer fails. 0.2.0 waits for another applied entry.
 *
 * The schedules do not reach these, because they start nodes at the right index and use small ids:
 *
 * 10. `applied` defaults to the snapshot's index. 0.2.0 returns the entries again that the log has kept before it.
 * 11. An `applied` before entries that neither the log nor the snapshot has is refused. 0.2.0 skips them.
 * 12. An asynchronous leader does not add a member with the id of a local thread. 0.2.0 sends that thread its appends.
 *
 * Nor do they reach these, which have their tests in `caller-mistakes.test.ts`:
 *
 * 13. A node whose storage has only its snapshot's membership starts with the changes up to `applied`. 0.2.0 omits them.
 * 14. A message for another node is ignored. 0.2.0 acts on it.
 */

export function isReadRequest(method: string, [message]: readonly unknown[]): boolean {
  return method === 'readIndex' || (method === 'step' && (message as Message).type === MessageType.readIndex);
}

/** Difference 1: the state in which reads are served differently. */
export function leadsAnotherSoleVoter({ id, softState, confState }: Status): boolean {
  const { voters, votersOutgoing } = confState;
  return softState.role === 'leader' && votersOutgoing.length === 0 && voters.length === 1 && voters[0] !== id;
}

/** Difference 2. */
export function dropsMembershipChange(method: string, [message]: readonly unknown[], error: unknown): boolean {
  if (!isRaftError(error, 'RAFT_UNCOMMITTED_FULL')) return false;
  if (method !== 'step') return method === 'proposeConfChange';
  return (message as Message).entries.some(({ type }) => type !== EntryType.normal);
}

/** Difference 3. */
export function forwardsTransferToNoNode(method: string, [to]: readonly unknown[], { softState }: Status): boolean {
  const hasLeader = softState.role === 'follower' && softState.leader !== noNode;
  return method === 'transferLeadership' && to === noNode && hasLeader;
}

/** Difference 4: what the current core must return in place of this batch of the released one. */
export function withSyncedSnapshot(ready: Ready): Ready {
  return ready.snapshot === undefined ? ready : { ...ready, mustSync: true };
}

/** Difference 5: the options with which the released core acts as the current one does with these. */
export function withOpenWindow(options: RaftOptions): RaftOptions {
  return options.maxInflightBytes === 0 && options.maxMessageBytes === 0
    ? { ...options, maxInflightBytes: 1 }
    : options;
}

/** Difference 7. Only a pending snapshot takes the log past the entries that the caller has applied and stored. */
export function changesBehindSnapshot(method: string, { firstIndex }: Status, storage: Storage): boolean {
  return method === 'applyConfChange' && firstIndex > storage.firstIndex();
}

/** Difference 8: the commit index that the stored log proves, if it is above the stored one. */
export function provenCommit(options: RaftOptions, storage: Storage, { hardState }: Status): LogIndex | undefined {
  if (options.disableConfChangeValidation === true) return undefined;
  const uncommitted = storage.entries(logIndex(hardState.commit + 1), logIndex(storage.lastIndex() + 1), noLimit);
  return uncommitted.filter(({ type }) => type !== EntryType.normal).at(-2)?.index;
}

/** Difference 8. */
export function mayCampaign(method: string, [message]: readonly unknown[]): boolean {
  if (method === 'step') return (message as Message).type === MessageType.timeoutNow;
  return method === 'tick' || method === 'campaign';
}

/** Difference 9, with the status of the released core before and after the call. */
export function endsTransferWhileJoint(method: string, before: Status, after: Status): boolean {
  const hasEnded = before.leadTransferee !== noNode && after.leadTransferee === noNode;
  return hasEnded && method !== 'applyConfChange' && after.softState.role === 'leader' && after.confState.autoLeave;
}
