import { randomUUID } from 'node:crypto';
import type { DrivenClient } from './driven-client.ts';
import { connect } from './streambus-package.ts';

export async function open(bootstrap: readonly string[], topic: string): Promise<DrivenClient> {
  const cluster = connect(bootstrap);
  return {
    send(values, partition) {
      const recordOf = (value: Buffer) => (partition === undefined ? { value } : { partition, value });
      return Promise.all(values.map((value) => cluster.send(topic, recordOf(value))));
    },
    async read(onValue, onError) {
      const stop = new AbortController();
      const options = { group: `streambus-reads-${randomUUID()}`, signal: stop.signal };
      const consume = async (): Promise<void> => {
        for await (const { value } of cluster.read(topic, options)) onValue(value ?? Buffer.alloc(0));
      };
      consume().catch(onError);
      return () => stop.abort();
    },
  };
}
