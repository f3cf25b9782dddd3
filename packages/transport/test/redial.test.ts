import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { bytesCodec, createTransport, defineChannel } from '@streambus/transport';
import { expect, it } from 'vitest';

it('redial ends the backoff of a peer, and ignores other nodes and a stopped transport', async () => {
  const clock = createManualClock();
  const at = (port: number) => ({ host: '127.0.0.1', port });
  const channels = [defineChannel({ name: 'bytes', codec: bytesCodec })];
  const transport = createTransport(
    {
      clusterId: 'test',
      nodeId: 1,
      listen: at(7001),
      peers: [{ id: 2, address: at(7002) }],
      channels,
      minBackoffMs: 30_000,
    },
    { clock, network: createMemoryNetwork({ clock }), random: createSeededRandom(1) },
  );
  await clock.until(transport.start());
  await clock.advance(100);
  for (const id of [2, 2, 9]) transport.redial?.(id);
  await clock.advance(100);
  expect(transport.metrics().peers).toMatchObject([{ connectFailures: { refused: 2 } }]);
  await clock.until(transport.stop());
  transport.redial?.(2);
  expect(clock.pendingTimers).toBe(0);
});
