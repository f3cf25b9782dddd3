import type { Cluster, GroupReadOptions, LiveTable } from '@streambus/client';
import type { ConsumerRunConfig, Kafka } from '@streambus/kafkajs';
import { topics } from './calls.ts';

/** What a consumer of `orders` is given. */
export interface Subscriber {
  readonly cluster: Cluster;
  readonly kafka: Kafka;
  readonly group: string;
  arrived(record: { readonly value: unknown }): void;
  onRevoked(): void;
  onError(error: unknown): void;
  /** Compares the age that the table reports with its contents, from now on. */
  checkAge(table: LiveTable<Uint8Array, unknown>): void;
}

export interface Consumer {
  /** Whether a new leader may deliver a record again. Default false. */
  readonly mayRepeat?: boolean;
  run(subscriber: Subscriber): Promise<unknown>;
}

const { orders } = topics;
const optionsOf = ({ group, onRevoked }: Subscriber): GroupReadOptions => ({ group, onRevoked });

async function runAdapter({ kafka, group, onRevoked, onError }: Subscriber, config: ConsumerRunConfig): Promise<void> {
  const consumer = kafka.consumer({ groupId: group });
  let joins = 0;
  consumer.on('consumer.group_join', () => ++joins > 1 && onRevoked());
  consumer.on('consumer.crash', ({ payload }) => onError(payload.error));
  await consumer.subscribe({ topic: orders, fromBeginning: true });
  await consumer.run(config);
}

/** Every way to consume a topic, named like the calls of a routine. */
export const consumers = {
  'cluster.run': { run: (s) => s.cluster.run(orders, optionsOf(s), s.arrived) },
  'cluster.runBatches': { run: (s) => s.cluster.runBatches(orders, optionsOf(s), (batch) => batch.forEach(s.arrived)) },
  'cluster.read': {
    async run(s) {
      for await (const record of s.cluster.read(orders)) s.arrived(record);
    },
  },
  'cluster.read, in a group': {
    async run(s) {
      for await (const record of s.cluster.read(orders, optionsOf(s))) s.arrived(record);
    },
  },
  'cluster.runInTransactions': {
    run: (s) => s.cluster.runInTransactions(s.group, orders, { ...optionsOf(s), onError: s.onError }, s.arrived),
  },
  'transaction.process': {
    async run(s) {
      const options = optionsOf(s);
      for (;;) await s.cluster.transaction(s.group, (transaction) => transaction.process(orders, options, s.arrived));
    },
  },
  'cluster.work': { mayRepeat: true, run: (s) => s.cluster.work(orders, { group: s.group }, s.arrived) },
  'table.watch': {
    async run(s) {
      const table = await s.cluster.table(orders, { onError: s.onError });
      for (const value of table.values()) s.arrived({ value });
      table.watch(s.arrived);
      s.checkAge(table);
    },
  },
  'kafkajs.consumer.run, eachMessage': {
    run: (s) => runAdapter(s, { eachMessage: async ({ message }) => s.arrived(message) }),
  },
  'kafkajs.consumer.run, eachBatch': {
    run: (s) => runAdapter(s, { eachBatch: async ({ batch }) => batch.messages.forEach(s.arrived) }),
  },
} satisfies Record<string, Consumer>;
