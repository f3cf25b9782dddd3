import { apis } from '@streambus/kafka';
import { freePort } from '@streambus/runtime/node';
import { connectClient, makeDirectory } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';

it('a broker with only itself in peers starts again after another one has joined, but not with peers of others', async () => {
  using temporary = makeDirectory();
  const dir = temporary.path;
  const [own, other, foreign] = [await freePort(), await freePort(), await freePort()];
  const at = (port: number) => ({ host: '127.0.0.1', port });
  const storage = { dir };
  const peers = [{ id: 1, address: at(own) }];
  const first = await startBroker({ storage, config: { nodeId: 1, peers } });
  await using _second = await startBroker({ config: { nodeId: 2, join: at(own), peerListen: at(other) } });
  await first.close();

  const strangers = [...peers, { id: 3, address: at(foreign) }];
  await expect(startBroker({ storage, config: { nodeId: 1, peers: strangers } })).rejects.toThrow(
    'none of these brokers is in peers',
  );

  await using again = await startBroker({ storage, config: { nodeId: 1, peers } });
  await using client = await connectClient(again.bootstrap);
  await expect.poll(async () => (await client.call(apis.metadata, 9, { topics: [] })).brokers.length).toBe(2);
});
