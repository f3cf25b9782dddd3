import { startBrokerProcesses } from '@streambus-testing/harness';
import { connect } from '../clients/streambus-package.ts';
import { type Contender, createMeasuredTopic, deleteMeasuredTopic } from '../cluster/contender.ts';
import { pickInTurn } from '../pick-in-turn.ts';
import type { ReplicatedSystem, Topic, TopicOptions } from './replicated-system.ts';

/** Starts three brokers. @param binary - the `bin/streambus.js` of another build */
export async function startStreamBus(directory: string, binary?: string): Promise<ReplicatedSystem> {
  const brokers = await startBrokerProcesses({ dataDir: directory, readyTimeoutMs: 300_000, binary: () => binary });
  const { bootstrap } = brokers;
  const cluster = { name: 'streambus', bootstrap, pids: brokers.ids.map((id) => brokers.of(id).pid) };
  return {
    pids: cluster.pids,
    createTopic: (name, partitions, options) => createTopic(cluster, name, partitions, options),
    [Symbol.asyncDispose]: () => brokers[Symbol.asyncDispose](),
  };
}

/** Creates a topic that syncs before it acknowledges, to which `@streambus/client` sends keyed records. */
async function createTopic(
  cluster: Contender,
  name: string,
  partitions: number,
  { isKept = false, clients = 1 }: TopicOptions = {},
): Promise<Topic> {
  await createMeasuredTopic(cluster, name, partitions, 'acked');
  const stack = new AsyncDisposableStack();
  if (!isKept) stack.defer(() => deleteMeasuredTopic(cluster, name));
  const producers = Array.from({ length: clients }, () => stack.use(connect(cluster.bootstrap)));
  let key = 0;
  return {
    send: (value, caller) => pickInTurn(producers, caller).send(name, { key: String(key++), value }),
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}
