import { connect } from '@streambus/client';
import { startBrokerProcess } from '@streambus-testing/harness';
import type { Contender, JobData } from './contender.ts';

/** Starts one broker with its default settings, which sync before they acknowledge. */
export async function startStreamBus(directory: string): Promise<Contender & { readonly bootstrap: string }> {
  const broker = await startBrokerProcess({ dataDir: `${directory}/streambus` });
  return {
    name: 'StreamBus',
    isDurable: true,
    pid: broker.pid,
    bootstrap: broker.bootstrap,
    async openQueue(name, retrySeconds) {
      const cluster = connect(broker.bootstrap);
      const backoff = { initialMs: retrySeconds * 1000, maxMs: retrySeconds * 1000 };
      const queue = cluster.queue<JobData>(name, { attempts: 2, backoff });
      const onError = (error: unknown): void => {
        if (!String(error).includes('the first attempt fails')) console.error(error);
      };
      return {
        add: (data, options) => queue.add(data, options),
        async work(concurrency, handler) {
          const worker = queue.work({ concurrency, onError }, (job) => handler(job.data));
          return () => worker.close();
        },
        cancel: async (id) => (await queue.cancel(id)) === 'cancelled',
        countDelayed: async () => (await queue.counts()).delayed,
        [Symbol.asyncDispose]: () => cluster.close(),
      };
    },
    [Symbol.asyncDispose]: () => broker[Symbol.asyncDispose](),
  };
}
