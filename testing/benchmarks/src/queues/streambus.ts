import type { Cluster } from '@streambus/client';
import { startBrokerProcess } from '@streambus-testing/harness';
import { connect as connectCurrent } from '../clients/streambus-package.ts';
import { type Contender, type JobData, printUnexpected } from './contender.ts';

/** Longer than any run. */
export const keepMs = 3_600_000;

/** Another version of StreamBus. */
export interface Baseline {
  /** Its `bin/streambus.js`. */
  readonly binary: string;
  readonly connect: typeof connectCurrent;
}

export interface StreamBus extends Contender {
  readonly bootstrap: string;
  /** Connects a client of the broker's version. */
  connect(): Cluster;
}

/** Starts one broker with its default settings, which sync before they acknowledge. */
export async function startStreamBus(directory: string, baseline?: Baseline): Promise<StreamBus> {
  const broker = await startBrokerProcess(
    baseline === undefined
      ? { dataDir: `${directory}/streambus` }
      : { dataDir: `${directory}/baseline`, binary: baseline.binary },
  );
  const connect = (): Cluster => (baseline?.connect ?? connectCurrent)(broker.bootstrap);
  return {
    name: baseline === undefined ? 'StreamBus' : 'StreamBus, baseline',
    isDurable: true,
    pid: broker.pid,
    bootstrap: broker.bootstrap,
    connect,
    async openQueue(name, retrySeconds, keepsResults = false) {
      const cluster = connect();
      const backoff = { initialMs: retrySeconds * 1000, maxMs: retrySeconds * 1000 };
      const queue = cluster.queue<JobData>(name, { attempts: 2, backoff, ...(keepsResults && { keepMs }) });
      return {
        add: (data, options) => queue.add(data, options),
        async work(concurrency, handler) {
          const worker = queue.work({ concurrency, onError: printUnexpected }, (job) => handler(job.data));
          return () => worker.close();
        },
        cancel: async (id) => (await queue.cancel(id)) === 'cancelled',
        resultOf: (id) => queue.result(id),
        countDelayed: async () => (await queue.counts()).delayed,
        [Symbol.asyncDispose]: () => cluster.close(),
      };
    },
    [Symbol.asyncDispose]: () => broker[Symbol.asyncDispose](),
  };
}
