import { startBrokerProcesses } from '@streambus-testing/harness';
import { connect } from '../clients/streambus-package.ts';
import { createMeasuredTopic, deleteMeasuredTopic } from '../cluster/contender.ts';
import type { ReplicatedSystem } from './replicated-system.ts';

/** Starts three brokers. */
export async function startStreamBus(directory: string): Promise<ReplicatedSystem> {
  const brokers = await startBrokerProcesses({ dataDir: directory, readyTimeoutMs: 300_000 });
  const { bootstrap } = brokers;
  const contender = { name: 'streambus', bootstrap, pids: brokers.ids.map((id) => brokers.of(id).pid) };
  return {
    pids: contender.pids,
    async createTopic(name, partitions) {
      await createMeasuredTopic(contender, name, partitions, 'acked');
      const stack = new AsyncDisposableStack();
      stack.defer(() => deleteMeasuredTopic(contender, name));
      const producer = stack.use(connect(bootstrap));
      let key = 0;
      return {
        send: (value) => producer.send(name, { key: String(key++), value }),
        [Symbol.asyncDispose]: () => stack.disposeAsync(),
      };
    },
    [Symbol.asyncDispose]: () => brokers[Symbol.asyncDispose](),
  };
}
