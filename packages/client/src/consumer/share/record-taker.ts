import type { Delivery } from './delivery.ts';
import type { LeasedPartition } from './leased-partition.ts';
import type { Demand } from './record-store.ts';
import type { ShareError } from './share-error.ts';

export type Partitions = ReadonlySet<LeasedPartition>;

/** The consumer to which a share session gives its records. */
export interface RecordTaker {
  /** Reserves records to request from the broker at this address; undefined while none are wanted. */
  reserve(address: string): Demand | undefined;
  /** Called when the request for reserved records has its response. */
  unreserve(count: number): void;
  /**
   * Whether to fetch from these partitions although no records are wanted: to fix the start of a new group, or to learn
   * whether a new leader allows prefetching.
   *
   * @param isFirst - whether the session has had no response yet
   */
  needsEmptyFetch(partitions: Partitions, isFirst: boolean): boolean;
  /**
   * Called before a session waits for long until its partitions have records.
   *
   * @returns a function to call at the end of the wait; undefined if the consumer is paused or stopping
   */
  beginWatch(): (() => void) | undefined;
  /** Called when a broker has fetched from partitions without an error. */
  onFetched(partitions: Partitions): void;
  /** Called with the group's current limit, by brokers that count only failed attempts. */
  onLimit(maxDeliveries: number): void;
  /** @param isRateLimited - whether a rate limit has counted the records as started */
  onDeliveries(deliveries: readonly Delivery[], isRateLimited: boolean): void;
  /** Called when records were deleted before the group processed them. */
  onRemoved(from: LeasedPartition, count: number): void;
  /** Called when a partition cannot be read, possibly because its leader changed. */
  onFailure(error: ShareError): void;
}
