import { Backoff, createTurns, type Logger, nextTurn, reportIfProgrammingError, toError } from '@streambus/runtime';
import { LogWriter } from '../../driver/log-writer.ts';
import type { CallToken, Moment } from '../../state/effects.ts';
import type { ResolvedTransactionCoordinatorOptions } from '../api/options.ts';
import type { TransactionCoordinatorDependencies } from '../api/transaction-coordinator.ts';
import { TransactionCore } from '../core/transaction-core.ts';
import type { MarkersEffect, Outcome, TransactionEffect } from '../state/effects.ts';
import { logNotice } from './notices.ts';

/** Open transactions of the previous coordinator that are continued per turn of the event loop. */
const resumedPerTurn = 500;

/** The backoff between attempts to write markers, in case `writeMarkers` fails. */
const markerRetry = { minMs: 100, maxMs: 5000 };

export interface TransactionPartitionDependencies extends TransactionCoordinatorDependencies {
  readonly partition: number;
  readonly coordinatorEpoch: number;
  readonly options: ResolvedTransactionCoordinatorOptions;
  readonly logger: Logger;
  readonly onAnswer: (token: CallToken, outcome: Outcome) => void;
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
export class TransactionPartition {
  readonly #dependencies: TransactionPartitionDependencies;
  readonly #core: TransactionCore;
  readonly #writer: LogWriter;
  readonly #ending = new AbortController();
  #state: 'loading' | 'active' | 'ended' = 'loading';
  #loading: Promise<void> | undefined;

  constructor(dependencies: TransactionPartitionDependencies) {
    this.#dependencies = dependencies;
    const { options, coordinatorEpoch, partition, clock, logger, log } = dependencies;
    this.#core = new TransactionCore(options, coordinatorEpoch);
    this.#writer = new LogWriter({
      partition,
      clock,
      logger,
      offsetsLog: log,
      onAppended: (appendId) => this.run((core, moment) => core.appended(appendId, moment)),
      onFailed: (appendId, error) => this.run((core, moment) => core.appendFailed(appendId, error, moment)),
    });
  }

  get state(): 'loading' | 'active' | 'ended' {
    return this.#state;
  }

  get core(): TransactionCore {
    return this.#core;
  }

  get coordinatorEpoch(): number {
    return this.#dependencies.coordinatorEpoch;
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
  run(input: (core: TransactionCore, moment: Moment) => readonly TransactionEffect[]): void {
    for (const effect of input(this.#core, this.#moment())) this.#carryOut(effect);
    this.#dependencies.onDeadlineMs(this.#core.nextDeadlineMs);
  }

  /** The caller of a waiting call is gone. */
  cancel(token: CallToken): void {
    if (this.#state === 'active') this.run((core, moment) => core.cancel(token, moment));
  }

  /** Unloads the partition. */
  end(): void {
    if (this.#state === 'active') this.run((core, moment) => core.end(moment));
    this.#state = 'ended';
    this.#writer.end();
    this.#ending.abort();
  }

  /** Resolves when no load or append is in progress. Call {@link end} first. */
  async settled(): Promise<void> {
    await this.#loading?.catch(() => undefined);
    await this.#writer.settled();
  }

  async #load(after: Promise<void> | undefined): Promise<void> {
    await after;
    const { partition, coordinatorEpoch, log, logger, clock } = this.#dependencies;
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
    if (unknown > 0) logger.warn({ partition, unknown }, 'skipped records of unknown types in the transaction log');
    while (this.#resume()) await nextTurn(clock);
    if (this.#state === 'ended') return;
    this.#state = 'active';
    const durationMs = clock.monotonicMs() - beganMs;
    logger.debug({ partition, coordinatorEpoch, records, durationMs }, 'transaction coordinator partition loaded');
  }

  /** Continues some open transactions. Returns false when there are no more. */
  #resume(): boolean {
    if (this.#state === 'ended') return false;
    const effects = this.#core.resume(this.#moment(), resumedPerTurn);
    if (effects !== undefined) this.run(() => effects);
    return effects !== undefined;
  }

  #carryOut(effect: TransactionEffect): void {
    const { partition, logger, onAnswer, onCommitLatency } = this.#dependencies;
    switch (effect.type) {
      case 'answer':
        onAnswer(effect.token, effect.outcome);
        return;
      case 'append':
        this.#writer.append(effect);
        return;
      case 'writeMarkers':
        void this.#writeMarkers(effect);
        return;
      case 'allocateProducerId':
        void this.#allocateProducerId();
        return;
      case 'committed':
        onCommitLatency?.(effect.latencyMs);
        return;
      case 'notice':
        logNotice(logger, partition, effect);
        return;
    }
  }

  async #writeMarkers({ transactionalId, marker, partitions }: MarkersEffect): Promise<void> {
    const { writeMarkers, logger, clock } = this.#dependencies;
    const { signal } = this.#ending;
    const backoff = new Backoff(markerRetry);
    while (!signal.aborted) {
      try {
        await writeMarkers(marker, partitions, signal);
        if (!signal.aborted) this.run((core, moment) => core.markersWritten(transactionalId, moment));
        return;
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        if (signal.aborted) return;
        logger.warn(
          { transactionalId, err: toError(thrown) },
          'cannot write the markers of a transaction; trying again',
        );
        await new Promise<void>((resolve) => clock.setTimer(backoff.next(), resolve));
      }
    }
  }

  async #allocateProducerId(): Promise<void> {
    const { producerIds, logger } = this.#dependencies;
    let producerId: number | undefined;
    try {
      producerId = await producerIds.allocate({ signal: this.#ending.signal });
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (this.#state === 'ended') return;
      logger.warn({ err: toError(thrown) }, 'cannot allocate a producer id for a transactional id');
    }
    if (this.#state === 'active') this.run((core, moment) => core.producerIdAllocated(producerId, moment));
  }

  #moment(): Moment {
    const { clock } = this.#dependencies;
    return { monotonicMs: clock.monotonicMs(), wallTimeMs: clock.wallTimeMs() };
  }
}
