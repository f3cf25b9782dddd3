import type { ConfigChange, ConfigValues, MetadataStore } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { lowestRetentionMs, retentionChanges } from '../topics/tombstone-retention.ts';
import {
  type Gap,
  type Note,
  noteChanges,
  notesOf,
  transactionChanges,
  transactionKey,
  transactionsOf,
} from '../topics/topic-marks.ts';
import { writeNotes } from './note-writes.ts';

/** The outcome of a transaction in the source cluster. */
export type Outcome = 'committed' | 'aborted' | 'unknown';

/** The metadata as {@link PartitionNotes} uses it. */
export type NotesStore = Pick<MetadataStore, 'state' | 'configureTopic'>;

type RangeKind = 'gap' | 'restore' | 'compaction';

/**
 * Facts about a copied partition that have no place in its log, because every offset belongs to the source cluster.
 * They are in settings of the topic, so they survive restarts and leader changes.
 *
 * A mirror copies only records below the source's last stable offset, so every transaction that is open in the copy is
 * decided. Invariants:
 *
 * 1. An epoch is noted before its leader appends the first batch of any transaction.
 * 2. An offset is noted before it appends the first batch of an aborted one.
 * 3. A note is removed only when its transactions have replicated markers.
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
    const notes = transactionsOf(this.#configs);
    if (epoch < uncleanEpoch || !notes.has(transactionKey({ partition, epoch }))) return 'unknown';
    return notes.has(transactionKey({ partition, epoch, offset: firstOffset })) ? 'aborted' : 'committed';
  }

  /** The keys of the notes that must be stored before this leader appends the first batch of a transaction. */
  missingFor(firstOffset: number, isAborted: boolean): readonly string[] {
    const { partition, leaderEpoch: epoch } = this.#partition;
    const notes = transactionsOf(this.#configs);
    const offsets = isAborted ? [undefined, firstOffset] : [undefined];
    return offsets.map((offset) => transactionKey({ partition, epoch, offset })).filter((key) => !notes.has(key));
  }

  /** Stores results of {@link missingFor}, and removes notes that are no longer needed. @throws MetadataError */
  addTransactions(keys: readonly string[]): Promise<void> {
    const { partition: own, lastStableOffset, logEndOffset, leaderEpoch } = this.#partition;
    const oldestEpoch = lastStableOffset < logEndOffset ? this.#partition.epochOf(lastStableOffset) : leaderEpoch;
    const obsolete = [...transactionsOf(this.#configs).values()].filter(
      ({ partition, epoch, offset = lastStableOffset }) =>
        partition === own && (epoch < oldestEpoch || offset < lastStableOffset),
    );
    return this.#change(transactionChanges(obsolete.map(transactionKey), keys));
  }

  /** The range of a {@link Note}, until the copy begins after it. */
  range(kind: RangeKind): Gap | undefined {
    return this.#own(kind).findLast(({ toOffset }) => toOffset > this.#partition.earliestOffset);
  }

  /** Extends a {@link range}. @throws MetadataError */
  addRange(kind: RangeKind, { fromOffset, toOffset }: Gap): Promise<void> {
    const { partition } = this.#partition;
    const note = { kind, partition, fromOffset: this.range(kind)?.fromOffset ?? fromOffset, toOffset };
    return this.#change(noteChanges(this.#own(kind), [note]));
  }

  /** Whether a leader has noted a gap, even an empty one. That tells an empty copy from a new one. */
  get hasGapNote(): boolean {
    return this.#own('gap').length > 0;
  }

  /** Whether a leader has found that the source partition lost copied records. It may not show that again later. */
  get isDiverged(): boolean {
    return notesOf(this.#configs, 'diverged', this.#partition.partition).length > 0;
  }

  /** Sets {@link isDiverged}. @throws MetadataError */
  setDiverged(isDiverged: boolean): Promise<void> {
    const note: Note = { kind: 'diverged', partition: this.#partition.partition };
    return this.#change(noteChanges([note], isDiverged ? [note] : []));
  }

  /** When the copy was still empty; 0 if that is unknown. */
  get createdMs(): number {
    return notesOf(this.#configs, 'created')[0]?.ms ?? 0;
  }

  /** The lowest `delete.retention.ms` that was seen in the source cluster; Infinity if there is none. */
  get lowestRetentionMs(): number {
    return lowestRetentionMs(this.#configs);
  }

  /** Lowers {@link lowestRetentionMs}. @throws MetadataError */
  lowerRetention(retentionMs: number): Promise<void> {
    return this.#change(retentionChanges(this.#configs, retentionMs));
  }

  #change(changes: readonly ConfigChange[]): Promise<void> {
    return writeNotes(this.#store, this.#partition.topic, changes);
  }

  #own(kind: RangeKind): readonly Note<RangeKind>[] {
    return notesOf(this.#configs, kind, this.#partition.partition);
  }

  get #configs(): ConfigValues {
    return this.#store.state.topics.get(this.#partition.topic)?.configs ?? new Map();
  }
}
