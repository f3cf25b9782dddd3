import { mkdir, writeFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { connect } from '@streambus/client';
import { freePort, type LineProcess, runOrThrow, startLineProcess } from '@streambus-testing/harness';
import { javaLibraries } from './java.ts';

/** How brokers of Apache Kafka are started. */
export interface ApacheKafkaOptions {
  /** Each broker has a directory in it; they stay when the processes end. */
  readonly directory: string;
  /** Default 3. */
  readonly count?: number;
  /** Further properties of each broker. */
  readonly settings?: Readonly<Record<string, string | number>>;
  /** A further listener of a single broker, such as `SASL_SSL://127.0.0.1:9093`, or that of each broker by its id. */
  readonly listener?: string | ((id: number) => string);
  /** Options of the virtual machine. Default: a small one. */
  readonly javaOptions?: readonly string[];
}

/** Processes that are one cluster. */
export interface ApacheKafka extends AsyncDisposable {
  /** host:port of all, with commas between. */
  readonly bootstrap: string;
  /** A restart updates this array. */
  readonly pids: readonly number[];
  /** Stops a broker with SIGTERM and starts its process again, without waiting until it is ready. Ids begin at 1. */
  restart(id: number): Promise<void>;
}

const clusterId = 'AAAAAAAAAAAAAAAAAAAAAQ';
const startTimeoutMs = 500_000;
const smallMachine = ['-Xmx512m', '-XX:+UseSerialGC'];

/** Starts Apache Kafka from Maven's packages; resolves when all brokers have started. @throws MissingError */
export async function startApacheKafka(options: ApacheKafkaOptions): Promise<ApacheKafka> {
  const { directory, count = 3, settings = {}, listener, javaOptions = smallMachine } = options;
  const classPath = `${await javaLibraries('kafka.xml')}/*`;
  const brokers: { readonly id: number; readonly port: number; readonly controllerPort: number }[] = [];
  for (let id = 1; id <= count; id++) brokers.push({ id, port: await freePort(), controllerPort: await freePort() });
  const voters = brokers.map(({ id, controllerPort }) => `${id}@127.0.0.1:${controllerPort}`).join(',');
  const replicas = Math.min(count, 3);
  await using processes = new AsyncDisposableStack();
  const quiet = '-Dlog4j2.level=ERROR';
  const fileOf = (id: number): string => `${directory}/kafka-${id}.properties`;
  const launch = (id: number): LineProcess =>
    startLineProcess('java', [...javaOptions, '-cp', classPath, quiet, 'kafka.Kafka', fileOf(id)]);
  const start = async ({ id, port, controllerPort }: (typeof brokers)[number]): Promise<LineProcess> => {
    const data = `${directory}/kafka-${id}`;
    const file = fileOf(id);
    const listeners = listener === undefined ? [] : [typeof listener === 'string' ? listener : listener(id)];
    const properties = {
      'process.roles': 'broker,controller',
      'node.id': id,
      'controller.quorum.voters': voters,
      'controller.listener.names': 'CONTROLLER',
      listeners: [`PLAINTEXT://127.0.0.1:${port}`, `CONTROLLER://127.0.0.1:${controllerPort}`, ...listeners].join(),
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL',
      'log.dirs': data,
      'offsets.topic.replication.factor': replicas,
      'transaction.state.log.replication.factor': replicas,
      'transaction.state.log.min.isr': Math.min(replicas, 2),
      'group.initial.rebalance.delay.ms': 0,
      ...settings,
    };
    const lines = Object.entries(properties).map(([name, value]) => `${name}=${value}\n`);
    await mkdir(data, { recursive: true });
    await writeFile(file, lines.join(''));
    await runOrThrow(
      'java',
      '-cp',
      classPath,
      quiet,
      'kafka.tools.StorageTool',
      ...['format', '-t', clusterId, '-c', file],
    );
    return processes.use(launch(id));
  };
  const running = await Promise.all(brokers.map(start));
  const addresses = brokers.map(({ port }) => `127.0.0.1:${port}`);
  await whenTogether(addresses);
  const owned = processes.move();
  const pids = running.map(({ pid }) => pid);
  return {
    bootstrap: addresses.join(','),
    pids,
    async restart(id) {
      await running[id - 1]?.kill('SIGTERM');
      if (owned.disposed) return;
      const broker = owned.use(launch(id));
      running[id - 1] = broker;
      pids[id - 1] = broker.pid;
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** Resolves when all brokers are part of the cluster. */
async function whenTogether(addresses: readonly string[]): Promise<void> {
  await using cluster = connect(addresses, { connectTimeoutMs: startTimeoutMs, timeoutMs: startTimeoutMs });
  while ((await cluster.admin.brokers()).length < addresses.length) await setTimeout(100);
}
