import { randomUUID } from 'node:crypto';
import type { ConnectOptions } from '@streambus/client';
import type { DrivenClient } from './driven-client.ts';
import { connect } from './streambus-package.ts';

/** The client's calls for bulk work: `sendAll` and `runBatches`. */
export async function open(
  bootstrap: readonly string[],
  topic: string,
  options: ConnectOptions = {},
): Promise<DrivenClient> {
  const cluster = connect(bootstrap, options);
  return {
    send: (values, partition) =>
      cluster.sendAll(
        topic,
        values.map((value) => ({ partition, value })),
      ),
    async read(onValue, onError) {
      const group = `streambus-batches-${randomUUID()}`;
      const consumer = cluster.runBatches(topic, { group }, (records) => {
        for (const { value } of records) onValue(value ?? Buffer.alloc(0));
      });
      consumer.catch(onError);
      return () => consumer.close();
    },
  };
}
