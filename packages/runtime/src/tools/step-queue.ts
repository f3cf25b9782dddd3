import type { Clock } from '../ports/clock.ts';
import { createTurns } from './turns.ts';
import type { Deferred } from './waiting.ts';

/**
 * Runs generators in order: synchronously while the event-loop turn has time left, and then in later turns. A step is
 * the work between two yields.
 */
export class StepQueue {
  readonly #clock: Clock;
  readonly #onError: (thrown: unknown) => void;
  #work: Iterator<void>[] = [];
  #state: 'idle' | 'running' | 'waiting' = 'idle';
  #idle: Deferred<void> | undefined;

  /** @param onError - receives the error that ended one piece of work; the queue then continues with the next */
  constructor(clock: Clock, onError: (thrown: unknown) => void) {
    this.#clock = clock;
    this.#onError = onError;
  }

  /** Adds work. It completes synchronously, unless it takes long or other work is queued. */
  add(steps: Iterator<void>): void {
    this.#work.push(steps);
    if (this.#state === 'idle') this.#run();
  }

  /** Drops all work that is left. */
  clear(): void {
    this.#work = [];
  }

  /** Resolves when no work is left. */
  async idle(): Promise<void> {
    if (this.#state === 'idle') return;
    this.#idle ??= Promise.withResolvers();
    await this.#idle.promise;
  }

  #run(): void {
    this.#state = 'running';
    const turns = createTurns(this.#clock, undefined, 1);
    try {
      for (let steps = this.#work[0]; steps !== undefined; steps = this.#work[0]) {
        if (this.#isDone(steps)) this.#work.shift();
        else if (turns.isOver()) break;
      }
    } finally {
      this.#state = this.#work.length > 0 ? 'waiting' : 'idle';
      if (this.#state === 'waiting') this.#clock.nextTurn(() => this.#run());
      else this.#end();
    }
  }

  #isDone(steps: Iterator<void>): boolean {
    try {
      return steps.next().done === true;
    } catch (thrown) {
      this.#work.shift();
      this.#onError(thrown);
      return false;
    }
  }

  #end(): void {
    this.#idle?.resolve();
    this.#idle = undefined;
  }
}
