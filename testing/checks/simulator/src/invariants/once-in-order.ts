import type { SentBatch } from '../kafka/kafka-observer.ts';
import { isCompacted, isInternal } from '../records/keyed-records.ts';
import type { CreateInvariant, ReplicaContents } from './invariant.ts';

/** What an idempotent producer sends is there once and in its order, however often it was sent and to whom; and nothing is there that was not sent. */
export const onceInOrder: CreateInvariant = (violated) => {
  /** What was sent, by its value. */
  const sent = new Map<string, { readonly batch: SentBatch; readonly number: number }>();
  const check = ({ partition, broker, records }: ReplicaContents): void => {
    const next = new Map<string, number>();
    for (const { offset, value, marker } of records) {
      if (marker !== undefined) continue;
      const where = `at ${offset} of ${partition} on broker ${broker}`;
      const known = sent.get(value);
      if (known?.batch.partition !== partition) {
        violated(`there is ${value} ${where}, which was not sent there`);
        return;
      }
      const { producer } = known.batch;
      if (!producer.isIdempotent) continue;
      const expected = next.get(producer.name) ?? 0;
      const mayLack = producer.mayLack === true || isCompacted(partition);
      if (known.number < expected || (known.number > expected && !mayLack)) {
        const first = records.find((record) => record.value === value)?.offset ?? offset;
        const why =
          first < offset ? `a duplicate of offset ${first}` : `where ${producer.name}:${expected} was expected`;
        violated(`there is ${value} ${where}, ${why}`);
        return;
      }
      next.set(producer.name, known.number + 1);
    }
  };
  return {
    name: 'Once and in Order',
    source: 'KIP-98: idempotent producers',
    onProduce(batch) {
      for (const [at, value] of batch.values.entries()) sent.set(value, { batch, number: batch.firstNumber + at });
    },
    onPostponed(batch) {
      // They come when they are due, in any order.
      const producer = { ...batch.producer, isIdempotent: false };
      for (const value of batch.values) sent.set(value, { batch: { ...batch, producer }, number: 0 });
    },
    onReplicas(replicas) {
      // What brokers keep for themselves comes from no client.
      for (const replica of replicas) if (!isInternal(replica.partition)) check(replica);
    },
  };
};
