import { connect } from '@streambus/client';
import { freePort, runOrThrow } from '@streambus-testing/harness';
import { whenInSync } from '../broker/cluster-calls.ts';
import { type ClientAccess, type Contender, setFlush } from '../cluster/contender.ts';
import { startKafka, startStreamBus, writeCertificates } from '../cluster/start.ts';
import type { System } from '../sustained/cluster.ts';

/** One broker whose measured clients use TLS. */
export interface TlsBroker extends Contender {
  readonly clients: ClientAccess;
}

/** Of the neighbor's topics. */
export const partitions = 12;
const segmentBytes = 2 ** 26;

/** Confines this process to one core. The processes that it starts from now on inherit that core. */
export async function moveToCore(core: number): Promise<void> {
  await runOrThrow('taskset', '--all-tasks', '--pid', '--cpu-list', `${core}`, `${process.pid}`);
}

/** Starts a broker that ends with `stack`, and creates the topics `quiet`, `old` and `bulk`. */
export async function startTlsBroker(
  system: System,
  directory: string,
  stack: AsyncDisposableStack,
): Promise<TlsBroker> {
  const { ca, keystore } = await writeCertificates(directory);
  const bootstrap = `127.0.0.1:${await freePort()}`;
  const listener = `SSL://${bootstrap}`;
  const settings = {
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': keystore,
    'log.retention.check.interval.ms': 5000,
  };
  const broker =
    system === 'kafka'
      ? await startKafka(stack, { directory, count: 1, listener, settings })
      : await startStreamBus(stack, {
          dataDir: directory,
          count: 1,
          settings: Object.entries(settings).map(([name, value]) => `${name}=${value}`),
          ownSettings: (_id, port) => [`listeners=PLAINTEXT://127.0.0.1:${port},${listener}`],
        });
  await createTopics(broker);
  return { ...broker, clients: { bootstrap, properties: `security.protocol=ssl\nssl.ca.location=${ca}` } };
}

async function createTopics(broker: Contender): Promise<void> {
  await using cluster = connect(broker.bootstrap);
  const retention = { 'segment.bytes': segmentBytes, 'retention.bytes': segmentBytes, 'file.delete.delay.ms': 1000 };
  const topics = { quiet: { partitions: 1 }, old: { partitions }, bulk: { partitions, config: retention } };
  for (const [name, options] of Object.entries(topics)) {
    await cluster.admin.createTopic(name, { ...options, replicas: 1 });
    await whenInSync(broker.bootstrap, name);
  }
  await setFlush(broker, 'quiet', 'acked');
}
