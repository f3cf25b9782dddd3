import type { Peer } from '@streambus/transport';
import { eventually, ProcessCluster, type Remote, startRemote } from '@streambus-testing/processes';
import type { SnapshotCommands, SnapshotProgramOptions } from './snapshot-program.ts';

const program = new URL('./snapshot-program.ts', import.meta.url);

type Status = ReturnType<SnapshotCommands['status']>;

/** A process with one node. */
interface SnapshotProcess extends Remote<SnapshotCommands> {
  /** Polls the node's status until it is accepted. */
  until(accepts: (status: Status) => boolean): Promise<Status>;
}

/** The nodes 1 to 3 are voters, and any others join later. */
export class SnapshotProcesses extends ProcessCluster<SnapshotProcess> {
  readonly #peers: readonly Peer[];

  constructor(size: number) {
    super();
    this.#peers = Array.from({ length: size }, (_, at) => this.peerOf(at + 1));
  }

  /** Starts a node, on what its directory has. */
  async start(id: number, options: Partial<SnapshotProgramOptions> = {}): Promise<SnapshotProcess> {
    const remote = startRemote<SnapshotCommands>(program, `node ${id}`);
    const until: SnapshotProcess['until'] = (accepts) => eventually(() => remote.call('status'), accepts);
    const node = this.add(id, Object.assign(remote, { until }));
    const folder = this.directoryOf(id);
    await node.call('start', { nodeId: id, folder, peers: this.#peers, voters: [1, 2, 3], ...options });
    return node;
  }

  /** Who leads, once one of these does, as far as the first of them knows. */
  async leader(ids: readonly number[]): Promise<number> {
    const { leader } = await this.node(ids[0] ?? 0).until((status) => ids.includes(status.leader));
    return leader;
  }
}
