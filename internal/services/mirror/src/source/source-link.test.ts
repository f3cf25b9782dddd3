import { connect } from '@streambus/client';
import { nodePorts } from '@streambus/client/parts';
import { silentLogger } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { startTcpProxy, type TcpProxy } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { readDefinition } from '../definition/mirror-definition.ts';
import { openSource } from './open-link.ts';
import type { SourceCluster } from './source-cluster.ts';

async function startCluster(topic: string, advertised?: TcpProxy) {
  const config = advertised && {
    advertisedListeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port: advertised.port }],
  };
  const broker = await startBroker({ ...(config && { config }) });
  const cluster = { port: broker.kafkaAddress.port, [Symbol.asyncDispose]: () => broker.close() };
  advertised?.moveTo(cluster.port);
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
  using from = await startTcpProxy(undefined);
  using advertised = await startTcpProxy(undefined);
  await using own = await startCluster('orders', advertised);
  await using other = await startCluster('unrelated');
  from.moveTo(own.port);
  using source = open(`127.0.0.1:${from.port}`);
  expect(await topicsOf(source)).toEqual(['orders']);

  advertised.moveTo(other.port);
  from.moveTo(undefined);
  const outcome = () =>
    source.refresh().then(
      () => [...source.topics.keys()].join(),
      (error: Error) => error.message,
    );
  await expect.poll(outcome).toContain(`another cluster responds at 127.0.0.1:${advertised.port}`);

  advertised.moveTo(own.port);
  expect(await topicsOf(source)).toEqual(['orders']);
});

it('follows another cluster at its bootstrap address only when the source is gone', async () => {
  using from = await startTcpProxy(undefined);
  using advertised = await startTcpProxy(undefined);
  await using own = await startCluster('orders', advertised);
  await using restored = await startCluster('restored');
  from.moveTo(own.port);
  using source = open(`127.0.0.1:${from.port}`);
  expect(await topicsOf(source)).toEqual(['orders']);

  from.moveTo(restored.port);
  expect(await topicsOf(source)).toEqual(['orders']);

  advertised.moveTo(restored.port);
  await expect.poll(() => topicsOf(source)).toEqual(['restored']);
});
