import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { uniqueLoopbackHost } from './loopback.ts';

interface Peer {
  readonly id: number;
  readonly address: { readonly host: string; readonly port: number };
}

export interface ProcessClusterOptions {
  /** The `Namespaces` in which the nodes run. Default: each node has its own loopback address. */
  readonly network?: { readonly peers: readonly Peer[]; nameOf(id: number): string } | undefined;
  /** Holds the nodes' directories. Default: a temporary directory, which disposal removes. */
  readonly directory?: string;
}

/** The processes of a cluster, by node id. A node keeps its address and directory across restarts. Disposal kills all. */
export class ProcessCluster<Node extends { kill(): Promise<unknown> }> implements AsyncDisposable {
  readonly #options: ProcessClusterOptions;
  readonly #addresses: Map<number, Peer['address']>;
  readonly #latest = new Map<number, Node>();
  readonly #processes: Node[] = [];
  #temporary: string | undefined;

  constructor(options: ProcessClusterOptions = {}) {
    this.#options = options;
    this.#addresses = new Map(options.network?.peers.map(({ id, address }) => [id, address]));
  }

  /** Every process so far, including those that have exited. */
  get processes(): readonly Node[] {
    return this.#processes;
  }

  add(id: number, node: Node): Node {
    this.#latest.set(id, node);
    this.#processes.push(node);
    return node;
  }

  has(id: number): boolean {
    return this.#latest.has(id);
  }

  /** The latest process of a node. */
  node(id: number): Node {
    const node = this.#latest.get(id);
    if (node === undefined) throw new RangeError(`node ${id} was never started`);
    return node;
  }

  peerOf(id: number): Peer {
    const address = this.#addresses.get(id) ?? { host: uniqueLoopbackHost(), port: 7100 };
    this.#addresses.set(id, address);
    return { id, address };
  }

  /** The address of {@link peerOf} as `host:port`. */
  addressOf(id: number): string {
    const { host, port } = this.peerOf(id).address;
    return `${host}:${port}`;
  }

  namespaceOf(id: number): string | undefined {
    return this.#options.network?.nameOf(id);
  }

  directoryOf(id: number): string {
    if (this.#options.directory !== undefined) return join(this.#options.directory, `${id}`);
    this.#temporary ??= mkdtempSync(join(tmpdir(), 'streambus-'));
    return join(this.#temporary, `${id}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#processes.map((node) => node.kill()));
    if (this.#temporary !== undefined) await rm(this.#temporary, { recursive: true, force: true });
  }
}
