import { protocolError } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import type { ConsumerRunConfig } from '../types/consumer.ts';
import type { AssignedPartition } from './assigned-partition.ts';
import { type GroupOffsets, type TopicCommits, uncommittedOffsets } from './group-offsets.ts';

/** Decides when to commit, and tracks the committed offsets. */
export class Committer {
  readonly #clock: Clock;
  readonly #config: ConsumerRunConfig;
  readonly #offsets: GroupOffsets;
  readonly #onCommit: (topics: TopicCommits) => void;
  #lastMs: number;

  constructor(
    clock: Clock,
    config: ConsumerRunConfig,
    offsets: GroupOffsets,
    onCommit: (topics: TopicCommits) => void,
  ) {
    this.#clock = clock;
    this.#config = config;
    this.#offsets = offsets;
    this.#onCommit = onCommit;
    this.#lastMs = clock.monotonicMs();
  }

  /** Whether `autoCommitInterval` or `autoCommitThreshold` calls for a commit in the middle of a batch. */
  isDue(partitions: Iterable<AssignedPartition>): boolean {
    const { autoCommitInterval, autoCommitThreshold } = this.#config;
    if (typeof autoCommitInterval === 'number' && this.#clock.monotonicMs() - this.#lastMs >= autoCommitInterval)
      return true;
    if (typeof autoCommitThreshold !== 'number') return false;
    const processed = [...partitions].reduce(
      (sum, { position, committed = 0 }) => sum + Math.max(0, (position ?? 0) - committed),
      0,
    );
    return processed >= autoCommitThreshold;
  }

  /** @param requested - default: the offsets that are processed but not committed @throws ClientError */
  async commit(partitions: readonly AssignedPartition[], requested?: TopicCommits): Promise<void> {
    const topics = requested ?? uncommittedOffsets(partitions);
    if (topics.length > 0) {
      const positions = new Map(partitions.map((one) => [one, one.position]));
      const deleted = await this.#offsets.commit(partitions, topics);
      if (requested !== undefined && deleted.size > 0) {
        const what = `cannot commit offsets of ${[...deleted].join(', ')}, which was deleted after it was read`;
        throw protocolError(what, errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      }
      // Offsets of a deleted topic are noted too, so that they are not tried again.
      for (const own of this.note(partitions, topics))
        own.manuallyCommittedAt = requested === undefined ? undefined : positions.get(own);
      const committed = topics.filter(({ topic }) => !deleted.has(topic));
      if (committed.length > 0) this.#onCommit(committed);
    }
    this.#lastMs = this.#clock.monotonicMs();
  }

  /** @returns the assigned partitions among the committed ones */
  note(partitions: readonly AssignedPartition[], topics: TopicCommits): readonly AssignedPartition[] {
    const noted: AssignedPartition[] = [];
    for (const { topic, partitions: commits } of topics) {
      for (const { partition, offset } of commits) {
        const own = partitions.find((one) => one.topic === topic && one.partition === Number(partition));
        if (own === undefined) continue;
        own.committed = Number(offset);
        noted.push(own);
      }
    }
    return noted;
  }
}
