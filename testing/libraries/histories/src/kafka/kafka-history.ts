/** A record at its place. */
export interface PlacedRecord {
  readonly offset: number;
  /** Which record it is: `PRODUCER:NUMBER`, where a producer counts what it sends, and no other has its name. */
  readonly value: string;
}

/** What a client did or was told. `atNs` is of one clock that all clients share. */
export type KafkaEvent =
  /** What became of a record. `unknown`: it may be there or not. `rejected`: the client was told that it is certainly not there. */
  | ({
      readonly type: 'sent';
      readonly partition: string;
      readonly value: string;
    } /** The offset is undefined where the client concluded from what came later that it is there. */ & (
      | { readonly outcome: 'acknowledged'; readonly offset: number | undefined }
      | { readonly outcome: 'rejected' | 'unknown' }
    ))
  /** A consumer was given partitions: from here on it reads where its group has committed, or from the beginning. */
  | {
      readonly type: 'assigned';
      readonly atNs: number;
      readonly consumer: string;
      readonly group: string;
      readonly partitions: readonly string[];
    }
  | ({
      readonly type: 'read';
      readonly consumer: string;
      readonly group: string;
      readonly partition: string;
    } & PlacedRecord)
  /** A group was told that its next record there is the one at `offset`. */
  | {
      readonly type: 'committed';
      readonly atNs: number;
      readonly group: string;
      readonly partition: string;
      readonly offset: number;
    };

/**
 * What clients saw of partitions that drop nothing, neither by age nor by compaction, and that have no transactions: offsets are dense.
 */
export interface KafkaHistory {
  /** Each partition as it is after the last write, from its beginning. */
  readonly log: ReadonlyMap<string, readonly PlacedRecord[]>;
  /** Those of one client in their order; those of different clients in any. */
  readonly events: Iterable<KafkaEvent>;
  /** Who was to read everything to the end: groups, and consumers alone, which are a group of one. */
  readonly groups: readonly string[];
}
