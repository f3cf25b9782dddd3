import { type DiskReport, needsAttention, refusesRecords } from '@streambus/broker-api';
import { declareMetric, type MetricFamily } from '@streambus/runtime';

/** As many as an alert can name. */
const namedTopics = 3;

export interface DiskFloorSources {
  /** Undefined where everything is in memory. */
  readonly diskFloor?:
    | {
        /** Undefined while the free space cannot be read. */
        report(): DiskReport | undefined;
        readonly reserveBytes: number;
      }
    | undefined;
}

/** Metrics of the floor of free space. All but the first are absent while the free space is unknown. */
export function diskFloorMetrics({ diskFloor }: DiskFloorSources): readonly MetricFamily[] {
  const gauge = (name: string, help: string, read: (report: DiskReport) => number | undefined): MetricFamily => {
    const source = (): number | undefined => {
      const report = diskFloor?.report();
      return report && read(report);
    };
    return declareMetric({ type: 'gauge', name, help, source });
  };
  return [
    declareMetric({
      type: 'gauge',
      name: 'streambus_data_disk_unknown',
      help: '1 while the free space of the data disk cannot be read, as when the disk hangs; otherwise 0.',
      source: () => diskFloor && Number(diskFloor.report() === undefined),
    }),
    gauge(
      'streambus_data_disk_full',
      '1 while the broker refuses records because the free space is below the floor, no inode is free or a quota is reached; otherwise 0.',
      (report) => Number(refusesRecords(report)),
    ),
    gauge(
      'streambus_data_disk_inodes',
      'Inodes of the data disk; absent if it has no such limit.',
      ({ totalInodes }) => (totalInodes > 0 ? totalInodes : undefined),
    ),
    gauge('streambus_data_disk_free_inodes', 'Free inodes of the data disk.', ({ freeInodes, totalInodes }) =>
      totalInodes > 0 ? freeInodes : undefined,
    ),
    gauge(
      'streambus_data_disk_set_aside_bytes',
      'Size of orphans/ and of what ends in .lost, .damaged or .kept, which no retention frees; absent while the disk has enough space.',
      (report) => (needsAttention(report) ? report.orphanBytes + report.damagedBytes : undefined),
    ),
    gauge(
      'streambus_data_disk_floor_bytes',
      'Free space below which the broker refuses records (disk.free.min.bytes).',
      ({ floorBytes }) => floorBytes,
    ),
    gauge(
      'streambus_data_disk_reserve_bytes',
      'Space that the broker holds for metadata, offsets and deletion on a full disk.',
      () => diskFloor?.reserveBytes,
    ),
    gauge(
      'streambus_data_disk_full_in_seconds',
      'Time until the free space reaches the floor, at the rate of the last hour; +Inf if no decline is known.',
      ({ fullInMs }) => (fullInMs < 0 ? Number.POSITIVE_INFINITY : fullInMs / 1000),
    ),
    declareMetric({
      type: 'gauge',
      name: 'streambus_data_disk_topic_bytes',
      help: 'Size of the three largest topics on the data disk. The label path is the data directory.',
      labels: ['path', 'topic'],
      source() {
        const { path = '', topics = [] } = diskFloor?.report() ?? {};
        return topics.slice(0, namedTopics).map(({ name, sizeBytes }) => ({ labels: [path, name], value: sizeBytes }));
      },
    }),
  ];
}
