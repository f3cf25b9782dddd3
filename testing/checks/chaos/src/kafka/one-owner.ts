/** A member has got partitions, has given them back, or has lost them without knowing since when. */
export interface OwnershipEvent {
  readonly type: 'assigned' | 'revoked' | 'lost';
  readonly atNs: number;
  readonly consumer: string;
  readonly partitions: readonly string[];
}

interface Ownership {
  readonly consumer: string;
  readonly fromNs: number;
  toNs: number;
  isLost: boolean;
}

/** Finds partitions that two members of a group had at the same time. @param events - in the order of each member */
export function findSharedPartitions(events: readonly OwnershipEvent[]): readonly string[] {
  const byPartition = new Map<string, Ownership[]>();
  for (const { type, atNs, consumer, partitions } of events.toSorted((one, other) => one.atNs - other.atNs)) {
    for (const partition of partitions) {
      const owners = byPartition.get(partition) ?? [];
      byPartition.set(partition, owners);
      if (type === 'assigned') {
        owners.push({ consumer, fromNs: atNs, toNs: Number.POSITIVE_INFINITY, isLost: false });
        continue;
      }
      const own = owners.findLast((each) => each.consumer === consumer);
      if (own === undefined) continue;
      own.toNs = atNs;
      own.isLost = type === 'lost';
    }
  }
  return Array.from(byPartition, ([partition, owners]) =>
    owners.flatMap((owner, at) => {
      const next = owners[at + 1];
      if (next === undefined || owner.isLost || next.consumer === owner.consumer || owner.toNs <= next.fromNs)
        return [];
      return `${partition} belonged to ${owner.consumer} and ${next.consumer} at ${next.fromNs} ns`;
    }),
  ).flat();
}
