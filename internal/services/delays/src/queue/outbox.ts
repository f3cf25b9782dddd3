import { decodeRecords, type ErrorName, encodeRecordBatch, jobHeaders, type RecordInput } from '@streambus/kafka';
import {
  Backoff,
  type Clock,
  type Deferred,
  delay,
  type Logger,
  type Random,
  reportIfProgrammingError,
} from '@streambus/runtime';
import { deliveryHeaders } from '../headers/deduplication.ts';
import {
  deliveryRecord,
  type StoredDelivery,
  type TargetPartition,
  type WaitingRecord,
  waitingRecord,
} from '../records/stored-records.ts';
import { withinBytes } from '../records/within-bytes.ts';
import { type QueueLog, RefusedAppend } from './queue-log.ts';

/** The maximum records and bytes of one delivery. A single record may exceed the byte limit. */
const maxRecords = 1000;
const maxBytes = 512 * 1024;

/** Schedules wait while more records than this are due and not delivered. */
const maxBacklog = 10 * maxRecords;

const retryWait = { minMs: 20, maxMs: 1000 };

/** The retry delay for a record that its partition refuses. */
const refusedWaitMs = 60_000;

/** Errors caused by particular records, so that other records may be accepted. */
const refusalsOfRecords: readonly ErrorName[] = [
  'MESSAGE_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'CORRUPT_MESSAGE',
];

/** Errors which mean that the partition has lost this producer's last batches and accepts only a new producer id. */
const refusalsOfProducer: readonly ErrorName[] = [
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'INVALID_PRODUCER_EPOCH',
  'UNKNOWN_PRODUCER_ID',
];

const maxSequence = 0x7fff_ffff;

export interface OutboxDependencies {
  readonly log: Pick<QueueLog, 'append' | 'read'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  allocateProducerId(): Promise<number>;
  /** Appends a batch to a partition. `UNKNOWN_TOPIC_ID` if the topic was deleted. */
  deliver(target: TargetPartition, batch: Uint8Array, signal: AbortSignal): Promise<ErrorName>;
  onDelivered(records: number): void;
  /** Whether a topic gets no records from this instance of the queue. They stay in the log. */
  isHeld(topicId: string): boolean;
  /** Aborted when another broker may deliver the records. */
  readonly signal: AbortSignal;
}

interface LoggedWaiting {
  readonly loggedAt: number;
  readonly record: WaitingRecord;
}

/**
 * Appends records to one partition exactly once. A batch and its sequence numbers are stored before it is sent, so the
 * next leader resends the same batch and the partition deduplicates it.
 *
 * Example. The records at offsets 40 and 41 of the queue's log are due. No write covers both that log and the target
 * partition, so a delivery takes three steps:
 *
 * ```text
 * step       written to   content                                  after a crash, the next leader
 * (before)                                                         finds both waiting, and starts at step 1
 * 1 prepare  the queue    producer 7, sequence 0, offsets 40, 41   sends that batch, and it is appended
 * 2 send     the target   the batch of producer 7, sequences 0-1   sends that batch, and it is a duplicate
 * 3 finish   the queue    tombstones of both and of the delivery   has nothing to do
 * ```
 *
 * The next leader cannot tell a crash after step 1 from one after step 2, and need not: the target's producer state
 * decides. Without step 1, it might group the records differently or use another producer id, and they would arrive
 * twice. If more records are due, step 3 shares its append with step 1 of the next delivery.
 */
export class Outbox {
  readonly target: TargetPartition;
  readonly #dependencies: OutboxDependencies;
  /** The records to deliver, from `#next` on. */
  #offsets: number[] = [];
  #next = 0;
  /** The delivery that is stored and not complete. */
  #stored: StoredDelivery | undefined;
  /** Records that are delivered and still in the log. */
  #delivered: readonly LoggedWaiting[] = [];
  /** Whether the log still has a delivery record for a completed or abandoned delivery. */
  #isNamed: boolean;
  #producerId = -1;
  #nextSequence = 0;
  #batchRecords = maxRecords;
  #isFull = false;
  #running: Promise<void> | undefined;
  /** The records that are to be delivered early and are in no stored delivery yet, by offset. */
  readonly #early = new Map<number, Deferred<void>>();

