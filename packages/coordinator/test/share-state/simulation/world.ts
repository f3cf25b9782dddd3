import { assert } from '@streambus/runtime';
import { createManualClock, createSeededRandom, type ManualClock, type SeededRandom } from '@streambus/runtime/testing';
import type { OffsetsRecord, StoredOffsetsRecord } from '../../../src/api/offsets-log.ts';
import { DeadlineTimer } from '../../../src/driver/deadline-timer.ts';
import { resolveShareStateOptions } from '../../../src/share-state/api/options.ts';
import { ShareStateCore } from '../../../src/share-state/core/share-state-core.ts';
import type {
  ShareStateEffect,
  ShareStateOutcome,
  ShareStateRequest,
} from '../../../src/share-state/state/partition-state.ts';
import type { AppendEffect, CallToken, Moment } from '../../../src/state/effects.ts';

const options = resolveShareStateOptions({ appendTimeoutMs: 400, maxUpdatesPerSnapshot: 5 });

/** A coordinator that can crash between any two effects, and its log, which is compacted at any time. */
export class World {
  readonly clock: ManualClock = createManualClock();
  readonly random: SeededRandom;
  log: StoredOffsetsRecord[] = [];
  /** Faults happen until this is false. */
  isFaulty = true;
  crashes = 0;
  failedAppends = 0;
  core: ShareStateCore | undefined;
  #nextOffset = 0;
  #lastToken = 0;
  #responses = new Map<CallToken, (outcome: ShareStateOutcome | undefined) => void>();
  #queue: AppendEffect[] = [];
  #appending: ShareStateCore | undefined;
  /** The last core that has read the log. */
  #latest: ShareStateCore | undefined;
  readonly #timer = new DeadlineTimer(this.clock, () => {
    const { core } = this;
    if (core !== undefined) this.#carryOut(core, core.advance(this.#moment()));
  });

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    this.#load();
  }

  /** True in so many of a thousand cases, as long as there are faults. */
  fault(perMille: number): boolean {
    return this.isFaulty && this.random.below(1000) < perMille;
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => this.clock.setTimer(durationMs, resolve));
  }

  /** Undefined if the response is lost. */
  async call(request: ShareStateRequest): Promise<ShareStateOutcome | undefined> {
    // A request may arrive long after it was sent.
    await this.sleep(this.random.below(this.fault(50) ? 2000 : 5));
    const { core } = this;
    if (core === undefined) return { error: 'NOT_COORDINATOR' };
    const token = ++this.#lastToken as CallToken;
    const isLost = this.fault(50);
    const outcome = await new Promise<ShareStateOutcome | undefined>((resolve) => {
      this.#responses.set(token, resolve);
      this.#carryOut(core, core.call(request, token, this.#moment()));
    });
    return isLost ? undefined : outcome;
  }

  /** Ends the coordinator. Another one takes over soon. */
  crash(): void {
    const responses = [...this.#responses.values()];
    this.crashes++;
    this.core = undefined;
    this.#responses = new Map();
    this.#queue = [];
    for (const respond of responses) respond(undefined);
    this.clock.setTimer(this.random.below(300), () => this.#load());
  }

  /** A coordinator that has read the log. */
  replay(): ShareStateCore {
    const core = new ShareStateCore(options);
    for (const record of this.log) assert(core.replay(record), 'a record of an unknown type');
    return core;
  }

  #load(): void {
    if (this.random.below(2) === 0) this.#compact();
    this.core = this.replay();
    this.#latest = this.core;
  }

  /** Keeps the last record of each key, in some part of the log. */
  #compact(): void {
    const end = this.random.below(this.log.length + 1);
    const last = new Map(this.log.slice(0, end).map((record) => [String(record.key), record]));
    this.log = this.log.filter((record, index) => index >= end || last.get(String(record.key)) === record);
  }

  #carryOut(core: ShareStateCore, effects: readonly ShareStateEffect[]): void {
    for (const effect of effects) {
      if (this.core !== core) return;
      if (effect.type === 'respond') {
        const respond = this.#responses.get(effect.token);
        assert(respond !== undefined, () => `call ${effect.token} gets two responses`);
        this.#responses.delete(effect.token);
        respond(effect.outcome);
      } else {
        this.#queue.push(effect);
        if (this.#appending !== core) void this.#append(core);
      }
      if (this.core === core && this.fault(5)) this.crash();
    }
    if (this.core === core) this.#timer.notAfter(core.nextDeadlineMs);
  }

  /** Appends everything that is queued. A record may be written although its append seems to have failed. */
  async #append(core: ShareStateCore): Promise<void> {
    this.#appending = core;
    while (this.#queue.length > 0 && this.core === core) {
      const batch = this.#queue.splice(0);
      await this.sleep(this.fault(20) ? 500 : this.random.below(10));
      // The log refuses what a former leader appends once there is another one.
      const isWritten = this.#latest === core && !this.fault(50);
      if (isWritten) this.#write(batch.flatMap(({ records }) => records));
      const seemsFailed = !isWritten || this.fault(50);
      if (seemsFailed) this.failedAppends++;
      for (const { appendId } of batch) {
        if (this.core !== core) break;
        const moment = this.#moment();
        const effects = seemsFailed
          ? core.appendFailed(appendId, 'COORDINATOR_NOT_AVAILABLE', moment)
          : core.appended(appendId, moment);
        this.#carryOut(core, effects);
      }
    }
    if (this.#appending === core) this.#appending = undefined;
  }

  #write(records: readonly OffsetsRecord[]): void {
    for (const record of records) this.log.push({ ...record, offset: this.#nextOffset++ });
  }

  #moment(): Moment {
    return { monotonicMs: this.clock.monotonicMs(), wallTimeMs: this.clock.wallTimeMs() };
  }
}
