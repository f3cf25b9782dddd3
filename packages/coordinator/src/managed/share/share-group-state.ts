import type { GroupEpochs } from '../group-epochs.ts';
import type { ShareMember } from './member.ts';
import type { StartedPartitions } from './started-partitions.ts';

/** The persistent state of a share group. */
export interface ShareGroupState extends GroupEpochs {
  readonly members: ReadonlyMap<string, ShareMember>;
  readonly started: StartedPartitions;
}
