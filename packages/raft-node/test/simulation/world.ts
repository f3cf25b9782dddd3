import {
  type RaftNodeWithMessenger,
  type StartedRaftNode,
  type StartRaftNodeOptions,
  startRaftNode,
} from '@streambus/raft-node';
import { type Connection, delay, type Listener, type Network, NetworkError } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createMemoryTls,
  createSeededRandom,
  type DiskOperation,
  type MemoryDisk,
  type SeededRandom,
} from '@streambus/runtime/testing';
import { createMortalDisk } from '../../src/testing/mortal-disk.ts';
import { createJournal } from '../journal.ts';

export type NodeOptions = Pick<StartRaftNodeOptions, 'peers'> & Partial<StartRaftNodeOptions>;

/** A running node, and the entries that it has applied. */
export interface Process {
  readonly id: number;
  readonly node: StartedRaftNode;
  readonly entries: () => readonly string[];
}

interface Life extends Process {
  cutOff(): void;
}

interface Wire {
  readonly ends: readonly [number, number];
  readonly connection: Connection;
}

export const addressAt = (port: number): string => `127.0.0.1:${port}`;

/** The addresses of nodes that have not moved. */
export const peersOf = (...ids: readonly number[]): Record<number, string> =>
  Object.fromEntries(ids.map((id) => [id, addressAt(7000 + id)]));

/** Nodes of `startRaftNode` with the real transport, on a network, disks and a clock in memory. */
export class World implements AsyncDisposable {
  readonly clock = createManualClock();
  readonly network = createMemoryNetwork({ clock: this.clock });
  /** Runs before each operation on the disk of a node. */
  beforeOperation: (id: number, operation: DiskOperation) => Promise<void> | void = () => {};
  readonly #random: SeededRandom;
  readonly #disks = new Map<number, MemoryDisk>();
  readonly #lives = new Map<number, Life>();
  /** The node that last listened on a port. */
  readonly #owners = new Map<number, number>();
  #wires: Wire[] = [];
  #isCut: (one: number, other: number) => boolean = () => false;

  constructor(seed = 1) {
    this.#random = createSeededRandom(seed);
  }

  get running(): readonly Process[] {
    return [...this.#lives.values()];
  }

  isRunning(id: number): boolean {
    return this.#lives.has(id);
  }

  process(id: number): Process {
    const life = this.#lives.get(id);
    if (life === undefined) throw new Error(`node ${id} does not run`);
    return life;
  }

  diskOf(id: number): MemoryDisk {
    const disk =
      this.#disks.get(id) ?? createMemoryDisk({ beforeOperation: (operation) => this.beforeOperation(id, operation) });
    this.#disks.set(id, disk);
    return disk;
  }

  start(id: number, options: NodeOptions & Pick<Required<NodeOptions>, 'channels'>): Promise<RaftNodeWithMessenger>;
  start(id: number, options: NodeOptions): Promise<StartedRaftNode>;
  async start(id: number, options: NodeOptions): Promise<StartedRaftNode> {
    const { clock } = this;
    // The start time is the transport's incarnation.
    await clock.advance(1);
    const lasting = this.diskOf(id);
    const disk = createMortalDisk(lasting);
    const { network, unplug } = this.#networkOf(id);
    const stateMachine = createJournal();
    const random = createSeededRandom(this.#random.uint32());
    const node = await clock.until(
      startRaftNode(
        { clusterId: 'test', nodeId: id, directory: '/raft', stateMachine, ...options },
        { clock, random, disk, network, tls: createMemoryTls({ clock }) },
      ),
    );
    const cutOff = (): void => {
      unplug();
      disk.kill();
      lasting.crash('unsynced');
    };
    this.#lives.set(id, { id, node, entries: () => stateMachine.entries, cutOff });
    return node;
  }

  async stop(id: number): Promise<void> {
    const life = this.#lives.get(id);
    this.#lives.delete(id);
    if (life !== undefined) await this.clock.until(life.node.stop());
  }

  /** A power failure. */
  async crash(id: number): Promise<void> {
    this.#lives.get(id)?.cutOff();
    await this.stop(id);
  }

  async wipe(id: number): Promise<void> {
    await this.crash(id);
    this.#disks.delete(id);
  }

  /** Separates these nodes from all others, and ends an earlier partition. */
  partition(side: readonly number[]): void {
    this.cut((one, other) => side.includes(one) !== side.includes(other));
  }

  /** Resets the connections between these pairs, whose later attempts time out. */
  cut(isCut: (one: number, other: number) => boolean): void {
    this.#isCut = isCut;
    this.#reset(({ ends }) => isCut(...ends));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { id } of this.running) await this.stop(id);
  }

  #reset(isAffected: (wire: Wire) => boolean): void {
    for (const { connection } of this.#wires.filter(isAffected)) connection.destroy();
    this.#wires = this.#wires.filter((wire) => !isAffected(wire));
  }

  #networkOf(id: number): { readonly network: Network; unplug(): void } {
    let listener: Listener | undefined;
    let isUnplugged = false;
    const network: Network = {
      listen: async (address, onConnection) => {
        listener = await this.network.listen(address, onConnection);
        this.#owners.set(address.port, id);
        return listener;
      },
      connect: async (address, options) => {
        const connection = isUnplugged ? undefined : await this.#connect(id, address.port, options);
        if (connection !== undefined && !isUnplugged) return connection;
        connection?.destroy();
        await delay(this.clock, options.timeoutMs, options.signal).catch(() => {});
        throw new NetworkError('NETWORK_TIMEOUT', 'no response', { retriable: true });
      },
    };
    const unplug = (): void => {
      isUnplugged = true;
      void listener?.close();
      this.#reset(({ ends }) => ends.includes(id));
    };
    return { network, unplug };
  }

  async #connect(
    from: number,
    port: number,
    options: Parameters<Network['connect']>[1],
  ): Promise<Connection | undefined> {
    const ends = [from, this.#owners.get(port) ?? from] as const;
    if (this.#isCut(...ends)) return undefined;
    const connection = await this.network.connect({ host: '127.0.0.1', port }, options);
    this.#wires.push({ ends, connection });
    return connection;
  }
}
