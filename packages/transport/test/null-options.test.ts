import { bytesCodec, createTransport, defineChannel } from '@streambus/transport';
import { expect, it, vi } from 'vitest';

const options = { clusterId: 'test', nodeId: 1, channels: [defineChannel({ name: 'bytes', codec: bytesCodec })] };
const none = null as never;

it('takes null as absent, with a warning', () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  expect(createTransport({ ...options, peers: none }, { logger: none }).connectedPeers()).toEqual([]);
  expect(warn.mock.calls.filter(([message]) => String(message).includes('of createTransport is null'))).toHaveLength(2);
});

it('refuses null with strict, and always for tls', () => {
  expect(() => createTransport({ ...options, strict: true }, { logger: none })).toThrow('logger of createTransport');
  expect(() => createTransport({ ...options, tls: none })).toThrow('tls of createTransport is null');
});
