/** The load that a cluster must handle. */
export interface Workload {
  /** The produce rate as stored, that is, after compression. */
  readonly megabytesPerSecond: number;
  /** How often consumers read every record. */
  readonly reads: number;
  readonly retentionMs: number;
  readonly replicas: number;
  readonly partitions: number;
}

/** The brokers that a {@link Workload} needs, and what each of them needs. */
export interface ClusterSize {
  readonly brokers: number;
  /** Each broker's use of its main core, in percent. The second figure applies after the loss of one broker. */
  readonly corePercent: number;
  readonly corePercentWithoutOne: number;
  readonly diskBytes: number;
  readonly memoryBytes: number;
  readonly receivedMegabytesPerSecond: number;
  readonly sentMegabytesPerSecond: number;
  readonly partitionsPerBroker: number;
}

/**
 * Measured by `npm run bench -- cluster` on two x64 cores: milliseconds of CPU time for each megabyte that one
 * replica stores, in records of 1 KiB, and for each that a consumer reads.
 */
const storeMsPerMegabyte = 7.5;
const readMsPerMegabyte = 0.9;

/** A broker handles requests on one core. Above this utilization, latencies rise. */
const busiestCorePercent = 50;
/** The rest of a disk is for growth, and for the replicas of a broker that is lost. */
const diskPart = 0.75;
const memoryBytes = 2 * 2 ** 30;
const memoryBytesPerPartition = 50_000;
/** See docs/guides/planning.md. */
const maxPartitionsPerBroker = 100_000;

/** Computes the smallest cluster that still does its work after the loss of one broker. */
export function sizeOfCluster(load: Workload): ClusterSize {
  const { megabytesPerSecond: written, reads, retentionMs, replicas, partitions } = load;
  const coreMs = written * (replicas * storeMsPerMegabyte + reads * readMsPerMegabyte);
  const hasSpare = replicas > 1 ? 1 : 0;
  const busy = Math.ceil(coreMs / 10 / busiestCorePercent);
  const crowded = Math.ceil((partitions * replicas) / maxPartitionsPerBroker);
  const brokers = Math.max(replicas, Math.max(busy, crowded, 1) + hasSpare);
  const partitionsPerBroker = Math.ceil((partitions * replicas) / brokers);
  const storedBytes = written * 1e6 * (retentionMs / 1000) * replicas;
  return {
    brokers,
    corePercent: Math.ceil(coreMs / 10 / brokers),
    corePercentWithoutOne: Math.ceil(coreMs / 10 / Math.max(1, brokers - hasSpare)),
    diskBytes: Math.ceil(storedBytes / brokers / diskPart),
    memoryBytes: memoryBytes + partitionsPerBroker * memoryBytesPerPartition,
    receivedMegabytesPerSecond: (written * replicas) / brokers,
    sentMegabytesPerSecond: (written * (replicas - 1 + reads)) / brokers,
    partitionsPerBroker,
  };
}
