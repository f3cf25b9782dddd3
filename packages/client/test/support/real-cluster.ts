import { randomUUID } from 'node:crypto';
import type { Clock } from '@streambus/runtime';
import { type RunningBroker, startBroker } from 'streambus';
import { afterAll, beforeAll, onTestFinished, vi } from 'vitest';
import { nodePorts } from '../../src/connection/node-ports.ts';
import { type ClientPorts, type Cluster, type ConnectOptions, createCluster } from '../../src/index.ts';

/** `HOST:PORT` of a cluster to test against. Without it, each test file starts a StreamBus broker. */
const external = process.env['TEST_KAFKA_BOOTSTRAP'];
/** Tests of what only StreamBus has are then skipped. */
export const isExternal = external !== undefined;

/** A name that no earlier test has used, even on a cluster that outlives the tests. */
export const unique = (prefix: string): string => `${prefix}-${randomUUID().slice(0, 8)}`;

export interface RealCluster {
  readonly bootstrap: string;
  /** A client that is closed after the test. */
  connect(options?: ConnectOptions, ports?: Partial<ClientPorts>): Cluster;
  /** Creates a topic with a unique name. */
  topic(partitions?: number, config?: Record<string, string | number>, prefix?: string): Promise<string>;
  /** The committed offsets of a group in a topic, by partition. */
  committed(group: string, topic: string): Promise<Record<number, number>>;
  /** The values of a topic's committed records. */
  values(topic: string): Promise<string[]>;
  /** A new topic with numbered records, and the connection that sent them. */
  filled(count: number): Promise<{ name: string; cluster: Cluster }>;
}

/** Provides a cluster to the tests of the calling file. */
export function useRealCluster(): RealCluster {
  let bootstrap = '';
  let shared: Cluster;
  let broker: RunningBroker | undefined;
  beforeAll(async () => {
    if (external === undefined) broker = await startBroker();
    bootstrap = broker?.bootstrap ?? external ?? '';
    shared = createCluster(bootstrap, {}, nodePorts(undefined));
  });
  afterAll(async () => {
    await shared?.close();
    await broker?.close();
  });
  return {
    get bootstrap() {
      return bootstrap;
    },
    connect(options = {}, ports = {}) {
      const cluster = createCluster(bootstrap, options, { ...nodePorts(undefined), ...ports });
      // What a test leaves unfinished on purpose is not its subject here.
      onTestFinished(() => cluster.close({ timeoutMs: 2000 }).catch(() => {}));
      return cluster;
    },
    async topic(partitions = 1, config = {}, prefix = 'orders') {
      const name = unique(prefix);
      await shared.admin.createTopic(name, { partitions, config });
      return name;
    },
    async filled(count) {
      const [name, cluster] = [await this.topic(), this.connect()];
      await cluster.sendAll(name, numbered(count));
      return { name, cluster };
    },
    async committed(group, topic) {
      const offsets = (await shared.admin.groupOffsets(group)).filter((each) => each.topic === topic);
      return Object.fromEntries(offsets.map(({ partition, offset }) => [partition, offset]));
    },
    async values(topic) {
      return (await Array.fromAsync(shared.read(topic, { until: 'end' }))).map(({ value }) => String(value));
    },
  };
}

export interface SkippingClock extends Clock {
  skip(ms: number): void;
  /** Wraps a function for `expect.poll`, so that each poll skips some time first. */
  skipping<T>(ms: number, read: () => T): () => T;
}

/** The real clock, except that a test can skip a wait that would take too long. */
export function createSkippingClock(): SkippingClock {
  const real = nodePorts(undefined).clock;
  const pending = new Set<{ readonly dueMs: number; fire(): void }>();
  let skippedMs = 0;
  const monotonicMs = (): number => real.monotonicMs() + skippedMs;
  const skip = (ms: number): void => {
    skippedMs += ms;
    for (const entry of [...pending]) if (pending.has(entry) && entry.dueMs <= monotonicMs()) entry.fire();
  };
  return {
    monotonicMs,
    wallTimeMs: () => real.wallTimeMs(),
    nextTurn: (callback) => real.nextTurn(callback),
    setTimer(delayMs, callback) {
      const cancel = (): void => {
        pending.delete(entry);
        timer.cancel();
      };
      const fire = (): void => {
        cancel();
        callback();
      };
      const entry = { dueMs: monotonicMs() + delayMs, fire };
      const timer = real.setTimer(delayMs, fire);
      pending.add(entry);
      return { cancel };
    },
    skip,
    skipping: (ms, read) => () => {
      skip(ms);
      return read();
    },
  };
}

/** Collects the messages of process warnings during a test. */
export function collectWarnings(): string[] {
  const messages: string[] = [];
  const original = process.emitWarning;
  process.emitWarning = (warning: string | Error) =>
    void messages.push(typeof warning === 'string' ? warning : warning.message);
  onTestFinished(() => {
    process.emitWarning = original;
  });
  return messages;
}

/** Turns on the upgrade notices during a test. */
export function enableUpgradeNotices(): void {
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** A promise that never settles. */
export const forever = (): Promise<never> => new Promise(() => {});

/** Records with the values `0` to `count - 1`. */
export function numbered(count: number, fields: { key?: string; partition?: number } = {}): { value: string }[] {
  return Array.from({ length: count }, (_, index) => ({ ...fields, value: String(index) }));
}
