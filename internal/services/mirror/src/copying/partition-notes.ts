import type { ConfigChange, ConfigValues, MetadataStore } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { lowestRetentionMs, retentionChanges } from '../topics/tombstone-retention.ts';
import { topicMarks } from '../topics/topic-marks.ts';

/** Offsets from `fromOffset` up to, but not including, `toOffset`. */
export interface Gap {
  readonly fromOffset: number;
  readonly toOffset: number;
}

/** The outcome of a transaction in the source cluster. */
export type Outcome = 'committed' | 'aborted' | 'unknown';

/** The metadata as {@link PartitionNotes} uses it. */
export type NotesStore = Pick<MetadataStore, 'state' | 'configureTopic'>;

const isOfRestore = (gapMember: string): boolean => gapMember.endsWith(':restore');
const isOfCompaction = (gapMember: string): boolean => gapMember.endsWith(':compaction');

/** All partitions of a topic read the same setting for each response. */
const parsed = new WeakMap<ConfigValues, ReadonlySet<string>>();

/**
 * Facts about a copied partition that have no place in its log, because every offset belongs to the source cluster.
 * They are list members in settings of the topic, so they survive restarts and leader changes, and leaders append and
 * subtract them without conflicts.
 *
 * A mirror copies only records below the source's last stable offset, so every transaction that is open in the copy is
 * decided. Invariants:
 *
 * 1. `PARTITION:EPOCH` is stored before the leader of that epoch appends the first batch of any transaction.
 * 2. `PARTITION:EPOCH:OFFSET` is stored before it appends the first batch of an aborted one.
 * 3. A member is removed only when its transactions have replicated markers.
 */
export class PartitionNotes {
  readonly #store: NotesStore;
  readonly #partition: Partition;

  constructor(store: NotesStore, partition: Partition) {
    this.#store = store;
    this.#partition = partition;
  }

  /** The outcome of an open transaction. It is unknown if a version without these notes has copied it. */
  outcomeOf(firstOffset: number): Outcome {
    const { topic, partition } = this.#partition;
    const epoch = this.#partition.epochOf(firstOffset);
    // An unclean election can lose a replicated marker, whose note is gone by then.
    const uncleanEpoch = this.#store.state.topics.get(topic)?.partitions[partition]?.uncleanEpoch ?? -1;
    if (epoch < uncleanEpoch || !this.#transactions.has(`${partition}:${epoch}`)) return 'unknown';
    return this.#transactions.has(`${partition}:${epoch}:${firstOffset}`) ? 'aborted' : 'committed';
  }

  /** The notes that must be stored before this leader appends the first batch of a transaction. */
  missingFor(firstOffset: number, isAborted: boolean): readonly string[] {
    const { partition, leaderEpoch } = this.#partition;
    const epoch = `${partition}:${leaderEpoch}`;
    const needed = isAborted ? [epoch, `${epoch}:${firstOffset}`] : [epoch];
    return needed.filter((member) => !this.#transactions.has(member));
  }

  /** Stores results of {@link missingFor}, and removes notes that are no longer needed. @throws MetadataError */
  addTransactions(members: readonly string[]): Promise<void> {
    const { lastStableOffset, logEndOffset, leaderEpoch } = this.#partition;
    const oldestEpoch = lastStableOffset < logEndOffset ? this.#partition.epochOf(lastStableOffset) : leaderEpoch;
    const obsolete = this.#own(this.#transactions).filter((member) => {
      const [, epoch = 0, offset = Number.POSITIVE_INFINITY] = member.split(':').map(Number);
      return epoch < oldestEpoch || offset < lastStableOffset;
    });
    return this.#replace(topicMarks.transactions, obsolete, members);
  }

  /** The range with offsets that the source cluster deleted before they were copied, until the copy begins after it. */
  get gap(): Gap | undefined {
    return this.#lastRetained(this.#gapMembers);
  }

  /** Whether a leader has noted a gap, even an empty one. That tells an empty copy from a new one. */
  get hasGapNote(): boolean {
    return this.#gapMembers.length > 0;
  }

