import type { CompressionCodec, RecordInput } from '@streambus/kafka';
import { backoffMs, type Random } from '@streambus/runtime';
import { retryBounds } from '../../cluster/retry-deadline.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { asNeverSent, asUnknown, ClientError, noLeaderError, withAdvice } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { Batch, type BatchResult, recordOverheadBytes } from './batch.ts';
import { classifyError } from './classify-error.ts';
import { PartitionQueue, type ProducerIdentity } from './partition-queue.ts';
import { RequestSlots, type ResponseTime } from './request-slots.ts';
import { RequestWave } from './request-wave.ts';

export type { BatchResult };

/** The metadata that the core needs. */
export interface Leaders {
  /** Changes with every metadata update. */
  readonly version?: number;
  leaderOf(topic: string, partition: number): { readonly id: number; readonly epoch: number } | undefined;
}

export interface ProducerLimits {
  readonly maxBatchBytes: number;
  /** A larger batch is sent alone. Default 8 MiB. */
  readonly maxRequestBytes?: number | undefined;
  readonly maxBufferedBytes: number;
  /** How long a record may wait for its acknowledgement. */
  readonly timeoutMs: number;
  /** When a batch fails, also fails the later batches queued for its partition, to preserve order. Default false. */
  readonly endsAtFailure?: boolean;
  /** Default -1. With 1, an acknowledged batch can be lost, and the next leader may not know its producer. */
  readonly acks?: -1 | 1 | undefined;
  /** Returns text to append to the timeout error of records. */
  readonly explainDelay?: (partition: TopicPartition) => string;
}

/** The final result of some records: written, not written, or unknown. */
export interface Settlement<Receipt> {
  readonly topic: string;
  readonly partition: number;
  /** Undefined for a written record that has timed out before. */
  readonly receipts: readonly (Receipt | undefined)[];
  /** Set for written records; -1 if the broker did not return it. */
  readonly baseOffset: number;
  readonly appendTimeMs: number;
  /** The indexes of the records that a queue has dropped. */
  readonly duplicates?: readonly number[];
  readonly error: ClientError | undefined;
}

/** A Produce request to send. */
export interface ProduceAction<Receipt> {
  readonly broker: number;
  readonly batches: readonly Batch<Receipt>[];
}

/** The actions that the driver must perform now. */
export interface ProducerPlan<Receipt> {
  readonly requests: readonly ProduceAction<Receipt>[];
  readonly settled: readonly Settlement<Receipt>[];
  readonly needsProducerId: boolean;
  /** Partitions that must be added to the transaction before anything is sent to them. */
  readonly unregistered: readonly TopicPartition[];
  readonly needsMetadata: boolean;
  /** When to plan again, in monotonic milliseconds; Infinity to wait for the next event. */
  readonly wakeAtMs: number;
}

/** With more bytes buffered, a distant broker gets no additional requests: on a thin link they would time out. */
const maxLightBytes = 1024 * 1024;
/**
 * While a broker has a free request slot, a request takes no more batches beyond this size. The broker then writes one
 * request while the client fills the next; with one large request they would take turns.
 */
const pipelinedRequestBytes = 512 * 1024;
/** Brokers close the connection at 100 MiB by default. */
const defaultRequestBytes = 8 * 1024 * 1024;
/** A batch is closed after this time, so that an outage fails whole batches. They are joined again for a request. */
const maxBatchAgeMs = 1000;
/** The remaining partitions are planned in the next event-loop turn. */
const maxPlannedPartitions = 2000;
/** Wake-up times are rounded to multiples of this, so that waiting partitions are checked together. */
const gridMs = 16;

type Refusal = Extract<BatchResult, { readonly kafkaCode: number }>;

interface OpenRequest<Receipt> extends ProduceAction<Receipt> {
  readonly batches: Batch<Receipt>[];
  bytes: number;
}

/**
 * Decides which batch goes to which broker and when, without I/O. Each record is resolved exactly once, in partition
 * order.
 *
 * The cost of a plan depends on the partitions that have changed, not on those that wait for a response. A partition
 * that cannot send yet waits in a separate set for what it lacks: a backoff or a new leader, a producer id,
 * registration in the transaction, or a free request slot.
 */
