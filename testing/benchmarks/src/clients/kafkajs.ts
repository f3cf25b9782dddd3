import { randomUUID } from 'node:crypto';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import type { DrivenClient } from './driven-client.ts';

export async function open(bootstrap: readonly string[], topic: string): Promise<DrivenClient> {
  const kafka = new Kafka({ brokers: [...bootstrap], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  return {
    send(values, partition) {
      const place = partition === undefined ? {} : { partition };
      return producer.send({ topic, messages: values.map((value) => ({ ...place, value })) });
    },
    async read(onValue, onError) {
      const consumer = kafka.consumer({ groupId: `kafkajs-reads-${randomUUID()}` });
      consumer.on(consumer.events.CRASH, ({ payload }) => onError(payload.error));
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run({
        async eachBatch({ batch }) {
          for (const { value } of batch.messages) onValue(value ?? Buffer.alloc(0));
        },
      });
      return () => consumer.disconnect();
    },
  };
}
