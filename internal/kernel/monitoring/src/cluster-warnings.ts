import { type MetadataState, machineCount, type Partition } from '@streambus/metadata';
import type { PartitionHealthCounts } from '@streambus/partitions';
import { countedPartitions } from '@streambus/runtime';

/** Partitions listed by name. */
const maxNames = 5;

/** Returns the problems of partitions, the worst first, with the remedy; empty if all replicas are in sync. */
export function clusterWarnings(
  { brokers, topics }: Pick<MetadataState, 'brokers' | 'topics'>,
  { offline, underMinIsr, underReplicated }: PartitionHealthCounts,
): readonly string[] {
  const warnings: string[] = [];
  if (offline > 0) {
    const names = namesOf(topics, ({ leader }) => leader === undefined);
    warnings.push(
      `${countedPartitions(offline)} without a leader, neither readable nor writable (${names}): "streambus cluster elect-leader --unclean --dry-run" shows which brokers to start`,
    );
  }
  if (underMinIsr > 0)
    warnings.push(`${countedPartitions(underMinIsr)} with fewer replicas in sync than min.insync.replicas`);
  if (underReplicated > 0) {
    const names = namesOf(topics, ({ isr, replicas }) => isr.length < replicas.length);
    warnings.push(`${countedPartitions(underReplicated)} with a replica that is not in sync (${names})`);
  }
  // A fenced broker that no partition misses is not a problem.
  if (warnings.length === 0) return warnings;
  const fenced = [...brokers.values()].filter(({ status }) => status === 'fenced');
  return [
    ...warnings,
    ...fenced.map(({ brokerId }) => `broker ${brokerId} is fenced: it is down, or cut off from the controller`),
  ];
}

/** Returns what the failure of one machine would make unavailable, although the cluster has others. */
export function clusterRisks({ brokers, topics }: Pick<MetadataState, 'brokers' | 'topics'>): readonly string[] {
  const machines = machineCount(brokers.values());
  const names = machines > 1 ? namesOf(topics, ({ replicas }) => replicas.length === 1) : '';
  if (names === '') return [];
  return [
    `partitions with one replica are unavailable while their broker is down (${names}): "streambus cluster reassign --replicas ${Math.min(machines, 3)}" adds replicas, and default.replication.factor sets them for new topics`,
  ];
}

/** Stops after a few names: there may be thousands of partitions, and health checks run every second. */
function namesOf(topics: MetadataState['topics'], isMeant: (partition: Partition) => boolean): string {
  const names: string[] = [];
  for (const { name, partitions } of topics.values()) {
    for (const [index, partition] of partitions.entries()) {
      if (!isMeant(partition)) continue;
      if (names.length === maxNames) return `${names.join(', ')} …`;
      names.push(`${name}-${index}`);
    }
  }
  return names.join(', ');
}
