import { assert } from '@streambus/runtime';
import {
  isProposalDropped,
  isRaftError,
  localAppendThread,
  localApplyThread,
  type Message,
  type MessageType,
  RaftError,
  type Ready,
} from '../../src/index.ts';
import { describeMessage, describeReady } from './describe.ts';
import type { InteractionNode } from './interaction-node.ts';
import type { Output } from './output.ts';

/** A node whose messages are taken from the network, and whether they are lost on the way. */
export interface Recipient {
  readonly id: number;
  readonly drop: boolean;
}

type Thread = keyof InteractionNode['inbox'];

const threadAt: ReadonlyMap<number, Thread> = new Map([
  [localAppendThread, 'append'],
  [localApplyThread, 'apply'],
]);

/** One kind of work that a node can have. The heading is the one in the recordings. */
interface Activity {
  readonly heading: string;
  isDue(node: InteractionNode): boolean;
  run(node: InteractionNode): void;
}

/** The recordings contain the texts of two errors. Every other error prints its own message. */
export function errorText(error: unknown): string {
  if (isProposalDropped(error)) return 'raft proposal dropped';
  if (isRaftError(error, 'RAFT_PEER_UNKNOWN')) return 'raft: cannot step as peer not found';
  return error instanceof Error ? error.message : String(error);
}

/** The nodes of one recording and the network between them. Nothing moves unless a command asks for it. */
export class InteractionCluster {
  readonly output: Output;
  /** In order of id, which starts at 1. */
  readonly nodes: InteractionNode[] = [];
  /** What was sent and has not arrived, oldest first. The responses of local threads travel here too. */
  messages: Message[] = [];

  /** In the order in which a round of {@link stabilize} offers them to the nodes. */
  readonly #activities: readonly Activity[] = [
    { heading: 'handling Ready', isDue: ({ raft }) => raft.hasReady(), run: (node) => this.processReady(node) },
    {
      heading: 'receiving messages',
      isDue: ({ id }) => this.messages.some(({ to }) => to === id),
      run: ({ id }) => this.deliver([{ id, drop: false }], undefined),
    },
    this.#draining('append'),
    this.#draining('apply'),
  ];

  constructor(output: Output) {
    this.output = output;
  }

  node(id: number): InteractionNode {
    const node = this.nodes[id - 1];
    if (node === undefined) throw new Error(`node ${id} does not exist; add-nodes has created ${this.nodes.length}`);
    return node;
  }

  /** Runs rounds of every activity on these nodes, until a round finds no work. */
  stabilize(nodes: readonly InteractionNode[]): void {
    const round = this.#activities.flatMap((activity) => nodes.map((node) => ({ ...activity, node })));
    while (round.some(({ isDue, node }) => isDue(node))) {
      for (const { heading, isDue, run, node } of round) {
        if (!isDue(node)) continue;
        this.output.write(`> ${node.id} ${heading}`);
        this.output.indented(() => run(node));
      }
    }
  }

  /**
   * Takes the messages of each recipient from the network, or only those of one type.
   *
   * @returns how many were taken
   */
  deliver(recipients: readonly Recipient[], type: MessageType | undefined): number {
    const claims = ({ id, drop }: Recipient, message: Message): boolean =>
      message.to === id && (type ?? message.type) === message.type && !(drop && staysInsideNode(message));
    const byRecipient = Map.groupBy(this.messages, (message) => recipients.find((one) => claims(one, message)));
    const before = this.messages.length;
    this.messages = byRecipient.get(undefined) ?? [];
    for (const recipient of recipients) {
      for (const message of byRecipient.get(recipient) ?? []) {
        if (recipient.drop) this.#printDropped(message);
        else this.#receive(message);
      }
    }
    return before - this.messages.length;
  }

  processReady(node: InteractionNode): void {
    const ready = node.raft.ready();
    this.output.write(...describeReady(withRecordedSyncFlag(ready, node)));
    for (const message of ready.messages) {
      const thread = threadAt.get(message.to);
      (thread === undefined ? this.messages : node.inbox[thread]).push(message);
    }
    // In the asynchronous mode, the threads have just been sent the rest of the work.
    if (node.asyncStorageWrites) return;
    node.persist(ready.hardState, ready.snapshot, ready.entries);
    node.apply(ready.committedEntries);
    node.raft.advance();
  }

  /** Lets a local thread serve its oldest request. */
  processThread(node: InteractionNode, thread: Thread): void {
    const request = node.inbox[thread].shift();
    if (request === undefined) {
      this.output.write(`the ${thread} thread of node ${node.id} has no request`);
      return;
    }
    const { term, vote, commit, snapshot, entries, responses } = request;
    if (thread === 'append') node.persist({ term, vote, commit }, snapshot, entries);
    else node.apply(entries);
    this.messages.push(...responses);
    this.output.write(
      'Processing:',
      ...describeMessage({ ...request, responses: [] }),
      'Responses:',
      ...responses.flatMap(describeMessage),
    );
  }

  #draining(thread: Thread): Activity {
    const isDue = ({ inbox }: InteractionNode): boolean => inbox[thread].length > 0;
    const run = (node: InteractionNode): void => {
      while (isDue(node)) this.processThread(node, thread);
    };
    return { heading: `processing ${thread} thread`, isDue, run };
  }

  #printDropped(message: Message): void {
    const [head, ...rest] = describeMessage(message);
    this.output.write(`dropped: ${head}`, ...rest);
  }

  /** A message that the core refuses is part of the recording, and the next one is still delivered. */
  #receive(message: Message): void {
    const { raft } = this.node(message.to);
    this.output.write(...describeMessage(message));
    try {
      raft.step(message);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      this.output.write(errorText(error));
    }
  }
}

/** Such a message crosses no network, so it cannot be lost. */
function staysInsideNode({ from, to }: Message): boolean {
  return from === to || threadAt.has(from);
}

/**
 * In the recordings a snapshot alone does not set `MustSync`. Here it must (docs/internals/specifications/raft.md), so for
 * such a batch the flag is printed as the rest of the batch requires it.
 */
function withRecordedSyncFlag(ready: Ready, { storage }: InteractionNode): Ready {
  if (ready.snapshot === undefined) return ready;
  assert(ready.mustSync, 'a batch with a snapshot must be synced');
  const stored = storage.initialState().hardState;
  const { term, vote } = ready.hardState ?? stored;
  return { ...ready, mustSync: ready.entries.length > 0 || term !== stored.term || vote !== stored.vote };
}
