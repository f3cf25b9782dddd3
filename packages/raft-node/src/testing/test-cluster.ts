import {
  assert,
  type Clock,
  checkArgument,
  checkResult,
  type Deferred,
  delay,
  is,
  type Logger,
} from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createSeededRandom,
  type DiskLoss,
  type ManualClock,
  type MemoryDisk,
} from '@streambus/runtime/testing';
import { type AnyChannel, createMessenger, type Transport } from '@streambus/transport';
import { createMemoryTransportHub, type MemoryTransportHub } from '@streambus/transport/testing';
import type { RaftNodeOptions } from '../api/options.ts';
import type { RaftNode } from '../api/raft-node.ts';
import type { StateMachine } from '../api/state-machine.ts';
import { createRaftNode } from '../create-raft-node.ts';
import { stateMachineRule } from '../driver/dependencies.ts';
import { createRaftChannels } from '../messages/raft-channels.ts';
import { channelRule } from '../start/options.ts';
import { createMortalDisk, type MortalDisk } from './mortal-disk.ts';

export interface TestClusterOptions extends Partial<Omit<RaftNodeOptions, 'nodeId' | 'storage'>> {
  /** Number of nodes. Their ids start at 1. Default 3. */
  readonly size?: number;
  /** Default 1. */
  readonly seed?: number;
  /** The message latency. Default 0: a message arrives in a later turn, at the same simulated time. */
  readonly messageDelayMs?: number;
  /** The storage of the nodes. Default `disk`. */
  readonly storage?: 'disk' | 'memory';
  readonly logger?: Logger;
  /** Gives each node a `messenger` for these requests and channels, as in `startRaftNode`. */
  readonly channels?: readonly AnyChannel[];
}

/** One node of a {@link TestCluster}, running or killed. */
export interface TestMember<Machine extends StateMachine> {
  readonly id: number;
  readonly disk: MemoryDisk;
  readonly node: RaftNode;
  readonly machine: Machine;
  /** Stalls its disk until the returned function is called. */
  stallDisk(): () => void;
  /** Advances the node's clock by this duration while nothing else happens to it, as if its process were suspended. */
  skipTime(durationMs: number): void;
}

/** Nodes with in-memory disks, connected by an in-memory hub. They make progress only while the clock is advanced. */
export interface TestCluster<Machine extends StateMachine> extends AsyncDisposable {
  readonly clock: ManualClock;
  readonly hub: MemoryTransportHub;
  /** The running nodes, by id. */
  readonly living: readonly TestMember<Machine>[];
  member(id: number): TestMember<Machine>;
  /** Advances the clock until every running node follows the same leader, and returns its id. */
  leader(): Promise<number>;
  /**
   * Kills a node with a power failure, or as `loss` says. Peers cannot reach it, and its disk keeps the synced
   * data.
   */
  kill(id: number, loss?: DiskLoss): Promise<void>;
  /** Starts a killed node on what its disk has kept, or on an empty one. */
  restart(id: number, options?: RestartOptions): Promise<void>;
}

/** A cluster that a test can end without `await using`. */
export interface StoppableTestCluster {
  /** Stops all nodes. It advances the clock itself. */
  stop(): Promise<void>;
}

export interface RestartOptions {
  readonly onNewDisk?: boolean;
  /** On an empty disk it waits to be added to the cluster. */
  readonly joins?: boolean;
  /** Starts the node with neither `members` nor `whenEmpty`. */
  readonly byDefault?: boolean;
  /** How long the transport runs, and connects, before the node starts. Default 0. */
  readonly transportLeadMs?: number;
}

/**
 * Starts a cluster and waits for its first leader.
 *
 * @param createMachine - creates the state machine each time a node starts
 */
export async function startTestCluster<Machine extends StateMachine>(
  createMachine: () => Machine,
  options: TestClusterOptions = {},
): Promise<TestCluster<Machine> & StoppableTestCluster> {
  checkArgument('createMachine', createMachine, is.function);
  checkArgument('options', options, is.object);
  const cluster = new ClusterOfMemory(createMachine, options);
  await cluster.start();
  return cluster;
}

const pollMs = 5;
const firstPort = 7001;

/** Blocks disk operations while it is closed. */
class Gate {
  #closed: Deferred<void> | undefined;

  readonly pass = (): Promise<void> | void => this.#closed?.promise;

  /** @returns a function that opens it again */
  close(): () => void {
    const closed = Promise.withResolvers<void>();
    this.#closed = closed;
    return () => {
      this.#closed = undefined;
      closed.resolve();
    };
  }
}

interface Life<Machine extends StateMachine> extends TestMember<Machine> {
  readonly mortalDisk: MortalDisk;
  readonly transport: Transport;
  readonly lives: number;
  readonly gate: Gate;
  alive: boolean;
}

class ClusterOfMemory<Machine extends StateMachine> implements TestCluster<Machine> {
  readonly clock: ManualClock = createManualClock();
  readonly hub: MemoryTransportHub;
  readonly #createMachine: () => Machine;
  readonly #options: Omit<TestClusterOptions, 'size' | 'seed' | 'messageDelayMs' | 'storage' | 'logger' | 'channels'>;
  readonly #storage: 'disk' | 'memory';
  readonly #logger: Logger | undefined;
  readonly #channels: readonly AnyChannel[] | undefined;
  readonly #seed: number;
  readonly #ids: readonly number[];
  readonly #lives = new Map<number, Life<Machine>>();

