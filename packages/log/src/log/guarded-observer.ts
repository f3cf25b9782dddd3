import type { LogError } from '../context/errors.ts';
import type { Log, LogObserver } from './log.ts';

/** Calls an observer. Its exceptions are thrown again as uncaught ones, so that they interrupt no write or sync. */
export class GuardedObserver implements Required<LogObserver> {
  readonly #observer: LogObserver;

  constructor(observer: LogObserver) {
    this.#observer = observer;
  }

  onAdvanced(log: Log): void {
    guarded(() => this.#observer.onAdvanced?.(log));
  }

  wantsUnsyncedFrames(): boolean {
    return guarded(() => this.#observer.wantsUnsyncedFrames?.()) === true;
  }

  onRejected(log: Log, error: LogError): void {
    guarded(() => this.#observer.onRejected?.(log, error));
  }

  onSync(durationMs: number, bytes: number): void {
    guarded(() => this.#observer.onSync?.(durationMs, bytes));
  }
}

function guarded(call: () => unknown): unknown {
  try {
    return call();
  } catch (thrown) {
    queueMicrotask(() => {
      throw thrown;
    });
    return undefined;
  }
}
