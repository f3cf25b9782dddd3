/** Transactions of kafkajs. */
import kafkajs, { type Producer, type Transaction } from 'kafkajs';
import { bootstrap, topic } from './serve-commands.ts';
import { mover, output, recordsFrom, serveTransactions } from './serve-transactions.ts';

const kafka = new kafkajs.Kafka({
  clientId: 'ecosystem',
  brokers: bootstrap.split(','),
  logLevel: kafkajs.logLevel.NOTHING,
  retry: { retries: 20 },
});

async function open(transactionalId: string): Promise<Producer> {
  const producer = kafka.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  return producer;
}

const end = (transaction: Transaction, isCommit: boolean): Promise<void> =>
  isCommit ? transaction.commit() : transaction.abort();

let writer: Producer | undefined;

await serveTransactions({
  async write(first, count, isCommit) {
    writer ??= await open(topic);
    const producer = writer;
    try {
      const transaction = await producer.transaction();
      for (const messages of recordsFrom(first, count)) await transaction.send({ topic, messages: [...messages] });
      await end(transaction, isCommit);
    } catch (thrown) {
      // A producer whose commit has failed can begin no other transaction.
      writer = undefined;
      void producer.disconnect().catch(() => {});
      throw thrown;
    }
  },
  async move(count, isCommit) {
    // The producer first: it ends what a previous one has left open, so that the group's offsets are final.
    const producer = await open(mover);
    const transaction = await producer.transaction();
    const consumer = kafka.consumer({ groupId: mover, sessionTimeout: 6000 });
    const moved: string[] = [];
    try {
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      const { promise, resolve, reject } = Promise.withResolvers<void>();
      await consumer.run({
        autoCommit: false,
        async eachBatch({ batch }) {
          const { partition, messages } = batch;
          if (moved.length >= count) return;
          try {
            await transaction.send({ topic: output, messages: messages.map(({ value }) => ({ partition, value })) });
            const offset = String(BigInt(batch.lastOffset()) + 1n);
            const topics = [{ topic, partitions: [{ partition, offset }] }];
            await transaction.sendOffsets({ consumerGroupId: mover, topics });
          } catch (thrown) {
            reject(thrown);
          }
          moved.push(...messages.map(({ offset, value }) => `${partition}:${offset}:${value}`));
          if (moved.length >= count) resolve();
        },
      });
      await promise;
      await end(transaction, isCommit);
    } finally {
      await Promise.all([consumer.disconnect(), producer.disconnect()]);
    }
    return moved;
  },
});
