import { ClientError, type ClientPorts, type Cluster, createCluster } from '@streambus/client';
import { delay, type Network, silentLogger } from '@streambus/runtime';
import type { SeededRandom } from '@streambus/runtime/testing';
import { kafkaPort } from '../../cluster/broker-life.ts';
import { KafkaClient } from '../../kafka/kafka-client.ts';
import { configurationOf } from '../../setup/draw-configuration.ts';
import type { SimulatedProcess } from '../../world/simulated-process.ts';
import type { Ledger } from '../model/ledger.ts';
import type { Site } from '../stage/site.ts';
import type { Stage } from '../stage/stage.ts';

/** Long enough for a slow network, disk and store together. */
export const requestTimeoutMs = 15_000;

/** A client or an operator: one process that can reach all clusters. */
export class Program {
  readonly stage: Stage;
  readonly ledger: Ledger;
  readonly process: SimulatedProcess;
  readonly random: SeededRandom;
  readonly network: Network;
  /** What it is doing, for the message when that never ends. Undefined once it has ended. */
  doing: string | undefined = 'starts';
  readonly #clients = new Map<Site, Cluster>();
  readonly #protocols = new Map<Site, KafkaClient>();

  constructor(stage: Stage, ledger: Ledger, name: string) {
    this.stage = stage;
    this.ledger = ledger;
    this.process = stage.createProcess(name);
    this.random = this.process.random;
    this.network = stage.network.portOf(this.process, stage.machineOf(this.process));
  }

  /** Runs it. What it throws ends the run. */
  start(work: (program: Program) => Promise<void>): this {
    this.process.wakeAfter(1, 'input', () => {
      work(this).then(
        () => {
          this.doing = undefined;
        },
        (thrown: unknown) => {
          this.stage.failure ??= thrown;
        },
      );
    });
    return this;
  }

  get ports(): ClientPorts {
    return {
      clock: this.process.clock,
      random: this.random.fork(),
      logger: silentLogger,
      dial: (address, timeoutMs) => this.network.connect(address, { timeoutMs }),
    };
  }

  /** A new `@streambus/client`. */
  connect(site: Site, ports: ClientPorts = this.ports): Cluster {
    return createCluster(site.bootstrap, { clientId: this.process.name, requestTimeoutMs, timeoutMs: 30_000 }, ports);
  }

  /** Its `@streambus/client` for a cluster. */
  client(site: Site): Cluster {
    const client = this.#clients.get(site) ?? this.connect(site);
    this.#clients.set(site, client);
    return client;
  }

  /** For single requests, which are never repeated unnoticed. Brokers go by their `node.id`. */
  protocol(site: Site): KafkaClient {
    const known = this.#protocols.get(site);
    if (known !== undefined) return known;
    const addresses = site.cluster.members.map(
      ({ id, machine: { host } }) => [site.nodeIdOf(id), { host, port: kafkaPort }] as const,
    );
    const traits = { ...configurationOf(0).brokers.clients, requestTimeoutMs };
    const client = new KafkaClient({
      process: this.process,
      network: this.network,
      brokers: new Map(addresses),
      traits,
    });
    this.#protocols.set(site, client);
    return client;
  }

  note(text: string): void {
    this.doing = text;
    this.stage.trace.line(this.process.name, text);
  }

  sleep(durationMs: number): Promise<void> {
    return delay(this.process.clock, durationMs);
  }

  /** Waits between two operations. */
  think(factor = 1): Promise<void> {
    return this.sleep(1 + this.random.below(this.stage.traits.thinkMs * factor));
  }

  anyOf<T>(choices: readonly T[]): T | undefined {
    return choices[this.random.below(Math.max(1, choices.length))];
  }

  /** Accepts an operating error of the client. @throws all others */
  tolerate(thrown: unknown): ClientError {
    if (!(thrown instanceof ClientError)) throw thrown;
    this.note(`${thrown.code} (${thrown.outcome}): ${thrown.message}`);
    return thrown;
  }
}
