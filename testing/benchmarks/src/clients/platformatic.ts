import { randomUUID } from 'node:crypto';
import { Consumer, Producer } from '@platformatic/kafka';
import type { DrivenClient } from './driven-client.ts';

/** The consumer reads small records faster with smaller fetches and fewer commits than by default. */
const fastReads = { maxBytes: 2 ** 20, autocommit: 5000 };

export async function open(bootstrap: readonly string[], topic: string, isTuned = false): Promise<DrivenClient> {
  const client = { clientId: 'application', bootstrapBrokers: [...bootstrap] };
  const producer = new Producer(client);
  return {
    send(values, partition) {
      const place = partition === undefined ? { topic } : { topic, partition };
      return producer.send({ acks: -1, messages: values.map((value) => ({ ...place, value })) });
    },
    async read(onValue, onError) {
      const consumer = new Consumer({ ...client, groupId: `platformatic-reads-${randomUUID()}` });
      const consume = async (): Promise<void> => {
        const stream = await consumer.consume({
          topics: [topic],
          mode: 'committed',
          fallbackMode: 'earliest',
          ...(isTuned && fastReads),
        });
        // `for await` would cost it a promise for each record.
        stream.on('data', ({ value }) => onValue(value)).on('error', onError);
      };
      consume().catch(onError);
      return () => consumer.close(true);
    },
  };
}
