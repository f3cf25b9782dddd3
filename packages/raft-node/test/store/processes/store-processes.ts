import { deepStrictEqual } from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import type { StartStoreOptions } from '@streambus/raft-node';
import type { SeededRandom } from '@streambus/runtime/testing';
import {
  eventually,
  ObservedProcess,
  ProcessCluster,
  type ProcessClusterOptions,
  type Timed,
} from '@streambus-testing/processes';
import type { Definitions } from './definitions.ts';
import { History } from './history.ts';
import { hasWrites, randomProgram, readEverything } from './program.ts';
import type { AppliedEvent, Commands, Request, Response, SweptEvent } from './store-program.ts';

const clientsPerNode = 3;
/** The short ones expire while a write is on its way, so that its outcome is unknown. */
const timeoutsMs = [1, 3, ...Array.from({ length: 14 }, () => 700)];

class StoreProcess extends ObservedProcess<Commands, AppliedEvent | SweptEvent> {
  isKilled = false;
  readonly #history: History;

  constructor(id: number, history: History, namespace: string | undefined) {
    super(new URL('./store-program.ts', import.meta.url), `node ${id}`, { namespace });
    this.#history = history;
  }

  override kill(): Promise<void> {
    this.isKilled = true;
    return super.kill();
  }

  protected override record(event: Timed<AppliedEvent | SweptEvent>): void {
    if (event.type === 'swept') this.#history.onSwept(event);
    else this.#history.onApplied(event.ids);
  }
}

interface StoreProcessesOptions extends ProcessClusterOptions {
  readonly random: SeededRandom;
  /** A key of `plantedBugs` or `plantedIndexBugs`. */
  readonly bugName?: string;
  /** Default: no indexes and no expiry. */
  readonly definitions?: Definitions;
  /** Every start has `whenEmpty: 'enroll'`, as in a StatefulSet. */
  readonly enrolls?: boolean;
}

/** Stores in processes of their own, each with clients whose calls are recorded. */
export class StoreProcesses extends ProcessCluster<StoreProcess> {
  /** The ids of the voters. A fault that changes the membership updates it. */
  members: readonly number[] = [1, 2, 3];
  readonly #options: StoreProcessesOptions;
  readonly #history = new History();
  readonly #clients: Promise<void>[] = [];
  readonly #failures: unknown[] = [];
  #requests = 0;
  #completed = 0;
  /** Clients pause at this number of completed calls, so that the history's size does not depend on the machine. */
  #target = 0;
  #resumed = Promise.withResolvers<void>();
  #isEnding = false;

  constructor(options: StoreProcessesOptions) {
    super(options);
    this.#options = options;
  }

  get sweeps(): number {
    return this.#history.sweeps;
  }

  async start(ids: readonly number[], whenEmpty: NonNullable<StartStoreOptions['whenEmpty']>): Promise<void> {
    const { bugName, definitions, enrolls } = this.#options;
    const peers = Object.fromEntries([...this.members, ...ids].map((id) => [id, this.addressOf(id)]));
    // Frequent snapshots make restarted nodes restore and receive them.
    const shared = {
      clusterId: 'history',
      peers,
      whenEmpty: enrolls ? ('enroll' as const) : whenEmpty,
      snapshotAfterEntries: 150,
    };
    const startOne = async (nodeId: number): Promise<void> => {
      const node = this.add(nodeId, new StoreProcess(nodeId, this.#history, this.namespaceOf(nodeId)));
      const directory = this.directoryOf(nodeId);
      await node.call(
        'start',
        { ...shared, nodeId, directory, plaintext: 'anywhere-without-encryption' },
        bugName,
        definitions,
      );
      for (let client = 0; client < clientsPerNode; client++) {
        this.#clients.push(
          this.#runClient(node, definitions?.[nodeId]?.modulus).catch(
            (error: unknown) => void this.#failures.push(error),
          ),
        );
      }
    };
    await Promise.all(ids.map(startOne));
  }

  /** Kills a node and deletes its directory. */
  async discard(id: number): Promise<void> {
    await this.node(id).kill();
    await rm(this.directoryOf(id), { recursive: true });
  }

  /** Waits until all members have caught up and follow one leader. */
  async leader(): Promise<number> {
    const [leader = 0] = await eventually(
      () => Promise.all(this.members.map((id) => this.node(id).call('leader'))),
      (leaders) => new Set(leaders).size === 1 && this.members.includes(leaders[0] ?? 0),
    );
    return leader;
  }

  /** Lets `count` more calls complete, and runs `action` while the clients are busy with them. */
  async underLoad(count: number, action?: () => unknown): Promise<void> {
    const from = this.#completed;
    this.#target = from + count;
    this.#resume();
    await this.#untilCompleted(from + count / 10);
    await action?.();
    await this.#untilCompleted(from + count);
  }

  /** Ends the load, and reads the final state on every member. */
  async finish(): Promise<ReturnType<History['resolve']>> {
    await this.#endClients();
    if (this.#failures.length > 0) throw this.#failures[0];
    // The state can still change between two reads, while writes of aborted calls are on their way or rows expire.
    const states = await eventually(
      () => Promise.all(this.members.map((id) => this.#readAll(id))),
      (read) =>
        new Set(read.map(({ receipts }) => receipts.length)).size === 1 &&
        (this.sweeps === 0 || read.every(({ output }) => isDeepStrictEqual(output, read[0]?.output))),
    );
    for (const state of states) deepStrictEqual(state, states[0], 'the replicas differ');
    return this.#history.resolve(new Map(states[0]?.receipts.map(({ key, value }) => [key, value])));
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    await this.#endClients();
  }

  async #readAll(id: number): ReturnType<Commands['readAll']> {
    const beganMs = performance.now();
    const state = await this.node(id).call('readAll');
    this.#history.addRead(readEverything, state.output, beganMs);
    return state;
  }

  async #runClient(node: StoreProcess, modulus: number | undefined): Promise<void> {
    while (!node.isKilled && !this.#isEnding) {
      if (this.#completed >= this.#target) {
        await this.#resumed.promise;
        continue;
      }
      const request = this.#randomRequest(modulus);
      const send = (): Promise<Response> =>
        node.call('run', request).catch((error: unknown) => (node.isKilled ? 'unknown' : Promise.reject(error)));
      if (typeof (await this.#history.record(request, send)) === 'object') this.#completed++;
    }
  }

  #randomRequest(modulus: number | undefined): Request {
    const { random } = this.#options;
    const program = randomProgram(random, modulus);
    const method = hasWrites(program) || random.below(2) === 0 ? 'transact' : 'read';
    return { id: `${++this.#requests}`, program, method, timeoutMs: timeoutsMs[random.below(timeoutsMs.length)] ?? 0 };
  }

  async #untilCompleted(count: number): Promise<void> {
    await eventually(
      () => (this.#failures.length === 0 ? this.#completed : Promise.reject(this.#failures[0])),
      (completed) => completed >= count,
    );
  }

  async #endClients(): Promise<void> {
    this.#isEnding = true;
    this.#resume();
    await Promise.all(this.#clients);
  }

  #resume(): void {
    this.#resumed.resolve();
    this.#resumed = Promise.withResolvers();
  }
}
