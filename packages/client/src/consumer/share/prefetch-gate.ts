import type { Delivery } from './delivery.ts';

/** Decides from the responses of one broker whether its records may be prefetched. */
export class PrefetchGate {
  /** As the broker announces it. It is 0 before the first response, and with Apache Kafka and older StreamBus brokers. */
  deliveryLimit = 0;
  /** The number of responses until prefetching resumes. */
  #suspendedFor = 0;

  /** @param isForced - whether the application wants to prefetch even if records cannot be handed back */
  isOpen(isForced: boolean): boolean {
    return this.#suspendedFor === 0 && (isForced || this.deliveryLimit > 0);
  }

  /**
   * Suspends prefetching after a record that needs a free worker, because more of them may follow. The broker reads the
   * partitions in turn, so the suspension lasts for one response per partition, or until there are no records.
   */
  onFetched(deliveries: readonly Delivery[], partitionCount: number): void {
    if (deliveries.some(({ needsFreeWorker }) => needsFreeWorker)) this.#suspendedFor = partitionCount;
    else this.#suspendedFor = deliveries.length === 0 ? 0 : Math.max(this.#suspendedFor - 1, 0);
  }
}
