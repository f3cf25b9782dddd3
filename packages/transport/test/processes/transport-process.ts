import { createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import {
  bytesCodec,
  type ConnectFailure,
  createTransport,
  defineChannel,
  type PeerDownReason,
  type SendResult,
  type Transport,
  type TransportOptions,
} from '@streambus/transport';
import { sendEvent, serveCalls } from '@streambus-testing/processes';
import { watchActiveResources } from '../support/active-resources.ts';

// A process with one transport, controlled by its parent.

export type ProcessTransportOptions = Omit<TransportOptions, 'channels' | 'tls'>;
export type Commands = typeof commands;

/** What happened with the peer `id`. */
export type ProcessEvent = { readonly id: number } & (
  | { readonly type: 'up'; readonly incarnation: number }
  | { readonly type: 'down'; readonly reason: PeerDownReason }
  | { readonly type: 'gone' }
  | { readonly type: 'connectFailed'; readonly failure: ConnectFailure }
);

/** What arrived from one peer. */
interface Receipt {
  messages: number;
  last: number;
  /** Messages that were repeated, out of order or corrupt. */
  wrong: number;
}

const work = defineChannel({ name: 'work', codec: bytesCodec });
const receipts = new Map<number, Receipt>();
let transport: Transport;
let leakedResources: () => Promise<readonly string[]>;
let room = Promise.withResolvers<void>();
/** Starts from the time, so that sequence numbers also grow from one process of a node to the next. */
let sequence = Date.now() * 1000;

const commands = {
  async start(options: ProcessTransportOptions): Promise<void> {
    leakedResources = watchActiveResources();
    const dependencies = { clock: nodeClock, random: nodeRandom, network: createNodeNetwork() };
    transport = createTransport({ ...options, channels: [work] }, dependencies);
    transport.receive(work, onMessage);
    transport.subscribe({
      onPeerUp: ({ id, incarnation }) => sendEvent<ProcessEvent>({ type: 'up', id, incarnation }),
      onPeerDown: (id, reason) => sendEvent<ProcessEvent>({ type: 'down', id, reason }),
      onPeerGone: (id) => sendEvent<ProcessEvent>({ type: 'gone', id }),
      onConnectFailed: (id, { failure }) => sendEvent<ProcessEvent>({ type: 'connectFailed', id, failure }),
      onRoom() {
        room.resolve();
        room = Promise.withResolvers();
      },
    });
    await transport.start();
  },

  /** Sends numbered messages, and waits whenever the queue is full. */
  async send(to: number, messages: number, messageBytes: number): Promise<void> {
    for (let left = messages; left > 0; left--) {
      while (sendNext(to, messageBytes) === 'queue-full') await room.promise;
    }
  },

  /** Sends until the queue is full. */
  fillQueue(to: number): void {
    while (sendNext(to, 60_000) === 'queued');
  },

  received: (from: number): Receipt => receipts.get(from) ?? { messages: 0, last: 0, wrong: 0 },

  metrics: () => transport.metrics(),

  /** Blocks the event loop. Other timers expire meanwhile, and run before any socket is read. */
  stall(durationMs: number): void {
    for (let timer = 1; timer <= 10; timer++) setTimeout(() => block(3), durationMs - timer);
    block(durationMs);
  },

  /** @returns what the transport has left behind that keeps a process alive */
  async stop(): Promise<readonly string[]> {
    await transport.stop();
    return leakedResources();
  },

  /** Calls `stop` twice before `start` has finished. */
  async startAndStop(options: ProcessTransportOptions): Promise<void> {
    await Promise.all([commands.start(options), transport.stop(), transport.stop()]);
  },

  /** Closes the channel to the parent, so that the process exits unless something else keeps it alive. */
  detach(): void {
    process.removeAllListeners('disconnect');
    process.channel?.unref();
  },
};
serveCalls(commands);

/** Every byte of a message follows from its sequence number. */
function createMessage(number: number, messageBytes: number): Buffer {
  const message = Buffer.alloc(messageBytes, number % 251);
  message.writeDoubleBE(number);
  return message;
}

function sendNext(to: number, messageBytes: number): SendResult {
  return transport.send(to, work, createMessage(++sequence, messageBytes));
}

function onMessage(from: number, message: Uint8Array): void {
  const { messages, last, wrong } = commands.received(from);
  const number = new DataView(message.buffer, message.byteOffset).getFloat64(0);
  const isRight = number > last && createMessage(number, message.length).equals(message);
  receipts.set(from, { messages: messages + 1, last: number, wrong: wrong + (isRight ? 0 : 1) });
}

function block(durationMs: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, durationMs);
}
