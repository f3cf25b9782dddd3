import { type Counter, createCounter, createMeters, declareMetric, type MetricFamily } from '@streambus/runtime';

/** The metrics of one topic. Keep the object until {@link TopicMeters.forget}. */
export interface TopicMeter {
  readonly producedRecords: Counter;
  /** Record batches as stored. */
  readonly producedBytes: Counter;
  readonly fetchedRecords: Counter;
  readonly fetchedBytes: Counter;
}

/** The metrics of all topics, each created when first used. */
export interface TopicMeters {
  of(topic: string): TopicMeter;
  /** Counts records that were deleted before a share group had processed them. Most topics never get this series. */
  addUnprocessed(topic: string, count: number): void;
  /** Counts records that a share group has rejected, or that have used up their attempts. */
  addFailed(topic: string, count: number): void;
  /** Drops the series of a deleted topic. */
  forget(topic: string): void;
  /** All metrics, for the exposition. */
  readonly families: readonly MetricFamily[];
}

export function createTopicMeters(): TopicMeters {
  const meters = new Map<string, TopicMeter>();
  const all = {
    producedRecords: createMeters(['topic'], createCounter),
    producedBytes: createMeters(['topic'], createCounter),
    fetchedRecords: createMeters(['topic'], createCounter),
    fetchedBytes: createMeters(['topic'], createCounter),
    unprocessedRecords: createMeters(['topic'], createCounter),
    failedRecords: createMeters(['topic'], createCounter),
  };
  return {
    of(topic) {
      let meter = meters.get(topic);
      if (meter === undefined) {
        meter = {
          producedRecords: all.producedRecords.with(topic),
          producedBytes: all.producedBytes.with(topic),
          fetchedRecords: all.fetchedRecords.with(topic),
          fetchedBytes: all.fetchedBytes.with(topic),
        };
        meters.set(topic, meter);
      }
      return meter;
    },
    addUnprocessed: (topic, count) => all.unprocessedRecords.with(topic).add(count),
    addFailed: (topic, count) => all.failedRecords.with(topic).add(count),
    forget(topic) {
      meters.delete(topic);
      for (const family of Object.values(all)) family.forget(topic);
    },
    families: [
      declareMetric({
        type: 'counter',
        name: 'streambus_produced_records_total',
        help: 'Records appended for producers.',
        labels: ['topic'],
        source: all.producedRecords,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_produced_bytes_total',
        help: 'Bytes of record batches appended for producers.',
        labels: ['topic'],
        source: all.producedBytes,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_fetched_records_total',
        help: 'Records sent to consumers.',
        labels: ['topic'],
        source: all.fetchedRecords,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_fetched_bytes_total',
        help: 'Bytes of record batches sent to consumers.',
        labels: ['topic'],
        source: all.fetchedBytes,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_share_missed_records_total',
        help: 'Records that were deleted before a share group had processed them.',
        labels: ['topic'],
        source: all.unprocessedRecords,
      }),
      declareMetric({
        type: 'counter',
        name: 'streambus_share_failed_records_total',
        help: 'Records that a share group has rejected, or that have used up their attempts.',
        labels: ['topic'],
        source: all.failedRecords,
      }),
    ],
  };
}