export class ProducerCore<Receipt> {
  readonly #limits: ProducerLimits;
  readonly #leaders: Leaders;
  readonly #random: Random;
  /** By topic and partition. */
  readonly #queues = new Map<string, (PartitionQueue<Receipt> | undefined)[]>();
  /** Caches the last lookup: consecutive records usually share a topic, and each record needs its queues twice. */
  #lastTopic: string | undefined;
  #lastQueues: (PartitionQueue<Receipt> | undefined)[] = [];
  /** The queues that are not idle. */
  readonly #active = new Set<PartitionQueue<Receipt>>();
  /** The queues to check in the next plan, in order. */
  readonly #ready = new Set<PartitionQueue<Receipt>>();
  readonly #delayed = new Set<PartitionQueue<Receipt>>();
  readonly #unidentified = new Set<PartitionQueue<Receipt>>();
  readonly #unregistered = new Set<PartitionQueue<Receipt>>();
  /** The queues that wait for a free request slot, by broker. */
  readonly #blocked = new Map<number, Set<PartitionQueue<Receipt>>>();
  /** When to check `#delayed`. */
  #retryAtMs = Number.POSITIVE_INFINITY;
  /** No record expires before this time. */
  #expiryMs = Number.POSITIVE_INFINITY;
  #leadersVersion: number | undefined;
  readonly #slots = new Map<number, RequestSlots>();
  readonly #wave = new RequestWave();
  #settled: Settlement<Receipt>[] = [];
  readonly #isTransactional: boolean;
  /** Whether a partition may have several batches in flight. */
  readonly #mayPipeline: boolean;
  #producer: ProducerIdentity | undefined;
  /** The partitions in the transaction. Undefined if brokers add them implicitly. */
  #registered: Set<PartitionQueue<Receipt>> | undefined;
  #isUncertain = false;
  #needsMetadata = false;
  #bufferedBytes = 0;

  constructor(limits: ProducerLimits, leaders: Leaders, random: Random, isTransactional = false) {
    this.#isTransactional = isTransactional;
    this.#mayPipeline = !isTransactional && limits.endsAtFailure !== true && limits.acks !== 1;
    this.#limits = limits;
    this.#leaders = leaders;
    this.#random = random;
  }

