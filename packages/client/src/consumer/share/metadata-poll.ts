import type { Timer } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';

const intervalMs = 500;

/**
 * Keeps the metadata of a client fresh while its workers watch their partitions, with one timer for all of them. A leader
 * that has lost its power or its controller does not end a watch when it is replaced.
 */
export class MetadataPoll {
  static readonly #byClient = new WeakMap<ClusterLink, MetadataPoll>();
  readonly #cluster: ClusterLink;
  /** A worker subscribes once for each of its sessions. */
  readonly #subscriptions = new Set<{ readonly listener: () => void }>();
  #timer: Timer | undefined;
  #version = 0;

  private constructor(cluster: ClusterLink) {
    this.#cluster = cluster;
  }

  static of(cluster: ClusterLink): MetadataPoll {
    const poll = MetadataPoll.#byClient.get(cluster) ?? new MetadataPoll(cluster);
    MetadataPoll.#byClient.set(cluster, poll);
    return poll;
  }

  /** @param listener - called when the metadata may have changed @returns a function that unsubscribes */
  subscribe(listener: () => void): () => void {
    const subscription = { listener };
    this.#subscriptions.add(subscription);
    this.#timer ??= this.#schedule();
    return () => {
      this.#subscriptions.delete(subscription);
      if (this.#subscriptions.size > 0) return;
      this.#timer?.cancel();
      this.#timer = undefined;
    };
  }

  #schedule(): Timer {
    return this.#cluster.ports.clock.setTimer(intervalMs, () => {
      this.#timer = this.#schedule();
      this.#cluster.keepFresh();
      const { version } = this.#cluster.view;
      if (version === this.#version) return;
      this.#version = version;
      for (const { listener } of [...this.#subscriptions]) listener();
    });
  }
}
