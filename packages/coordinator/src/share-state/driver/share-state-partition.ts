import { type Clock, createTurns, type Logger } from '@streambus/runtime';
import { LogWriter } from '../../driver/log-writer.ts';
import type { CallToken, Moment } from '../../state/effects.ts';
import type { ResolvedShareStateOptions } from '../api/options.ts';
import type { ShareStateCoordinatorDependencies } from '../api/share-state-coordinator.ts';
import { ShareStateCore } from '../core/share-state-core.ts';
import type { ShareStateEffect, ShareStateOutcome } from '../state/partition-state.ts';

export interface ShareStatePartitionDependencies extends ShareStateCoordinatorDependencies {
  readonly partition: number;
  readonly options: ResolvedShareStateOptions;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onAnswer: (token: CallToken, outcome: ShareStateOutcome) => void;
  /** Called when the earliest deadline may be earlier than before. */
  readonly onDeadlineMs: (deadlineMs: number) => void;
}

/**
 * Executes the effects of a partition's state machine.
 *
 * - `loading`: reads the log; calls are refused.
 * - `active`: serves calls.
 * - `ended`: unloaded, or the log could not be read.
 */
export class ShareStatePartition {
  readonly #dependencies: ShareStatePartitionDependencies;
  readonly #core: ShareStateCore;
  readonly #writer: LogWriter;
  #state: 'loading' | 'active' | 'ended' = 'loading';
  #loading: Promise<void> | undefined;

  constructor(dependencies: ShareStatePartitionDependencies) {
    this.#dependencies = dependencies;
    const { options, log: offsetsLog } = dependencies;
    this.#core = new ShareStateCore(options);
    this.#writer = new LogWriter({
      ...dependencies,
      offsetsLog,
      onAppended: (appendId) => this.run((core, moment) => core.appended(appendId, moment)),
      onFailed: (appendId, error) => this.run((core, moment) => core.appendFailed(appendId, error, moment)),
    });
  }

  get state(): 'loading' | 'active' | 'ended' {
    return this.#state;
  }

  get core(): ShareStateCore {
    return this.#core;
  }

  /**
   * Reads the log once `after` has resolved, then serves calls. Also resolves if the partition is unloaded meanwhile.
   */
  load(after?: Promise<void>): Promise<void> {
    this.#loading ??= this.#load(after);
    return this.#loading;
  }

  /** Passes an input to the state machine and executes the effects. */
  run(input: (core: ShareStateCore, moment: Moment) => readonly ShareStateEffect[]): void {
    const { clock, onAnswer, onDeadlineMs } = this.#dependencies;
    const moment = { monotonicMs: clock.monotonicMs(), wallTimeMs: clock.wallTimeMs() };
    for (const effect of input(this.#core, moment)) {
      if (effect.type === 'append') this.#writer.append(effect);
      else onAnswer(effect.token, effect.outcome);
    }
    onDeadlineMs(this.#core.nextDeadlineMs);
  }

  /** Unloads the partition. */
  end(): void {
    if (this.#state === 'active') this.run((core, moment) => core.end(moment));
    this.#state = 'ended';
    this.#writer.end();
  }

  /** Resolves when no load or append is in progress. Call {@link end} first. */
  async settled(): Promise<void> {
    await this.#loading?.catch(() => undefined);
    await this.#writer.settled();
  }

  async #load(after: Promise<void> | undefined): Promise<void> {
    await after;
    const { partition, log, logger, clock } = this.#dependencies;
    const beganMs = clock.monotonicMs();
    const turns = createTurns(clock);
    let records = 0;
    let unknown = 0;
    for await (const batch of log.load(partition)) {
      for (const record of batch.records) {
        if (this.#state === 'ended') return;
        records++;
        if (!this.#core.replay(record)) unknown++;
        if (turns.isOver()) await turns.next();
      }
    }
    if (this.#state === 'ended') return;
    if (unknown > 0) logger.warn({ partition, unknown }, "skipped records of unknown types in the share groups' log");
    this.#state = 'active';
    const durationMs = clock.monotonicMs() - beganMs;
    logger.debug({ partition, records, durationMs }, 'share state coordinator partition loaded');
  }
}
