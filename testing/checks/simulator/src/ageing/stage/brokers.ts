import { createCompression } from '@streambus/kafka';
import { contentOf } from '@streambus/metadata';
import {
  type Clock,
  type Disk,
  delay,
  type LogFields,
  type Logger,
  type Network,
  replaceFile,
} from '@streambus/runtime';
import { createMemoryDisk, createSeededRandom } from '@streambus/runtime/testing';
import { assignmentsLayer, Broker, type BrokerServices, resolveConfig } from 'streambus/internal';

export const brokerIds = [1, 2, 3] as const;
/** A cluster of its own, from which mirrors copy. */
export const sourceId = 4;
export const ports = { kafka: 9092, peer: 9093, sasl: 9094, admin: 9095 } as const;
export const hostOf = (id: number): string => `127.0.0.${id}`;

/** The id of the client whose requests are refused on purpose. Those are warnings in the audit log. */
export const mistakenClient = 'mistaken';

const minuteMs = 60_000;

/** Short retention and small caches: within the first 1,000 cycles, they reach the size that they have after a year. */
const settings = {
  'data.dir': '/data',
  'admin.login': 'none',
  'super.users': 'User:ANONYMOUS',
  'delegation.token.secret.key.file': '/token-key',
  'group.initial.rebalance.delay.ms': 0,
  'group.streams.initial.rebalance.delay.ms': 0,
  'offsets.topic.num.partitions': 3,
  'transaction.state.log.num.partitions': 3,
  'share.coordinator.state.topic.num.partitions': 3,
  'default.replication.factor': 3,
  'min.insync.replicas': 2,
  'sasl.enabled.mechanisms': 'PLAIN',
  'auto.create.topics.enable': false,
  'offsets.retention.minutes': 1,
  'group.settings.on.delete': 'delete',
  'transactional.id.expiration.ms': minuteMs,
  'producer.id.expiration.ms': minuteMs,
  'log.retention.check.interval.ms': 10_000,
  'log.roll.ms': minuteMs,
  'log.cleaner.delete.retention.ms': minuteMs,
  'log.cleaner.max.compaction.lag.ms': minuteMs,
  'tail.cache.bytes': 262_144,
  'journal.max.bytes': 1_048_576,
  // Closing the connections of the long-lived client would free whatever has piled up in them.
  'connections.max.idle.ms': 2 ** 31 - 1,
};

/** Three brokers with a backup, and the source of mirrors, on simulated disks. */
export class Brokers {
  /** Warnings and errors, with one example of each message. */
  readonly complaints = new Map<string, { count: number; readonly fields: string }>();
  /** The APIs that brokers offer and that nothing has called yet. */
  readonly unusedApis = new Set<string>();
  readonly #running = new Map<number, { readonly disk: Disk; readonly services: BrokerServices }>();
  /** What all brokers mount: the backup, and the key of delegation tokens. */
  readonly #shared: Disk;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#shared = slowDisk(clock, ['/backup']);
  }

  async start(network: Network): Promise<void> {
    await replaceFile(this.#shared, '/token-key', Buffer.from('the key of the ageing test, long enough for HMAC'));
    await Promise.all([...brokerIds, sourceId].map((id) => this.#start(id, network)));
  }

  /** The size of the metadata as JSON. */
  metadataBytes(): number {
    const states = brokerIds.map((id) => contentOf(this.#broker(id).services.store.state));
    const plain = (_: string, value: unknown) =>
      typeof value === 'object' && value !== null && Symbol.iterator in value
        ? [...(value as Iterable<unknown>)]
        : value;
    return JSON.stringify(states, plain).length;
  }

  async dataDirectories(): Promise<DiskUsage> {
    const usage = { files: 0, directories: 0, bytes: 0 };
    for (const id of brokerIds) await addUsage(this.#broker(id).disk, '/data', usage);
    return usage;
  }

  backup(): Promise<DiskUsage> {
    return addUsage(this.#shared, '/backup', { files: 0, directories: 0, bytes: 0 });
  }

  #broker(id: number) {
    const broker = this.#running.get(id);
    if (broker === undefined) throw new Error(`broker ${id} has not started`);
    return broker;
  }

  async #start(id: number, network: Network): Promise<void> {
    const clock = this.#clock;
    const host = hostOf(id);
    const own = {
      'node.id': id,
      listeners: `PLAINTEXT://${host}:${ports.kafka},SASL_PLAINTEXT://${host}:${ports.sasl}`,
      'admin.listen': `${host}:${ports.admin}`,
      ...(id === sourceId
        ? { 'default.replication.factor': 1, 'min.insync.replicas': 1 }
        : {
            peers: brokerIds.map((peer) => `${peer}@${hostOf(peer)}:${ports.peer}`).join(),
            'backup.location': 'file:/backup',
            'remote.log.storage.system.enable': true,
          }),
    };
    const assignments = Object.entries({ ...settings, ...own }).map(([key, value]) => `${key}=${value}`);
    const { config } = resolveConfig([assignmentsLayer(assignments)]);
    const disk = slowDisk(clock);
    const parts = { clock, network, disk, files: this.#shared, compression: createCompression() };
    const broker = new Broker(
      config,
      { ...parts, random: createSeededRandom(id), logger: this.#logger({ broker: id }) },
      {
        onServices: (services) => void this.#running.set(id, { disk, services }),
        replaceHandlers: (handlers) =>
          handlers.map((handler) => {
            this.unusedApis.add(handler.api.name);
            const handle: typeof handler.handle = (request, context) => {
              this.unusedApis.delete(handler.api.name);
              return handler.handle(request, context);
            };
            return { ...handler, handle };
          }),
      },
    );
    await broker.start();
  }

  #logger(parent: LogFields): Logger {
    const complain = (fields: LogFields, message: string): void => {
      if (fields['clientId'] === mistakenClient) return;
      const text = (_: string, value: unknown) => (value instanceof Error ? value.message : value);
      const key = message.replaceAll(/\d+/g, 'N');
      const known = this.complaints.get(key) ?? { count: 0, fields: JSON.stringify({ ...parent, ...fields }, text) };
      known.count++;
      this.complaints.set(key, known);
    };
    const child = (fields: LogFields): Logger => this.#logger({ ...parent, ...fields });
    return { debug() {}, info() {}, warn: complain, error: complain, child };
  }
}

/** Operations take time, so that background work meets deletions. */
function slowDisk(clock: Clock, directories: readonly string[] = []): Disk {
  let tick: Promise<void> | undefined;
  const beforeOperation = (): Promise<void> => {
    tick ??= delay(clock, 2).then(() => {
      tick = undefined;
    });
    return tick;
  };
  return createMemoryDisk({ directories, beforeOperation });
}

export interface DiskUsage {
  files: number;
  directories: number;
  bytes: number;
}

/** Adds up a directory tree. */
export async function addUsage(disk: Disk, directory: string, usage: DiskUsage): Promise<DiskUsage> {
  usage.directories++;
  for (const { name, kind } of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    if (kind === 'directory') {
      await addUsage(disk, path, usage);
    } else {
      usage.files++;
      usage.bytes += (await disk.stat(path))?.sizeBytes ?? 0;
    }
  }
  return usage;
}
