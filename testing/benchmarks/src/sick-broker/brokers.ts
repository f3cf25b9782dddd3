import { writeFile } from 'node:fs/promises';
import { type ClientCommand, javaLibraries } from '@streambus-testing/ecosystem';
import { type LineProcess, ownBinary, type Remote, runOrThrow, startRemote } from '@streambus-testing/harness';
import { cpuTimeMs } from '../broker/process-usage.ts';
import { kafkaJavaOptions } from '../cluster/start.ts';
import type { Machines } from './machines.ts';
import type { OperatorFunctions } from './operator-program.ts';
import { brokerIds, clientsId, ports, type System } from './plan.ts';

export interface BrokerOptions {
  readonly system: System;
  /** `bin/streambus.js` or `nats-server`. */
  readonly binary: string;
  /** Further flags of `streambus start`. */
  readonly flags: readonly string[];
  /** Whether Kafka syncs every write, which by default it does not. Default true. */
  readonly kafkaSyncs?: boolean;
}

type Configure = (machines: Machines, id: number, options: BrokerOptions) => Promise<ClientCommand>;

const votersOf = (machines: Machines): string =>
  brokerIds.map((id) => `${id}@${machines.hostOf(id)}:${ports.peers}`).join();

/** All need two copies of three, and sync every write unless the options say otherwise. Their timeouts have the defaults. */
const configure: Readonly<Record<System, Configure>> = {
  async streambus(machines, id, { binary, flags }) {
    const settings = Object.entries({
      'node-id': id,
      'data-dir': machines.dataDirectoryOf(id),
      'kafka-listen': `${machines.hostOf(id)}:${ports.clients}`,
      'peer-listen': `${machines.hostOf(id)}:${ports.peers}`,
      'admin-listen': 'none',
      peers: votersOf(machines),
      'default-replication-factor': 3,
      'min-insync-replicas': 2,
    }).map(([name, value]) => `--${name}=${value}`);
    return { command: process.execPath, parameters: [binary, 'start', '--listen-insecure', ...settings, ...flags] };
  },

  async kafka(machines, id, { kafkaSyncs = true }) {
    const [host, file] = [machines.hostOf(id), `${machines.directory}/${id}.properties`];
    const properties = Object.entries({
      'process.roles': 'broker,controller',
      'node.id': id,
      'controller.quorum.voters': votersOf(machines),
      'controller.listener.names': 'CONTROLLER',
      listeners: `PLAINTEXT://${host}:${ports.clients},CONTROLLER://${host}:${ports.peers}`,
      'log.dirs': machines.dataDirectoryOf(id),
      ...(kafkaSyncs && { 'log.flush.interval.messages': 1 }),
      'min.insync.replicas': 2,
      // As in StreamBus. Otherwise the next incident would have to wait for five minutes.
      'leader.imbalance.check.interval.seconds': 5,
    });
    await writeFile(file, properties.map((property) => `${property.join('=')}\n`).join(''));
    const common = ['-cp', `${await javaLibraries('kafka.xml')}/*`, '-Dlog4j2.level=ERROR'];
    const format = ['kafka.tools.StorageTool', 'format', '-t', 'AAAAAAAAAAAAAAAAAAAAAQ', '-c', file];
    await runOrThrow('ip', ...machines.inside(id, 'java', '-XX:TieredStopAtLevel=1', ...common, ...format));
    return { command: 'java', parameters: [...kafkaJavaOptions, ...common, 'kafka.Kafka', file] };
  },

  async nats(machines, id, { binary }) {
    const [host, file] = [machines.hostOf(id), `${machines.directory}/${id}.json`];
    const routes = brokerIds.map((other) => `nats-route://${machines.hostOf(other)}:${ports.peers}`);
    const config = {
      server_name: String(id),
      listen: `${host}:${ports.clients}`,
      http: `${host}:${ports.monitoring}`,
      jetstream: { store_dir: machines.dataDirectoryOf(id), sync_interval: 'always' },
      cluster: { name: 'bench', listen: `${host}:${ports.peers}`, routes },
    };
    await writeFile(file, JSON.stringify(config, null, 2));
    return { command: binary, parameters: ['--config', file] };
  },
};

