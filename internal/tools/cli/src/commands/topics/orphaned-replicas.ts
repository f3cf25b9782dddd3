import type { PartitionMetadata } from '@streambus/client/admin';

/** The warning after a deletion that brokers have missed. They set the files of unknown topics aside. */
export function describeOrphans(
  running: Pick<ReadonlySet<number>, 'has'>,
  deleted: readonly Pick<PartitionMetadata, 'replicas'>[],
): string | undefined {
  const down = new Set(deleted.flatMap(({ replicas }) => replicas.filter((id) => !running.has(id))));
  if (down.size === 0) return undefined;
  return `brokers that are down may keep the deleted records: ${[...down].join(', ')}; when they are back, delete the topic's directory in orphans/ of their data directories`;
}
