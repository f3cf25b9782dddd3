import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { type AnyChannel, bytesCodec, defineChannel } from '@streambus/transport';
import { createMemoryTransportHub } from '@streambus/transport/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { PeerRpc } from './peer-rpc.ts';

/* Brokers of 0.1.0 and 0.2.0 send and expect these bytes: the kind, a big-endian id, and the body. */

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');
const toHex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const spaced = (bytes: Uint8Array): string =>
  toHex(bytes)
    .replace(/^(..)(.{8})/, '$1 $2 ')
    .trim();

/** Broker 1 is today's. The test plays broker 2, byte by byte. */
async function connect() {
  const clock = createManualClock();
  const hub = createMemoryTransportHub({ clock });
  const peers = [1, 2].map((id) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } }));
  const create = (nodeId: number, channels: readonly AnyChannel[]) => {
    const listen = { host: '127.0.0.1', port: 7000 + nodeId };
    const transport = hub.createTransport({ clusterId: 'test', nodeId, listen, peers, channels });
    onTestFinished(() => transport.stop());
    return transport;
  };
  const rpc = new PeerRpc(silentLogger);
  const raw = defineChannel({ name: 'broker.requests', codec: bytesCodec });
  const [one, two] = [create(1, rpc.channels), create(2, [raw])];
  const received: string[] = [];
  rpc.attach(one);
  two.receive(raw, (_from, bytes) => void received.push(spaced(bytes)));
  await Promise.all([one.start(), two.start()]);
  await clock.advance(300);
  /** Sends these messages to broker 1. @returns what it has sent since the last call */
  const exchange = async (...messages: string[]): Promise<string[]> => {
    for (const message of messages) two.send(1, raw, hex(message));
    await clock.advance(100);
    return received.splice(0);
  };
  return { rpc, exchange };
}

it('a broker sends requests and cancellations, and reads responses and failures', async () => {
  const { rpc, exchange } = await connect();
  const controller = new AbortController();
  const calls = Promise.allSettled(
    [['ca', 'fe'], ['01'], []].map((chunks) => rpc.call(2, chunks.map(hex), controller.signal).then(toHex)),
  );
  expect(await exchange()).toEqual(['00 00000001 cafe', '00 00000002 01', '00 00000003']);
  await exchange('01 00000001 beef', '03 00000002');
  controller.abort('enough');
  expect(await exchange()).toEqual(['02 00000003']);
  expect(await calls).toMatchObject([
    { value: 'beef' },
    { reason: { code: 'BROKER_PEER_UNREACHABLE', outcome: 'unknown', retriable: true } },
    { reason: 'enough' },
  ]);
});

it('a broker reads requests and cancellations, and sends responses and failures without a body', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const { rpc, exchange } = await connect();
  expect(await exchange('00 00000007 aa')).toEqual(['03 00000007']);
  const waiting: AbortSignal[] = [];
  rpc.serve(async (_from, request, signal) => {
    if (request[0] === 0xaa) return [request, hex('ff')];
    if (request[0] === 0xbb) throw new Error('secret');
    waiting.push(signal);
    return new Promise(() => {});
  });
  expect(await exchange('00 fffffffe aa')).toEqual(['01 fffffffe aaff']);
  expect(await exchange('00 01020304 bb')).toEqual(['03 01020304']);
  expect(await exchange('00 00000008 cc', '02 00000008')).toEqual([]);
  expect(waiting.map(({ aborted }) => aborted)).toEqual([true]);
  expect(warn.mock.calls.join()).toContain('has failed: secret');
});

it('a repeated id does not start a second handler', async () => {
  const { rpc, exchange } = await connect();
  let handlers = 0;
  rpc.serve(() => new Promise(() => handlers++));
  await exchange(...Array.from({ length: 100 }, () => '00 00000001'));
  expect(handlers).toBe(1);
});

it('a broker does not call itself', async () => {
  const { rpc } = await connect();
  rpc.serve(async () => []);
  await expect(rpc.call(1, [], new AbortController().signal)).rejects.toMatchObject({ outcome: 'rejected' });
});
