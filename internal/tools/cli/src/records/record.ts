/** Name and value of a header. A name may occur several times. */
export type RecordHeader = readonly [Buffer, Buffer | null];

/** The fields of a record that a producer sets. */
export interface RecordContent {
  readonly key: Buffer | null;
  /** Whether the key is the content of a JSON string or a CSV cell, rather than text that may itself be JSON. */
  readonly isKeyString?: boolean;
  /** Null: a tombstone, which deletes the key of a compacted topic. */
  readonly value: Buffer | null;
  readonly headers: readonly RecordHeader[];
  /** Unix time in milliseconds; undefined: when it is sent. */
  readonly timestamp?: bigint;
  /** Undefined: chosen by the key, or round-robin. */
  readonly partition?: number;
  /** Where an exported record was read. */
  readonly origin?: RecordOrigin;
  /** What the schema ids of an exported record meant in its cluster. */
  readonly schemaDigests?: SchemaDigests;
}

export interface SchemaDigests {
  readonly key?: string | undefined;
  readonly value?: string | undefined;
}

export interface RecordOrigin {
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  readonly offset: number | bigint | undefined;
}

/** Bytes of a record besides its key, value and headers. */
const recordOverheadBytes = 32;

/** Estimates the encoded size of a record. */
export function bytesOf({ key, value, headers }: RecordContent): number {
  const ofHeaders = headers.reduce((sum, [name, of]) => sum + name.length + (of?.length ?? 0), 0);
  return recordOverheadBytes + (key?.length ?? 0) + (value?.length ?? 0) + ofHeaders;
}

/** A record that was read. */
export interface ConsumedRecord extends RecordContent {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly timestamp: bigint;
  /** Whether the broker set the timestamp. Undefined if the client library does not report it. */
  readonly isAppendTime?: boolean;
}

export interface RecordSource {
  /** The next records, in order within each partition; undefined when there are no more. */
  next(): Promise<readonly ConsumedRecord[] | undefined>;
  /** Reports that these records were written, so that a group can commit their offsets. */
  done(records: readonly ConsumedRecord[]): Promise<void>;
  close(): Promise<void>;
}
