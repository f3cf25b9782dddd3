import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Peer } from '@streambus/transport';
import { fileHeavySettings } from '@streambus-testing/harness';
import { ProcessCluster } from '../processes/process-cluster.ts';
import { BrokerNode } from './broker-node.ts';
import { ClusterSecurity } from './cluster-security.ts';

/** How the brokers of a run are started. */
export interface BrokerClusterOptions {
  /** For disks and logs. */
  readonly directory: string;
  readonly cuttable: boolean;
  /** Whether clients may be cut off from brokers that are cut off from each other. Default false. */
  readonly cutsClients?: boolean;
  /** How many brokers. Default 3. */
  readonly size?: number;
  /** From one fault to the next, mostly. Default 2000: on a busy machine a broker takes so long to be back, or longer. */
  readonly paceMs?: number;
  /** A module that brokers load before they are: they run from the sources then. Default: none. */
  readonly preload?: URL;
  /** Whether brokers and clients use TLS and logins. Default false. */
  readonly isSecured?: boolean;
  /** Whether node ids begin at 0, segments are tiny and there is no tail cache. Default false. */
  readonly isVaried?: boolean;
  /** Settings beside the defaults, as `--set` takes them. */
  readonly settings?: readonly string[];
}

const kafkaPort = 9092;

/** Broker processes as `streambus start` makes them, each with a rack of its own. */
export class BrokerCluster implements AsyncDisposable {
  readonly victims: ProcessCluster<BrokerNode>;
  readonly #options: BrokerClusterOptions;
  readonly #security: ClusterSecurity | undefined;

  constructor(options: BrokerClusterOptions) {
    this.#options = options;
    const { directory, cuttable, cutsClients = false, size = 3, paceMs = 2000 } = options;
    this.#security = options.isSecured === true ? new ClusterSecurity(directory) : undefined;
    this.victims = new ProcessCluster({
      size,
      cuttable,
      clientNetwork: cutsClients ? 'cuttable' : 'whole',
      paceMs,
      spawn: () => new BrokerNode(),
      start: (broker, node, peers) => this.#start(broker, node, peers),
    });
    for (const node of this.victims.nodes) mkdirSync(this.#directoryOf(node));
  }

  /** What clients find in their environment: a `ClientAccess`, or nothing if the brokers ask for no login. */
  get access(): Readonly<Record<string, string>> {
    return this.#security?.clientAccess ?? {};
  }

  get bootstrap(): string {
    return this.victims.nodes.map((node) => this.#addressOf(node)).join(',');
  }

  get racks(): readonly string[] {
    return this.victims.nodes.map(rackOf);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.victims[Symbol.asyncDispose]();
  }

  async #start(broker: BrokerNode, node: number, peers: readonly Peer[]): Promise<void> {
    const { preload, isVaried = false } = this.#options;
    const settings = [...(isVaried ? fileHeavySettings : []), ...(this.#options.settings ?? [])];
    const namespace = this.victims.namespaceOf(node);
    const addresses = peers.map(({ id, address }) => `${this.#idOf(id)}@${address.host}:${address.port}`);
    const directory = this.#directoryOf(node);
    await broker.start({
      args: [
        'start',
        ...[
          '--node-id',
          String(this.#idOf(node)),
          '--peers',
          addresses.join(','),
          '--data-dir',
          join(directory, 'data'),
        ],
        ...['--admin-listen', 'none', ...this.#listenerOf(node)],
        // For readers that name a rack; for all others nothing is different.
        ...['--broker-rack', rackOf(node), '--replica-selector-class', 'RackAwareReplicaSelector'],
        ...settings.flatMap((setting) => ['--set', setting]),
      ],
      onStderr: (text) => appendFileSync(join(directory, 'log'), text),
      ...(namespace !== undefined && { namespace }),
      ...(preload !== undefined && { fromSource: true, nodeOptions: ['--import', preload.href] }),
    });
  }

  #idOf(node: number): number {
    return this.#options.isVaried === true ? node - 1 : node;
  }

  #listenerOf(node: number): readonly string[] {
    if (this.#security === undefined) return ['--kafka-listen', this.#addressOf(node), '--listen-insecure'];
    return this.#security
      .settingsFor(this.#idOf(node), this.#hostOf(node), kafkaPort)
      .flatMap((setting) => ['--set', setting]);
  }

  #addressOf(node: number): string {
    return `${this.#hostOf(node)}:${kafkaPort}`;
  }

  #hostOf(node: number): string {
    return this.victims.peers.find(({ id }) => id === node)?.address.host ?? '';
  }

  #directoryOf(node: number): string {
    return join(this.#options.directory, `broker-${node}`);
  }
}

function rackOf(node: number): string {
  return `rack-${node}`;
}
