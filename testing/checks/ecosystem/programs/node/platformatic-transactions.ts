/** Transactions of `@platformatic/kafka`. */
import { Consumer, Producer, stringDeserializers, stringSerializers, type Transaction } from '@platformatic/kafka';
import { bootstrap, topic } from './serve-commands.ts';
import { mover, output, recordsFrom, serveTransactions } from './serve-transactions.ts';

const options = { clientId: 'ecosystem', bootstrapBrokers: bootstrap.split(',') };

const open = (transactionalId: string) =>
  new Producer({
    ...options,
    transactionalId,
    idempotent: true,
    // A transaction is aborted after this time too, by default 5 s: less than a consumer may take to join its group.
    timeout: 60_000,
    // Its own defaults are 0, which is another producer's id.
    producerId: -1n,
    producerEpoch: -1,
    serializers: stringSerializers,
  });

const end = (transaction: Transaction<string, string, string, string>, isCommit: boolean): Promise<void> =>
  isCommit ? transaction.commit() : transaction.abort();

let writer: ReturnType<typeof open> | undefined;

await serveTransactions({
  async write(first, count, isCommit) {
    writer ??= open(topic);
    const transaction = await writer.beginTransaction();
    for (const records of recordsFrom(first, count))
      await transaction.send({ messages: records.map((record) => ({ topic, ...record })) });
    await end(transaction, isCommit);
  },
  async move(count, isCommit) {
    // The producer first: it ends what a previous one has left open, so that the group's offsets are final.
    const producer = open(mover);
    const transaction = await producer.beginTransaction();
    const consumer = new Consumer({
      ...options,
      groupId: mover,
      sessionTimeout: 6000,
      autocommit: false,
      deserializers: stringDeserializers,
    });
    const moved: string[] = [];
    try {
      const stream = await consumer.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest' });
      await transaction.addConsumer(consumer);
      for await (const message of stream) {
        const { partition, offset, value } = message;
        await transaction.send({ messages: [{ topic: output, partition, value }] });
        await transaction.addOffset(message);
        moved.push(`${partition}:${offset}:${value}`);
        if (moved.length >= count) break;
      }
      await end(transaction, isCommit);
    } finally {
      await Promise.all([consumer.close(true), producer.close()]);
    }
    return moved;
  },
});
