import type { ErrorName } from '@streambus/kafka';
import type { StoredBatches } from '../records/partition-reader.ts';
import type { AbortedTransaction } from '../state/aborted-block.ts';

/** The isolation level of a consumer: `committed` ends at the last stable offset, the default at the high watermark. */
export type Isolation = 'committed';

/** The client that fetches. */
export type FetchReader =
  /** {@link PartitionFetchRequest.currentLeaderEpoch} may be -1. */
  | {
      readonly kind: 'consumer';
      /** Whether the consumer can read from followers, because it sent its rack (KIP-392). */
      readonly readsFromFollowers: boolean;
      readonly isolation?: Isolation;
    }
  | {
      readonly kind: 'follower';
      readonly brokerId: number;
      /** The broker epoch of the process that fetches (KIP-903). */
      readonly brokerEpoch: number;
      /** The start offset of the follower's log. */
      readonly logStartOffset: number;
      /**
       * Whether the follower has all records below the fetch offset durably, so that the leader may count them. If
       * not, it reports them later; see {@link Partition.followerAdvanced}. Default true.
       */
      readonly reportsProgress?: boolean;
    };

/** A fetch of one partition, with the fields of Kafka's Fetch request. */
export interface PartitionFetchRequest {
  readonly reader: FetchReader;
  /** The leader epoch that the reader knows, -1 if it knows none (KIP-320). */
  readonly currentLeaderEpoch: number;
  readonly fetchOffset: number;
  /** The epoch of the reader's last record; -1 if it has none or does not send it (KIP-595, KIP-320). */
  readonly lastFetchedEpoch: number;
  readonly maxBytes: number;
  /** Returns the first batch even if it is larger than `maxBytes`. */
  readonly minOneBatch: boolean;
  /** Whether the records go to a connection that sends files. Default false. */
  readonly toSend?: boolean;
}

/** The names of the Kafka errors that a fetch can return. */
export type FetchErrorName = Extract<
  ErrorName,
  | 'FENCED_LEADER_EPOCH'
  | 'KAFKA_STORAGE_ERROR'
  | 'NOT_LEADER_OR_FOLLOWER'
  | 'OFFSET_NOT_AVAILABLE'
  | 'OFFSET_OUT_OF_RANGE'
  | 'UNKNOWN_LEADER_EPOCH'
>;

/** The offsets in every fetch response; -1 if unknown. */
export interface PartitionEnds {
  readonly highWatermark: number;
  readonly logStartOffset: number;
}

/** The offsets that a consumer receives. */
export interface ReadableEnds extends PartitionEnds {
  /** See {@link Partition.lastStableOffset}. */
  readonly lastStableOffset: number;
}

export type PartitionFetchAnswer = ReadableEnds &
  (
    | {
        readonly kind: 'records';
        readonly chunks: readonly Uint8Array[];
        /** The records in their file, in place of `chunks`. Only with {@link PartitionFetchRequest.toSend}. */
        readonly stored?: StoredBatches;
        readonly sizeBytes: number;
        /**
         * Only for readers of committed records: the aborted transactions that these records may belong to. A
         * transaction is included if it begins before the end of the records and its marker is at or after the fetch
         * offset.
         */
        readonly abortedTransactions?: readonly AbortedTransaction[];
        /** The remote storage has not responded yet. Records exist, and the next fetch will return them. */
        readonly isLate?: boolean;
        /** No records are left to read. The one empty batch moves the consumer past the offsets that have none. */
        readonly isGap?: boolean;
      }
    /** The logs diverge at or before `endOffset`, the end of this log's highest epoch that is at most the reader's. */
    | { readonly kind: 'diverging'; readonly epoch: number; readonly endOffset: number }
    | { readonly kind: 'refused'; readonly error: FetchErrorName; readonly message: string }
  );

/** The fetch of a follower, with the fields of Kafka's Fetch request. */
export interface FollowerFetch {
  readonly currentLeaderEpoch: number;
  /** The follower has all records below this offset durably, so the leader may count them as replicated. */
  readonly fetchOffset: number;
  readonly lastFetchedEpoch: number;
  readonly logStartOffset: number;
}

/** The response of a leader, with the fields of Kafka's Fetch response. */
export interface LeaderAnswer extends PartitionEnds {
  /** 0 without an error; see `errorByCode`. */
  readonly errorCode: number;
  /** -1 if the logs agree. */
  readonly divergingEpoch: { readonly epoch: number; readonly endOffset: number };
  /** Whole record batches. An incomplete one at the end is ignored and fetched again. */
  readonly records: Uint8Array | null;
}

/** The result of applying the leader's response on a follower. */
export type FollowerOutcome =
  /** The records were appended and are durable. */
  | { readonly kind: 'appended'; readonly sizeBytes: number }
  /** The response contained no records, possibly a new high watermark. */
  | { readonly kind: 'unchanged' }
  /** The end of the log was truncated, because it differed from the leader's log. */
  | { readonly kind: 'truncated'; readonly endOffset: number }
  /** The leader has none of the records any more, so the log was restarted. */
  | { readonly kind: 'restarted'; readonly startOffset: number }
  /** The response belongs to an epoch in which this replica no longer follows. */
  | { readonly kind: 'stale' }
  /** Nothing was changed. Fetch again later. */
  | { readonly kind: 'failed'; readonly message: string };

/** Records that a leader sends without a fetch, and its offsets. */
export interface StreamedAnswer extends PartitionEnds {
  /** Whole record batches, in one piece. */
  readonly records: Uint8Array;
}

/** The result of applying a {@link StreamedAnswer} on a follower. */
export type StreamedOutcome =
  /** The records were appended but may not be durable yet. */
  | { readonly kind: 'appended'; readonly endOffset: number }
  | Extract<FollowerOutcome, { readonly kind: 'unchanged' | 'stale' | 'failed' }>;

/** The position that a follower reports while records are streamed to it. */
export interface SafePosition {
  /** The follower has all records below this offset as durably as the sync policy requires. */
  readonly safeEndOffset: number;
  readonly logStartOffset: number;
}
