import {
  alignedDelayMs,
  type Clock,
  type Logger,
  reportIfProgrammingError,
  type Timer,
  toError,
} from '@streambus/runtime';

/** A value that is created at its first use. Concurrent callers share one attempt, and the next call retries a failed one. */
export class Lazy<Value> {
  readonly #create: () => Promise<Value>;
  #attempt: Promise<Value> | undefined;
  #current: Value | undefined;

  constructor(create: () => Promise<Value>) {
    this.#create = create;
  }

  /** Undefined until it is created. */
  get current(): Value | undefined {
    return this.#current;
  }

  get(): Promise<Value> {
    this.#attempt ??= this.#create().then(
      (value) => {
        this.#current = value;
        return value;
      },
      (thrown: unknown) => {
        this.#attempt = undefined;
        throw thrown;
      },
    );
    return this.#attempt;
  }

  /** Waits for an attempt in progress, without starting one. Its error goes to the caller of {@link get}. */
  async settled(): Promise<Value | undefined> {
    await Promise.allSettled([this.#attempt]);
    return this.#current;
  }
}

/**
 * Runs a task repeatedly. The interval counts from the end of a run, so runs never overlap. A failed run is logged.
 *
 * @param description - completes "cannot …" in the log
 * @returns stops it
 */
export function every(
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
  intervalMs: number,
  description: string,
  task: () => Promise<void> | void,
): () => void {
  let isStopped = false;
  let timer: Timer = clock.setTimer(intervalMs, run);
  async function run(): Promise<void> {
    try {
      await task();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (!isStopped) logger.warn({ err: toError(thrown) }, `cannot ${description}; retrying`);
    }
    if (!isStopped) timer = clock.setTimer(alignedDelayMs(clock, intervalMs), run);
  }
  return () => {
    isStopped = true;
    timer.cancel();
  };
}
