import { ClientError, type Cluster, connect } from '@streambus/client';
import { type ConsumerRunConfig, Kafka, logLevel } from '@streambus/kafkajs';
import type { Logger } from '@streambus/runtime';
import { sessionMs } from './groups.ts';

/** What a consuming program is given. */
export interface Program {
  readonly name: string;
  readonly brokers: readonly string[];
  readonly logger: Omit<Logger, 'child'>;
  /** Works on records, which their values identify. */
  handle(...values: readonly unknown[]): Promise<void>;
  onCrash(): void;
}

export interface RunningConsumer {
  /** Rejects if the consumer fails. */
  readonly ended: Promise<unknown>;
  close(): Promise<void>;
}

export interface Way {
  /** The group protocols that it can use. */
  readonly groups: readonly ('modern' | 'classic' | 'none')[];
  /** Whether an outage ends in the event CRASH of kafkajs. */
  readonly crashes: boolean;
  start(program: Program): RunningConsumer;
}

const topic = 'orders';
const group = 'bakery';

function ofClient(groups: Way['groups'], consume: (cluster: Cluster, program: Program) => Promise<unknown>): Way {
  return {
    groups,
    crashes: false,
    start(program) {
      const cluster = connect(program.brokers, { clientId: program.name, logger: program.logger, timeoutMs: Infinity });
      return { ended: Promise.resolve(consume(cluster, program)), close: () => cluster.close() };
    },
  };
}

function ofAdapter(handlers: (program: Program) => ConsumerRunConfig): Way {
  return {
    groups: ['classic'],
    crashes: true,
    start(program) {
      const { name: clientId, brokers, logger } = program;
      const kafka = new Kafka({
        clientId,
        brokers: [...brokers],
        logCreator:
          () =>
          ({ level, log }) =>
            logger[level <= logLevel.WARN ? 'warn' : 'info']({}, log.message),
        logLevel: logLevel.INFO,
      });
      const consumer = kafka.consumer({ groupId: group, sessionTimeout: sessionMs });
      const ended = Promise.withResolvers<void>();
      let isClosing = false;
      // `disconnect` cancels the restart after a crash.
      consumer.on('consumer.crash', ({ payload: { error, restart } }) =>
        restart || isClosing ? program.onCrash() : ended.reject(error),
      );
      const run = async (): Promise<void> => {
        await consumer.subscribe({ topic, fromBeginning: true });
        await consumer.run({ partitionsConsumedConcurrently: 2, ...handlers(program) });
      };
      run().catch(ended.reject);
      const close = (): Promise<void> => {
        isClosing = true;
        return consumer.disconnect().then(ended.resolve);
      };
      return { ended: ended.promise, close };
    },
  };
}

const both = ['modern', 'classic'] as const;

/** Every way to consume, apart from share groups and queues. */
export const ways: Readonly<Record<string, Way>> = {
  run: ofClient(both, (cluster, { handle }) =>
    cluster.run(topic, { group, concurrency: 2 }, ({ value }) => handle(value)),
  ),
  runBatches: ofClient(both, (cluster, { handle }) =>
    cluster.runBatches(topic, { group, maxRecords: 2 }, (records) => handle(...records.map(({ value }) => value))),
  ),
  read: ofClient(both, async (cluster, { handle }) => {
    for await (const { value } of cluster.read(topic, { group })) await handle(value);
  }),
  runInTransactions: ofClient(both, (cluster, { name, handle, logger }) => {
    const onError = (err: unknown): void => logger.info({ err }, 'aborted');
    return cluster.runInTransactions(name, topic, { group, onError }, ({ value }) => handle(value));
  }),
  'transaction.process': ofClient(both, async (cluster, { name, handle, logger }) => {
    for (let count = 1; count > 0;) {
      count = await cluster
        .transaction(name, (transaction) => transaction.process(topic, { group }, ({ value }) => handle(value)))
        .catch((thrown) => {
          if (thrown instanceof ClientError && thrown.code === 'CLIENT_CLOSED') return 0;
          if (!(thrown instanceof ClientError) || !thrown.retriable) throw thrown;
          logger.info({ err: thrown }, 'aborted');
          return 1;
        });
    }
  }),
  'read without a group': ofClient(['none'], async (cluster, { handle }) => {
    for await (const { value } of cluster.read(topic)) await handle(value);
  }),
  table: ofClient(['none'], async (cluster, { handle }) => {
    (await cluster.table(topic)).watch(({ value }) => void handle(value));
  }),
  eachMessage: ofAdapter(({ handle }) => ({ eachMessage: ({ message }) => handle(message.value) })),
  eachBatch: ofAdapter(({ handle }) => ({
    eachBatchAutoResolve: false,
    async eachBatch({ batch, isRunning, isStale, resolveOffset, heartbeat }) {
      for (const { offset, value } of batch.messages) {
        if (!isRunning() || isStale()) return;
        await handle(value);
        resolveOffset(offset);
        await heartbeat();
      }
    },
  })),
};
