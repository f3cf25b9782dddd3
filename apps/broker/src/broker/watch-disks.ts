import type { MetadataStore } from '@streambus/metadata';
import { ClusterDisks, SpaceMonitor, type SpaceMonitorDependencies } from '@streambus/partitions';
import type { Foundation } from './foundation.ts';

/**
 * Creates the monitor of this broker's disk, and its view of the others'.
 *
 * @returns undefined if the disk has no size, as in memory
 */
export function watchDisks(
  { config, ports: { clock }, loggers, peers, reserve, closers }: Foundation,
  store: MetadataStore,
  sources: Pick<SpaceMonitorDependencies, 'dataDir' | 'replicas'>,
): ClusterDisks | undefined {
  if (reserve === undefined) return undefined;
  const monitor = new SpaceMonitor(config, { ...sources, reserve, clock, logger: loggers.logs });
  closers.add(() => monitor.stop());
  reserve.onDiskFull = () => void monitor.measure();
  return new ClusterDisks(config.nodeId, { monitor, store, peers, clock });
}
