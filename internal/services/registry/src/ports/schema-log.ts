/**
 * A record of the topic `_schemas`. Without a value it is a tombstone, which deletes earlier ones with the same key.
 */
export interface SchemaRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** A record that has been written. */
export interface StoredSchemaRecord extends SchemaRecord {
  readonly offset: number;
  readonly timestampMs: number;
}

/** Some records, in the order of their offsets. There may be none, if compaction removed them all. */
export interface SchemaChunk {
  readonly records: readonly StoredSchemaRecord[];
  /**
   * The offset at which the next chunk begins. Compaction leaves gaps, so it cannot be derived from the last record.
   */
  readonly nextOffset: number;
}

/**
 * The one partition of `_schemas`, as the registry uses it. The broker implements it; {@link createMemorySchemaLog} is
 * for tests.
 *
 * 1. Only replicated records are read: those below the high watermark.
 * 2. `append` compares and appends in one step. The registry computes ids from the records that it has read, so
 *    successive leaders never assign the same id.
 */
export interface SchemaLog {
  /** Whether this broker leads the partition at the moment. Requests that write are forwarded if it does not. */
  readonly isLeader: boolean;
  /** Whether the partition may have a leader that this broker does not know, with records beyond `endOffset`. */
  readonly isUnconfirmed?: boolean;
  /**
   * Reads all records from the first one, and then each new one.
   *
   * The iteration ends when earlier records are no longer valid, for example because the topic was deleted. The
   * registry then forgets everything and calls `read` again. It also does so after an error, with a backoff.
   *
   * @param signal - ends the iteration; it may throw the signal's reason
   */
  read(signal: AbortSignal): AsyncIterable<SchemaChunk>;
  /**
   * The offset after the last replicated record; 0 if the topic does not exist. A follower asks the leader, so that a
   * client can read its own registration from any broker at once. A new leader responds only once its high watermark
   * has reached the log end offset that it had at the election.
   *
   * @throws any error if the leader is unreachable; the registry then serves its local state
   */
  endOffset(): Promise<number>;
  /**
   * Appends records as one batch, with `nextOffset` as the offset of the first one. Creates the topic if it does not
   * exist.
   *
   * @param nextOffset - the `nextOffset` of the last chunk that was read
   * @returns once the batch is replicated
   * @throws SchemaLogError
   */
  append(records: readonly SchemaRecord[], nextOffset: number): Promise<void>;
  /**
   * On the leader, whether records may carry ids that this log lacks, so that a range of ids must be skipped first.
   *
   * @param skippedAtOffset - the offset of the latest record that skips ids; -1 if there is none
   */
  mayLackIds?(skippedAtOffset: number): boolean;
}

/** The largest record that the registry writes. `max.message.bytes` of the topic has to allow it. */
export const maxSchemaRecordBytes: number = 4_194_304;

/** The maximum size of a request body. */
export const maxRegistryRequestBytes: number = 8_388_608;
