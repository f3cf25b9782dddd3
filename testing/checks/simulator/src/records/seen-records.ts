import {
  batchIsControl,
  batchIsTransactional,
  batchLastOffset,
  batchPartitionLeaderEpoch,
  batchProducerId,
  decodeRecords,
  decodeTransactionMarker,
  nextBatch,
} from '@streambus/kafka';

/** A record as a client or a replica has it. */
export interface SeenRecord {
  readonly offset: number;
  /** Empty where it has none. */
  readonly key: string;
  /** Of a transaction marker its text, such as `<commit 17/3>`. */
  readonly value: string;
  readonly timestampMs?: number;
  /** Of a delayed record, or of a schedule's run. */
  readonly dueMs?: number;
  /** The epoch of the leader that took it. */
  readonly leaderEpoch: number;
  /** The producer of a transactional record or of a marker; undefined for all others. */
  readonly transactionalProducer: number | undefined;
  /** Undefined unless it is a transaction marker. */
  readonly marker: 'commit' | 'abort' | undefined;
}

/** An aborted transaction as a Fetch response lists it. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** The records of whole batches, as they were stored. */
export function* recordsIn(bytes: Uint8Array): Generator<SeenRecord> {
  for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
    const leaderEpoch = batchPartitionLeaderEpoch(bytes, at);
    const transactionalProducer = batchIsTransactional(bytes, at) ? batchProducerId(bytes, at) : undefined;
    const isControl = batchIsControl(bytes, at);
    const decision = isControl ? decodeTransactionMarker(bytes.subarray(at, nextBatch(bytes, at))) : undefined;
    // Delayed records on their way to the topic that keeps them: consumers skip them.
    if (isControl && decision === undefined) continue;
    const marker = decision && (decision.committed ? 'commit' : 'abort');
    const text = decision && `<${marker} ${decision.producerId}/${decision.producerEpoch}>`;
    for (const { offset, key, value, timestamp, headers } of decodeRecords(bytes, at)) {
      const due = headers.find((header) => header.key === 'streambus.deliver-at');
      yield {
        offset,
        key: text === undefined ? textOf(key) : '',
        value: text ?? textOf(value),
        timestampMs: timestamp,
        ...(due && { dueMs: Number(textOf(due.value)) }),
        leaderEpoch,
        transactionalProducer,
        marker,
      };
    }
  }
}

/** Where to go on after whole batches: the last records of one may be gone. @param fromOffset - where there are none */
export function endOffsetOf(bytes: Uint8Array, fromOffset: number): number {
  let endOffset = fromOffset;
  for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) endOffset = batchLastOffset(bytes, at) + 1;
  return endOffset;
}

/** The offsets that a `read_committed` consumer skips, by the aborted transactions that the response lists. */
export function hiddenOffsets(
  records: readonly SeenRecord[],
  abortedTransactions: readonly AbortedTransaction[],
): ReadonlySet<number> {
  const hidden = new Set<number>();
  const waiting = [...abortedTransactions].sort((one, other) => one.firstOffset - other.firstOffset);
  const aborted = new Set<number>();
  for (const { offset, transactionalProducer, marker } of records) {
    while (waiting[0] !== undefined && waiting[0].firstOffset <= offset) {
      aborted.add(waiting[0].producerId);
      waiting.shift();
    }
    if (transactionalProducer === undefined) continue;
    if (marker === undefined && aborted.has(transactionalProducer)) hidden.add(offset);
    if (marker === 'abort') aborted.delete(transactionalProducer);
  }
  return hidden;
}

/**
 * The name of the transaction that a record belongs to. Undefined for markers, for records outside of transactions, and for what brokers store themselves,
 * such as committed offsets.
 */
export function transactionOf({ transactionalProducer, marker, value }: SeenRecord): string | undefined {
  if (transactionalProducer === undefined || marker !== undefined) return undefined;
  return transactionNamed(value) || undefined;
}

/** The same by the value that the record has; empty for records outside of transactions. */
export function transactionNamed(value: string): string {
  return value.slice(0, Math.max(0, value.indexOf('/')));
}

/** What the markers of a whole replica say about its transactional records. */
export interface MarkedRecords {
  readonly committed: readonly SeenRecord[];
  readonly aborted: readonly SeenRecord[];
  /** No marker follows them. */
  readonly open: readonly SeenRecord[];
}

/** Tells the transactional records of a replica apart, by its markers alone. */
export function markedRecords(records: Iterable<SeenRecord>): MarkedRecords {
  const marked = { committed: [] as SeenRecord[], aborted: [] as SeenRecord[] };
  const open = new Map<number, SeenRecord[]>();
  for (const record of records) {
    const { transactionalProducer: producer, marker } = record;
    if (producer === undefined) continue;
    const ofProducer = open.get(producer) ?? [];
    if (marker === undefined) {
      ofProducer.push(record);
      open.set(producer, ofProducer);
    } else {
      marked[marker === 'commit' ? 'committed' : 'aborted'].push(...ofProducer);
      open.delete(producer);
    }
  }
  return { ...marked, open: [...open.values()].flat() };
}

export function textOf(bytes: Uint8Array | null): string {
  return Buffer.from(bytes ?? []).toString('latin1');
}
