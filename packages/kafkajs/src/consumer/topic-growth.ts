import type { ClusterLink } from '@streambus/client/parts';
import type { Clock } from '@streambus/runtime';

/** How often to check whether a missing topic has been created, in milliseconds. */
const missingMs = 5000;

/** Detects partitions and topics that were created after the last rebalance. */
export class TopicGrowth {
  readonly #link: ClusterLink;
  readonly #clock: Clock;
  readonly #topics: readonly string[];
  readonly #maxAgeMs: number;
  readonly #known: number;
  #refreshedMs: number;

  constructor(link: ClusterLink, clock: Clock, topics: readonly string[], maxAgeMs: number) {
    this.#link = link;
    this.#clock = clock;
    this.#topics = topics;
    this.#maxAgeMs = maxAgeMs;
    this.#known = this.#count();
    this.#refreshedMs = clock.monotonicMs();
  }

  /** Refreshes stale metadata in the background. @returns whether the partition count has grown */
  check(): boolean {
    const missing = this.#topics.filter((topic) => this.#link.view.topic(topic) === undefined);
    const ageMs = this.#clock.monotonicMs() - this.#refreshedMs;
    if (ageMs >= (missing.length > 0 ? Math.min(missingMs, this.#maxAgeMs) : this.#maxAgeMs)) {
      this.#refreshedMs = this.#clock.monotonicMs();
      const refreshes = missing.length > 0 ? missing.map((topic) => this.#link.topic(topic)) : [this.#link.refresh()];
      for (const refresh of refreshes) refresh.catch(() => {});
    }
    return this.#count() > this.#known;
  }

  #count(): number {
    return this.#topics.reduce((sum, topic) => sum + (this.#link.view.topic(topic)?.partitions.length ?? 0), 0);
  }
}
