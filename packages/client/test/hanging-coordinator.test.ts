import { apis, errorCodes } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ClusterLink } from '../src/cluster/cluster-link.ts';
import { type ClientPorts, createCluster } from '../src/index.ts';
import { readOptions } from '../src/support/options/check-options.ts';
import { FakeCluster } from './support/fake-cluster.ts';

/** The first of two brokers is the coordinator, and the second leads the partition. */
async function startTwo() {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const [first, second] = [new FakeCluster('orders', 1), new FakeCluster('orders', 1)];
  let coordinator = first;
  for (const broker of [first, second]) {
    await broker.listen(network);
    broker.override(apis.findCoordinator, ({ coordinatorKeys }) => ({
      coordinators: coordinatorKeys.map((key) => ({ key, nodeId: 0, errorCode: 0, ...coordinator.address })),
    }));
  }
  const dial: ClientPorts['dial'] = (to, timeoutMs) => network.connect(to, { timeoutMs });
  const ports = { clock, random: createSeededRandom(1), logger: silentLogger, dial };
  const replace = (): void => {
    coordinator = second;
  };
  return { clock, first, second, ports, replace };
}

it('commits a transaction at the next coordinator within seconds when one hangs', async () => {
  const { clock, first, second, ports, replace } = await startTwo();
  const cluster = createCluster(`${second.address.host}:${second.address.port}`, {}, ports);
  const committed = cluster.transaction('shipping', async ({ send }) => {
    await send('orders', { value: 'a' });
    first.hang();
    replace();
  });
  await clock.until(committed);
  expect(clock.monotonicMs()).toBeLessThan(5000);
  expect(second.requests.map(({ api }) => api)).toContain(apis.endTxn.name);
});

it('commits at the next coordinator when the former one does not know the transaction', async () => {
  const { clock, first, second, ports, replace } = await startTwo();
  const cluster = createCluster(`${second.address.host}:${second.address.port}`, {}, ports);
  first.override(apis.endTxn, () => ({ throttleTimeMs: 0, errorCode: errorCodes.INVALID_TXN_STATE }));
  await clock.until(cluster.transaction('shipping', ({ send }) => send('orders', { value: 'a' }).then(replace)));
  expect(second.requests.map(({ api }) => api)).toContain(apis.endTxn.name);
});

it('waits for a slow group coordinator, but not for one that was replaced', async () => {
  const { clock, first, second, ports, replace } = await startTwo();
  const link = new ClusterLink([second.address], readOptions({}), ports);
  const target = { coordinator: 'group', key: 'bakery' } as const;
  const connectionId = link.reserveConnection('group');
  await clock.until(link.connect(target, connectionId));
  first.hang();
  let error: unknown;
  link.call(target, apis.metadata, { topics: [] }, { connectionId }).catch((thrown) => {
    error = thrown;
  });
  await clock.advance(20_000);
  expect(error).toBeUndefined();
  replace();
  await clock.advance(1500);
  expect(error).toMatchObject({ retriable: true });
  expect((await clock.until(link.connect(target, connectionId))).address).toContain(`:${second.address.port}`);
});