  constructor(createMachine: () => Machine, settings: TestClusterOptions) {
    const { size = 3, seed = 1, messageDelayMs = 0, storage = 'disk', logger, channels, ...options } = settings;
    checkArgument('channels', channels, is.optional(is.arrayOf(channelRule)));
    checkArgument('size', size, is.integer(1));
    checkArgument('messageDelayMs', messageDelayMs, is.number());
    checkArgument('storage', storage, is.oneOf('disk', 'memory'));
    this.#createMachine = () => checkResult('createMachine', createMachine(), stateMachineRule);
    this.#options = options;
    this.#storage = storage;
    this.#logger = logger;
    this.#channels = channels;
    this.#seed = seed;
    this.#ids = Array.from({ length: size }, (_, index) => index + 1);
    this.hub = createMemoryTransportHub({
      clock: this.clock,
      random: createSeededRandom(seed),
      minDelayMs: messageDelayMs,
    });
  }

  get living(): readonly TestMember<Machine>[] {
    return [...this.#lives.values()].filter(({ alive }) => alive).sort((one, other) => one.id - other.id);
  }

  async start(): Promise<void> {
    await this.clock.until(Promise.all(this.#ids.map((id) => this.#first(id))));
    await this.leader();
  }

  member(id: number): TestMember<Machine> {
    return this.#life(id);
  }

  async leader(): Promise<number> {
    for (;;) {
      const leaders = new Set(this.living.map(({ node }) => Number(node.status().leader)));
      const [leader] = leaders;
      if (leaders.size === 1 && leader !== undefined && leader !== 0 && this.#life(leader).alive) return leader;
      await this.clock.advance(pollMs);
    }
  }

  async kill(id: number, loss: DiskLoss = 'unsynced'): Promise<void> {
    const life = this.#life(id);
    assert(life.alive, `node ${id} is killed while it is dead`);
    life.alive = false;
    this.hub.kill(id);
    life.mortalDisk.kill();
    life.disk.crash(loss);
    await this.clock.until(life.node.stop());
  }

  async restart(id: number, { onNewDisk = false, ...options }: RestartOptions = {}): Promise<void> {
    const { disk, gate, lives } = this.#life(id);
    const next = onNewDisk ? createMemoryDisk({ beforeOperation: gate.pass }) : disk;
    await this.clock.until(this.#begin(id, next, gate, lives + 1, options));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async stop(): Promise<void> {
    for (const { alive, node, transport } of this.#lives.values()) {
      if (!alive) continue;
      await this.clock.until(node.stop());
      await this.clock.until(transport.stop());
    }
  }

  #first(id: number): Promise<void> {
    const gate = new Gate();
    return this.#begin(id, createMemoryDisk({ beforeOperation: gate.pass }), gate, 1);
  }

  async #begin(
    id: number,
    disk: MemoryDisk,
    gate: Gate,
    lives: number,
    { joins = false, byDefault = false, transportLeadMs = 0 }: RestartOptions = {},
  ): Promise<void> {
    const clusterId = 'test';
    const channels = createRaftChannels();
    const transport = this.hub.createTransport({
      clusterId,
      nodeId: id,
      incarnation: lives,
      listen: addressOf(id),
      peers: this.#ids.map((peer) => ({ id: peer, address: addressOf(peer) })),
      channels: [...channels.all, ...(this.#channels ?? [])],
    });
    let skippedMs = 0;
    const clock: Clock = {
      wallTimeMs: () => this.clock.wallTimeMs() + skippedMs,
      monotonicMs: () => this.clock.monotonicMs() + skippedMs,
      setTimer: (delayMs, callback) => this.clock.setTimer(delayMs, callback),
      nextTurn: (callback) => this.clock.nextTurn(callback),
    };
    const machine = this.#createMachine();
    const mortalDisk = createMortalDisk(disk);
    const whenEmpty = joins ? ('join' as const) : ('bootstrap' as const);
    const onDisk = byDefault ? { directory: '/raft' } : { directory: '/raft', whenEmpty };
    const storage = this.#storage === 'memory' ? ('memory' as const) : onDisk;
    const { members: given = this.#ids, clusterId: ownClusterId = clusterId, ...options } = this.#options;
    const members = joins || byDefault ? {} : { members: given };
    const node = createRaftNode(
      { clusterId: ownClusterId, nodeId: id, storage, ...members, ...options },
      {
        disk: mortalDisk,
        clock,
        random: createSeededRandom(this.#seed * 1000 + id * 10 + lives),
        stateMachine: machine,
        network: { transport, channels },
        ...(this.#logger === undefined ? {} : { logger: this.#logger }),
      },
    );
    if (this.#channels !== undefined) {
      const dependencies = { clock, ...(this.#logger !== undefined && { logger: this.#logger }) };
      Object.assign(node, { messenger: createMessenger(transport, this.#channels, dependencies) });
    }
    const stallDisk = (): (() => void) => gate.close();
    const skipTime = (durationMs: number): void => {
      skippedMs += durationMs;
    };
    const member = { id, disk, node, machine, stallDisk, skipTime };
    this.#lives.set(id, { ...member, mortalDisk, gate, transport, lives, alive: true });
    await transport.start();
    if (transportLeadMs > 0) await delay(this.clock, transportLeadMs);
    await node.start();
  }

  #life(id: number): Life<Machine> {
    const life = this.#lives.get(id);
    assert(life !== undefined, `there is no node ${id}`);
    return life;
  }
}

function addressOf(id: number): { readonly host: string; readonly port: number } {
  return { host: '127.0.0.1', port: firstPort + id };
}
