import type { ShareMember } from './member.ts';
import type { StartedPartitions } from './started-partitions.ts';

/** The persistent state of a share group. */
export interface ShareGroupState {
  readonly groupId: string;
  readonly members: ReadonlyMap<string, ShareMember>;
  readonly started: StartedPartitions;
  /** Grows with every change that needs a new assignment. */
  readonly epoch: number;
  /** The hash of the subscribed topics at this epoch. */
  readonly topicsHash: number;
  /** The epoch of the target assignment. */
  readonly assignmentEpoch: number;
  /** Wall time of the target assignment; 0 if the next one need not wait. */
  readonly assignedAtMs: number;
}
