import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort, runOrThrow } from '@streambus-testing/harness';
import { type ClientAccess, createMeasuredTopic } from '../cluster/contender.ts';
import type { Flush } from '../cluster/plan.ts';
import { type StartedCluster, startKafka, startStreamBus, writeCertificates } from '../cluster/start.ts';

export const systems = ['streambus', 'kafka'] as const;

export type System = (typeof systems)[number];

/** Three brokers that replicate over TLS. */
export interface TlsCluster extends StartedCluster {
  readonly clients: ClientAccess;
  /** Empty for Apache Kafka. */
  readonly adminUrls: readonly string[];
}

export interface TlsClusterOptions {
  readonly directory: string;
  /** The directory of StreamBus's backup. Apache Kafka has no backup. */
  readonly backup?: string | undefined;
  /** The `bin/streambus.js` of another checkout. */
  readonly binary?: string | undefined;
}

export const topic = 'sustained';
export const compactedTopic = `${topic}-compacted`;
export const partitions = 12;
export const recordBytes = 1024;
const mebibyte = 2 ** 20;
const retention = { 'segment.bytes': 64 * mebibyte, 'retention.bytes': 128 * mebibyte };
const compaction = { 'segment.bytes': 16 * mebibyte, 'cleanup.policy': 'compact' };

/** With the default of five minutes, the disk would be full before the first check. */
const retentionCheckMs = 10_000;

/** Starts a cluster that ends with `stack`. */
export async function startTlsCluster(
  system: System,
  { directory, backup, binary }: TlsClusterOptions,
  stack: AsyncDisposableStack,
): Promise<TlsCluster> {
  const { ca, keystore } = await writeCertificates(directory);
  const addresses = [await freePort(), await freePort(), await freePort()].map((port) => `127.0.0.1:${port}`);
  const listener = (id: number): string => `SSL://${addresses[id - 1]}`;
  const clients = { bootstrap: addresses.join(), properties: `security.protocol=ssl\nssl.ca.location=${ca}` };
  const common = {
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': keystore,
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': ca,
    'log.retention.check.interval.ms': retentionCheckMs,
    // This is StreamBus's default. With Kafka's, a restarted broker would lead nothing for up to five minutes.
    'leader.imbalance.check.interval.seconds': 5,
  };
  if (system === 'kafka') {
    // This is Kafka's default. A restarted broker cannot register until its previous session has expired.
    const settings = { ...common, 'broker.session.timeout.ms': 9000, 'inter.broker.listener.name': 'SSL' };
    return { ...(await startKafka(stack, { directory, listener, settings })), clients, adminUrls: [] };
  }
  const settings = {
    ...common,
    'peer.tls': 'required',
    ...(backup !== undefined && { 'backup.location': `file:${backup}` }),
  };
  const cluster = await startStreamBus(stack, {
    dataDir: directory,
    binary: () => binary,
    settings: Object.entries(settings).map(([name, value]) => `${name}=${value}`),
    ownSettings: (id, port) => [`listeners=PLAINTEXT://127.0.0.1:${port},${listener(id)}`],
  });
  return { ...cluster, clients };
}

export async function createTopics(cluster: TlsCluster, flush: Flush): Promise<void> {
  await createMeasuredTopic(cluster, topic, partitions, flush, retention);
  await createMeasuredTopic(cluster, compactedTopic, 3, flush, compaction);
}

/** Reads a metric without labels from every broker. NaN for Apache Kafka. */
export async function readMetric({ adminUrls }: TlsCluster, name: string): Promise<number[]> {
  if (adminUrls.length === 0) return [Number.NaN];
  const pages = await Promise.all(adminUrls.map(async (url) => (await fetch(`${url}/metrics`)).text()));
  return pages.map((page) => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(page)?.[1]));
}

const keptObjectMs = 20_000;
/** An object ends with its index. */
const keptTailBytes = 64 * 1024;

/**
 * A backup keeps every record twice for at least an hour, which is more than the memory holds. This frees the
 * blocks of the records in older objects. Their names, sizes and indexes stay, so the brokers notice nothing.
 */
export async function freeBackupBlocks(backup: string): Promise<void> {
  for (const name of await readdir(backup, { recursive: true })) {
    const path = join(backup, name);
    // An unfinished upload can be renamed meanwhile.
    const file = await stat(path).catch(() => undefined);
    if (!file?.isFile() || file.blocks * 512 < 2 * keptTailBytes || Date.now() - file.mtimeMs < keptObjectMs) continue;
    await runOrThrow('fallocate', '--punch-hole', '--length', `${file.size - keptTailBytes}`, path);
  }
}
