import { createNodeNetwork, freePort, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createRecordingLogger, type RecordingLogger } from '@streambus/runtime/testing';
import { createTransport, defineChannel, jsonCodec, type Transport } from '@streambus/transport';
import { describe, expect, it } from 'vitest';
import { longTimeouts } from './support/long-timeouts.ts';
import {
  dialRaw,
  firstChunkBytes,
  frameBytes,
  helloBytes,
  pingBytes,
  type RawPeer,
  refusalBytes,
} from './support/raw-peer.ts';
import { until } from './tls/tls-node.ts';

const notes = defineChannel<unknown>({ name: 'notes', codec: jsonCodec() });
const nobody = { host: '127.0.0.1', port: await freePort() };
const ownId = 50;
const maxMessageBytes = 10 * 1024 * 1024;

interface Victim extends AsyncDisposable {
  readonly transport: Transport;
  readonly logger: RecordingLogger;
  readonly port: number;
  readonly startedMs: number;
}

/** A transport that knows the peers 1 and 2, who do not listen themselves. */
async function startVictim(): Promise<Victim> {
  const logger = createRecordingLogger();
  const transport = createTransport(
    {
      clusterId: 'test',
      nodeId: ownId,
      listen: { host: '127.0.0.1', port: 0 },
      peers: [1, 2].map((id) => ({ id, address: nobody })),
      channels: [notes],
      ...longTimeouts,
    },
    { clock: nodeClock, random: nodeRandom, network: createNodeNetwork(), logger },
  );
  await transport.start();
  const port = transport.address?.port ?? 0;
  return { transport, logger, port, startedMs: performance.now(), [Symbol.asyncDispose]: () => transport.stop() };
}

/** Dials as a peer, and has the victim's response. */
async function dialAs(nodeId: number, port: number, channelNames: readonly string[] = ['notes']): Promise<RawPeer> {
  const peer = await dialRaw(port);
  const response = peer.untilData();
  peer.send(helloBytes({ nodeId, meantNodeId: ownId, channelNames }));
  await response;
  return peer;
}

/** Connections of this process, both ends of those that stay in it. */
const openSockets = (): number =>
  process.getActiveResourcesInfo().filter((resource) => resource === 'TCPSocketWrap').length;

/** Hears what nobody handles instead of those who hear it else, which is the runner. */
function hearUnhandled(): Disposable & { readonly errors: readonly unknown[] } {
  const errors: unknown[] = [];
  const others = process.listeners('unhandledRejection');
  process.removeAllListeners('unhandledRejection');
  process.on('unhandledRejection', (error) => errors.push(error));
  return {
    errors,
    [Symbol.dispose]() {
      process.removeAllListeners('unhandledRejection');
      for (const listener of others) process.on('unhandledRejection', listener);
    },
  };
}

/** Expects the warning in the log, at most once per second. */
function expectRateLimited({ logger, startedMs }: Victim, message: string): void {
  const { length } = logger.lines.filter((line) => line.level === 'warn' && line.message === message);
  expect(length).toBeGreaterThan(0);
  expect(length).toBeLessThanOrEqual(1 + (performance.now() - startedMs) / 1000);
}

describe('unknown clients and faulty peers', () => {
  it('hundreds of refusals by unknown clients do not flood the log', async () => {
    await using victim = await startVictim();
    for (let round = 0; round < 200; round += 50) {
      const peers = await Promise.all(Array.from({ length: 50 }, () => dialRaw(victim.port)));
      for (const peer of peers) peer.send(refusalBytes(1, 'no'));
      await Promise.all(peers.map(({ ended }) => ended));
    }
    expect(victim.transport.metrics().acceptedConnections).toBe(200);
    expectRateLimited(victim, 'a peer dialled this node and rejected it');
  });

  it('ten thousand undecodable messages are all counted, and do not flood the log', async () => {
    await using victim = await startVictim();
    victim.transport.receive(notes, () => {});
    using peer = await dialAs(1, victim.port);
    peer.send(Buffer.concat(Array.from({ length: 10_000 }, () => frameBytes(1, 0, Buffer.from('{')))));
    const dropped = () => victim.transport.metrics().peers[0]?.channels['notes']?.receiveDrops.undecodable;
    await until('10,000 drops', () => dropped() === 10_000);
    expectRateLimited(victim, 'dropped a message that cannot be decoded');
  });

  it('refused connections that the client keeps open hold a bounded number of descriptors', async () => {
    await using victim = await startVictim();
    const before = openSockets();
    const peers: RawPeer[] = [];
    while (peers.length < 500) {
      const some = await Promise.all(Array.from({ length: 50 }, () => dialRaw(victim.port)));
      for (const peer of some) peer.send(Buffer.from('GET / HTTP/1.1\r\n\r\n'));
      await Promise.all(some.map(({ ended }) => ended));
      peers.push(...some);
    }
    expect(victim.transport.metrics().refusedHandshakes.malformed).toBe(500);
    // The peers' own ends are in this process too.
    expect(openSockets() - before - peers.length).toBeLessThanOrEqual(256);
    for (const peer of peers) peer[Symbol.dispose]();
  });

  it('memory is allocated only for channels that this node has', async () => {
    await using victim = await startVictim();
    const names = Array.from({ length: 64 }, (_, at) => (at === 0 ? 'notes' : `other ${at}`));
    using peer = await dialAs(1, victim.port, names);
    const before = process.memoryUsage().arrayBuffers;
    peer.send(Buffer.concat(names.map((_, channel) => firstChunkBytes(channel, maxMessageBytes, 1))));
    await peer.ended;
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(2 * maxMessageBytes);
    const detail = 'channel 1, which this node does not have';
    expect(victim.logger.lines).toContainEqual({
      level: 'warn',
      message: 'peer disconnected',
      fields: expect.objectContaining({ peer: 1, reason: 'protocol', detail }),
    });
  });

  it.each([maxMessageBytes + 1, 2 ** 32 - 1])(
    'a message announced as %i bytes is refused before it is allocated',
    async (bytes) => {
      await using victim = await startVictim();
      using peer = await dialAs(1, victim.port);
      const before = process.memoryUsage().arrayBuffers;
      peer.send(firstChunkBytes(0, bytes, 1));
      await peer.ended;
      expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(maxMessageBytes / 2);
      const detail = `a message of ${bytes} bytes; at most ${maxMessageBytes} are allowed`;
      expect(victim.logger.lines.map(({ fields }) => fields)).toContainEqual(
        expect.objectContaining({ peer: 1, reason: 'protocol', detail }),
      );
    },
  );

  it('what a handler throws at the first message reaches the process', async () => {
    await using victim = await startVictim();
    victim.transport.receive(notes, () => {
      throw new Error('a broken invariant');
    });
    using unhandled = hearUnhandled();
    using peer = await dialAs(1, victim.port);
    peer.send(Buffer.concat([pingBytes(1), frameBytes(1, 0, Buffer.from('{}'))]));
    await until('an error', () => unhandled.errors.length > 0);
    expect(unhandled.errors).toEqual([new Error('a broken invariant')]);
  });

  it('a listener that removes a peer while it is replaced leaves no connection behind', async () => {
    await using victim = await startVictim();
    victim.transport.subscribe({ onPeerDown: () => victim.transport.setPeers([]) });
    using first = await dialAs(1, victim.port);
    first.send(pingBytes(1));
    await until('the first connection', () => victim.transport.connectedPeers().length === 1);
    using second = await dialAs(1, victim.port);
    second.send(pingBytes(1));
    await first.ended;
    await second.ended;
  });
});