  /** @param stored - a delivery of an earlier leader that may not be complete */
  constructor(target: TargetPartition, dependencies: OutboxDependencies, stored?: StoredDelivery) {
    this.target = target;
    this.#dependencies = dependencies;
    this.#stored = stored;
    this.#isNamed = stored !== undefined;
  }

  /** Delivers records that are due. */
  add(offsets: readonly number[]): void {
    for (const offset of offsets) this.#offsets.push(offset);
    this.start();
  }

  /**
   * Delivers a record before it is due. Resolves when its delivery is stored; until then, the next leader would wait for
   * its due time. @throws RefusedAppend
   */
  addEarly(offset: number): Promise<void> {
    const stored = Promise.withResolvers<void>();
    this.#early.set(offset, stored);
    this.add([offset]);
    return stored.promise;
  }

  /** The result of an {@link addEarly} that is still pending. */
  pendingEarly(offset: number): Promise<void> | undefined {
    return this.#early.get(offset)?.promise;
  }

  start(): void {
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined;
      if (this.#dependencies.signal.aborted) {
        for (const stored of this.#early.values())
          stored.reject(new RefusedAppend('NOT_LEADER_OR_FOLLOWER', 'the leader has changed'));
      } else if (this.#hasNext) this.start();
    });
  }

  get isIdle(): boolean {
    return this.#running === undefined;
  }

  /** Whether the partition is a job queue that had no room at the last attempt. */
  get isFull(): boolean {
    return this.#isFull && this.#stored !== undefined;
  }

  /** Whether further records would only add to a backlog. */
  get isBackedUp(): boolean {
    return this.isFull || this.#offsets.length - this.#next > maxBacklog;
  }

  /** Resolves when nothing is being delivered. */
  async idle(): Promise<void> {
    await this.#running;
  }

  async #run(): Promise<void> {
    const { clock, random, logger, signal } = this.#dependencies;
    const backoff = new Backoff(retryWait, random);
    while (!signal.aborted) {
      try {
        if (this.#dependencies.isHeld(this.target.topicId)) this.#abandon();
        if (this.#stored !== undefined) await this.#send(this.#stored, backoff);
        else if (this.#hasNext) await this.#prepare();
        else {
          await this.#finish();
          return;
        }
        backoff.reset();
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        if (signal.aborted) return;
        logger.warn({ err: thrown, ...this.target }, 'delayed records are late: retrying');
        await delay(clock, backoff.next(), signal).catch(() => {});
      }
    }
  }

  #abandon(): void {
    this.#stored = undefined;
    this.#offsets = [];
    this.#next = 0;
    for (const early of this.#early.values())
      early.reject(new RefusedAppend('POLICY_VIOLATION', 'the topic is read-only'));
    this.#early.clear();
  }

  /** Stores the next delivery. */
  async #prepare(): Promise<void> {
    const { log, allocateProducerId } = this.#dependencies;
    const chosen = this.#offsets.slice(this.#next, this.#next + this.#batchRecords);
    const records = await this.#read(chosen);
    const taken = withinBytes(records, maxBytes, ({ record }) => record.batch.length);
    const isCut = taken.length < records.length;
    const last = isCut ? chosen.indexOf(taken.at(-1)?.loggedAt ?? -1) + 1 : chosen.length;
    if (taken.length > 0) {
      if (this.#producerId < 0 || this.#nextSequence + taken.length > maxSequence) {
        this.#producerId = await allocateProducerId();
        this.#nextSequence = 0;
      }
      const stored = {
        producerId: this.#producerId,
        producerEpoch: 0,
        firstSequence: this.#nextSequence,
        offsets: taken.map(({ loggedAt }) => loggedAt),
      };
      await log.append([...this.#tombstones(), deliveryRecord(this.target, stored)]);
      this.#nextSequence += taken.length;
      this.#stored = stored;
      this.#isNamed = true;
      this.#delivered = [];
    }
    for (const offset of chosen.slice(0, last)) {
      this.#early.get(offset)?.resolve();
      this.#early.delete(offset);
    }
    this.#next += last;
    // The array is not compacted every time, because that copies all offsets.
    if (2 * this.#next >= this.#offsets.length) this.#beginWith([]);
  }

  /** Inserts records at the front of the pending ones. */
  #beginWith(offsets: readonly number[]): void {
    this.#offsets = [...offsets, ...this.#offsets.slice(this.#next)];
    this.#next = 0;
  }

  get #hasNext(): boolean {
    return this.#next < this.#offsets.length;
  }

  async #send({ offsets, ...producer }: StoredDelivery, backoff: Backoff): Promise<void> {
    const { clock, deliver, signal, onDelivered } = this.#dependencies;
    const records = await this.#read(offsets);
    if (records.length === 0) {
      // The records were removed together with their topic.
      this.#stored = undefined;
      return;
    }
    const batch = encodeRecordBatch(
      records.map(({ record }) => deliveredRecord(record)),
      {
        timestamp: clock.wallTimeMs(),
        producerId: producer.producerId,
        producerEpoch: producer.producerEpoch,
        baseSequence: producer.firstSequence,
      },
    );
    while (!this.#dependencies.isHeld(this.target.topicId)) {
      // The batch is copied, because the leader writes offsets into its bytes.
      const error = await deliver(this.target, new Uint8Array(batch), signal);
      signal.throwIfAborted();
      this.#isFull = error === 'POLICY_VIOLATION';
      if (error === 'NONE' || error === 'UNKNOWN_TOPIC_ID') {
        if (error === 'NONE') onDelivered(records.length);
        this.#batchRecords = Math.min(maxRecords, this.#batchRecords * 2);
        this.#delivered = records;
        this.#stored = undefined;
        return;
      }
      if (refusalsOfRecords.includes(error)) {
        this.#handleRefusal(records, error);
        return;
      }
      if (refusalsOfProducer.includes(error)) {
        this.#producerId = -1;
        this.#sendAgain(offsets);
        return;
      }
      await delay(clock, backoff.next(), signal);
    }
  }

  #sendAgain(offsets: readonly number[]): void {
    this.#stored = undefined;
    this.#beginWith(offsets);
  }

