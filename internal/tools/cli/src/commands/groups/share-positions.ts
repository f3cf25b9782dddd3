import { nameOf } from '../../client/groups/end-offsets.ts';
import type { GroupCluster } from '../../client/groups/found-groups.ts';
import { findGroupOffsets, type GroupOffset } from '../../client/groups/group-offsets.ts';
import type { ListedGroup } from '../../client/groups/listed-groups.ts';
import type { CommittedPartition } from '../../client/groups/reset-plan.ts';

/**
 * Replaces the start offsets of a share group by its positions. Brokers, also those of Apache Kafka, move the start offset with the next
 * change only: it stays behind when a group has finished its last records.
 */
export async function withSharePositions(
  { cluster, call }: GroupCluster,
  group: ListedGroup,
  partitions: readonly CommittedPartition[],
): Promise<readonly CommittedPartition[]> {
  const offsets = (await findGroupOffsets(cluster, call, [group])).get(group.group) ?? [];
  const positions = new Map(offsets.map((each) => [nameOf(each), sharePosition(each)]));
  return partitions.map((each) => ({ ...each, committedOffset: positions.get(nameOf(each)) ?? each.committedOffset }));
}

/** The offset behind which there are as many records as the group has not finished. */
function sharePosition({ committedOffset, endOffset, lag }: GroupOffset): number {
  return endOffset === null || lag === null ? committedOffset : Math.max(committedOffset, endOffset - lag);
}
