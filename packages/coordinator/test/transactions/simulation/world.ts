import { assert } from '@streambus/runtime';
import { createManualClock, createSeededRandom, type ManualClock, type SeededRandom } from '@streambus/runtime/testing';
import type { OffsetsRecord, StoredOffsetsRecord } from '../../../src/api/offsets-log.ts';
import { DeadlineTimer } from '../../../src/driver/deadline-timer.ts';
import type { AppendEffect, CallToken, Moment } from '../../../src/state/effects.ts';
import { resolveTransactionCoordinatorOptions } from '../../../src/transactions/api/options.ts';
import { TransactionCore } from '../../../src/transactions/core/transaction-core.ts';
import { decodeTransactionRecord, transactionRecord } from '../../../src/transactions/records/transaction-records.ts';
import type { MarkersEffect, Outcome, TransactionEffect } from '../../../src/transactions/state/effects.ts';
import { lastProducerEpoch } from '../../../src/transactions/state/producer-epochs.ts';
import { type CallRequest, createTransaction } from '../../../src/transactions/state/transaction.ts';
import { type Outcomes, SimulatedPartition } from './partition.ts';

const options = resolveTransactionCoordinatorOptions({ appendTimeoutMs: 400, markerWaitMs: 300 });

export const partitionCount = 4;

/** A coordinator that can crash between any two effects, its log, and the partitions with the records. */
export class World {
  readonly clock: ManualClock = createManualClock();
  readonly random: SeededRandom;
  readonly log: StoredOffsetsRecord[] = [];
  readonly outcomes: Outcomes = new Map();
  readonly partitions: readonly SimulatedPartition[] = Array.from(
    { length: partitionCount },
    () => new SimulatedPartition(this.outcomes),
  );
  /** Faults happen until this is false. */
  isFaulty = true;
  crashes = 0;
  core: TransactionCore | undefined;
  #coordinatorEpoch = 0;
  #lastToken = 0;
  #lastProducerId = 0;
  #lastTransaction = 0;
  #responses = new Map<CallToken, (outcome: Outcome | undefined) => void>();
  #queue: AppendEffect[] = [];
  #isAppending = false;
  readonly #timer = new DeadlineTimer(this.clock, () => this.#onDue());

  constructor(seed: number, transactionalIds: readonly string[]) {
    this.random = createSeededRandom(seed);
    for (const transactionalId of transactionalIds) {
      // Some ids have few epochs left.
      const producer = createTransaction(transactionalId, ++this.#lastProducerId);
      const producerEpoch = lastProducerEpoch - this.random.below(8);
      const stored = { ...producer, producerEpoch, updatedMs: this.clock.wallTimeMs() };
      if (this.random.below(3) === 0) this.#write([transactionRecord(transactionalId, stored)]);
    }
    this.#load();
  }

  /** True in so many of a thousand cases, as long as there are faults. */
  fault(perMille: number): boolean {
    return this.isFaulty && this.random.below(1000) < perMille;
  }

  /** A number for a new transaction. */
  nextTransaction(): number {
    return ++this.#lastTransaction;
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => this.clock.setTimer(durationMs, resolve));
  }

  /** Sends a request. Undefined if the response is lost. */
  call(request: CallRequest): Promise<Outcome | undefined> {
    const { core } = this;
    if (core === undefined) return Promise.resolve({ error: 'NOT_COORDINATOR', producerId: -1, producerEpoch: -1 });
    const token = ++this.#lastToken as CallToken;
    const loses = this.fault(50);
    return new Promise((resolve) => {
      this.#responses.set(token, (outcome) => resolve(loses ? undefined : outcome));
      this.#carryOut(core, core.call(request, token, this.#moment()));
    });
  }

