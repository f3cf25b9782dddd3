import { assert } from '@streambus/runtime';
import type { DiskLoss } from '@streambus/runtime/testing';
import { SimulatedDisk } from '../disk/simulated-disk.ts';
import { SyncTracker } from '../disk/sync-tracker.ts';
import type { Machine } from '../network/socket.ts';
import { SimulatedProcess } from '../world/simulated-process.ts';
import { beginBrokerLife } from './broker-life.ts';
import { hostOf, type Life } from './life.ts';
import type { MemberMachine, MemberParts } from './member-parts.ts';
import { beginNodeLife } from './node-life.ts';
import { type Blemishes, NodeWatch } from './node-watch.ts';

/** A machine that a node of the cluster lives on, again and again. */
export class Member implements MemberMachine {
  readonly id: number;
  /** The name of its processes. */
  readonly name: string;
  readonly machine: Machine;
  readonly disk: SimulatedDisk;
  readonly blemishes: Blemishes = { errors: 0, stalls: 0, losses: 0, flipped: undefined };
  /** Its disk is damaged, so it stays away. */
  isLost = false;
  wasReady = false;
  /** The member at which its broker asks to be let in; undefined where it is one of those that the cluster begins with. */
  joinsAt: number | undefined;
  readonly #parts: MemberParts;
  readonly #syncs: SyncTracker | undefined;
  #lives = 0;
  #process: SimulatedProcess | undefined;
  #life: Life | undefined;

  constructor(parts: MemberParts) {
    const { id, network, world, random, configuration } = parts;
    this.id = id;
    this.#parts = parts;
    this.machine = network.machine(parts.placement?.hostOf(id) ?? hostOf(id));
    this.name = parts.placement?.nameOf(id) ?? `node ${id}`;
    this.#syncs = parts.tracksSyncs === true ? new SyncTracker() : undefined;
    this.disk = new SimulatedDisk(world, random.fork(), configuration.disk, this.#syncs);
  }

  /** Whether it is one of the voters that the cluster begins with. */
  get isFirst(): boolean {
    return this.#parts.voters.includes(this.id);
  }

  /** What runs now; undefined while nothing does, and in the moment in which its process begins. */
  get life(): Life | undefined {
    return this.#life;
  }

  /** What runs its code now, or is about to; undefined while it is dead. */
  get process(): SimulatedProcess | undefined {
    return this.#process;
  }

  /** Whether what runs here can be used. */
  get serves(): boolean {
    return this.#life?.started === true && !this.#life.failed;
  }

  /** How often a process was started here. */
  get lives(): number {
    return this.#lives;
  }

  /** Whether a process is there, be it about to begin, held or failed. */
  get alive(): boolean {
    return this.#process !== undefined;
  }

  /** Starts a process on what the disk has. */
  boot(): void {
    const { world, network, trace } = this.#parts;
    assert(!this.alive, () => `node ${this.id} is booted while it runs`);
    this.#lives++;
    trace.line(this.name, `boots, life ${this.#lives}`);
    network.boot(this.machine);
    const process = this.#createProcess();
    this.#process = process;
    world.after(0, () => process.wake('input', () => this.#begin(process)));
  }

  /** Ends the process as `kill -9` does, or with the power of its machine. */
  kill(loss: DiskLoss): void {
    const process = this.#process;
    if (process === undefined) return;
    this.#parts.trace.line(this.name, `dies; of what was not synced its disk loses: ${loss}`);
    this.#process = undefined;
    this.#life = undefined;
    process.kill();
    this.#parts.network.endProcess(this.machine, loss !== 'none');
    this.disk.crash(loss);
  }

  #createProcess(): SimulatedProcess {
    const { world, random, configuration, placement } = this.#parts;
    const { clockDriftPpm } = configuration;
    const rate = 1_000_000 + random.below(2 * clockDriftPpm + 1) - clockDriftPpm;
    const wallStartMs = placement?.wallStartMs() ?? Date.UTC(2025, 0, 1);
    return new SimulatedProcess(this.name, world, random.fork(), { rate, wallStartMs });
  }

  #begin(process: SimulatedProcess): void {
    const watch = new NodeWatch(this.id, this.#lives, this.blemishes, this.#syncs?.synced);
    const begin = this.#parts.configuration.subject === 'brokers' ? beginBrokerLife : beginNodeLife;
    this.#life = begin({ member: this, process, watch, cluster: this.#parts });
  }
}
