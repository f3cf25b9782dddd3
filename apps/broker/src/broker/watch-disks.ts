import type { MetadataStore } from '@streambus/metadata';
import { ClusterDisks, measureSetAside, SpaceMonitor, type SpaceMonitorDependencies } from '@streambus/partitions';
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
  // The further processes of a machine have subdirectories in the first one's directory.
  const machineDirectory = config.dataDir.replace(/(?<=.)\/process-\d+$/, '');
  const dataDir = {
    ...sources.dataDir,
    inodes: async () => disk.inodes?.(config.dataDir),
    setAsideSizes: () => measureSetAside(disk, config.dataDir),
    trackPreallocation: async () => disk.trackPreallocation?.(machineDirectory),
  };
  const monitor = new SpaceMonitor(config, { ...sources, dataDir, reserve, clock, logger: loggers.logs });
  closers.add(() => monitor.stop());
  reserve.onDiskFull = () => void monitor.measure();
  return new ClusterDisks(config.nodeId, { monitor, store, peers, clock });
}
