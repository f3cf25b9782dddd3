import type { SocketAddress } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { bytesCodec, createTransport, defineChannel, type Peer } from '@streambus/transport';
import { expect, it, onTestFinished } from 'vitest';

const channels = [defineChannel({ name: 'notes', codec: bytesCodec })];
const at = (port: number): SocketAddress => ({ host: '127.0.0.1', port });
const peer = (id: number): Peer => ({ id, address: at(id) });

function createWorld() {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const start = async (nodeId: number, peers: readonly Peer[], clusterId = 'test') => {
    const transport = createTransport(
      { clusterId, nodeId, listen: at(nodeId), peers, channels },
      { clock, network, random: createSeededRandom(nodeId) },
    );
    onTestFinished(() => clock.until(transport.stop()));
    await clock.until(transport.start());
    return transport;
  };
  return { clock, start };
}

it.each([
  [1, 2],
  [2, 1],
])('node %i connects with the unknown node %i if a listener adds its announced address', async (id, other) => {
  const { clock, start } = createWorld();
  const transport = await start(id, []);
  transport.subscribe({ onPeerAddress: (announced) => transport.setPeers([announced]) });
  await start(other, [peer(1), peer(2)]);
  await clock.settle();
  expect(transport.connectedPeers()).toMatchObject([{ id: other }]);
});

it('an announcement admits no node, and those of other clusters are not reported', async () => {
  const { clock, start } = createWorld();
  const transport = await start(3, []);
  const announced: Peer[] = [];
  transport.subscribe({ onPeerAddress: (each) => announced.push(each) });
  await start(1, [peer(1), peer(3)]);
  await start(2, [peer(2), peer(3)], 'other');
  await clock.settle();
  expect([announced, transport.connectedPeers()]).toEqual([[peer(1)], []]);
});

it('fallback addresses are dialled in turn', async () => {
  const { clock, start } = createWorld();
  const transport = await start(1, [{ id: 2, address: at(8), fallbackAddresses: [at(9), at(8), at(2)] }]);
  await clock.advance(1000);
  await start(2, [{ id: 1, address: at(7) }]);
  await clock.advance(30_000);
  expect(transport.connectedPeers()).toMatchObject([{ id: 2 }]);
});
