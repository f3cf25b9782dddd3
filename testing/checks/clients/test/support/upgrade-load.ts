import { type Cluster, connect } from '@streambus/client';
import { expect } from 'vitest';

const polling = { timeout: 120_000, interval: 200 };
const kinds = ['remote', 'payments', 'delayed'] as const;
type Kind = (typeof kinds)[number];

const replicated = { 'min.insync.replicas': '2' };
const remote = {
  'remote.storage.enable': 'true',
  'segment.bytes': '20000',
  'retention.ms': '-1',
  'local.retention.bytes': '40000',
};
const settingsOfKind = { remote, payments: {}, delayed: { 'streambus.delay.enable': 'true' } };

/** Writes without a pause: to a topic with remote storage, in transactions that commit and abort, and with delays. */
export class UpgradeLoad implements AsyncDisposable {
  readonly #bootstrap: string;
  readonly #cluster: Cluster;
  readonly #acknowledged: Record<Kind, string[]> = { remote: [], payments: [], delayed: [] };
  /** Values whose write has failed. They may be in their topic. */
  readonly #uncertain = new Set<string>();
  readonly #lastErrors: Partial<Record<Kind, unknown>> = {};
  #writers: readonly Promise<void>[] = [];
  #isRunning = false;
  #count = 0;

  constructor(bootstrap: string) {
    this.#bootstrap = bootstrap;
    this.#cluster = connect(bootstrap);
  }

  async createTopics(): Promise<void> {
    for (const kind of kinds) {
      const config = { ...replicated, ...settingsOfKind[kind] };
      await this.#cluster.admin.createTopic(kind, { partitions: 3, replicas: 3, config });
    }
  }

  start(): void {
    this.#isRunning = true;
    this.#writers = kinds.map((kind) => this.#write(kind));
  }

  /** Waits until each kind of write has succeeded some more times. */
  async progress(): Promise<void> {
    for (const kind of kinds) {
      const values = this.#acknowledged[kind];
      const before = values.length;
      // Each write has its own timeout: one for all of them would assert a throughput.
      for (let wanted = before + 1; wanted <= before + 20; wanted++) {
        const state = (): string => (values.length >= wanted ? 'written' : `${kind}: ${this.#lastErrors[kind]}`);
        await expect.poll(state, polling).toBe('written');
      }
    }
  }

  /** Stops writing, and checks that the topics have every acknowledged value once, and none that was aborted. */
  async verify(): Promise<void> {
    await this.#stop();
    for (const kind of kinds) {
      await expect
        .poll(() => this.#read(kind), { ...polling, message: kind })
        .toEqual(this.#acknowledged[kind].toSorted());
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isRunning = false;
    await this.#cluster[Symbol.asyncDispose]();
    await this.#stop();
  }

  async #stop(): Promise<void> {
    this.#isRunning = false;
    await Promise.all(this.#writers);
  }

  async #read(kind: Kind): Promise<string[]> {
    await using reader = connect(this.#bootstrap);
    const found: string[] = [];
    for await (const { value, headers } of reader.read(kind, { until: 'end' })) {
      // The broker adds this header when it delivers a record that it has kept back.
      if (kind === 'delayed') expect(headers['streambus.deliver-at']).toBeDefined();
      found.push(`${value}`.trimEnd());
    }
    return found.filter((value) => !this.#uncertain.has(value)).sort();
  }

  async #write(kind: Kind): Promise<void> {
    while (this.#isRunning) {
      const value = `${kind} ${this.#count++}`;
      try {
        await this.#send(kind, value);
        this.#acknowledged[kind].push(value);
      } catch (thrown) {
        this.#lastErrors[kind] = thrown;
        this.#uncertain.add(value);
      }
    }
  }

  async #send(kind: Kind, value: string): Promise<unknown> {
    const cluster = this.#cluster;
    if (kind === 'remote') return cluster.send(kind, { key: value, value: value.padEnd(1000) });
    if (kind === 'delayed') return cluster.send(kind, { key: value, value, headers: { 'streambus.delay-ms': '4000' } });
    const abort = new Error('aborted on purpose');
    await cluster
      .transaction('upgrade', async (transaction) => {
        await transaction.send(kind, { key: value, value: `aborted before ${value}` });
        throw abort;
      })
      .catch((thrown: unknown) => {
        if (thrown !== abort) throw thrown;
      });
    return cluster.transaction('upgrade', (transaction) => transaction.send(kind, { key: value, value }));
  }
}
