import { batchBaseSequence, batchProducerEpoch, batchProducerId, decodeRecords, errorCodes } from '@streambus/kafka';
import { createSeededRandom } from '@streambus/runtime/testing';
import type { Batch, BatchResult } from '../../src/producer/core/batch.ts';
import { ProducerCore, type ProducerLimits } from '../../src/producer/core/producer-core.ts';
import { ClientError } from '../../src/support/errors/client-error.ts';

export const roundTripMs = 100;

export const lost: BatchResult = {
  lost: new ClientError('CLIENT_UNREACHABLE', 'lost', { outcome: 'unknown', retriable: true }),
};

export function refusal(name: keyof typeof errorCodes): BatchResult {
  return { kafkaCode: errorCodes[name], message: null };
}

/** A batch as it was sent. Its records are numbers. */
export interface Sent {
  readonly batch: Batch<number>;
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
  readonly numbers: readonly number[];
}

/** A log that checks sequence numbers as Apache Kafka does. */
export class SequencedLog {
  readonly numbers: number[] = [];
  /** The last five batches of each producer's latest epoch. */
  readonly #producers = new Map<number, (Sent & { readonly offset: number })[]>();

  append(sent: Sent): BatchResult {
    const { producerId, epoch, sequence, numbers } = sent;
    const all = this.#producers.get(producerId) ?? [];
    if (epoch < (all[0]?.epoch ?? 0)) return refusal('INVALID_PRODUCER_EPOCH');
    const known = all.filter((each) => each.epoch === epoch);
    const original = known.find((each) => each.sequence === sequence && each.numbers.length === numbers.length);
    if (original !== undefined) return { baseOffset: original.offset, appendTimeMs: -1 };
    const last = known.at(-1);
    const expected = last === undefined ? 0 : last.sequence + last.numbers.length;
    if (all.length > 0 && sequence !== expected) return refusal('OUT_OF_ORDER_SEQUENCE_NUMBER');
    const offset = this.numbers.push(...numbers) - numbers.length;
    this.#producers.set(producerId, [...known.slice(-4), { ...sent, offset }]);
    return { baseOffset: offset, appendTimeMs: -1 };
  }

  /** As after `producer.id.expiration.ms`: the next batch may have any sequence number. */
  forgetProducers(): void {
    this.#producers.clear();
  }
}

/** A producer's core with one partition on a distant broker. The test decides what happens to each request. */
export class DistantPartition {
  readonly core: ProducerCore<number>;
  readonly log = new SequencedLog();
  readonly leader = { id: 1, epoch: 0 };
  /** The batches without a response, oldest first. */
  readonly inFlight: Sent[] = [];
  /** In the order in which they were reported: the offset of a record, or the outcome of its error. */
  readonly results = new Map<number, number | ClientError['outcome']>();
  responseTime = { tookMs: roundTripMs, roundTripMs };
  nowMs = 0;
  wakeAtMs = 0;
  count = 0;
  #producerId = 0;

  constructor(limits: Partial<ProducerLimits> = {}, isTransactional = false) {
    this.core = new ProducerCore(
      { maxBatchBytes: 10_000_000, maxBufferedBytes: 100_000_000, timeoutMs: 16_000, ...limits },
      { leaderOf: () => ({ ...this.leader }) },
      createSeededRandom(1),
      isTransactional,
    );
    this.core.identify({ producerId: this.#producerId++, producerEpoch: 0 });
  }

  /** Sends the next numbers in one turn, and lets time pass. */
  send(count = 1, thenMs = roundTripMs / 5, bytes = 0): void {
    for (let left = count; left > 0; left--) {
      const number = this.count++;
      this.core.append('orders', 0, { value: `${number}`.padEnd(bytes), timestamp: 0 }, number, this.nowMs);
    }
    this.advance(0);
    this.advance(thenMs);
  }

  advance(ms: number): void {
    this.nowMs += ms;
    const plan = this.core.plan(this.nowMs);
    this.wakeAtMs = plan.wakeAtMs;
    for (const { receipts, baseOffset, error } of plan.settled)
      for (const [index, number] of receipts.entries()) {
        if (number === undefined) continue;
        if (this.results.has(number)) throw new Error(`${number} has two results`);
        this.results.set(number, error?.outcome ?? baseOffset + index);
      }
    for (const batch of plan.requests.flatMap(({ batches }) => batches)) {
      const bytes = this.core.encode(batch, undefined);
      this.inFlight.push({
        batch,
        producerId: batchProducerId(bytes),
        epoch: batchProducerEpoch(bytes),
        sequence: batchBaseSequence(bytes),
        numbers: Array.from(decodeRecords(bytes), ({ value }) => Number(Buffer.from(value ?? []).toString())),
      });
    }
    if (plan.needsProducerId) this.core.identify({ producerId: this.#producerId++, producerEpoch: 0 });
  }

  /** Ends a request. By default the log handles it, and its response arrives. */
  respond(result?: BatchResult | ((sent: Sent) => BatchResult), index = 0): void {
    const [sent] = this.inFlight.splice(index, 1);
    if (sent === undefined) throw new Error('no batch is in flight');
    const response = typeof result === 'function' ? result(sent) : (result ?? this.log.append(sent));
    this.core.endRequest(this.leader.id, 'lost' in response ? undefined : this.responseTime);
    this.core.handleResponse(sent.batch, response, this.nowMs);
    this.advance(0);
  }

  /** For {@link respond}: the log handles the batch, but the client gets another result. */
  storedBut(result: BatchResult): (sent: Sent) => BatchResult {
    return (sent) => {
      this.log.append(sent);
      return result;
    };
  }

  /** Lets the log handle all requests until each record has its result. */
  finish(): void {
    while (!this.core.isIdle) {
      if (this.inFlight.length > 0) this.respond();
      else this.advance(roundTripMs);
    }
  }
}