  /**
   * Whether a failed transactional batch of this epoch may still arrive, so that the next transaction needs a new
   * epoch.
   */
  get isUncertain(): boolean {
    return this.#isUncertain;
  }

  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  /** Why a partition's records are being retried, if any are. */
  get retryError(): ClientError | undefined {
    for (const { failures, inFlight, waiting, topic, partition } of this.#active)
      if (failures > 0) return (inFlight[0]?.batch ?? waiting[0])?.lastError ?? noLeaderError({ topic, partition });
    return undefined;
  }

  /** Whether every record has its result. */
  get isIdle(): boolean {
    return this.#active.size === 0 && this.#settled.length === 0;
  }

  /** The bytes queued for a partition, so that records without a key go to the least loaded one. */
  queuedBytes(topic: string, partition: number): number {
    const queue = this.#queuesOf(topic)[partition];
    return queue === undefined ? 0 : queue.waiting.reduce((sum, { byteLength }) => sum + byteLength, 0);
  }

  /** The number of records in the open batch of a partition. */
  openRecords(topic: string, partition: number): number {
    return this.#queuesOf(topic)[partition]?.open?.count ?? 0;
  }

  /**
   * Takes a record with its timestamp. It is encoded at once, so the caller may reuse its memory.
   *
   * @param codec - overrides the client's codec; records share a batch only if they have the same one
   * @throws ClientError `CLIENT_BUFFER_FULL`; KafkaError for an invalid record
   */
  append(
    topic: string,
    partition: number,
    record: RecordInput,
    receipt: Receipt,
    nowMs: number,
    codec?: CompressionCodec,
  ): void {
    const { maxBufferedBytes, maxBatchBytes } = this.#limits;
    if (this.#bufferedBytes >= maxBufferedBytes) throw bufferFull(maxBufferedBytes);
    const queue = this.#queueOf(topic, partition);
    const maxBytes = Math.min(maxBatchBytes, queue.maxBatchBytes);
    const { open } = queue;
    const before = open?.byteLength ?? 0;
    const mayJoin = open !== undefined && open.codec === codec && nowMs - open.createdMs < maxBatchAgeMs;
    if (mayJoin && open.add(record, receipt, maxBytes)) {
      this.#bufferedBytes += open.byteLength - before + recordOverheadBytes;
      return;
    }
    // A batch will probably be as large as the one before it, and growing would copy it.
    const expectedBytes = Math.min(before || queue.lastBatchBytes, maxBytes);
    const batch = new Batch<Receipt>(topic, partition, nowMs, codec, expectedBytes);
    batch.add(record, receipt, maxBytes);
    queue.waiting.push(batch);
    this.#active.add(queue);
    if (queue.inFlight.length === 0 || queue.distantMs > 0) this.#ready.add(queue);
    this.#expiryMs = Math.min(this.#expiryMs, onGrid(nowMs + this.#limits.timeoutMs));
    this.#bufferedBytes += batch.bufferedBytes;
  }

  /**
   * Removes a record that no broker can have written. It gets no result.
   *
   * @returns false if it is in flight, may have been written, or has its result
   */
  withdraw(topic: string, receipt: Receipt): boolean {
    for (const queue of this.#active) {
      if (queue.topic !== topic) continue;
      for (const batch of queue.waiting) {
        const index = batch.receipts.indexOf(receipt);
        if (index < 0) continue;
        if (batch.isMaybeWritten) return false;
        batch.receipts[index] = undefined;
        batch.hasWithdrawn = true;
        this.#ready.add(queue);
        return true;
      }
    }
    return false;
  }

  /** Sets the producer id that a broker has issued. A transactional producer's sequences restart at 0 in each epoch. */
  identify(producer: ProducerIdentity): void {
    const { producerId, producerEpoch } = this.#producer ?? noProducer;
    this.#producer = producer;
    this.#release(this.#unidentified);
    if (!this.#isTransactional || (producer.producerId === producerId && producer.producerEpoch === producerEpoch))
      return;
    this.#isUncertain = false;
    for (const queues of this.#queues.values()) for (const queue of queues) queue?.renew();
  }

  /** @param mustRegister - whether partitions must be added to the transaction explicitly, as before Kafka 4 */
  beginTransaction(mustRegister: boolean): void {
    this.#registered = mustRegister ? new Set() : undefined;
    this.#release(this.#unregistered);
  }

  /** Called when the coordinator has added these partitions to the transaction. */
  register(partitions: readonly TopicPartition[]): void {
    for (const { topic, partition } of partitions) this.#registered?.add(this.#queueOf(topic, partition));
    this.#release(this.#unregistered);
  }

  /**
   * Drops the state of deleted topics without pending records. Partitions that are used from now on get a new producer
   * id, because a broker that still has such a topic would take a repeated sequence number for a duplicate.
   *
   * @returns these topics
   */
  forgetTopics(isDeleted: (topic: string) => boolean): string[] {
    const forgotten: string[] = [];
    for (const [topic, queues] of this.#queues) {
      if (!isDeleted(topic) || queues.some((queue) => queue !== undefined && this.#active.has(queue))) continue;
      const usesId = queues.some(
        (queue) => queue?.producerId !== undefined && queue.producerId === this.#producer?.producerId,
      );
      // A transactional id keeps its sequences until its next epoch.
      if (usesId && this.#isTransactional) continue;
      if (usesId) this.#producer = undefined;
      this.#queues.delete(topic);
      this.#lastTopic = undefined;
      forgotten.push(topic);
    }
    return forgotten;
  }

  /** The topics with pending records, each with its highest partition that has any. */
  activeTopics(): ReadonlyMap<string, number> {
    const topics = new Map<string, number>();
    for (const { topic, partition } of this.#active) topics.set(topic, Math.max(partition, topics.get(topic) ?? 0));
    return topics;
  }

  /**
   * Fails all pending records, for example because the producer lacks the Write permission.
   *
   * @param topic - only the records of this topic
   * @param fromPartition - only the records of this and higher partitions
   * @returns the number of records
   */
  failAll(error: ClientError, topic?: string, fromPartition = 0): number {
    let count = 0;
    for (const queue of this.#active) {
      if (topic !== undefined && (queue.topic !== topic || queue.partition < fromPartition)) continue;
      count += queue.pendingRecords;
      for (const batch of queue.waiting.splice(0)) this.#fail(queue, batch, asNeverSent(error));
      for (const { batch } of queue.inFlight)
        this.#rejectRecords(batch, this.#isTransactional ? error : asUnknown(error, maybeWritten));
      this.#ready.add(queue);
    }
    return count;
  }

  /** @returns the actions to perform now. Each action is returned once. */
  plan(nowMs: number): ProducerPlan<Receipt> {
    if (nowMs >= this.#expiryMs) this.#expireAll(nowMs);
    const { version } = this.#leaders;
    if (nowMs >= this.#retryAtMs || version !== this.#leadersVersion) {
      this.#retryAtMs = Number.POSITIVE_INFINITY;
      this.#release(this.#delayed);
    }
    this.#leadersVersion = version;
    const requests: OpenRequest<Receipt>[] = [];
    // With this much data, requests are large anyway, and the brokers should not idle.
    const waveEndsMs = this.#bufferedBytes < pipelinedRequestBytes ? this.#wave.endsMs : nowMs;
    let left = nowMs < waveEndsMs ? 0 : maxPlannedPartitions;
    let records = 0;
    for (const queue of this.#ready) {
      if (left-- === 0) break;
      this.#ready.delete(queue);
      this.#prepareNext(queue);
      const [batch] = queue.waiting;
      if (queue.isIdle) this.#forget(queue);
      if (batch === undefined || !this.#maySend(queue, nowMs)) continue;
      const leader = this.#findLeader(queue, nowMs);
      if (leader === undefined) this.#delayed.add(queue);
      else if (this.#producer === undefined) this.#unidentified.add(queue);
      else if (this.#registered?.has(queue) === false) this.#unregistered.add(queue);
      else {
        const request = this.#openRequest(queue, leader.id, batch.byteLength, requests, nowMs);
        if (request === undefined) continue;
        request.batches.push(batch);
        request.bytes += batch.byteLength;
        records += batch.count;
        this.#markInFlight(queue, leader, this.#producer, nowMs);
      }
    }
    if (requests.length > 0) this.#wave.begin(requests, records, nowMs);
    const readyAtMs = this.#ready.size > 0 ? Math.max(nowMs, waveEndsMs) : Number.POSITIVE_INFINITY;
    const settled = this.#settled;
    this.#settled = [];
    const needsMetadata = this.#needsMetadata;
    this.#needsMetadata = false;
    return {
      requests,
      settled,
      needsMetadata,
      needsProducerId: this.#unidentified.size > 0,
      unregistered: [...this.#unregistered],
      wakeAtMs: Math.min(readyAtMs, this.#expiryMs, this.#retryAtMs),
    };
  }

  /**
   * Called when callers have the results of a request, so that the records that they send next join the queued ones.
   *
   * @returns whether queued records may be sent now
   */
  noteDelivered(request: ProduceAction<Receipt>): boolean {
    return this.#wave.answered(request) && this.#ready.size > 0;
  }

  /** Lets the next plan send the queued records, because a flush waits for them. */
  hurry(): void {
    this.#wave.end();
  }

  /** The bytes of a batch that {@link plan} has returned. */
  encode(batch: Batch<Receipt>, codec: CompressionCodec | undefined): Uint8Array {
    return batch.encode(this.#isTransactional, codec);
  }

  /**
   * Called when a request ends, in addition to {@link handleResponse} for each of its batches.
   *
   * @param time - undefined if the request got no response
   */
  endRequest(broker: number, time?: ResponseTime): void {
    this.#slotsOf(broker).release(time);
    const blocked = this.#blocked.get(broker);
    this.#blocked.delete(broker);
    if (blocked !== undefined) this.#release(blocked);
  }

  /** Handles the response for a batch, or the reason why there is none. */
  handleResponse(batch: Batch<Receipt>, response: BatchResult, nowMs: number): void {
    const queue = this.#queueOf(batch.topic, batch.partition);
    const wasPinned = batch.isPinned;
    queue.noteResult(batch, response);
    this.#ready.add(queue);
    for (let next = queue.takeAnswered(); next !== undefined; next = queue.takeAnswered())
      this.#handleResult(queue, next.batch, next.result, wasPinned, nowMs);
  }

  /** @param wasPinned - whether the result is that of a pinned batch's own attempt, with no other batch in flight */
  #handleResult(
    queue: PartitionQueue<Receipt>,
    batch: Batch<Receipt>,
    result: BatchResult,
    wasPinned: boolean,
    nowMs: number,
  ): void {
    if ('baseOffset' in result) {
      this.#succeed(queue, batch, result, nowMs);
    } else if ('lost' in result) {
      if (result.lost.retriable) this.#repeat(queue, batch, result.lost, nowMs);
      else this.#fail(queue, batch, result.lost);
    } else if ('invalid' in result) {
      this.#failSome(queue, batch, result.indexes, result.invalid);
    } else if (batch.isPinned) {
      this.#handlePinnedError(queue, batch, result, wasPinned, nowMs);
    } else {
      this.#handleBatchError(queue, batch, result, nowMs);
    }
  }

  /**
   * Removes the withdrawn records of a partition's next batch, and adds the batches behind it as far as they fit.
   * Otherwise a backlog would take one round trip for each second in which it grew.
   */
  #prepareNext(queue: PartitionQueue<Receipt>): void {
    const { waiting } = queue;
    for (let [batch] = waiting; batch?.hasWithdrawn || batch?.receipts.length === 0; [batch] = waiting) {
      waiting.shift();
      // A batch without receipts has timed out while it was in flight behind one that failed.
      if (batch.receipts.length === 0) this.#drop(queue, batch);
      else this.#replace(queue, batch, () => true);
    }
    if (queue.failures > 0 || queue.inFlight.length > 0) return;
    const maxBytes = Math.min(this.#limits.maxBatchBytes, queue.maxBatchBytes);
    for (let [batch, next] = waiting; batch !== undefined && next !== undefined; [, next] = waiting) {
      const before = batch.bufferedBytes + next.bufferedBytes;
      if (!batch.absorb(next, maxBytes)) return;
      this.#bufferedBytes += batch.bufferedBytes - before;
      waiting.splice(1, 1);
    }
  }

  /** Forgets a partition that has no pending records. */
  #forget(queue: PartitionQueue<Receipt>): void {
    this.#active.delete(queue);
    this.#delayed.delete(queue);
    this.#unidentified.delete(queue);
    this.#unregistered.delete(queue);
  }

  /** Marks these partitions for the next plan. */
  #release(queues: Set<PartitionQueue<Receipt>>): void {
    for (const queue of queues) this.#ready.add(queue);
    queues.clear();
  }

  /** Whether the partition's next batch need not wait for those in flight. */
  #maySend(queue: PartitionQueue<Receipt>, nowMs: number): boolean {
    if (queue.inFlight.length === 0) return true;
    if (queue.distantMs === 0 || !this.#isLight) return false;
    const atMs = queue.followsAtMs(this.#leaders.leaderOf(queue.topic, queue.partition)?.epoch, nowMs);
    if (atMs > nowMs && atMs < Number.POSITIVE_INFINITY) this.#delay(queue, atMs);
    return atMs <= nowMs;
  }

  #delay(queue: PartitionQueue<Receipt>, untilMs: number): void {
    this.#delayed.add(queue);
    this.#retryAtMs = Math.min(this.#retryAtMs, untilMs);
  }

  get #isLight(): boolean {
    return this.#bufferedBytes < maxLightBytes;
  }

  #slotsOf(broker: number): RequestSlots {
    const slots = this.#slots.get(broker) ?? new RequestSlots();
    this.#slots.set(broker, slots);
    return slots;
  }

  /** @returns undefined if there is no leader, or the partition is in backoff */
  #findLeader(
    queue: PartitionQueue<Receipt>,
    nowMs: number,
  ): { readonly id: number; readonly epoch: number } | undefined {
    const leader = this.#leaders.leaderOf(queue.topic, queue.partition);
    const isNew = leader !== undefined && leader.epoch !== queue.triedEpoch;
    if (isNew || (leader !== undefined && nowMs >= queue.retryAtMs)) return leader;
    if (nowMs >= queue.retryAtMs) {
      this.#postpone(queue, nowMs);
      this.#needsMetadata = true;
    }
    this.#retryAtMs = Math.min(this.#retryAtMs, queue.retryAtMs);
    return undefined;
  }

  /** @returns undefined if the broker has too many requests in flight */
  #openRequest(
    queue: PartitionQueue<Receipt>,
    broker: number,
    byteLength: number,
    requests: OpenRequest<Receipt>[],
    nowMs: number,
  ): OpenRequest<Receipt> | undefined {
    const { maxRequestBytes = defaultRequestBytes } = this.#limits;
    const open = requests.findLast((request) => request.broker === broker);
    const slots = this.#slotsOf(broker);
    const hasFree = slots.hasFree(this.#isLight);
    const maxBytes = hasFree ? Math.min(pipelinedRequestBytes, maxRequestBytes) : maxRequestBytes;
    if (open !== undefined && open.bytes + byteLength <= maxBytes) return open;
    if (!hasFree) {
      const blocked = this.#blocked.get(broker) ?? new Set();
      this.#blocked.set(broker, blocked.add(queue));
      return undefined;
    }
    const atMs = slots.nextMs(this.#isLight, nowMs);
    if (atMs > nowMs) {
      this.#delay(queue, atMs);
      return undefined;
    }
    slots.take(nowMs);
    const request: OpenRequest<Receipt> = { broker, batches: [], bytes: 0 };
    requests.push(request);
    return request;
  }

  /** A pinned batch is repeated as it is, or fails as a whole. */
  #handlePinnedError(
    queue: PartitionQueue<Receipt>,
    batch: Batch<Receipt>,
    response: Refusal,
    wasPinned: boolean,
    nowMs: number,
  ): void {
    const error = refusalError(batch, response);
    const action = classifyError(response.kafkaCode);
    // The first error may only mean that the batch has overtaken the one before it, which was still being compressed.
    if (action === 'moved' || action === 'retry' || !wasPinned) this.#repeat(queue, batch, error, nowMs);
    else this.#fail(queue, batch, error);
  }

  #handleBatchError(queue: PartitionQueue<Receipt>, batch: Batch<Receipt>, response: Refusal, nowMs: number): void {
    const { kafkaCode, refused } = response;
    const error = refusalError(batch, response);
    const action = classifyError(kafkaCode);
    if (action === 'written') {
      this.#succeed(queue, batch, { baseOffset: -1, appendTimeMs: -1 }, nowMs);
    } else if (action === 'moved' || action === 'retry') {
      this.#repeat(queue, batch, error, nowMs);
    } else if ((action === 'restart' || action === 'renew') && !this.#isTransactional) {
      this.#restart(queue, action === 'renew');
      this.#repeat(queue, batch, error, nowMs);
    } else if (batch.receipts.length === 0) {
      // Its callers have already received a timeout.
      this.#drop(queue, batch);
    } else if (action === 'split' && batch.count > 1) {
      queue.maxBatchBytes = Math.min(queue.maxBatchBytes, Math.ceil(batch.byteLength / 2));
      this.#replace(queue, batch, (index) => index < batch.count >> 1);
    } else {
      // The next transaction would be refused for the same sequence number, unless it has a new epoch.
      if (action === 'restart') this.#restart(queue, false);
      this.#failSome(queue, batch, new Set(refused?.keys()), error);
    }
  }

  /** Fails the records with these indexes and sends the others again. Without indexes, all records fail. */
  #failSome(
    queue: PartitionQueue<Receipt>,
    batch: Batch<Receipt>,
    indexes: ReadonlySet<number>,
    error: ClientError,
  ): void {
    if (indexes.size === 0 || indexes.size >= batch.receipts.length || batch.isPinned) {
      this.#fail(queue, batch, error);
      return;
    }
    const [bad] = this.#replace(queue, batch, (index) => indexes.has(index));
    if (bad.count === 0) return;
    queue.waiting.shift();
    this.#fail(queue, bad, error);
  }

  #replace(
    queue: PartitionQueue<Receipt>,
    batch: Batch<Receipt>,
    isInFirst: (index: number) => boolean,
  ): readonly [Batch<Receipt>, Batch<Receipt>] {
    const parts = batch.split(isInFirst);
    this.#bufferedBytes += parts[0].bufferedBytes + parts[1].bufferedBytes - batch.bufferedBytes;
    queue.waiting.unshift(...parts.filter(({ count }) => count > 0));
    for (const part of parts) if (part.count === 0) this.#bufferedBytes -= part.bufferedBytes;
    return parts;
  }

  #restart(queue: PartitionQueue<Receipt>, needsNewId: boolean): void {
    // The coordinator owns the epoch, and issues a new one after the transaction.
    this.#isUncertain = this.#isTransactional;
    if (this.#isTransactional) return;
    const { producerId } = queue;
    if (!needsNewId && queue.restart()) return;
    queue.renew();
    if (this.#producer?.producerId === producerId) this.#producer = undefined;
  }

  #markInFlight(
    queue: PartitionQueue<Receipt>,
    leader: { readonly id: number; readonly epoch: number },
    producer: ProducerIdentity,
    nowMs: number,
  ): void {
    queue.send(producer, leader.epoch, nowMs);
    queue.distantMs = this.#mayPipeline ? this.#slotsOf(leader.id).distantMs : 0;
  }

  #postpone(queue: PartitionQueue<Receipt>, nowMs: number): void {
    queue.failures++;
    queue.retryAtMs = onGrid(nowMs + backoffMs(queue.failures, retryBounds, this.#random));
  }

  #repeat(queue: PartitionQueue<Receipt>, batch: Batch<Receipt>, error: ClientError, nowMs: number): void {
    batch.lastError = error;
    if (batch.receipts.length === 0) {
      // Its callers have already received a timeout.
      this.#drop(queue, batch);
      return;
    }
    queue.waiting.unshift(batch);
    this.#postpone(queue, nowMs);
    this.#needsMetadata = true;
  }

  #succeed(
    queue: PartitionQueue<Receipt>,
    batch: Batch<Receipt>,
    written: { readonly baseOffset: number; readonly appendTimeMs: number },
    nowMs: number,
  ): void {
    queue.advance(batch, nowMs);
    queue.failures = 0;
    queue.retryAtMs = 0;
    this.#bufferedBytes -= batch.bufferedBytes;
    batch.release();
    const { topic, partition, receipts } = batch;
    if (receipts.length > 0) this.#settled.push({ topic, partition, receipts, ...written, error: undefined });
  }

  #fail(queue: PartitionQueue<Receipt>, batch: Batch<Receipt>, error: ClientError): void {
    // The transaction will be aborted, so its records are never visible even if they were written.
    this.#rejectRecords(batch, batch.isMaybeWritten && !this.#isTransactional ? asUnknown(error, maybeWritten) : error);
    this.#drop(queue, batch);
    if (this.#limits.endsAtFailure !== true) return;
    for (const next of queue.waiting.splice(0)) {
      this.#rejectRecords(next, asNeverSent(error));
      this.#drop(queue, next);
    }
  }

  /** Drops a batch. If it may have been written, the next batch cannot continue its sequence. */
  #drop(queue: PartitionQueue<Receipt>, batch: Batch<Receipt>): void {
    this.#bufferedBytes -= batch.bufferedBytes;
    if (batch.isMaybeWritten) this.#restart(queue, false);
  }

  #rejectRecords(batch: Batch<Receipt>, error: ClientError, isDue = (_takenMs: number) => true): void {
    const { topic, partition } = batch;
    const receipts = batch.takeReceipts(isDue);
    if (receipts.length > 0)
      this.#settled.push({ topic, partition, receipts, baseOffset: -1, appendTimeMs: -1, error });
  }

  #expireAll(nowMs: number): void {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const queue of this.#active) {
      nextMs = Math.min(nextMs, this.#expire(queue, nowMs));
      if (queue.isIdle) this.#ready.add(queue);
    }
    this.#expiryMs = onGrid(nextMs);
  }

  /** Fails the records of batches that have timed out. @returns when to check again */
  #expire(queue: PartitionQueue<Receipt>, nowMs: number): number {
    const { timeoutMs } = this.#limits;
    const { inFlight, waiting } = queue;
    const isDue = (takenMs: number): boolean => nowMs >= takenMs + timeoutMs;
    // The batch stays in flight, because only its response shows how the sequence continues.
    for (const { batch } of inFlight)
      if (isDue(batch.createdMs)) this.#rejectRecords(batch, expired(batch, this.#limits, true), isDue);
    for (let [batch] = waiting; batch !== undefined && isDue(batch.createdMs); [batch] = waiting) {
      const error = expired(batch, this.#limits, batch.isMaybeWritten);
      if (!this.#isTransactional && !this.#limits.endsAtFailure) this.#rejectRecords(batch, error, isDue);
      batch.hasWithdrawn = !batch.isMaybeWritten;
      if (isDue(batch.createdMs)) this.#fail(queue, waiting.shift() ?? batch, error);
    }
    const next = inFlight.find(({ batch }) => batch.receipts.length > 0)?.batch ?? waiting[0];
    return next === undefined ? Number.POSITIVE_INFINITY : next.createdMs + timeoutMs;
  }

  #queueOf(topic: string, partition: number): PartitionQueue<Receipt> {
    const queues = this.#queuesOf(topic);
    queues[partition] ??= new PartitionQueue<Receipt>(topic, partition);
    return queues[partition];
  }

  #queuesOf(topic: string): (PartitionQueue<Receipt> | undefined)[] {
    if (topic === this.#lastTopic) return this.#lastQueues;
    const queues = this.#queues.get(topic) ?? [];
    this.#queues.set(topic, queues);
    this.#lastTopic = topic;
    this.#lastQueues = queues;
    return queues;
  }
}

const maybeWritten = 'an earlier attempt may have written the record';
const noProducer: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

function onGrid(ms: number): number {
  return Math.ceil(ms / gridMs) * gridMs;
}

export function bufferFull(maxBufferedBytes: number): ClientError {
  const message = `the records that wait to be sent have reached maxBufferedBytes (${maxBufferedBytes}); wait for earlier ones, or raise it`;
  return new ClientError('CLIENT_BUFFER_FULL', message, { retriable: true });
}

function refusalError<Receipt>(batch: Batch<Receipt>, { kafkaCode, message }: Refusal): ClientError {
  const { topic, partition, count, byteLength } = batch;
  const what = count === 1 ? `a record of ${byteLength} bytes` : `${count} records`;
  return protocolError(`cannot write ${what} to ${topic}-${partition}`, kafkaCode, message);
}

function expired<Receipt>(
  batch: Batch<Receipt>,
  { timeoutMs, explainDelay }: ProducerLimits,
  isUnknown: boolean,
): ClientError {
  const { topic, partition, lastError } = batch;
  const state = isUnknown ? 'it may have been written' : 'it was not written';
  const reason = withAdvice(lastError === undefined ? '' : `: ${lastError.message}`, explainDelay?.(batch) ?? '');
  const message = `a record for ${topic}-${partition} has no response after ${timeoutMs} ms, and ${state}${reason}`;
  return new ClientError('CLIENT_TIMEOUT', message, {
    cause: lastError,
    outcome: isUnknown ? 'unknown' : 'rejected',
    retriable: true,
  });
}
