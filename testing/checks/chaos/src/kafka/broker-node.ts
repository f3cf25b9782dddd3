import { type SpawnBrokerOptions, type SpawnedBroker, spawnBroker } from '@streambus-testing/harness';

/** One process of a broker. Faults can hit it at any time, even before it is spawned. */
export class BrokerNode {
  /** Resolves when clients can produce; rejects if the process exits before. */
  readonly started: Promise<void>;
  #state: 'starting' | 'ready' | 'killed' = 'starting';
  #broker: SpawnedBroker | undefined;
  #pauses = 0;

  /** @param vacated - resolves when the previous process has released the directory and the ports */
  constructor(options: SpawnBrokerOptions, vacated: Promise<void> | undefined, onDeath: (how: string) => void) {
    const report = (how: string): void => {
      if (!this.isKilled) onDeath(how);
    };
    this.started = Promise.resolve(vacated).then(async () => {
      if (this.isKilled) throw new Error('it was killed before it was spawned');
      this.#broker = spawnBroker(options);
      void this.#broker.ended.then((how) => report(`has ended unexpectedly: ${how}`));
      await this.#broker.ready;
      if (!this.isKilled) this.#state = 'ready';
    });
    this.started.catch((error: unknown) => report(`has not started: ${error}`));
  }

  get isWhole(): boolean {
    return this.#state === 'ready' && this.#pauses === 0;
  }

  get isKilled(): boolean {
    return this.#state === 'killed';
  }

  async kill(): Promise<void> {
    this.#state = 'killed';
    await Promise.allSettled([this.#broker?.kill(), this.started]);
  }

  pause(): void {
    this.#pauses++;
    this.#broker?.signal('SIGSTOP');
  }

  /** Pauses can overlap: the process continues after the last one. */
  resume(): void {
    if (this.#pauses > 0 && --this.#pauses === 0) this.#broker?.signal('SIGCONT');
  }
}
