import { startTestStores } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';
import { discover, instances, register } from '../src/discovery.ts';

const options = { tables: [instances], messageDelayMs: 1, tickIntervalMs: 250, electionTimeoutTicks: 4 };

it('a watcher sees instances register and expire, and keeps one that renews through a failover', async () => {
  await using cluster = await startTestStores(options);
  const { clock } = cluster;
  const leader = await cluster.leader();
  const store = cluster.store((leader % 3) + 1);
  const renew = (service: string, address: string) =>
    clock.until(store.transact((tx) => register(tx, service, address, clock.wallTimeMs())));
  const ended = new AbortController();
  const watcher = discover(store, 'api', ended.signal);
  expect((await clock.until(watcher.next())).value).toEqual([]);
  const seen: string[][] = [];
  const watching = (async () => {
    for await (const addresses of watcher) seen.push(addresses);
  })();

  await renew('api', 'a:80');
  await renew('api', 'b:80');
  await renew('api/admin', 'c:80');
  await cluster.kill(leader);
  for (let round = 0; round < 4; round++) {
    await clock.advance(5000);
    await renew('api', 'a:80');
  }
  ended.abort();
  await clock.until(watching);
  expect(seen).toEqual([['a:80'], ['a:80', 'b:80'], ['a:80']]);
});

it('a watcher fails on a node that is cut off', async () => {
  await using cluster = await startTestStores(options);
  const watcher = discover(cluster.store(1), 'api');
  await cluster.clock.until(watcher.next());
  for (const id of [2, 3]) cluster.hub.cut(1, id);
  await expect(cluster.clock.until(watcher.next())).rejects.toMatchObject({ code: 'RAFT_NODE_NOT_LEADER' });
});
