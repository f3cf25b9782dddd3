import { type AdminTransport, listReassignments, partitionName, readMetadata } from '@streambus/client/admin';
import type { PartitionReplicas } from '@streambus/metadata';

/**
 * Reads the replicas that each partition has, or will have after its reassignment.
 *
 * During a reassignment, the metadata has both the old and the new replicas. A plan that took those for the partition's
 * own would raise its replication factor. So the metadata of a partition counts only if it is the same before and after
 * a list of reassignments that lacks the partition.
 */
export async function readTargetReplicas(transport: AdminTransport): Promise<readonly PartitionReplicas[]> {
  const targets = new Map<string, readonly number[]>();
  for (let before = await readMetadata(transport); ;) {
    const earlier = new Map(before.partitions.map((each) => [partitionName(each), each.replicas.join()]));
    const moving = new Map((await listReassignments(transport)).map((each) => [partitionName(each), each.replicas]));
    const after = await readMetadata(transport);
    const all = after.partitions.flatMap((each) => {
      const key = partitionName(each);
      const isSettled = earlier.get(key) === each.replicas.join();
      const replicas = moving.get(key) ?? (isSettled ? each.replicas : targets.get(key));
      if (replicas === undefined) return [];
      targets.set(key, replicas);
      return [{ name: each.topic, partition: each.partition, replicas }];
    });
    if (all.length === after.partitions.length) return all;
    before = after;
  }
}
