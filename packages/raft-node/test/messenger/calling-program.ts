import { type RaftNodeWithMessenger, startRaftNode } from '@streambus/raft-node';
import { bytesCodec, defineChannel, defineRequest, type MessengerError } from '@streambus/transport';
import { sendEvent, serveCalls } from '@streambus-testing/processes';
import { createJournal, encode } from '../journal.ts';

// A Raft node whose messenger shares its transport, controlled by its parent.

export type Commands = typeof commands;

export interface CallingEvent {
  readonly type: 'role' | 'leader';
}

const maxQueuedMessages = 16;
/** Long enough for a busy machine. */
const electionTimeoutMs = 4000;
const tickIntervalMs = 100;

const echo = defineRequest({ name: 'echo', request: bytesCodec, response: bytesCodec, maxOpenRequests: 400 });
const events = defineChannel({ name: 'events', codec: bytesCodec, maxQueuedMessages, backpressure: true });

let node: RaftNodeWithMessenger;
let gate = Promise.withResolvers<void>();
let calls: Promise<string>[] = [];

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await node.readBarrier();
}

const commands = {
  /** Handlers wait until `release`. */
  async start(nodeId: number, peers: Record<number, string>, directory: string): Promise<void> {
    const timing = {
      tickIntervalMs,
      electionTimeoutTicks: electionTimeoutMs / tickIntervalMs,
      maxLeaderWaitMs: 60_000,
    };
    const options = { clusterId: 'calls', nodeId, peers, directory, stateMachine: createJournal(), ...timing };
    node = await startRaftNode({ ...options, channels: [echo, events] });
    node.messenger.handle(echo, (_from, bytes) => gate.promise.then(() => bytes));
    node.messenger.receive(events, () => gate.promise);
    node.subscribe(({ type }) => {
      if (type === 'role' || type === 'leader') sendEvent<CallingEvent>({ type });
    });
  },

  async leadership(): Promise<{ readonly leader: number; readonly term: number }> {
    await node.readBarrier();
    const { leader, term } = node.status();
    return { leader, term };
  },

  /** Begins 2,000 calls. They have no timeout, which would hide a call that hangs. */
  begin(targets: readonly number[]): void {
    const options = { timeoutMs: Number.POSITIVE_INFINITY };
    calls = Array.from({ length: 2000 }, async (_, index) => {
      const to = targets[(index >> 1) % targets.length] as number;
      const bytes = Buffer.alloc(16 * 1024, `${index} `);
      try {
        if (index % 2 === 0) return await node.messenger.write(to, events, bytes, options).then(() => 'written');
        return bytes.equals(await node.messenger.request(to, echo, bytes, options)) ? 'responded' : 'wrong response';
      } catch (error) {
        return `${(error as MessengerError).code} ${(error as MessengerError).outcome}`;
      }
    });
  },

  untilQueuesAreFull: (targets: readonly number[]): Promise<void> => until(() => commands.areQueuesFull(targets)),

  /** A queue that has overflowed is refilled only once it is half empty. */
  areQueuesFull(targets: readonly number[]): boolean {
    const peers = node.transport.metrics().peers.filter(({ id }) => targets.includes(id));
    return peers.every(({ channels }) => 2 * (channels['events']?.queuedMessages ?? 0) > maxQueuedMessages);
  },

  /** Commits entries for longer than the longest election timeout, which is twice the configured one. */
  async outlastElectionTimeout(): Promise<void> {
    const endMs = performance.now() + 2 * electionTimeoutMs + 500;
    while (performance.now() < endMs) await node.propose(encode('entry'));
  },

  release: (): void => gate.resolve(),

  hold(): void {
    gate = Promise.withResolvers();
  },

  /** Waits for all calls. @returns their distinct results */
  results: async (): Promise<string[]> => [...new Set(await Promise.all(calls))].sort(),
};

serveCalls<Commands>(commands);
