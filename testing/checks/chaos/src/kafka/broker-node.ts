import { type SpawnBrokerOptions, type SpawnedBroker, spawnBroker } from '@streambus-testing/harness';
import type { NodeProcess } from '../processes/node-life.ts';

/** The process of a broker, which begins only when the last one of its directory is gone. */
export class BrokerNode implements NodeProcess {
  readonly #ended = Promise.withResolvers<number | NodeJS.Signals>();
  #broker: SpawnedBroker | undefined;
  #isKilled = false;

  get ended(): Promise<number | NodeJS.Signals> {
    return this.#ended.promise;
  }

  /** Resolves when clients can produce. */
  async start(options: SpawnBrokerOptions): Promise<void> {
    if (this.#isKilled) throw new Error('it was killed before it began');
    this.#broker = spawnBroker(options);
    void this.#broker.ended.then(this.#ended.resolve);
    await this.#broker.ready;
  }

  signal(signal: NodeJS.Signals): void {
    if (this.#broker !== undefined) this.#broker.signal(signal);
    else if (signal === 'SIGKILL') {
      this.#isKilled = true;
      this.#ended.resolve(signal);
    }
  }
}
