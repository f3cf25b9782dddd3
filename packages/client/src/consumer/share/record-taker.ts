import type { Delivery, SharedPartition } from './delivery.ts';
import type { GroupLimits } from './group-settings.ts';
import type { Demand } from './record-store.ts';
import type { ShareError } from './share-error.ts';

/** The consumer to which a share session gives its records. */
export interface RecordTaker {
  /** Reserves records to request from the broker at this address; undefined while none are wanted. */
  reserve(address: string): Demand | undefined;
  /** Whether to fetch from these partitions although no records are wanted, to fix the start of a new group. */
  needsEmptyFetch(partitions: ReadonlySet<SharedPartition>): boolean;
  /** Called when a broker has fetched from partitions without an error. */
  onFetched(partitions: ReadonlySet<SharedPartition>): void;
  /** The longest redelivery delay that the brokers support; 0 if they support none. */
  readonly maxReleaseDelayMs: number;
  /** Called with the group's current limits, by brokers that count only failed attempts. */
  onLimits(limits: GroupLimits): void;
  /** Called when the request for reserved records has its response. */
  unreserve(count: number): void;
  onDeliveries(deliveries: readonly Delivery[]): void;
  /** Called when records have lost their locks. */
  onLost(deliveries: readonly Delivery[], error: ShareError): void;
  /** Called when the broker did not confirm an acknowledgement. */
  onUnacknowledged(delivery: Delivery, error: ShareError): void;
  /** Called when records were deleted before the group processed them. */
  onRemoved(from: SharedPartition, count: number): void;
  /** Called when a partition cannot be read, possibly because its leader changed. */
  onFailure(error: ShareError): void;
}
