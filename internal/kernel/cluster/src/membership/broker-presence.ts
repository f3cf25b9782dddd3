import type { Broker, MetadataDelta, MetadataState, MetadataStore } from '@streambus/metadata';
import type { Clock } from '@streambus/runtime';

interface Presence {
  readonly status: Broker['status'];
  readonly incarnation: string;
  readonly sinceMs: number;
}

/**
 * Tracks how long brokers have been active or fenced. The metadata has no timestamps, so a new controller starts
 * counting when it is elected.
 */
export class BrokerPresence {
  readonly #clock: Clock;
  readonly #presences = new Map<number, Presence>();

  constructor({ state }: Pick<MetadataStore, 'state'>, clock: Clock) {
    this.#clock = clock;
    for (const broker of state.brokers.values()) this.#present(broker);
  }

  follow({ brokersChanged, brokersRemoved }: MetadataDelta, { brokers }: Pick<MetadataState, 'brokers'>): void {
    for (const id of brokersRemoved) this.#presences.delete(id);
    for (const id of brokersChanged) {
      const broker = brokers.get(id);
      if (broker !== undefined) this.#present(broker);
    }
  }

  /** Brokers that have had this status for at least `forMs` without a restart. */
  inStatus(status: Broker['status'], forMs: number): ReadonlySet<number> {
    const latestMs = this.#clock.monotonicMs() - forMs;
    const found = [...this.#presences].filter(([, each]) => each.status === status && each.sinceMs <= latestMs);
    return new Set(found.map(([id]) => id));
  }

  /** The time until a broker has been active for `forMs`; 0 if it is not active. */
  msUntilActiveFor(brokerId: number, forMs: number): number {
    const presence = this.#presences.get(brokerId);
    return presence?.status === 'active' ? Math.max(0, presence.sinceMs + forMs - this.#clock.monotonicMs()) : 0;
  }

  #present({ brokerId, status, incarnation }: Broker): void {
    const known = this.#presences.get(brokerId);
    if (known?.status === status && known.incarnation === incarnation) return;
    this.#presences.set(brokerId, { status, incarnation, sinceMs: this.#clock.monotonicMs() });
  }
}
