import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Peer } from '@streambus/transport';
import { eventually, type Remote, startRemote, uniqueLoopbackHost } from '@streambus-testing/processes';
import type { SnapshotCommands, SnapshotProgramOptions } from './snapshot-program.ts';

const program = new URL('./snapshot-program.ts', import.meta.url);

type Status = ReturnType<SnapshotCommands['status']>;

/** A process with one node. */
interface SnapshotProcess extends Remote<SnapshotCommands> {
  /** Polls the node's status until it is accepted. */
  until(accepts: (status: Status) => boolean): Promise<Status>;
}

/** Processes with nodes that reach each other, and directories for them. */
export class SnapshotProcesses implements AsyncDisposable {
  readonly #directory: string;
  readonly #peers: readonly Peer[];
  readonly #voters: readonly number[];
  readonly #processes = new Map<number, SnapshotProcess>();

  private constructor(directory: string, size: number, voters: readonly number[]) {
    this.#directory = directory;
    this.#voters = voters;
    const host = uniqueLoopbackHost();
    this.#peers = Array.from({ length: size }, (_, at) => ({ id: at + 1, address: { host, port: 7200 + at } }));
  }

  /** @param voters - the first ones; the others join later */
  static async create(size: number, voters: number): Promise<SnapshotProcesses> {
    const directory = await mkdtemp(join(tmpdir(), 'raft-node-snapshots-'));
    return new SnapshotProcesses(
      directory,
      size,
      Array.from({ length: voters }, (_, at) => at + 1),
    );
  }

  node(id: number): SnapshotProcess {
    const found = this.#processes.get(id);
    if (found === undefined) throw new Error(`node ${id} was not started`);
    return found;
  }

  /** Starts a node, on what its directory has. */
  async start(id: number, options: Partial<SnapshotProgramOptions> = {}): Promise<SnapshotProcess> {
    const remote = startRemote<SnapshotCommands>(program, `node ${id}`);
    const node: SnapshotProcess = { ...remote, until: (accepts) => eventually(() => remote.call('status'), accepts) };
    this.#processes.set(id, node);
    const folder = join(this.#directory, `${id}`);
    await node.call('start', { nodeId: id, folder, peers: this.#peers, voters: this.#voters, ...options });
    return node;
  }

  /** Who leads, once one of these does, as far as the first of them knows. */
  async leader(ids: readonly number[]): Promise<number> {
    const { leader } = await this.node(ids[0] ?? 0).until((status) => ids.includes(status.leader));
    return leader;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const node of this.#processes.values()) await node[Symbol.asyncDispose]();
    await rm(this.#directory, { recursive: true });
  }
}
