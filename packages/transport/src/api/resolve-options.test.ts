import { describe, expect, it } from 'vitest';
import { bytesCodec, defineChannel, jsonCodec } from './channel.ts';
import type { TransportOptions } from './options.ts';
import { isLoopback, resolveOptions, resolvePeers } from './resolve-options.ts';

const channel = defineChannel({ name: 'c', codec: bytesCodec });
const least: TransportOptions = { clusterId: 'c', nodeId: 1, channels: [channel] };
const at = (port: number, host = '127.0.0.1') => ({ host, port });

describe('options', () => {
  it('have the documented defaults', () => {
    expect(resolveOptions(least)).toMatchObject({
      peers: [],
      secure: false,
      plaintext: 'loopback-only',
      features: 0,
      maxMessageBytes: 10 * 1024 * 1024,
      connectTimeoutMs: 5000,
      handshakeTimeoutMs: 5000,
      pingIntervalMs: 1000,
      idleTimeoutMs: 5000,
      minBackoffMs: 100,
      maxBackoffMs: 30_000,
      backoffResetAfterMs: 1000,
      breakerOpensAfterMs: 3000,
      maxHandshakes: 256,
      maxHandshakesPerAddress: 64,
    });
    expect(resolveOptions(least).certificateNames(7)).toEqual(['node-7']);
  });

  const refused: readonly [message: string, options: Partial<TransportOptions>][] = [
    ['clusterId of createTransport is ""; it must be a string of 1 to 255 bytes', { clusterId: '' }],
    ['clusterId of createTransport is a string of 128 characters', { clusterId: 'é'.repeat(128) }],
    ['bytes of valid Unicode', { clusterId: 'half \ud800' }],
    ['nodeId of createTransport is -1; it must be an integer of at least 0', { nodeId: -1 }],
    ['nodeId of createTransport is 9007199254740992', { nodeId: 2 ** 53 }],
    ['incarnation of createTransport is 1.5', { incarnation: 1.5 }],
    ['channels of createTransport is an empty array; it must be an array of 1 to 16384 items', { channels: [] }],
    ['maxQueuedBytes of defineChannel is -1', { channels: [{ ...channel, maxQueuedBytes: -1 }] }],
    ["channel 'c' is given twice", { channels: [channel, { ...channel }] }],
    ['features of createTransport is 4294967296; it must be an integer from 0 to 4294967295', { features: 2 ** 32 }],
    ['maxMessageBytes of createTransport is 0; it must be an integer from 1 to 1073741824', { maxMessageBytes: 0 }],
    ['connectTimeoutMs of createTransport is NaN', { connectTimeoutMs: Number.NaN }],
    ['pingIntervalMs is 1000; at most a third of idleTimeoutMs (2000) is allowed', { idleTimeoutMs: 2000 }],
    ['minBackoffMs is 100; at most maxBackoffMs (99) is allowed', { maxBackoffMs: 99 }],
    ['peer 2 is listed twice', { peers: [1, 2].map((port) => ({ id: 2, address: at(port) })) }],
    ['a port from 1 to 65535', { peers: [{ id: 2, address: at(0) }] }],
    ['peers[0].address of createTransport', { peers: [{ id: 2, address: at(9, '') }] }],
    ['peers[0].id of createTransport is 0.5', { peers: [{ id: 0.5, address: at(9) }] }],
  ];

  it.each(refused)('are refused: %s', (message, options) => {
    expect(() => resolveOptions({ ...least, ...options })).toThrow(
      expect.objectContaining({ code: 'TRANSPORT_INVALID_OPTION', message: expect.stringContaining(message) }),
    );
  });

  it('bounds are allowed themselves', () => {
    const bounds = {
      clusterId: 'é'.repeat(127),
      nodeId: 2 ** 53 - 1,
      features: 2 ** 32 - 1,
      idleTimeoutMs: 3,
      pingIntervalMs: 1,
      maxBackoffMs: 100,
    };
    expect(resolveOptions({ ...least, ...bounds })).toMatchObject(bounds);
  });
});

describe('a list of peers', () => {
  it('may have this node itself in it, wherever that listens', () => {
    const peers = [1, 2, 3].map((id) => ({ id, address: at(4000, id === 1 ? '10.0.0.1' : '127.0.0.1') }));
    expect(resolvePeers(peers, resolveOptions(least)).map(({ id }) => id)).toEqual(peers.map(({ id }) => id));
  });
});

describe('without TLS', () => {
  const elsewhere = at(4000, '10.0.0.1');

  it.each<[string, Partial<TransportOptions>]>([
    ['listen', { listen: elsewhere }],
    ['peer 2', { peers: [{ id: 2, address: elsewhere }] }],
  ])('no address beyond this machine is used: %s', (what, options) => {
    const message = `${what} is at 10.0.0.1:4000, which is not loopback: give 'tls', or plaintext: 'anywhere-without-encryption'`;
    expect(() => resolveOptions({ ...least, ...options })).toThrow(
      expect.objectContaining({ code: 'TRANSPORT_PLAINTEXT_REFUSED', message }),
    );
    expect(resolveOptions({ ...least, ...options, plaintext: 'anywhere-without-encryption' })).toBeDefined();
  });

  it.each(['127.0.0.1', '127.9.9.9', 'localhost', 'LOCALHOST', '::1', '::ffff:127.0.0.1'])(
    '%s is this machine',
    (host) => {
      expect(isLoopback(host)).toBe(true);
    },
  );

  it.each(['0.0.0.0', '::', '128.0.0.1', '10.127.0.1', 'localhost.example.org', '127.0.0.1.example.org', '127.1', ''])(
    '%s may be anywhere',
    (host) => {
      expect(isLoopback(host)).toBe(false);
    },
  );
});

describe('a channel', () => {
  it('has the documented defaults', () => {
    expect(channel).toEqual({
      name: 'c',
      codec: bytesCodec,
      priority: 'normal',
      maxQueuedMessages: 256,
      maxQueuedBytes: 16 * 1024 * 1024,
      whenFull: 'drop-newest',
      whilePeerIsDown: 'keep',
      reusesMemory: false,
    });
  });

  it.each([
    ['name of defineChannel is ""; it must be a string of 1 to 64 bytes', { name: '' }],
    ['it must be a string of 1 to 64 bytes', { name: 'x'.repeat(65) }],
    ['bytes of valid Unicode', { name: '\udc00' }],
    ['maxQueuedMessages of defineChannel is 0; it must be an integer of at least 1', { maxQueuedMessages: 0 }],
    ['maxQueuedBytes of defineChannel is 1.5', { maxQueuedBytes: 1.5 }],
  ])('is refused: %s', (message, options) => {
    expect(() => defineChannel({ name: 'c', codec: bytesCodec, ...options })).toThrow(
      expect.objectContaining({ code: 'TRANSPORT_INVALID_OPTION', message: expect.stringContaining(message) }),
    );
  });

  it('of JSON takes what is JSON, and nothing else', () => {
    const codec = jsonCodec<unknown>();
    const message = { text: 'é\ud83d\ude00', list: [1, null, true] };
    expect(codec.decode(codec.encode(message))).toEqual(message);
    expect(() => codec.decode(Uint8Array.of(0x22, 0xff, 0x22))).toThrow(TypeError);
    expect(() => codec.decode(new Uint8Array(0))).toThrow(SyntaxError);
    expect(() => codec.encode(undefined)).toThrow('the message is of type undefined; it must be a JSON value');
  });
});
