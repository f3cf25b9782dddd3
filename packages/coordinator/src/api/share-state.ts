/** A partition in a share group. */
export interface SharePartitionKey {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
}

/** Consecutive records with the same delivery state, as Kafka's codes: 0 available, 2 acknowledged, 4 archived. */
export interface ShareStateBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryState: 0 | 2 | 4;
  readonly deliveryCount: number;
  /** The end of the records' backoff, as Unix time in milliseconds. Default 0: none. */
  readonly availableAtMs?: number;
  /** Whether a member crashed while it held the records. Default false. */
  readonly isSuspect?: boolean;
}

/** The delivery state of a partition that survives a leader change. */
export interface ShareState {
  /** Grows when the group starts again at another offset. */
  readonly stateEpoch: number;
  /** Every record before it is finished; -1 if the group has not started. */
  readonly startOffset: number;
  /** Finished records from the start offset on; -1 if unknown. */
  readonly deliveryCompleteCount: number;
  /** Sorted and without overlaps when read. Records in no batch are available and were never delivered. */
  readonly batches: readonly ShareStateBatch[];
}

/** A {@link ShareState} without its batches, for operators. */
export interface ShareStateSummary extends Omit<ShareState, 'batches'> {
  /** The epoch of the last leader that has read the state; 0 before the first one. */
  readonly leaderEpoch: number;
}

/**
 * Stores the delivery state of share groups in `__share_group_state`. Its coordinator may be another broker.
 *
 * Methods reject with a `CoordinatorError` whose code is the name of Kafka's error. `NOT_COORDINATOR`,
 * `COORDINATOR_NOT_AVAILABLE` and `COORDINATOR_LOAD_IN_PROGRESS` may be tried again; a change may have been stored
 * then.
 */
export interface ShareStateStore {
  /**
   * Starts the group in the partition. State epoch 0 leaves an existing state unchanged. An epoch above the stored one
   * restarts the group, and a lower one rejects with `FENCED_STATE_EPOCH`.
   */
  initialize(key: SharePartitionKey, state: Pick<ShareState, 'stateEpoch' | 'startOffset'>): Promise<void>;
  /**
   * Reads the state for the leader of the partition, and fences earlier leaders: they get `FENCED_LEADER_EPOCH`.
   * Rejects with `SHARE_STATE_MISSING` if the group has not started in the partition.
   */
  read(key: SharePartitionKey, leaderEpoch: number): Promise<ShareState>;
  /**
   * Stores changed batches and the start offset; -1 leaves the latter as it is. Batches before the start offset are
   * forgotten. `FENCED_STATE_EPOCH` says that the group has been deleted or started again since the leader read the
   * state: it has to read again.
   */
  write(key: SharePartitionKey, leaderEpoch: number, change: ShareState): Promise<void>;
  /** Undefined if the group has no state in the partition. */
  summarize(key: SharePartitionKey): Promise<ShareStateSummary | undefined>;
  /** Deletes the state with this epoch, and no later one. */
  delete(key: SharePartitionKey, stateEpoch: number): Promise<void>;
}
