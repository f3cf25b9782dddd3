import { Client, type Moments, type WorkloadParts } from './client.ts';
import { MetadataDeeds } from './metadata-deeds.ts';
import { RegisterDeeds } from './register-deeds.ts';

/** Several clients, each of which uses any of the nodes. */
export class Workload implements Moments {
  readonly #clients: readonly Client[];
  #operations = 0;
  #moments = 0;
  #stopped = false;

  constructor(parts: WorkloadParts) {
    const { traits, random, subject } = parts;
    this.#clients = Array.from({ length: traits.clients }, (_, at) => {
      const hasSession = random.below(100) < traits.sessionPercent;
      const clientParts = { ...parts, random: random.fork(), id: at + 1, workload: this };
      return new Client(clientParts, (client) => {
        return subject === 'metadata' ? new MetadataDeeds(client) : new RegisterDeeds(client, hasSession);
      });
    });
  }

  /** Whether no operation is pending. */
  get idle(): boolean {
    return this.#clients.every(({ outstanding }) => outstanding === 0);
  }

  get stopped(): boolean {
    return this.#stopped;
  }

  start(): void {
    for (const client of this.#clients) client.start();
  }

  /** No more operations begin. */
  stop(): void {
    this.#stopped = true;
  }

  nextOperation(): number {
    return ++this.#operations;
  }

  /** The next moment in the order of calls and responses. */
  nextMoment(): number {
    return ++this.#moments;
  }
}