  /**
   * Splits a batch that the partition refuses. A single record is retried later, because the topic's settings may
   * change.
   */
  #handleRefusal(records: readonly LoggedWaiting[], error: ErrorName): void {
    const { clock, logger, signal } = this.#dependencies;
    const offsets = records.map(({ loggedAt }) => loggedAt);
    this.#producerId = -1;
    if (records.length > 1) {
      this.#batchRecords = Math.floor(records.length / 2);
      this.#sendAgain(offsets);
      return;
    }
    this.#stored = undefined;
    delay(clock, refusedWaitMs, signal).then(
      () => this.add(offsets),
      () => {},
    );
    const message = 'a topic refuses a delayed record: retrying every minute';
    logger.error({ ...this.target, offset: records[0]?.record.offset, error }, message);
  }

  /** Records that the last delivery has ended. Refused records get no tombstone, so they keep waiting. */
  async #finish(): Promise<void> {
    if (!this.#isNamed) return;
    await this.#dependencies.log.append([...this.#tombstones(), deliveryRecord(this.target, null)]);
    this.#isNamed = false;
    this.#delivered = [];
  }

  /** Tombstones are written before the next delivery, which lets compaction remove the previous one. */
  #tombstones(): ReturnType<typeof waitingRecord>[] {
    return this.#delivered.map(({ record }) => waitingRecord(this.target, record, false));
  }

  async #read(offsets: readonly number[]): Promise<readonly LoggedWaiting[]> {
    const found = await this.#dependencies.log.read(offsets);
    return offsets.flatMap((offset) => {
      const logged = found.get(offset);
      return logged?.kind === 'waiting' && logged.record !== null ? [{ loggedAt: offset, record: logged.record }] : [];
    });
  }
}

/**
 * Builds the record to deliver. It carries its due time, but no relative delay or deduplication id, which would apply
 * again if the record were copied to another topic.
 */
function deliveredRecord({ batch, dueMs }: Pick<WaitingRecord, 'batch' | 'dueMs'>): RecordInput {
  const [record] = decodeRecords(batch);
  const headers = (record?.headers ?? []).filter(({ key }) => !deliveryHeaders.includes(key));
  return {
    key: record?.key ?? null,
    value: record?.value ?? null,
    headers: [...headers, { key: jobHeaders.deliverAt, value: String(dueMs) }],
  };
}
