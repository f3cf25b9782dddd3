import { bytesCodec, defineChannel, type MessageHandler } from '@streambus/transport';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { decodeHandshake, encodeHello } from '../src/wire/hello.ts';
import { RawPeer } from './support/connection-pair.ts';
import { concat, counterFrame, messageFrame } from './support/frame-bytes.ts';
import { helloOf } from './support/raw-node.ts';
import { addressOf, collect, numbered, numberOf, SimulatedWorld } from './support/simulated-world.ts';

const mebibyte = 1024 * 1024;
const slow = defineChannel({ name: 'slow', codec: bytesCodec, maxQueuedBytes: mebibyte });
const other = defineChannel({ name: 'other', codec: bytesCodec });

/** A handler that finishes nothing until it is released. */
function blockedHandler() {
  const { promise, resolve } = Promise.withResolvers<void>();
  const numbers: number[] = [];
  const handler: MessageHandler<Uint8Array> = (_from, bytes) => {
    numbers.push(numberOf(bytes));
    return promise;
  };
  return { handler, numbers, release: resolve };
}

describe.each([
  ['a listed channel', 0],
  ['a channel that shares its carrier', 70],
])('a slow handler of %s', (_, fillers) => {
  const channels = [
    ...Array.from({ length: fillers }, (_, at) => defineChannel({ name: `filler-${at}`, codec: bytesCodec })),
    slow,
    other,
  ];

  async function flood() {
    const world = new SimulatedWorld([1, 2]);
    const [sender, receiver] = [world.createNode({ nodeId: 1, channels }), world.createNode({ nodeId: 2, channels })];
    const blocked = blockedHandler();
    receiver.transport.receive(slow, blocked.handler);
    const others = collect(receiver.transport, other);
    for (const { transport } of [sender, receiver]) await world.clock.until(transport.start());
    await world.clock.advance(100);
    const queued: number[] = [];
    // Three idle timeouts long.
    for (let number = 0; number < 150; number++) {
      if (sender.transport.send(2, slow, numbered(number, 100_000)) === 'queued') queued.push(number);
      sender.transport.send(2, other, numbered(number));
      await world.clock.advance(10);
    }
    return { world, sender, receiver, blocked, others, queued };
  }

  it('fills the queue of its sender, while the connection and other channels continue', async () => {
    const { world, sender, blocked, others, queued } = await flood();
    // Eleven messages reach the limit, and ten more fit into the queue.
    expect([blocked.numbers.length, queued.length, others.length]).toEqual([11, 21, 150]);
    expect(sender.takeTold()).toEqual([expect.stringMatching(/^up 2/), 'unreachable 2']);
    blocked.release();
    await world.clock.advance(100);
    expect(blocked.numbers).toEqual(queued);
    expect(sender.takeTold()).toEqual(['room 2 slow']);
  });

  it('gets what is queued when the sender stops', async () => {
    const { world, sender, blocked, queued } = await flood();
    await world.clock.until(sender.transport.stop());
    expect(blocked.numbers).toEqual(queued);
  });

  it('pauses a restarted sender too', async () => {
    const { world, sender, blocked } = await flood();
    sender.kill();
    const restarted = world.createNode({ nodeId: 1, channels });
    await world.clock.until(restarted.transport.start());
    await world.clock.advance(1000);
    restarted.transport.send(2, slow, numbered(1000));
    await world.clock.advance(100);
    expect(restarted.peer(2)).toMatchObject({ connected: true, channels: { slow: { queuedMessages: 1 } } });
    blocked.release();
    await world.clock.advance(100);
    expect(blocked.numbers.at(-1)).toBe(1000);
  });
});

it.each([
  [false, 10, '1', 0],
  [true, 4, '1', 0],
  [undefined, 4, '', 0],
  [undefined, 4, '1', 1],
])(
  'with backpressure %s, a handler that waits for ten messages gets %i (notices %j)',
  async (backpressure, count, notices, warnings) => {
    vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', notices);
    onTestFinished(() => void vi.unstubAllEnvs());
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const batch = defineChannel({ name: 'batch', codec: bytesCodec, maxQueuedMessages: 4, backpressure });
    const world = new SimulatedWorld([1, 2]);
    const channels = [batch];
    const [sender, receiver] = [world.createNode({ nodeId: 1, channels }), world.createNode({ nodeId: 2, channels })];
    const blocked = blockedHandler();
    receiver.transport.receive(batch, blocked.handler);
    for (const { transport } of [sender, receiver]) await world.clock.until(transport.start());
    for (let number = 0; number <= 10; number++) {
      await world.clock.advance(100);
      if (number < 10) sender.transport.send(2, batch, numbered(number));
    }
    expect(blocked.numbers).toHaveLength(count);
    expect(warn.mock.calls.filter(([message]) => String(message).includes('backpressure'))).toHaveLength(warnings);
  },
);

describe('a slow handler with a peer of version 0.1.0', () => {
  async function connectOldPeer() {
    const world = new SimulatedWorld([1, 2], 1, mebibyte);
    const node = world.createNode({
      nodeId: 2,
      channels: [slow],
      peers: [{ id: 1, address: addressOf(1) }],
      maxMessageBytes: 65_536,
    });
    const blocked = blockedHandler();
    node.transport.receive(slow, blocked.handler);
    await world.clock.until(node.transport.start());
    const connection = await world.clock.until(world.between(1, 2).connect(addressOf(2), { timeoutMs: 1000 }));
    const peer = new RawPeer(connection);
    peer.say(encodeHello(helloOf(1, 2, { channelNames: ['slow'] })), counterFrame('ping', 1));
    await world.clock.advance(10);
    expect(decodeHandshake(concat(peer.takeChunks()))?.handshake.type).toBe('hello');
    const frame = messageFrame(0, numbered(0, 65_536));
    /** Sends messages of 64 KiB, and returns the kinds of frames that come back. */
    const send = async (messages: number): Promise<Set<string>> => {
      peer.say(...Array.from({ length: messages }, () => frame), counterFrame('ping', 2));
      await world.clock.advance(10);
      return new Set(peer.take().map(({ type }) => type));
    };
    return { node, blocked, send };
  }

  it('withholds acknowledgements in place of a pause, responds to pings, and warns', async () => {
    const { node, blocked, send } = await connectOldPeer();
    expect(await send(16)).not.toContain('pause');
    expect(await send(4)).toEqual(new Set(['pong']));
    expect(node.logger.lines).toContainEqual(
      expect.objectContaining({ level: 'warn', message: expect.stringContaining('too old to pause') }),
    );
    blocked.release();
    expect(await send(0)).toEqual(new Set(['pong', 'acknowledge']));
  });

  it('ends the connection before memory grows further', async () => {
    const { node, blocked, send } = await connectOldPeer();
    expect(await send(600)).toContain('goodbye');
    expect(node.told).toContain('down 1 protocol');
    // The limit, 32 MiB, and two messages.
    expect(blocked.numbers).toHaveLength(16 + 512 + 2);
  });
});
