import { type Cluster, type ConnectOptions, createCluster } from '@streambus/client';
import { delay, silentLogger } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createSeededRandom,
  type SeededRandom,
} from '@streambus/runtime/testing';
import pg from 'pg';
import {
  loadDelayService,
  loadQueueService,
  makeBrokerConfig,
  type RunningBroker,
  runBroker,
} from 'streambus/internal';
import type { Database, DatabaseConnection } from '../../src/database.ts';

// An import during a run would end at an arbitrary virtual time.
await Promise.all([loadDelayService(), loadQueueService()]);

const kafkaListen = { host: '127.0.0.1', port: 9092 };
const config = makeBrokerConfig({
  dataDir: '/data',
  kafkaListen,
  adminListen: undefined,
  offsetsTopicNumPartitions: 1,
  transactionStateLogNumPartitions: 1,
  shareCoordinatorStateTopicNumPartitions: 1,
  // Old jobs are moved when a segment of finished ones follows them.
  logSegmentBytes: 16_384,
});

/** A whole broker and its clients in virtual time, which stands still while the real PostgreSQL server works. */
export class World {
  readonly clock = createManualClock();
  readonly #random: SeededRandom;
  readonly #databaseUrl: string;
  readonly #network = createMemoryNetwork({ clock: this.clock });
  readonly #disk = createMemoryDisk({ directories: ['/data'], beforeOperation: () => this.sleep(1) });
  readonly #connections = new Set<pg.Client>();
  readonly #databaseCalls: (() => Promise<void>)[] = [];
  #interrupt = (): void => {};
  #broker: RunningBroker | undefined;

  constructor(seed: number, databaseUrl: string) {
    this.#random = createSeededRandom(seed);
    this.#databaseUrl = databaseUrl;
  }

  /** Advances the time until the work has settled. */
  async run<Result>(start: () => Promise<Result>): Promise<Result> {
    const work = start();
    let isSettled = false;
    void Promise.allSettled([work]).then(() => {
      isSettled = true;
      this.#interrupt();
    });
    try {
      while (!isSettled) {
        const { promise, resolve } = Promise.withResolvers<void>();
        this.#interrupt = resolve;
        await (this.#databaseCalls.shift()?.() ?? this.clock.until(promise));
      }
    } finally {
      for (const connection of this.#connections) await connection.end();
    }
    return await work;
  }

  sleep(durationMs: number): Promise<void> {
    return delay(this.clock, durationMs);
  }

  /** Stops the broker first, if it runs. */
  async startBroker(): Promise<void> {
    await this.stopBroker();
    this.#broker = await runBroker(config, { ...this.#ports(), network: this.#network, disk: this.#disk });
  }

  async stopBroker(): Promise<void> {
    await this.#broker?.close();
  }

  connect(options: ConnectOptions = {}): Cluster {
    return createCluster(`${kafkaListen.host}:${kafkaListen.port}`, options, {
      ...this.#ports(),
      dial: (address, timeoutMs) => this.#network.connect(address, { timeoutMs }),
    });
  }

  async connectDatabase(): Promise<DatabaseConnection> {
    const client = new pg.Client(this.#databaseUrl);
    this.#connections.add(client);
    await this.#inRealTime(() => client.connect());
    const query: Database['query'] = (text, values) => this.#inRealTime(() => client.query(text, values));
    return { query, on() {}, release: () => void this.#inRealTime(() => client.end()) };
  }

  #ports() {
    return { clock: this.clock, random: this.#random.fork(), logger: silentLogger };
  }

  #inRealTime<Result>(call: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#databaseCalls.push(() => call().then(resolve, reject));
      this.#interrupt();
    });
  }
}
