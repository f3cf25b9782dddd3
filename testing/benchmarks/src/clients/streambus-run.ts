import { randomUUID } from 'node:crypto';
import type { DrivenClient } from './driven-client.ts';
import { connect } from './streambus-package.ts';

/** Reads with `run` and an async handler. It sends nothing, because `streambus` measures `send`. */
export async function open(bootstrap: readonly string[], topic: string): Promise<DrivenClient> {
  const cluster = connect(bootstrap);
  return {
    send: () => Promise.reject(new Error('streambus-run only reads')),
    async read(onValue, onError) {
      const options = { group: `streambus-run-${randomUUID()}`, concurrency: 10 };
      const consumer = cluster.run(topic, options, async ({ value }) => onValue(value ?? Buffer.alloc(0)));
      consumer.catch(onError);
      return () => consumer.close();
    },
  };
}