  /** Ends the coordinator. What it has sent may still arrive. */
  crash(): void {
    const responses = [...this.#responses.values()];
    this.crashes++;
    this.core = undefined;
    this.#responses = new Map();
    this.#queue = [];
    for (const respond of responses) respond(undefined);
    this.clock.setTimer(this.random.below(300), () => this.#load());
  }

  #load(): void {
    const core = new TransactionCore(options, ++this.#coordinatorEpoch);
    for (const record of this.log) assert(core.replay(record), 'a record of an unknown type');
    this.core = core;
    for (let effects = core.resume(this.#moment(), 2); effects !== undefined && this.core === core;) {
      this.#carryOut(core, effects);
      effects = core.resume(this.#moment(), 2);
    }
    this.#timer.notAfter(core.nextDeadlineMs);
  }

  #onDue(): void {
    if (this.core !== undefined) this.#carryOut(this.core, this.core.advance(this.#moment()));
  }

  #carryOut(core: TransactionCore, effects: readonly TransactionEffect[]): void {
    for (const effect of effects) {
      if (this.core !== core) return;
      this.#execute(core, effect);
      if (this.core === core && this.fault(10)) this.crash();
    }
    if (this.core === core) this.#timer.notAfter(core.nextDeadlineMs);
  }

  #execute(core: TransactionCore, effect: TransactionEffect): void {
    switch (effect.type) {
      case 'respond': {
        const respond = this.#responses.get(effect.token);
        assert(respond !== undefined, () => `call ${effect.token} gets two responses`);
        this.#responses.delete(effect.token);
        respond(effect.outcome);
        return;
      }
      case 'append':
        this.#queue.push(effect);
        if (!this.#isAppending) void this.#append(core);
        return;
      case 'allocateProducerId':
        this.clock.setTimer(this.random.below(5), () => {
          const producerId = this.fault(50) ? undefined : ++this.#lastProducerId;
          if (this.core === core) this.#carryOut(core, core.producerIdAllocated(producerId, this.#moment()));
        });
        return;
      case 'writeMarkers':
        this.#checkDecision(effect);
        void this.#writeMarkers(core, effect);
        return;
    }
  }

  /** Appends everything that is queued. A coordinator that crashes meanwhile does not know whether it was written. */
  async #append(core: TransactionCore): Promise<void> {
    this.#isAppending = true;
    const batch = this.#queue.splice(0);
    await this.sleep(this.fault(20) ? 500 : this.random.below(10));
    const isWritten = !this.fault(50);
    if (isWritten && (this.core === core || this.random.below(2) === 0))
      this.#write(batch.flatMap(({ records }) => records));
    this.#isAppending = false;
    const reportsFailure = !isWritten || this.fault(30);
    for (const { appendId } of batch) {
      if (this.core !== core) break;
      const moment = this.#moment();
      const effects = reportsFailure
        ? core.appendFailed(appendId, 'COORDINATOR_NOT_AVAILABLE', moment)
        : core.appended(appendId, moment);
      this.#carryOut(core, effects);
    }
    if (this.#queue.length > 0 && !this.#isAppending && this.core !== undefined) void this.#append(this.core);
  }

  #write(records: readonly OffsetsRecord[]): void {
    for (const record of records) this.log.push({ ...record, offset: this.log.length });
  }

  /** The decision has to be in the log before the first marker is written. */
  #checkDecision({ transactionalId, marker }: MarkersEffect): void {
    const wanted = marker.committed ? 'PrepareCommit' : 'PrepareAbort';
    const key = Buffer.from(transactionRecord(transactionalId, null).key);
    const record = this.log.findLast((candidate) => key.equals(candidate.key));
    const last = record === undefined ? undefined : decodeTransactionRecord(record);
    assert(
      last?.stored?.state === wanted,
      () => `markers of ${transactionalId}, which is ${last?.stored?.state} in the log`,
    );
  }

  async #writeMarkers(core: TransactionCore, { transactionalId, marker, partitions }: MarkersEffect): Promise<void> {
    const written = partitions.map(async ({ partitionIndex }) => {
      do {
        await this.sleep(this.random.below(this.fault(50) ? 1000 : 10));
        this.partitions[partitionIndex]?.end(marker);
        // A late copy of the request, after an attempt that seemed to fail. Only a higher epoch makes it harmless.
        if (marker.transactionVersion >= 2 && this.fault(100))
          void this.sleep(this.random.below(2000)).then(() => this.partitions[partitionIndex]?.end(marker));
      } while (this.fault(100) && this.core === core);
    });
    await Promise.all(written);
    if (this.core === core) this.#carryOut(core, core.markersWritten(transactionalId, this.#moment()));
  }

  #moment(): Moment {
    return { monotonicMs: this.clock.monotonicMs(), wallTimeMs: this.clock.wallTimeMs() };
  }
}
