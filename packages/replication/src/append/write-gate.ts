import type { Log, LogError, LogErrorCode } from '@streambus/log';
import type { Clock, Logger } from '@streambus/runtime';
import { partitionErrorOf } from '../errors/partition-error.ts';
import type { PartitionState } from '../state/partition-state.ts';

/** A write that was rejected completely. The next one may succeed. */
export interface WriteRejection {
  readonly error: Error;
  /** When it happened, on the monotonic clock of the partition. */
  readonly monotonicMs: number;
}

export interface WriteGateDependencies {
  /** Called for each batch that the log accepts. */
  readonly onAppend?: (endOffset: number) => void;
  /** Topic and partition, for messages. */
  readonly name: string;
  readonly log: Log;
  readonly partitionState: PartitionState;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * The state of writes to a log. Records are accepted only in `open`.
 *
 * - `open` → rebuilding, failed, closed
 * - `rebuilding`: accepted frames were dropped, and the partition state is being rebuilt from the log. → open,
 *   failed, closed
 * - `failed`: until the broker is restarted. → closed
 */
export type GateState =
  | { readonly kind: 'open' }
  | { readonly kind: 'rebuilding' }
  | { readonly kind: 'failed'; readonly error: Error }
  | { readonly kind: 'closed' };

const open: GateState = { kind: 'open' };

/** The message for the operator about each rejection, with the remedy. */
const rejectionMessages: Readonly<Partial<Record<LogErrorCode, string>>> = {
  LOG_FULL: 'the disk is full: records are rejected until there is room',
  LOG_TOO_MANY_FILES:
    'too many open files: records are rejected; raise the limit of the process (LimitNOFILE, ulimit -n)',
};
const otherRejection = 'writes are rejected and nothing of them is stored';

/**
 * Decides whether a partition accepts records, and rebuilds the partition state after accepted records were dropped.
 */
export class WriteGate {
  readonly #parts: WriteGateDependencies;
  #state = open;
  #rebuild: Promise<void> | undefined;
  #rejection: WriteRejection | undefined;

  constructor(parts: WriteGateDependencies) {
    this.#parts = parts;
  }

  get state(): GateState {
    return this.#state;
  }

  get isOpen(): boolean {
    return this.#state.kind === 'open';
  }

  get isClosed(): boolean {
    return this.#state.kind === 'closed';
  }

  get isRebuilding(): boolean {
    return this.#rebuild !== undefined;
  }

  get failure(): Error | undefined {
    return this.#state.kind === 'failed' ? this.#state.error : undefined;
  }

  get rejection(): WriteRejection | undefined {
    return this.#rejection;
  }

  /** A write succeeded, which ends the last rejection. */
  writesGoThrough(): void {
    this.#rejection = undefined;
  }

  /** Accepted frames were dropped, so the partition state that describes them is rebuilt. */
  rejected(error: LogError): void {
    const { log, partitionState, logger, clock } = this.#parts;
    partitionState.invalidate();
    if (this.isClosed) return;
    if (log.failure !== undefined) {
      this.#end(error, 'the log failed; this partition accepts no records until the broker is restarted');
      return;
    }
    // Producers repeat rejected writes, so this is logged once until a write succeeds.
    if (this.#rejection === undefined) logger.error({ err: error }, rejectionMessages[error.code] ?? otherRejection);
    this.#rejection = { error, monotonicMs: clock.monotonicMs() };
    // The write queue is empty after a rejection, so a running rebuild has not read any of the dropped frames.
    if (this.#rebuild === undefined) this.#startRebuild(async () => {});
  }

  /**
   * Changes the log with appends blocked, and then rebuilds the partition state.
   *
   * @throws PartitionError if the change failed; the partition state is rebuilt anyway
   */
  async rewrite(change: () => Promise<void>): Promise<void> {
    while (this.#rebuild !== undefined) await this.#rebuild;
    let problem: Error | undefined;
    await this.#startRebuild(async () => {
      try {
        await change();
      } catch (thrown) {
        problem = partitionErrorOf(this.#parts.name, thrown);
      }
    });
    if (problem !== undefined) throw problem;
  }

  /** Stops accepting records until the broker is restarted. */
  fail(error: Error): void {
    if (!this.isOpen) return;
    this.#end(error, 'this partition accepts no records until the broker is restarted');
  }

  /** Resolves when no rebuild is running. */
  async idle(): Promise<void> {
    while (this.#rebuild !== undefined) await this.#rebuild;
  }

  /** Stops accepting records permanently. Resolves when no rebuild is running. */
  async close(): Promise<void> {
    this.#state = { kind: 'closed' };
    await this.idle();
  }

  #startRebuild(change: () => Promise<void>): Promise<void> {
    if (this.isOpen) this.#state = { kind: 'rebuilding' };
    this.#rebuild = this.#rebuildAfter(change).finally(() => {
      this.#rebuild = undefined;
    });
    return this.#rebuild;
  }

  async #rebuildAfter(change: () => Promise<void>): Promise<void> {
    const { name, partitionState, logger } = this.#parts;
    partitionState.invalidate();
    try {
      await change();
      await partitionState.restore();
      if (this.#state.kind === 'rebuilding') this.#state = open;
    } catch (thrown) {
      const error = partitionErrorOf(name, thrown);
      if (this.#state.kind === 'rebuilding') this.#state = { kind: 'failed', error };
      logger.error(
        { err: error },
        'the partition takes no records: its state cannot be restored from the stored records',
      );
    }
  }

  #end(error: Error, message: string): void {
    this.#state = { kind: 'failed', error };
    this.#parts.logger.error({ err: error }, message);
  }
}
