import type { Clock, Timer } from '@streambus/runtime';

/** A wait that can be ended early, even before it starts. */
export class Pause {
  readonly #clock: Clock;
  #end: (() => void) | undefined;
  #isPoked = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  wait(waitMs: number): Promise<void> {
    if (this.#isPoked || waitMs <= 0) {
      this.#isPoked = false;
      return Promise.resolve();
    }
    return new Promise((resolve) => {
      const timer: Timer = this.#clock.setTimer(waitMs, () => this.#end?.());
      this.#end = () => {
        timer.cancel();
        this.#end = undefined;
        resolve();
      };
    });
  }

  /** Ends this wait, or the next one. */
  poke(): void {
    if (this.#end === undefined) this.#isPoked = true;
    else this.#end();
  }
}
