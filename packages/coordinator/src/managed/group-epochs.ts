/** The persistent state that every type of managed group has. */
export interface GroupEpochs {
  readonly groupId: string;
  /** Grows with every change that needs a new assignment. */
  readonly epoch: number;
  /** The hash of the subscribed topics, or of the topology's, at this epoch. */
  readonly topicsHash: number;
  /** The epoch of the target assignment. */
  readonly assignmentEpoch: number;
  /** Wall time of the target assignment; 0 if the next one need not wait. */
  readonly assignedAtMs: number;
}
