import type { MetadataState, Partition } from '@streambus/metadata';

/** Partition numbers by topic. */
export type PartitionsByTopic = readonly { readonly name: string; readonly partitions: readonly number[] }[];

/**
 * The in-sync replicas that remain without a broker. If the broker is the only one in sync, an active eligible replica replaces it, which has every
 * acknowledged record too (KIP-966). Empty if there is none.
 */
export function isrWithout(
  { brokers }: Pick<MetadataState, 'brokers'>,
  { isr, eligibleReplicas }: Partition,
  brokerId: number,
): readonly number[] {
  const others = isr.filter((id) => id !== brokerId);
  if (others.length > 0) return others;
  return eligibleReplicas.filter((id) => id !== brokerId && brokers.get(id)?.status === 'active').slice(0, 1);
}
