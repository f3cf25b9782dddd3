import {
  type ConnectMembersOptions,
  connectMembers,
  createRaftChannels,
  createRaftNode,
  type RaftNode,
} from '@streambus/raft-node';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createRecordingLogger,
  createSeededRandom,
  type MemoryDisk,
} from '@streambus/runtime/testing';
import { createMessenger, createTransport, defineRequest } from '@streambus/transport';
import { createJournal } from '../journal.ts';

export const echo = defineRequest<number, number>({ name: 'echo' });
export const member = (id: number) => ({ id, address: `127.0.0.1:${7000 + id}` });
const peer = (id: number) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } });

export interface AssembledOptions extends Pick<ConnectMembersOptions, 'admitsUnknown'> {
  /** Without them, the node joins. */
  readonly members?: readonly number[];
  readonly peers: readonly number[];
}

/** Nodes of `createRaftNode` and `connectMembers`, whose defaults differ from those of `startRaftNode`. */
export class AssembledNodes implements AsyncDisposable {
  readonly clock = createManualClock();
  readonly disks = new Map<number, MemoryDisk>();
  readonly #network = createMemoryNetwork({ clock: this.clock });
  readonly #stops = new Map<number, () => Promise<void>>();
  #starts = 0;

  async start(id: number, { members, peers: ids, ...admission }: AssembledOptions) {
    const { clock } = this;
    // The start time is the transport's incarnation.
    await clock.advance(1);
    const random = createSeededRandom(++this.#starts);
    const logger = createRecordingLogger();
    const channels = createRaftChannels();
    const peers = ids.map(peer);
    const identity = { clusterId: 'test', nodeId: id };
    const transport = createTransport(
      { ...identity, listen: peer(id).address, peers, channels: [...channels.all, echo] },
      { clock, random, network: this.#network },
    );
    const messenger = createMessenger(transport, [echo], { clock });
    const callers: number[] = [];
    messenger.handle(echo, (from, value) => {
      callers.push(from);
      return value;
    });
    const disk = this.disks.get(id) ?? createMemoryDisk();
    this.disks.set(id, disk);
    const journal = createJournal();
    const storage = { directory: '/raft', whenEmpty: members ? 'bootstrap' : 'join' } as const;
    const node = createRaftNode(
      { ...identity, storage, ...(members && { members: members.map(member) }) },
      { clock, random, disk, logger, stateMachine: journal, network: { transport, channels } },
    );
    await clock.until(transport.start());
    await clock.until(node.start());
    const disconnect = connectMembers(node, transport, { peers, logger, ...admission });
    this.#stops.set(id, async () => {
      await transport.stop();
      disconnect();
      await node.stop();
    });
    return { node, transport, channels, messenger, callers, journal, logger };
  }

  until<Result>(call: Promise<Result>): Promise<Result> {
    return this.clock.until(call, { limitMs: 60_000 });
  }

  /** Starts a node that knows only node 1, and makes it a voter. */
  async addVoter(id: number, through: RaftNode) {
    const added = await this.start(id, { peers: [1] });
    await this.until(through.changeMembership([{ type: 'addLearner', ...member(id) }]));
    await this.until(added.node.readBarrier());
    await this.until(through.changeMembership([{ type: 'promote', id }]));
    return added;
  }

  async stop(...ids: readonly number[]): Promise<void> {
    for (const id of ids) await this.until(this.#stops.get(id)?.() ?? Promise.resolve());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop(...this.#stops.keys());
  }
}
