import { declareMetric, type MetricFamily } from '@streambus/runtime';

/** Counters of a broker's reads from the remote storage. */
export interface RemoteStorageSample {
  readonly requests: number;
  readonly errors: number;
  readonly fetchedBytes: number;
  readonly cachedBytes: number;
  /** Bytes that leave the disks once they are in the remote storage. */
  readonly copyLagBytes: number;
}

/** Sources of the metrics of the remote storage. */
export interface RemoteStorageSources {
  /** Undefined without a remote storage. */
  remoteStorage(): RemoteStorageSample | undefined;
}

/** Metrics of the remote storage, without values where there is none. */
export function remoteStorageMetrics({ remoteStorage }: RemoteStorageSources): readonly MetricFamily[] {
  return [
    declareMetric({
      type: 'counter',
      name: 'streambus_remote_fetch_requests_total',
      help: 'Reads of old records from the remote storage. In Kafka: RemoteFetchRequestsPerSec.',
      source: () => remoteStorage()?.requests,
    }),
    declareMetric({
      type: 'counter',
      name: 'streambus_remote_fetch_errors_total',
      help: 'Reads of old records that failed. The log has the reason. In Kafka: RemoteFetchErrorsPerSec.',
      source: () => remoteStorage()?.errors,
    }),
    declareMetric({
      type: 'counter',
      name: 'streambus_remote_fetch_bytes_total',
      help: 'Bytes that were fetched from the remote storage. In Kafka: RemoteFetchBytesPerSec.',
      source: () => remoteStorage()?.fetchedBytes,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_remote_cache_bytes',
      help: 'Size of the records from the remote storage that are kept in the data directory.',
      source: () => remoteStorage()?.cachedBytes,
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_remote_copy_lag_bytes',
      help: 'Size of the records on the disks of this broker that local.retention.* no longer keeps, and that are not in the remote storage yet. In Kafka: RemoteCopyLagBytes.',
      source: () => remoteStorage()?.copyLagBytes,
    }),
  ];
}
