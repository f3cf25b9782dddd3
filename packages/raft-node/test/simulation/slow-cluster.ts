import { createRaftChannels, createRaftNode, type RaftNode, type RaftNodeOptions } from '@streambus/raft-node';
import { type Clock, delay } from '@streambus/runtime';
import { firstSeed } from '@streambus/runtime/seeds';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  createSeededRandom,
} from '@streambus/runtime/testing';
import type { RaftTransport } from '../../src/messages/raft-channels.ts';
import { encode } from '../journal.ts';

/** Delays in milliseconds. */
export interface Faults {
  readonly sync?: (id: number, nowMs: number) => number;
  /** The time until the process runs again. */
  readonly pause?: (id: number, nowMs: number) => number;
  readonly link?: (ends: readonly number[], percentile: number) => number;
  readonly bytesPerMs?: number;
}

/** Nodes in virtual time whose disks, processes and links can stay slow. Links keep their order, as TCP does. */
export class SlowCluster implements AsyncDisposable {
  readonly clock = createManualClock();
  readonly logger = createRecordingLogger();
  /** When leaders were elected after the start. */
  readonly electionsMs: number[] = [];
  faults: Faults = {};
  readonly #random = createSeededRandom(firstSeed);
  readonly #nodes = new Map<number, RaftNode>();
  readonly #busyUntilMs = new Map<number, number>();
  readonly #receivers = new Map<string, (from: number, message: never) => void>();

  /** Starts a cluster that node 1 leads. */
  static async start(
    options: Partial<RaftNodeOptions> = {},
    faults: Faults = {},
    ids = [1, 2, 3],
  ): Promise<SlowCluster> {
    const cluster = new SlowCluster();
    cluster.faults = faults;
    await cluster.time(Promise.all(ids.map((id) => cluster.#create(id, ids, options).start())));
    await cluster.time(cluster.node(1).readBarrier());
    await cluster.time(cluster.node(1).transferLeadership(1));
    for (const id of ids) await cluster.time(cluster.node(id).proposeOnce(encode('first')));
    cluster.electionsMs.length = 0;
    return cluster;
  }

  node(id: number): RaftNode {
    return this.#nodes.get(id) as RaftNode;
  }

  /** @returns the virtual milliseconds that the call takes */
  async time(call: Promise<unknown>): Promise<number> {
    const startMs = this.clock.monotonicMs();
    await this.clock.until(call, { limitMs: 60_000 });
    return this.clock.monotonicMs() - startMs;
  }

  /** Makes the running callback take time on the clock of a node. `faults.pause` must hold its other callbacks back. */
  spend(id: number, durationMs: number): void {
    this.#busyUntilMs.set(id, this.clock.monotonicMs() + durationMs);
  }

  /** Writes and reads on a node. @returns the duration of the longest call */
  async work(id: number, durationMs: number, data = encode('x')): Promise<number> {
    const node = this.node(id);
    let longestMs = 0;
    for (const endMs = this.clock.monotonicMs() + durationMs; this.clock.monotonicMs() < endMs;) {
      longestMs = Math.max(longestMs, await this.time(Promise.all([node.proposeOnce(data), node.readBarrier()])));
      await this.clock.advance(310);
    }
    return longestMs;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.faults = {};
    await this.time(Promise.all([...this.#nodes.values()].map((node) => node.stop())));
  }

  #create(id: number, members: readonly number[], options: Partial<RaftNodeOptions>): RaftNode {
    const disk = createMemoryDisk({
      beforeOperation: ({ kind }) => {
        const waitMs = kind.startsWith('sync') ? this.faults.sync?.(id, this.clock.monotonicMs()) : 0;
        return waitMs ? delay(this.clock, waitMs) : undefined;
      },
    });
    const clock: Clock = {
      wallTimeMs: () => this.clock.wallTimeMs(),
      monotonicMs: () => Math.max(this.clock.monotonicMs(), this.#busyUntilMs.get(id) ?? 0),
      nextTurn: (callback) => this.clock.nextTurn(callback),
      setTimer: (delayMs, callback) => this.#schedule(id, delayMs, callback),
    };
    const stateMachine = { apply: () => new Uint8Array(), snapshot: () => new Uint8Array(), restore() {} };
    const network = { transport: this.#transportOf(id, members), channels: createRaftChannels() };
    const node = createRaftNode(
      { clusterId: 'c', nodeId: id, members, storage: { directory: '/raft' }, ...options },
      { clock, disk, random: this.#random, logger: this.logger, stateMachine, network },
    );
    node.subscribe((event) => {
      if (event.type === 'role' && event.role === 'leader') this.electionsMs.push(clock.monotonicMs());
    });
    this.#nodes.set(id, node);
    return node;
  }

  #schedule(id: number, delayMs: number, callback: () => void) {
    return this.clock.setTimer(delayMs + (this.faults.pause?.(id, this.clock.monotonicMs() + delayMs) ?? 0), callback);
  }

  #transportOf(from: number, members: readonly number[]): RaftTransport {
    const lastArrivalMs = new Map<string, number>();
    return {
      connectedPeers: () => members.filter((id) => id !== from).map((id) => ({ id }) as never),
      subscribe: () => () => {},
      receive: ({ name }, receiver) => {
        this.#receivers.set(`${from} ${name}`, receiver);
        return () => this.#receivers.delete(`${from} ${name}`);
      },
      send: (to, { name, codec, priority }, message) => {
        const { link, bytesPerMs } = this.faults;
        const nowMs = this.clock.monotonicMs();
        // The transport lets urgent messages overtake a large one.
        const queue = bytesPerMs === undefined ? `${to}` : `${to} ${priority}`;
        const sendingMs = bytesPerMs === undefined ? 0 : Math.floor(codec.encode(message).length / bytesPerMs);
        const earliestMs = nowMs + (link?.([from, to], this.#random.below(100)) ?? 0);
        const arrivalMs = Math.max(earliestMs, lastArrivalMs.get(queue) ?? 0) + sendingMs;
        lastArrivalMs.set(queue, arrivalMs);
        this.#schedule(to, arrivalMs - nowMs, () => this.#receivers.get(`${to} ${name}`)?.(from, message as never));
        return 'queued';
      },
    };
  }
}

/** Stalls for 400 of every 450 ms. */
export const inBursts = (nowMs: number): number => Math.max(0, 400 - (nowMs % 450));
