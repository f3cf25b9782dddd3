import { assert, callListener } from '@streambus/runtime';
import type { LogContext } from '../context/log-context.ts';
import type { CheckpointWriter } from '../recovery/checkpoint-writer.ts';
import type { LogState } from '../state/log-state.ts';
import type { Log, LogObserver } from './log.ts';

/** Tells the waiters, the readers and the observer of a log how far it is written and durable. */
export class LogProgress {
  /** Set during `Log.startWriting`, whose caller must not be called back. */
  isStarting = false;
  readonly #log: Log;
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #checkpoints: CheckpointWriter;
  readonly #observer: LogObserver;

  constructor(log: Log, context: LogContext, state: LogState, checkpoints: CheckpointWriter, observer: LogObserver) {
    this.#log = log;
    this.#context = context;
    this.#state = state;
    this.#checkpoints = checkpoints;
    this.#observer = observer;
  }

  wantsUnsyncedFrames(): boolean {
    return this.#notify(() => this.#observer.wantsUnsyncedFrames?.()) === true;
  }

  onOffered(): void {
    if (this.isStarting) queueMicrotask(() => this.onOffered());
    else this.#notify(() => this.#observer.onAdvanced?.(this.#log));
  }

  onWritten(): void {
    this.#state.writtenWaiters.resolveUpTo(this.#state.writtenEndOffset);
    this.#state.followers.wake();
    this.#notify(() => this.#observer.onAdvanced?.(this.#log));
  }

  /**
   * After the recovery point, damage looks like a lost write unless writes are synced in order, and recovery would
   * truncate it. So the recovery point follows each sync.
   */
  onSync(durationMs: number, bytes: number): void {
    const { sync, checkpointBytes = 1 } = this.#context.settings;
    const isDue = sync.kind !== 'acked' && !this.#state.closing && this.#checkpoints.unsavedBytes >= checkpointBytes;
    if (isDue) this.#checkpoints.saveInBackground();
    this.#notify(() => this.#observer.onSync?.(durationMs, bytes));
  }

  onDurable(): void {
    const { durableEndOffset, writtenEndOffset } = this.#state;
    assert(
      durableEndOffset <= writtenEndOffset,
      () => `durable to ${durableEndOffset}, written to ${writtenEndOffset}`,
    );
    this.#state.writtenWaiters.resolveUpTo(writtenEndOffset);
    this.#state.durableWaiters.resolveUpTo(durableEndOffset);
    this.#state.followers.wake();
    this.#notify(() => this.#observer.onAdvanced?.(this.#log));
  }

  /** A failure of the observer is logged, and interrupts no write or sync. */
  #notify(call: () => unknown): unknown {
    return callListener('the observer of a log', call, this.#context.logger);
  }
}
