import { once } from 'node:events';
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net';
import { connect } from '@streambus/client';
import { nodePorts } from '@streambus/client/parts';
import { silentLogger } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { readDefinition } from '../definition/mirror-definition.ts';
import { openSource } from './open-link.ts';
import type { SourceCluster } from './source-cluster.ts';

/** An address that can move from one broker to another. */
async function movableAddress() {
  const sockets = new Set<Socket>();
  let port: number | undefined;
  const server = createServer((client) => {
    if (port === undefined) return void client.destroy();
    const broker = createConnection(port, '127.0.0.1');
    for (const [from, to] of [
      [client, broker],
      [broker, client],
    ] as const) {
      sockets.add(from);
      from
        .on('error', () => {})
        .on('close', () => to.destroy())
        .pipe(to);
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const disconnect = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  const { port: ownPort } = server.address() as AddressInfo;
  return {
    port: ownPort,
    address: `127.0.0.1:${ownPort}`,
    moveTo(to: { readonly port: number } | undefined): void {
      port = to?.port;
      disconnect();
    },
    [Symbol.dispose](): void {
      disconnect();
      server.close();
    },
  };
}

async function startCluster(topic: string, advertised?: Awaited<ReturnType<typeof movableAddress>>) {
  const config = advertised && {
    advertisedListeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port: advertised.port }],
  };
  const broker = await startBroker({ ...(config && { config }) });
  const cluster = { port: broker.kafkaAddress.port, [Symbol.asyncDispose]: () => broker.close() };
  advertised?.moveTo(cluster);
  await using client = connect(broker.bootstrap);
  await client.admin.createTopic(topic, { partitions: 1 });
  return cluster;
}

function open(from: string): SourceCluster & Disposable {
  const { clock } = nodePorts(undefined, silentLogger);
  const definition = readDefinition('old', new Map([['bootstrap.servers', from]]));
  const source = openSource(definition, { clock, random: createSeededRandom(1), logger: silentLogger });
  return Object.assign(source, { [Symbol.dispose]: () => source.close() });
}

/** The topics after the next refresh that succeeds. */
async function topicsOf(source: SourceCluster): Promise<readonly string[]> {
  await expect.poll(() => source.refresh().then(() => true)).toBe(true);
  return [...source.topics.keys()];
}

it('does not read from another cluster that gets the address of a source broker', async () => {
  using from = await movableAddress();
  using advertised = await movableAddress();
  await using own = await startCluster('orders', advertised);
  await using other = await startCluster('unrelated');
  from.moveTo(own);
  using source = open(from.address);
  expect(await topicsOf(source)).toEqual(['orders']);

  advertised.moveTo(other);
  from.moveTo(undefined);
  const outcome = () =>
    source.refresh().then(
      () => [...source.topics.keys()].join(),
      (error: Error) => error.message,
    );
  await expect.poll(outcome).toContain(`another cluster responds at ${advertised.address}`);

  advertised.moveTo(own);
  expect(await topicsOf(source)).toEqual(['orders']);
});

it('follows another cluster at its bootstrap address only when the source is gone', async () => {
  using from = await movableAddress();
  using advertised = await movableAddress();
  await using own = await startCluster('orders', advertised);
  await using restored = await startCluster('restored');
  from.moveTo(own);
  using source = open(from.address);
  expect(await topicsOf(source)).toEqual(['orders']);

  from.moveTo(restored);
  expect(await topicsOf(source)).toEqual(['orders']);

  advertised.moveTo(restored);
  await expect.poll(() => topicsOf(source)).toEqual(['restored']);
});
