import { acknowledgeTypes } from './acknowledgements.ts';
import type { Delivery } from './delivery.ts';

const retryMs = 250;

/**
 * Applies the crash rule to a broker without leases. Such a broker delays nothing after a crash, and counts beyond two
 * only for a record whose renewal has `endsIsolation`. So a worker runs one such record at a time, beside any others.
 */
export class LegacySuspects {
  #running: Delivery | undefined;

  /** @returns whether the record may start; otherwise it was handed back */
  async admit(delivery: Delivery): Promise<boolean> {
    if (this.#running?.isSettled !== false) {
      this.#running = delivery;
      const { offset, from } = delivery;
      const renewal = { firstOffset: offset, lastOffset: offset, type: acknowledgeTypes.renew, endsIsolation: true };
      delivery.isRenewing = true;
      if ((await new Promise((onDone) => from.add({ ...renewal, delivery, onDone }))) === undefined) return true;
    }
    delivery.handBack(retryMs);
    return false;
  }
}
