import { declareMetric, type MetricFamily, secondsPerMs } from '@streambus/runtime';

/** The progress of one mirror on this broker. */
export interface MirrorSample {
  readonly mirror: string;
  readonly lagRecords: number;
  readonly lagMs: number;
  readonly failedPartitions: number;
  readonly copiedBytes: number;
}

/** Sources of the metrics of mirrors. */
export interface MirrorSources {
  mirrors(): readonly MirrorSample[];
}

/** Metrics of mirrors, without values where there is none. */
export function mirrorMetrics({ mirrors }: MirrorSources): readonly MetricFamily[] {
  const labels = ['mirror'] as const;
  const each = (read: (sample: MirrorSample) => number) => () =>
    mirrors().map((sample) => ({ labels: [sample.mirror], value: read(sample) }));
  return [
    declareMetric({
      type: 'gauge',
      name: 'streambus_mirror_lag_records',
      help: 'Records of the source cluster that this broker has to copy for a mirror.',
      labels,
      source: each(({ lagRecords }) => lagRecords),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_mirror_lag_seconds',
      help: 'The longest time since the copy of a partition led by this broker was complete; 0 if all are.',
      labels,
      source: each(({ lagMs }) => lagMs * secondsPerMs),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_mirror_failed_partitions',
      help: 'Partitions led by this broker that a mirror cannot copy. "streambus mirror status" has the reasons.',
      labels,
      source: each(({ failedPartitions }) => failedPartitions),
    }),
    declareMetric({
      type: 'counter',
      name: 'streambus_mirror_copied_bytes_total',
      help: 'Bytes of records that this broker has copied for a mirror.',
      labels,
      source: each(({ copiedBytes }) => copiedBytes),
    }),
  ];
}
