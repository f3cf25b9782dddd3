import type { Peer } from '@streambus/transport';
import { Namespaces } from '@streambus-testing/namespaces';
import type { Victims } from '../nemesis/nemesis.ts';
import { NodeLife, type NodeProcess } from './node-life.ts';

/** Below those that the system gives to outgoing connections, so that a restarted process finds its own free. */
const port = 7200;

/** What a cluster is made of. */
export interface ProcessClusterOptions<Process extends NodeProcess> {
  readonly size: number;
  /** Whether its network can be cut, for which it takes one of its own. */
  readonly cuttable: boolean;
  /** Whether clients have a network of their own too, which is cut from no node by {@link Victims.clients}, or may be. Default: they have none. */
  readonly clientNetwork?: 'whole' | 'cuttable';
  /** Makes a process that can run a node. */
  readonly spawn: () => Process;
  /** See {@link Victims.paceMs}. */
  readonly paceMs?: number;
  /** Starts the node of a process; resolves when it takes part. */
  readonly start: (process: Process, node: number, peers: readonly Peer[]) => Promise<unknown>;
}

/** Nodes in processes of their own, for a nemesis to play with. */
export class ProcessCluster<Process extends NodeProcess> implements Victims, AsyncDisposable {
  readonly nodes: readonly number[];
  readonly clients: readonly number[];
  readonly paceMs: number;
  /** How many processes there were. */
  lives = 0;
  /** Processes that ended unexpectedly, in words. */
  readonly deaths: string[] = [];
  readonly #options: ProcessClusterOptions<Process>;
  readonly #namespaces: Namespaces | undefined;
  readonly #peers: readonly Peer[];
  readonly #present = new Map<number, NodeLife<Process>>();
  /** How many faults have cut a link. */
  readonly #cuts = new Map<string, number>();
  readonly #forget: () => void;

  constructor(options: ProcessClusterOptions<Process>) {
    this.#options = options;
    this.paceMs = options.paceMs ?? 1000;
    this.nodes = Array.from({ length: options.size }, (_, index) => index + 1);
    const clients = options.clientNetwork === undefined ? 0 : 1;
    this.#namespaces = options.cuttable ? new Namespaces(options.size + clients) : undefined;
    this.clients = options.cuttable && options.clientNetwork === 'cuttable' ? [options.size + 1] : [];
    const peers = this.#namespaces?.peers ?? this.nodes.map((id) => ({ id, address: loopback(id) }));
    this.#peers = peers.slice(0, options.size);
    // A process that is stopped does not see that it is alone.
    const killAll = (): void => {
      for (const life of this.#all) life.kill();
    };
    process.once('exit', killAll);
    this.#forget = () => process.off('exit', killAll);
  }

  /** Starts all nodes; resolves when they take part. */
  async start(): Promise<void> {
    for (const node of this.nodes) this.restart(node);
    await this.started();
  }

  /** Resolves when every node has started that is to run. */
  async started(): Promise<void> {
    await Promise.all([...this.#present.values()].map((life) => life.started));
  }

  /** Where the nodes listen to each other. */
  get peers(): readonly Peer[] {
    return this.#peers;
  }

  /** The network of a node; undefined for that of all. */
  namespaceOf(node: number): string | undefined {
    return this.#namespaces?.nameOf(node);
  }

  /** The network of clients; undefined for that of all. */
  get clientNamespace(): string | undefined {
    return this.#options.clientNetwork === undefined ? undefined : this.#namespaces?.nameOf(this.#options.size + 1);
  }

  kill(node: number): void {
    this.#present.get(node)?.kill();
  }

  restart(node: number): void {
    const before = this.#present.get(node);
    if (before !== undefined && !before.killed) return;
    const life = this.#spawn(node);
    this.lives++;
    this.#present.set(node, life);
    life.start(async (process) => {
      // Two processes of one node there are never: the directory is locked, and the address taken.
      await before?.process.ended;
      await this.#options.start(process, node, this.#peers);
    });
    life.started.catch((error: unknown) => {
      if (!life.killed) this.deaths.push(`node ${node} has not started: ${error}`);
    });
  }

  isWhole(node: number): boolean {
    return this.#present.get(node)?.isWhole === true;
  }

  pause(node: number): void {
    this.#present.get(node)?.pause();
  }

  resume(node: number): void {
    this.#present.get(node)?.resume();
  }

  cut(from: number, to: number): void {
    const link = `${from} ${to}`;
    const count = this.#cuts.get(link) ?? 0;
    this.#cuts.set(link, count + 1);
    if (count > 0) return;
    if (this.#namespaces === undefined) throw new Error('this network cannot be cut');
    this.#namespaces.cut(from, to);
  }

  mend(from: number, to: number): void {
    const link = `${from} ${to}`;
    const count = this.#cuts.get(link) ?? 0;
    this.#cuts.set(link, count - 1);
    if (count === 1) this.#namespaces?.mend(from, to);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const life of this.#all) life.kill();
    await Promise.all(this.#all.map((life) => life.process.ended));
    this.#namespaces?.[Symbol.dispose]();
    this.#forget();
  }

  get #all(): readonly NodeLife<Process>[] {
    return [...this.#present.values()];
  }

  #spawn(node: number): NodeLife<Process> {
    const life = new NodeLife(this.#options.spawn());
    void life.process.ended.then((how) => {
      if (!life.killed) this.deaths.push(`a process of node ${node} has ended unexpectedly: ${how}`);
    });
    return life;
  }
}

/** A loopback address that no other process uses: Linux has 16 million. */
function loopback(node: number): { readonly host: string; readonly port: number } {
  const own = process.pid & 0xffff;
  return { host: `127.${1 + ((own >>> 8) % 254)}.${own & 0xff}.${200 + node}`, port };
}
