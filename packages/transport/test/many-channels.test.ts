import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { createTransport, defineChannel, jsonCodec } from '@streambus/transport';
import { expect, it } from 'vitest';

const all = Array.from({ length: 100 }, (_, index) => defineChannel({ name: `${index}`, codec: jsonCodec<string>() }));

it.each([
  { name: 'one more at the front', others: all.slice(1) },
  { name: 'the reverse order', others: all.toReversed() },
  { name: 'more than a peer that lists all of its own', others: all.slice(50) },
])('a node with 100 channels and $name reaches each channel of its peer, and back', async ({ others }) => {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const peers = [1, 2].map((id) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } }));
  const nodes = peers.map(({ id, address }) => {
    const transport = createTransport(
      { clusterId: 'test', nodeId: id, listen: address, peers, channels: id === 1 ? all : others },
      { clock, network, random: createSeededRandom(id) },
    );
    const received = new Set<string>();
    for (const channel of others) transport.receive(channel, (_from, text) => received.add(`${channel.name}=${text}`));
    return { transport, received };
  });
  await clock.until(Promise.all(nodes.map(({ transport }) => transport.start())));
  await clock.advance(2000);
  for (const channel of all) nodes[0]?.transport.send(2, channel, channel.name);
  for (const channel of others) nodes[1]?.transport.send(1, channel, channel.name);
  await clock.advance(100);
  for (const { received } of nodes) expect(received).toEqual(new Set(others.map(({ name }) => `${name}=${name}`)));
  await clock.until(Promise.all(nodes.map(({ transport }) => transport.stop())));
});
