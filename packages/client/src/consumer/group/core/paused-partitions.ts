import type { TopicPartition } from '../../../records/topic-partition.ts';

/** One partition, or all partitions of a topic. */
export interface PartitionSelector {
  /** A name, or the result of `topic()`. */
  readonly topic: string | { readonly name: string };
  readonly partition?: number | undefined;
}

export type NamedSelector = PartitionSelector & { readonly topic: string };

/** What the application has paused, whether or not it is assigned. The latest call that covers a partition decides. */
export class PausedPartitions {
  #areAllPaused = false;
  /** Exceptions by topic and partition; `undefined` stands for the whole topic. */
  readonly #topics = new Map<string, Map<number | undefined, boolean>>();

  has({ topic, partition }: TopicPartition): boolean {
    const exceptions = this.#topics.get(topic);
    return exceptions?.get(partition) ?? exceptions?.get(undefined) ?? this.#areAllPaused;
  }

  /** @param selectors - undefined for everything */
  set(selectors: readonly NamedSelector[] | undefined, isPaused: boolean): void {
    if (selectors === undefined) {
      this.#areAllPaused = isPaused;
      this.#topics.clear();
    }
    for (const { topic, partition } of selectors ?? []) {
      const exceptions = partition === undefined ? undefined : this.#topics.get(topic);
      this.#topics.set(topic, (exceptions ?? new Map()).set(partition, isPaused));
    }
  }
}
