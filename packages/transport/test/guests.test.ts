import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { createTransport, defineChannel, jsonCodec } from '@streambus/transport';
import { expect, it } from 'vitest';

const open = defineChannel({ name: 'open', codec: jsonCodec<string>() });
const closed = defineChannel({ name: 'closed', codec: jsonCodec<string>() });
const peer = (id: number) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } });

it.each([1, 3])('guest %i has only the listed channels, until it becomes a peer', async (id) => {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const start = async (nodeId: number) => {
    const options = { clusterId: 'test', nodeId, listen: peer(nodeId).address, channels: [open, closed] };
    const transport = createTransport(options, { clock, network, random: createSeededRandom(nodeId) });
    const events: string[] = [];
    for (const channel of options.channels) transport.receive(channel, () => events.push(channel.name));
    for (const name of ['onPeerUp', 'onPeerDown', 'onPeerRemoved', 'onGuestUp', 'onGuestDown'])
      transport.subscribe({ [name]: () => events.push(name) });
    await clock.until(transport.start());
    return { transport, events };
  };
  const [host, guest] = [await start(2), await start(id)];
  const exchange = async (): Promise<string[][]> => {
    await clock.advance(1000);
    for (const channel of [open, closed]) {
      host.transport.send(id, channel, '');
      guest.transport.send(2, channel, '');
      await clock.advance(100);
    }
    return [host.events.splice(0), guest.events.splice(0)];
  };
  host.transport.setGuests?.([peer(id)], [open]);
  guest.transport.setPeers([peer(2)]);
  expect(await exchange()).toEqual([
    ['onGuestUp', 'open'],
    ['onPeerUp', 'open'],
  ]);
  expect(host.transport.trySend?.(id, closed, [])).toBe('unknown-peer');
  expect([host.transport.connectedPeers(), host.transport.metrics().peers]).toEqual([[], []]);

  host.transport.setPeers([peer(id)]);
  host.transport.setGuests?.([peer(id), peer(9)], [open]);
  expect(await exchange()).toEqual([
    ['onGuestDown', 'onPeerUp', 'open', 'closed'],
    ['onPeerDown', 'onPeerUp', 'open', 'closed'],
  ]);

  await clock.until(Promise.all([host.transport.stop(), guest.transport.stop()]));
  await clock.settle();
  expect([network.openEnds, clock.pendingTimers]).toEqual([0, 0]);
});
