import { takeMemory } from '@streambus/runtime';
import { nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createMemoryNetwork, createSeededRandom, overwriteReturnedMemory } from '@streambus/runtime/testing';
import { bytesCodec, createTransport, defineChannel, type Transport } from '@streambus/transport';
import { expect, it } from 'vitest';
import { firstChunk, messageFrame, nextChunk } from './support/frame-bytes.ts';
import { longTimeouts } from './support/long-timeouts.ts';
import { peerOf, startScriptedNode } from './support/scripted-node.ts';

const channel = defineChannel({ name: 'records', codec: bytesCodec, reusesMemory: true });
/** It keeps what is written until the next turn, as a system with full buffers does. */
const network = createMemoryNetwork({ clock: nodeClock });
const messageCount = 200;

async function start(nodeId: number): Promise<Transport> {
  const listen = { host: '127.0.0.1', port: 0 };
  const options = { clusterId: 'test', nodeId, listen, channels: [channel], ...longTimeouts };
  const transport = createTransport(options, { clock: nodeClock, random: nodeRandom, network });
  await transport.start();
  return transport;
}

it('messages of a channel that reuses memory arrive intact, while both sides overwrite returned buffers', async () => {
  overwriteReturnedMemory();
  const [sender, receiver] = await Promise.all([start(1), start(2)]);
  const arrived = Promise.withResolvers<void>();
  const damaged: number[] = [];
  let count = 0;
  receiver.receive(channel, (_from, message) => {
    const expected = count++;
    if (!Buffer.alloc(message.length, expected % 200).equals(message)) damaged.push(expected);
    if (count === messageCount) arrived.resolve();
  });
  for (const [one, other, id] of [
    [sender, receiver, 2],
    [receiver, sender, 1],
  ] as const) {
    if (other.address !== undefined) one.setPeers([{ id, address: other.address }]);
  }
  const random = createSeededRandom(1);
  for (let index = 0; index < messageCount; index++) {
    // Some are sent in several chunks.
    const message = takeMemory(1 + random.below(200_000)).fill(index % 200);
    while (sender.send(2, channel, message) !== 'queued') await new Promise((resolve) => setImmediate(resolve));
  }
  await arrived.promise;
  expect(damaged).toEqual([]);
  await Promise.all([sender.stop(), receiver.stop()]);
});

it.each([true, false])(
  'with reusesMemory %s, sent and received buffers are returned only if allowed',
  async (reusesMemory) => {
    overwriteReturnedMemory();
    const bytes = defineChannel({ name: 'c', codec: bytesCodec, reusesMemory });
    const node = await startScriptedNode({ peers: [peerOf(1)], channels: [bytes] });
    const raw = await node.connect(1);
    const sent = takeMemory(1).fill(7);
    node.transport.send(1, bytes, sent);
    await node.take();
    expect(sent[0] !== 7).toBe(reusesMemory);
    const received: Uint8Array[] = [];
    node.transport.receive(bytes, (_from, message) => received.push(message));
    const seven = Uint8Array.of(7);
    await node.say(raw, messageFrame(0, seven), firstChunk(0, 2, seven), nextChunk(0, seven));
    expect(received.map(([first]) => first !== 7)).toEqual([reusesMemory, reusesMemory]);
    expect(node.logger.lines.map(({ message }) => message).at(-1)).toBe('peer connected');
  },
);
