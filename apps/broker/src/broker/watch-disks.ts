import { machineDirectoryOf } from '@streambus/broker-api';
import type { MetadataStore } from '@streambus/metadata';
import {
  ClusterDisks,
  measureOrphans,
  measureSetAside,
  SpaceMonitor,
  type SpaceMonitorDependencies,
} from '@streambus/partitions';
import type { Foundation } from './foundation.ts';

/**
 * Creates the monitor of this broker's disk, and its view of the others'.
 *
 * @returns undefined if the disk has no size, as in memory
 */
export function watchDisks(
  { config, ports: { clock, disk }, loggers, peers, reserve, closers }: Foundation,
  store: MetadataStore,
  sources: Pick<SpaceMonitorDependencies, 'replicas'> & {
    readonly dataDir: Pick<SpaceMonitorDependencies['dataDir'], 'freeBytes' | 'path' | 'totalBytes'>;
  },
): ClusterDisks | undefined {
  if (reserve === undefined) return undefined;
  const dataDir = {
    ...sources.dataDir,
    inodes: async () => disk.inodes?.(config.dataDir),
    orphanBytes: () => measureOrphans(disk, config.dataDir),
    setAsideSizes: () => measureSetAside(disk, config.dataDir),
    trackPreallocation: async () => disk.trackPreallocation?.(machineDirectoryOf(config.dataDir)),
  };
  const monitor = new SpaceMonitor(config, { ...sources, dataDir, reserve, clock, logger: loggers.logs });
  closers.add(() => monitor.stop());
  reserve.onDiskFull = () => void monitor.measure();
  return new ClusterDisks(config.nodeId, { monitor, store, peers, clock });
}
