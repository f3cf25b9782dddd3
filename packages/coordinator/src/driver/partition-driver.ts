import { type Clock, createTurns, type Logger, type Random, type Turns } from '@streambus/runtime';
import type { GroupCoordinator } from '../api/group-coordinator.ts';
import type { MemberSession } from '../api/member-sessions.ts';
import type { OffsetsLog, OffsetsLogBatch } from '../api/offsets-log.ts';
import type { ResolvedGroupCoordinatorOptions } from '../api/options.ts';
import { loadTopicPatterns } from '../managed/assignors/topic-pattern.ts';
import { hasRegexes } from '../managed/consumer/regexes.ts';
import { findDeletedTopics } from '../offsets/deleted-topics.ts';
import { PartitionCore } from '../partition/partition-core.ts';
import type { CallToken, Effect, Moment, NoticeEffect } from '../state/effects.ts';
import type { Surroundings } from '../state/partition-state.ts';
import type { Answers } from './answers.ts';
import { LogWriter } from './log-writer.ts';

const messages: Readonly<Record<NoticeEffect['event'], string>> = {
  rebalanceStarted: 'group rebalances',
  assigned: 'group has a new assignment',
  memberExpired: 'group member expired',
};

export interface PartitionDriverDependencies {
  readonly partition: number;
  readonly options: ResolvedGroupCoordinatorOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly offsetsLog: OffsetsLog;
  readonly surroundings: Surroundings;
  readonly answers: Answers;
  /** Called when the earliest deadline may be earlier than before. */
  readonly onDeadlineMs: (deadlineMs: number) => void;
}

/**
 * Executes the effects of a partition's state machine.
 *
 * - `loading`: reads the log; requests are not served.
 * - `active`: serves requests.
 * - `ended`: unloaded, or the log could not be read.
 */
export class PartitionDriver {
  readonly #dependencies: PartitionDriverDependencies;
  readonly #core: PartitionCore;
  #writer: LogWriter | undefined;
  #state: 'loading' | 'active' | 'ended' = 'loading';
  #loading: Promise<void> | undefined;

  constructor(dependencies: PartitionDriverDependencies) {
    this.#dependencies = dependencies;
    this.#core = new PartitionCore(dependencies.options, dependencies.random, dependencies.surroundings);
  }

  get state(): 'loading' | 'active' | 'ended' {
    return this.#state;
  }

  get core(): PartitionCore {
    return this.#core;
  }

  /**
   * Reads the log once `after` has resolved, then serves requests. Also resolves if the partition is unloaded
   * meanwhile.
   */
  load(after?: Promise<void>): Promise<void> {
    this.#loading ??= this.#load(after);
    return this.#loading;
  }

  /** Passes an input to the state machine and executes the effects. */
  run(input: (core: PartitionCore, moment: Moment) => Effect[]): void {
    const effects = input(this.#core, this.#moment());
    for (const effect of effects) this.#carryOut(effect);
    this.#dependencies.onDeadlineMs(this.#core.nextDeadlineMs);
  }

  /** See {@link GroupCoordinator.memberSessions}. */
  memberSessions(): readonly MemberSession[] {
    return this.#state === 'active' ? this.#core.memberSessions(this.#moment()) : [];
  }

  /** The caller of a waiting call is gone. */
  cancel(token: CallToken): void {
    if (this.#state === 'active') this.run((core, moment) => core.cancel(token, moment));
  }

  /** Unloads the partition. */
  end(): void {
    if (this.#state === 'active') this.run((core, moment) => core.end(moment));
    this.#state = 'ended';
    this.#writer?.end();
  }

  /** Resolves when no load or append is in progress. Call {@link end} first. */
  async settled(): Promise<void> {
    await this.#loading?.catch(() => undefined);
    await this.#writer?.settled();
  }

  async #load(after: Promise<void> | undefined): Promise<void> {
    await after;
    const { partition, offsetsLog, logger, clock } = this.#dependencies;
    const beganMs = clock.monotonicMs();
    let logBytes = 0;
    let records = 0;
    const turns = createTurns(clock);
    for await (const batch of offsetsLog.load(partition)) {
      if (this.#state === 'ended') return;
      logBytes += batch.sizeBytes;
      records += batch.records.length;
      await this.#replay(batch, turns);
    }
    if (this.#core.read(hasRegexes)) await loadTopicPatterns();
    const hasDeletedTopics = await this.#learnTopics(turns);
    if (this.#state === 'ended') return;
    this.#begin(hasDeletedTopics);
    const durationMs = clock.monotonicMs() - beganMs;
    logger.debug({ partition, records, logBytes, durationMs }, 'coordinator partition loaded');
  }

  async #replay({ records, transaction, marker }: OffsetsLogBatch, turns: Turns): Promise<void> {
    const { partition, logger } = this.#dependencies;
    let unknown = 0;
    if (marker !== undefined) this.#core.replayMarker(marker);
    for (const record of records) {
      if (!this.#core.replay(record, transaction?.producerId)) unknown++;
      if (turns.isOver()) await turns.next();
    }
    if (unknown > 0) logger.warn({ partition, unknown }, 'skipped records of unknown types in the offsets log');
  }

  /** Finds out whether unknown topics in the log are deleted, or new. Returns whether there may be deleted ones. */
  async #learnTopics(turns: Turns): Promise<boolean> {
    const { topics } = this.#dependencies.surroundings;
    if (topics.refresh === undefined) return false;
    for (const isFound of this.#core.read(findDeletedTopics)) {
      if (isFound) {
        await topics.refresh();
        return true;
      }
      if (turns.isOver()) await turns.next();
    }
    return false;
  }

  #begin(hasDeletedTopics: boolean): void {
    const { partition, clock, logger, offsetsLog } = this.#dependencies;
    this.#core.start(this.#moment(), hasDeletedTopics);
    this.#writer = new LogWriter({
      partition,
      clock,
      logger,
      offsetsLog,
      onAppended: (appendId) => this.run((core, moment) => core.appended(appendId, moment)),
      onFailed: (appendId, error) => this.run((core, moment) => core.appendFailed(appendId, error, moment)),
    });
    this.#state = 'active';
    this.#dependencies.onDeadlineMs(this.#core.nextDeadlineMs);
  }

  #carryOut(effect: Effect): void {
    switch (effect.type) {
      case 'answer':
        this.#dependencies.answers.deliver(effect);
        return;
      case 'append':
        this.#writer?.append(effect);
        return;
      case 'notice':
        this.#log(effect);
        return;
    }
  }

  #log(notice: NoticeEffect): void {
    const { type: _type, event, ...fields } = notice;
    this.#dependencies.logger.info({ partition: this.#dependencies.partition, ...fields }, messages[event]);
  }

  #moment(): Moment {
    const { clock } = this.#dependencies;
    return { monotonicMs: clock.monotonicMs(), wallTimeMs: clock.wallTimeMs() };
  }
}
