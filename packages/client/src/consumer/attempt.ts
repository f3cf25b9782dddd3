import type { TopicPartition } from '../records/topic-partition.ts';
import { ClientError } from '../support/errors/client-error.ts';

/** The context that a handler receives with its record or batch. */
export interface Attempt {
  /** The attempt number, from 1. It restarts when another member takes over the partition. */
  readonly attempt: number;
  /** Whether another member may have the record by now, because this one has taken too long. */
  readonly isLost: boolean;
  /**
   * Aborted when the result is no longer wanted: the record was lost to another member, or `handlerTimeoutMs` or the
   * deadline of `close` has passed, or the job was cancelled with `abort`. A graceful close does not abort it.
   */
  readonly signal: AbortSignal;
}

/** One instance exists per call of a handler, so the signal is created only if it is used. */
export class CurrentAttempt implements Attempt {
  readonly attempt: number;
  isLost = false;
  #controller: AbortController | undefined;
  #reason: Error | undefined;

  constructor(attempt: number) {
    this.attempt = attempt;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#reason !== undefined) this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }

  abort(reason: Error): void {
    this.isLost = true;
    this.timeOut(reason);
  }

  timeOut(reason: Error): void {
    this.#reason ??= reason;
    this.#controller?.abort(this.#reason);
  }
}

/** The reason of an aborted {@link Attempt.signal}. */
export function abandonedError({ topic, partition }: TopicPartition): ClientError {
  const why = 'it has moved to another member, or the deadline of close has passed';
  return new ClientError('CLIENT_ABORTED', `the work on partition ${partition} of ${topic} was abandoned: ${why}`);
}
