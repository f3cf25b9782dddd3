/** Size of a piece, which is one message, unless the transport's messages are smaller. */
export const pieceBytes: number = 256 * 1024;

/** Maximum bytes sent but not yet written by the receiver, whose disk may be slower than the network. */
export const windowBytes: number = 4 * 1024 * 1024;

/** In election timeouts: a transfer without progress for this long has failed. */
export const timeoutElectionTimeouts = 5;

/** The backoff, in election timeouts, before a follower that refused a snapshot is offered one again. */
export const retryElectionTimeouts = 1;

/** How many election timeouts a snapshot is kept for a follower whose transfer was interrupted. */
export const keepSnapshotElectionTimeouts = 30;
