import {
  EntryType,
  isRaftError,
  type Message,
  MessageType,
  noNode,
  type RaftOptions,
  type Ready,
  type Status,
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
