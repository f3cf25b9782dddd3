import type { Peer } from '@streambus/transport';
import { eventually, machineMs, ProcessCluster, type ProcessClusterOptions } from '@streambus-testing/processes';
import type { LedgerContent } from './ledger.ts';
import { NodeProcess } from './node-process.ts';
import type { ProcessNodeOptions, ProcessStatus } from './node-program.ts';

/** Who leads, and in which term. */
export interface Leadership {
  readonly leader: number;
  readonly term: number;
}

interface RaftClusterOptions extends ProcessClusterOptions, Pick<ProcessNodeOptions, 'raft' | 'transport'> {
  /** For the Node of each process. */
  readonly flags?: readonly string[];
}

/** Three Raft nodes, each in its own process. */
export class RaftCluster extends ProcessCluster<NodeProcess> {
  readonly peers: readonly Peer[] = [1, 2, 3].map((id) => this.peerOf(id));
  readonly #options: RaftClusterOptions;
  #loads = 0;

  private constructor(options: RaftClusterOptions) {
    super(options);
    this.#options = options;
  }

  /** Makes the processes; no node is started. */
  static async spawn(options: RaftClusterOptions = {}): Promise<RaftCluster> {
    const cluster = new RaftCluster(options);
    await Promise.all(cluster.peers.map(({ id }) => cluster.#spawn(id)));
    return cluster;
  }

  /** Makes it, starts all nodes, and waits for their first leader. */
  static async start(options: RaftClusterOptions = {}): Promise<RaftCluster> {
    const cluster = await RaftCluster.spawn(options);
    await cluster.startAll();
    await cluster.leadership();
    return cluster;
  }

  /** Those that live, by id. */
  get living(): readonly NodeProcess[] {
    return this.peers.map(({ id }) => this.node(id)).filter(({ isRunning }) => isRunning);
  }

  /** The others that live. */
  others(id: number): readonly NodeProcess[] {
    return this.living.filter((node) => node.id !== id);
  }

  /** Starts the nodes of all processes at once. @returns when */
  async startAll(): Promise<number> {
    const atMs = machineMs();
    await Promise.all(this.living.map((node) => this.#startNode(node)));
    return atMs;
  }

  /** Starts a killed node on its directory. */
  async restart(id: number): Promise<NodeProcess> {
    const node = await this.#spawn(id);
    await this.#startNode(node);
    return node;
  }

  statuses(of: readonly NodeProcess[] = this.living): Promise<readonly ProcessStatus[]> {
    return Promise.all(of.map((node) => node.call('status')));
  }

  /** Waits until nodes follow one leader that is among them. @param among - default: all that live */
  async leadership(among: readonly NodeProcess[] = this.living): Promise<Leadership> {
    const ids = among.map(({ id }) => id);
    const [first] = await eventually(
      () => this.statuses(among),
      ([one, ...others]) =>
        one !== undefined &&
        ids.includes(one.leader) &&
        others.every(({ leader, term }) => leader === one.leader && term === one.term),
    );
    return { leader: first?.leader ?? 0, term: first?.term ?? 0 };
  }

  /** A process gets so many clients. Default: every one that lives. */
  async load(clients: number, nodes: readonly NodeProcess[] = this.living): Promise<void> {
    const name = `${++this.#loads}`;
    await Promise.all(nodes.map((node) => node.call('load', `${name}.${node.id}`, clients)));
  }

  /** Ends the load of all that live. */
  async endLoad(): Promise<void> {
    for (const node of this.living) node.acknowledged = { ...node.acknowledged, ...(await node.call('endLoad')) };
  }

  /** The last entry of each client of any life of any node that was acknowledged. */
  get acknowledged(): Readonly<Record<string, number>> {
    return Object.assign({}, ...this.processes.map(({ acknowledged }) => acknowledged));
  }

  /** What every node that lives has applied of all that was committed up to now. */
  async ledgers(): Promise<readonly LedgerContent[]> {
    await this.leadership();
    return Promise.all(this.living.map((node) => node.call('ledger')));
  }

  /** Resolves when the process has loaded its program. */
  async #spawn(id: number): Promise<NodeProcess> {
    const { flags = [] } = this.#options;
    const restarts = this.has(id) ? this.node(id).restarts + 1 : 0;
    const node = this.add(id, new NodeProcess(id, restarts, { flags, namespace: this.namespaceOf(id) }));
    await node.call('ready');
    return node;
  }

  #startNode(node: NodeProcess): Promise<void> {
    const { raft = {}, transport = {} } = this.#options;
    return node.call('start', {
      nodeId: node.id,
      folder: this.directoryOf(node.id),
      peers: this.peers,
      raft,
      transport,
    });
  }
}