/** One broker, through all of its restarts. */
export class Broker {
  readonly id: number;
  readonly address: string;
  readonly #start: () => LineProcess;
  #process: LineProcess;
  #earlierLog = '';

  constructor(machines: Machines, id: number, command: ClientCommand) {
    this.id = id;
    this.address = `${machines.hostOf(id)}:${ports.clients}`;
    this.#start = () => machines.start(id, `broker-${id}`, command);
    this.#process = this.#start();
  }

  get pid(): number {
    return this.#process.pid;
  }

  /** NaN after the process has ended. */
  get cpuTimeMs(): number {
    return cpuTimeMs(this.#process.pid);
  }

  get log(): string {
    return this.#earlierLog + this.#process.stderr;
  }

  signal(signal: NodeJS.Signals): void {
    void this.#process.kill(signal);
  }

  async stop(): Promise<void> {
    const code = await this.#process.kill('SIGTERM');
    if (code !== 0) throw new Error(`broker ${this.id} exited with ${code}: ${this.log.slice(-500)}`);
  }

  async restart(): Promise<void> {
    await this.#process.kill('SIGKILL');
    this.#earlierLog = this.log;
    this.#process = this.#start();
  }
}

export interface Cluster {
  readonly system: System;
  readonly machines: Machines;
  readonly brokers: readonly Broker[];
  readonly addresses: readonly string[];
  readonly operator: Remote<OperatorFunctions>;
}

export async function startCluster(
  stack: AsyncDisposableStack,
  machines: Machines,
  options: BrokerOptions,
): Promise<Cluster> {
  const { system } = options;
  const brokers = await Promise.all(
    brokerIds.map(async (id) => new Broker(machines, id, await configure[system](machines, id, options))),
  );
  const program = new URL('./operator-program.ts', import.meta.url);
  const operator = stack.use(
    startRemote<OperatorFunctions>(program, 'operator', { namespace: machines.network.nameOf(clientsId) }),
  );
  return { system, machines, brokers, addresses: brokers.map(({ address }) => address), operator };
}

export function findController({ system, machines, operator }: Cluster): Promise<number> {
  const host = machines.hostOf(1);
  return system === 'nats'
    ? operator.call('findMetaLeader', host)
    : operator.call('findController', `${host}:${ports.clients}`);
}

/** Runs a command of `streambus` on the clients' machine. */
export function runCommand({ machines, addresses }: Cluster, ...words: readonly string[]): Promise<string> {
  const command = [ownBinary, ...words, `--bootstrap=${addresses.join()}`];
  return runOrThrow('ip', ...machines.inside(clientsId, process.execPath, ...command));
}

/** The brokers that `cluster status` names. */
export async function readProblems(cluster: Cluster): Promise<readonly { broker: number; kind: string }[]> {
  return JSON.parse(await runCommand(cluster, 'cluster', 'status', '--json')).brokerProblems;
}

/** Describes the demotions that controllers have logged since a time, relative to it. */
export function listDemotions({ brokers }: Cluster, fromMs: number): string[] {
  const lines = brokers.flatMap(({ log }) => log.split('\n').slice(0, -1));
  return lines
    .filter((line) => line.includes('demoted a slow broker'))
    .flatMap((line) => {
      const { time, brokerId, symptom, delayMs, restMs }: Record<string, string | number> = JSON.parse(line);
      const atMs = new Date(time ?? Number.NaN).getTime();
      if (atMs < fromMs) return [];
      return `broker ${brokerId} at ${((atMs - fromMs) / 1000).toFixed(1)} s (${symptom}, ${delayMs} ms against ${restMs})`;
    });
}