  /** The range in which a restore of this cluster lost copied records, until the copy begins after it. */
  get restoreLoss(): Gap | undefined {
    return this.#lastRetained(this.#allGapMembers.filter(isOfRestore));
  }

  /** The range in which compaction in the source cluster may have removed tombstones before they were copied. */
  get tombstoneLoss(): Gap | undefined {
    return this.#lastRetained(this.#allGapMembers.filter(isOfCompaction));
  }

  /** Extends {@link tombstoneLoss}. @throws MetadataError */
  addTombstoneLoss({ fromOffset, toOffset }: Gap): Promise<void> {
    const member = `${this.#partition.partition}:${this.tombstoneLoss?.fromOffset ?? fromOffset}:${toOffset}:compaction`;
    return this.#replace(topicMarks.gaps, this.#allGapMembers.filter(isOfCompaction), [member]);
  }

  /** Whether a leader has found that the source partition lost copied records. It may not show that again later. */
  get isDiverged(): boolean {
    return this.#configs.get(topicMarks.gaps)?.split(',').includes(this.#divergedMember) ?? false;
  }

  /** Sets {@link isDiverged}. @throws MetadataError */
  setDiverged(isDiverged: boolean): Promise<void> {
    return this.#replace(topicMarks.gaps, [this.#divergedMember], isDiverged ? [this.#divergedMember] : []);
  }

  /** Earlier versions would take a member that begins with the partition for a gap. */
  get #divergedMember(): string {
    return `diverged:${this.#partition.partition}`;
  }

  /** The time of the topic's `createdNote`; 0 if it has none. */
  get createdMs(): number {
    return Number(/(?:^|,)created:(\d+)/.exec(this.#configs.get(topicMarks.gaps) ?? '')?.[1] ?? 0);
  }

  /** The lowest `delete.retention.ms` that was seen in the source cluster; Infinity if there is none. */
  get lowestRetentionMs(): number {
    return lowestRetentionMs(this.#configs);
  }

  /** Lowers {@link lowestRetentionMs}. @throws MetadataError */
  async lowerRetention(retentionMs: number): Promise<void> {
    const changes = retentionChanges(this.#configs, retentionMs);
    await this.#store.configureTopic({ name: this.#partition.topic, changes });
  }

  #lastRetained(members: readonly string[]): Gap | undefined {
    const gaps = members.map((member) => {
      const [, fromOffset = 0, toOffset = 0] = member.split(':').map(Number);
      return { fromOffset, toOffset };
    });
    return gaps.findLast(({ toOffset }) => toOffset > this.#partition.earliestOffset);
  }

  /** Extends {@link gap}. @throws MetadataError */
  addGap({ fromOffset, toOffset }: Gap): Promise<void> {
    const member = `${this.#partition.partition}:${this.gap?.fromOffset ?? fromOffset}:${toOffset}`;
    return this.#replace(topicMarks.gaps, this.#gapMembers, [member]);
  }

  async #replace(key: string, removed: readonly string[], added: readonly string[]): Promise<void> {
    const subtract: ConfigChange = { operation: 'subtract', key, value: removed.join(',') };
    // The metadata rejects an empty member.
    const changes =
      added.length === 0 ? [subtract] : [subtract, { operation: 'append', key, value: added.join(',') } as const];
    await this.#store.configureTopic({ name: this.#partition.topic, changes });
  }

  #own(members: Iterable<string>): readonly string[] {
    const prefix = `${this.#partition.partition}:`;
    return [...members].filter((member) => member.startsWith(prefix));
  }

  get #configs(): ConfigValues {
    return this.#store.state.topics.get(this.#partition.topic)?.configs ?? new Map();
  }

  get #gapMembers(): readonly string[] {
    return this.#allGapMembers.filter((member) => !isOfRestore(member) && !isOfCompaction(member));
  }

  get #allGapMembers(): readonly string[] {
    return this.#own(this.#configs.get(topicMarks.gaps)?.split(',') ?? []);
  }

  get #transactions(): ReadonlySet<string> {
    const configs = this.#configs;
    const members = parsed.get(configs) ?? new Set(configs.get(topicMarks.transactions)?.split(','));
    parsed.set(configs, members);
    return members;
  }
}
