import { manualPage, StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * Codes of {@link RaftNodeError}. `rejected` and `unknown` are outcomes: the proposal was certainly not applied, or may
 * have been.
 *
 * - `RAFT_NODE_NOT_LEADER`: no leader was known or reachable for `maxLeaderWaitMs`, or the leader changed. Rejected,
 *   retriable.
 * - `RAFT_NODE_QUEUE_FULL`: `maxQueuedProposalBytes`, `maxWaitingReads` or `maxLogBytes` is reached. Rejected,
 *   retriable.
 * - `RAFT_NODE_TOO_LARGE`: a proposal is larger than `maxProposalBytes`, or than the transport can send. Rejected.
 * - `RAFT_NODE_STOPPED`: the node is not running, or was stopped. Rejected if the proposal had not been sent to a log,
 *   unknown otherwise.
 * - `RAFT_NODE_ABORTED`: the caller's signal ended the wait. Rejected or unknown in the same way; `cause` is the
 *   signal's reason.
 * - `RAFT_NODE_LOST`: the leader was lost, or its entry was replaced by another leader's. Rejected if the other entry
 *   was committed, unknown otherwise. Retriable.
 * - `RAFT_NODE_STORAGE_FULL`: the disk is full. The node resumes automatically when there is space. Rejected,
 *   retriable. Also, not retriable: a transaction would grow a store beyond `maxBytes`.
 * - `RAFT_NODE_STORAGE_FAILED`: a write or a sync failed, so it is not known what is on the disk. Restart the node.
 *   Unknown for proposals in flight, rejected for later ones.
 * - `RAFT_NODE_STORAGE_DAMAGED`: durable data is missing or wrong. The message names the file and the byte. The node
 *   does not start, or shuts down if a part of its log disappears while it runs.
 * - `RAFT_NODE_STORAGE_LOCKED`: another process has opened the directory.
 * - `RAFT_NODE_IDENTITY_MISMATCH`: the directory belongs to another cluster or another node, or has an unknown format.
 *   Also: a node was about to found a cluster, and a peer has other first voters or refuses its connections.
 * - `RAFT_NODE_IDENTITY_MISSING`: the directory was deleted, in whole or in part, or restored from an older copy. The
 *   node has forgotten votes and must not vote again: remove it from the cluster, and add it on an empty directory.
 * - `RAFT_NODE_STATE_MACHINE_FAILED`: the state machine threw an error, or returned a value of the wrong type. The node
 *   has stopped applying entries, unless only `snapshot` has failed. Unknown for proposals in flight.
 * - `RAFT_NODE_BROKEN`: an invariant is broken, which is a bug. The node has shut itself down. Unknown for proposals in
 *   flight.
 * - `RAFT_NODE_SESSION_EXPIRED`: the session was closed, or ended to make room for newer ones. Rejected for a first
 *   attempt, unknown for a later one.
 * - `RAFT_NODE_SESSION_WINDOW_FULL`: a session has `maxOutstanding` pending proposals. Rejected, retriable.
 * - `RAFT_NODE_CHANGE_PENDING`: another membership change is in progress. Rejected, retriable.
 * - `RAFT_NODE_CHANGE_INVALID`: the membership change is invalid, or does not fit the current membership. Rejected.
 * - `RAFT_NODE_NOT_CAUGHT_UP`: a node is not connected, or lacks more than 1,000 committed entries, so it cannot
 *   become a voter; or a store that has not joined is asked for a local export. Rejected, retriable.
 * - `RAFT_NODE_NO_MAJORITY`: a membership change would leave no majority that responds and stores entries. Rejected,
 *   retriable.
 * - `RAFT_NODE_REMOVED`: this node was removed from the cluster. Unknown for proposals in flight, rejected for later
 *   ones. Stop the node; to add it again, start it on an empty directory with `whenEmpty: 'join'`.
 * - `RAFT_NODE_TRANSFER_FAILED`: leadership was not transferred in time, but may still be. Unknown, retriable. Rejected
 *   if a membership change needed the transfer: nothing was changed.
 * - `RAFT_NODE_OPTIONS_INVALID`: an option is invalid, or two options contradict each other.
 * - `RAFT_NODE_VALUE_INVALID`: JSON would alter a value of a store, or its table's schema or codec refuses it. Rejected.
 * - `RAFT_NODE_TRANSACTION_INVALID`: the function of a transaction is asynchronous or calls the store, its argument is
 *   used after it has returned, or a store's node is given raw bytes. Rejected.
 * - `RAFT_NODE_EXPORT_INVALID`: the bytes are not an export of a store, or are damaged or incomplete. Rejected.
 */
export const raftNodeErrorCodes = [
  'RAFT_NODE_NOT_LEADER',
  'RAFT_NODE_QUEUE_FULL',
  'RAFT_NODE_TOO_LARGE',
  'RAFT_NODE_STOPPED',
  'RAFT_NODE_ABORTED',
  'RAFT_NODE_LOST',
  'RAFT_NODE_STORAGE_FULL',
  'RAFT_NODE_STORAGE_FAILED',
  'RAFT_NODE_STORAGE_DAMAGED',
  'RAFT_NODE_STORAGE_LOCKED',
  'RAFT_NODE_IDENTITY_MISMATCH',
  'RAFT_NODE_IDENTITY_MISSING',
  'RAFT_NODE_STATE_MACHINE_FAILED',
  'RAFT_NODE_BROKEN',
  'RAFT_NODE_SESSION_EXPIRED',
  'RAFT_NODE_SESSION_WINDOW_FULL',
  'RAFT_NODE_CHANGE_PENDING',
  'RAFT_NODE_CHANGE_INVALID',
  'RAFT_NODE_NOT_CAUGHT_UP',
  'RAFT_NODE_NO_MAJORITY',
  'RAFT_NODE_REMOVED',
  'RAFT_NODE_TRANSFER_FAILED',
  'RAFT_NODE_OPTIONS_INVALID',
  'RAFT_NODE_VALUE_INVALID',
  'RAFT_NODE_TRANSACTION_INVALID',
  'RAFT_NODE_EXPORT_INVALID',
] as const;

/** One of {@link raftNodeErrorCodes}. */
export type RaftNodeErrorCode = (typeof raftNodeErrorCodes)[number];

export interface RaftNodeErrorOptions extends StreamBusErrorOptions {
  /** The file that is damaged. */
  readonly file?: string;
  /** The byte in {@link file} at which the damage begins. */
  readonly position?: number;
}

/** An error of a node. `outcome` is `rejected` only if the proposal is in no log and never will be. */
export class RaftNodeError extends StreamBusError<RaftNodeErrorCode> {
  static override readonly classId: string = '@streambus/raft-node/RaftNodeError';
  override readonly name = 'RaftNodeError';
  /** The damaged file; set with `RAFT_NODE_STORAGE_DAMAGED`. */
  readonly file: string | undefined;
  /** The byte in {@link file} at which the damage begins; set with `RAFT_NODE_STORAGE_DAMAGED`. */
  readonly position: number | undefined;

  constructor(code: RaftNodeErrorCode, message: string, options: RaftNodeErrorOptions = {}) {
    super(code, message, options);
    this.file = options.file;
    this.position = options.position;
  }
}

export function invalidOptions(message: string): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_OPTIONS_INVALID', message);
}

export function removedError(nodeId: number, clusterId: string): RaftNodeError {
  const remedy = "stop it; to add it again, start it on an empty directory with whenEmpty 'join' or 'enroll'";
  return new RaftNodeError('RAFT_NODE_REMOVED', `node ${nodeId} was removed from cluster "${clusterId}": ${remedy}`);
}

/**
 * The error of a node whose peers know a later state of its directory. Replacing the directory needs a majority, and
 * would destroy data if the others were restored too.
 */
export function olderCopyError(finding: string): RaftNodeError {
  return new RaftNodeError(
    'RAFT_NODE_IDENTITY_MISSING',
    `${finding}. If all directories were restored from snapshots, keep them: stop all nodes, call forceNewCluster on the newest, and add the others again on empty directories; see ${manualPage('guides/back-up-a-raft-store')}`,
  );
}
