import { assert } from '@streambus/runtime';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { defaultGroupSettings, type GroupSettings } from '../../../src/api/group-settings.ts';
import type { StoredOffsetsRecord } from '../../../src/api/offsets-log.ts';
import { type ResolvedGroupCoordinatorOptions, resolveGroupCoordinatorOptions } from '../../../src/api/options.ts';
import { ConsumerGroup } from '../../../src/managed/consumer/consumer-group.ts';
import { PartitionCore } from '../../../src/partition/partition-core.ts';
import type { AppendEffect, CallToken, Effect, Moment, ResponseEffect } from '../../../src/state/effects.ts';
import { TestTopics } from '../../managed-fixture.ts';

interface Planned {
  readonly atMs: number;
  readonly run: () => void;
}

/** The one group of a simulation. */
export const groupId = 'group';

const times = { assignmentIntervalMs: 1000, heartbeatIntervalMs: 1000, sessionTimeoutMs: 6000 };
const defaultSettings = { ...defaultGroupSettings, consumer: { ...defaultGroupSettings.consumer, ...times } };

/** Time, chance, topics, a log, and the coordinator of one partition, which can be replaced at any moment. */
export class World {
  readonly random: SeededRandom;
  readonly topics = new TestTopics();
  readonly log: StoredOffsetsRecord[] = [];
  core: PartitionCore;
  nowMs = 0;
  /** Appends of these per cent fail, and half of those are in the log all the same. */
  appendFailurePercent: number;
  settings: GroupSettings = defaultSettings;
  failovers = 0;
  readonly #options: ResolvedGroupCoordinatorOptions;
  readonly #planned: Planned[] = [];
  readonly #calls = new Map<CallToken, (response: ResponseEffect) => void>();
  #appends: AppendEffect[] = [];
  #term = 0;
  #lastToken = 0;

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    // With every other seed, target assignments take many turns, in which other requests arrive.
    this.#options = resolveGroupCoordinatorOptions({
      appendTimeoutMs: 2000,
      assignedPerTurn: seed % 2 === 0 ? 1 : 1000,
    });
    this.appendFailurePercent = this.random.below(40);
    this.core = this.load();
  }

  moment(): Moment {
    return { monotonicMs: this.nowMs, wallTimeMs: 1_700_000_000_000 + this.nowMs };
  }

  /** The state of the group, if there is one. */
  get group(): ConsumerGroup | undefined {
    const managed = this.core.read((state) => state.groups.get(groupId)?.managed);
    return managed instanceof ConsumerGroup ? managed : undefined;
  }

  after(delayMs: number, run: () => void): void {
    const atMs = this.nowMs + delayMs;
    const index = this.#planned.findLastIndex((other) => other.atMs <= atMs);
    this.#planned.splice(index + 1, 0, { atMs, run });
  }

  /** Lets time pass until everything is in the log. */
  settle(): void {
    while (this.#appends.length > 0) this.run(1);
  }

  /** Passes a request to the coordinator. It gets no response if the coordinator is replaced meanwhile. */
  call(
    input: (core: PartitionCore, token: CallToken, moment: Moment) => Effect[],
    onResponse: (response: ResponseEffect) => void,
  ): void {
    const token = ++this.#lastToken as CallToken;
    this.#calls.set(token, onResponse);
    this.#carryOut(input(this.core, token, this.moment()));
  }

  /** Another coordinator reads the log. The last appends are in it, or only the first of them, or none. */
  failOver(): void {
    this.failovers++;
    const written = this.random.below(this.#appends.length + 1);
    for (const { records } of this.#appends.slice(0, written)) this.#write(records);
    this.#appends = [];
    this.#calls.clear();
    this.#term++;
    this.core = this.load();
  }

  /** Reads a log. */
  load(log = this.log): PartitionCore {
    const surroundings = { topics: this.topics, settingsOf: () => this.settings };
    const core = new PartitionCore(this.#options, this.random.fork(), surroundings);
    for (const record of log) core.replay(record);
    core.start(this.moment());
    return core;
  }

  run(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    for (;;) {
      const plannedMs = this.#planned[0]?.atMs ?? Number.POSITIVE_INFINITY;
      const atMs = Math.min(plannedMs, this.core.nextDeadlineMs);
      if (atMs > endMs) break;
      this.nowMs = Math.max(this.nowMs, atMs);
      if (plannedMs <= atMs) this.#planned.shift()?.run();
      else this.#carryOut(this.core.advance(this.moment()));
    }
    this.nowMs = endMs;
  }

  #carryOut(effects: readonly Effect[]): void {
    const isIdle = this.#appends.length === 0;
    for (const effect of effects) {
      if (effect.type === 'append') this.#appends.push(effect);
      if (effect.type === 'respond') this.#respond(effect);
    }
    if (isIdle && this.#appends.length > 0) this.#appendLater();
  }

  #respond(effect: ResponseEffect): void {
    const onResponse = this.#calls.get(effect.token);
    assert(onResponse !== undefined, () => `call ${effect.token} gets two responses`);
    this.#calls.delete(effect.token);
    onResponse(effect);
  }

  #appendLater(): void {
    const term = this.#term;
    const count = this.#appends.length;
    const delayMs = this.random.below(200) === 0 ? 2500 : this.random.below(20);
    this.after(delayMs, () => {
      if (term === this.#term) this.#finishAppends(count);
    });
  }

  /** Ends the appends that were written together. */
  #finishAppends(count: number): void {
    const isFailing = this.random.below(100) < this.appendFailurePercent;
    const isWritten = !isFailing || this.random.below(2) === 0;
    if (isFailing && this.random.below(4) === 0) this.after(this.random.below(20), () => this.failOver());
    const batch = this.#appends.slice(0, count);
    if (isWritten) for (const { records } of batch) this.#write(records);
    for (const { appendId } of batch) {
      this.#appends.shift();
      const moment = this.moment();
      // Effects of these results wait for the next batch.
      const effects = isFailing
        ? this.core.appendFailed(appendId, 'COORDINATOR_NOT_AVAILABLE', moment)
        : this.core.appended(appendId, moment);
      for (const effect of effects) {
        if (effect.type === 'append') this.#appends.push(effect);
        if (effect.type === 'respond') this.#respond(effect);
      }
    }
    if (this.#appends.length > 0) this.#appendLater();
  }

  #write(records: AppendEffect['records']): void {
    for (const record of records) this.log.push({ ...record, offset: this.log.length });
  }
}
