import { startTestStores } from '@streambus/raft-node/testing';
import { defineRequest } from '@streambus/transport';
import { expect, it } from 'vitest';
import { addressAt, World } from '../simulation/world.ts';

it('test stores have a messenger for their channels, also after a restart, and can be stopped', async () => {
  const double = defineRequest<number, number>({ name: 'double' });
  const cluster = await startTestStores({ channels: [double] });
  await cluster.kill(2);
  await cluster.restart(2);
  await cluster.leader();
  cluster.store(2).node.messenger.handle(double, (_from, value) => 2 * value);
  expect(await cluster.clock.until(cluster.store(1).node.messenger.request(2, double, 21))).toBe(42);
  await cluster.stop();
  expect([1, 2, 3].map((id) => cluster.member(id).node.status().phase)).toEqual(['stopped', 'stopped', 'stopped']);
});

it('port 0 in a node’s own address selects a free port, which becomes its recorded address', async () => {
  await using world = new World();
  const node = await world.start(1, { peers: { 1: addressAt(0) } });
  const { members } = await world.clock.until(node.waitFor((status) => status.members.addresses !== undefined));
  expect(node.transport.address?.port).toBeGreaterThan(0);
  expect(members.addresses).toEqual({ 1: `127.0.0.1:${node.transport.address?.port}` });
  await expect(world.start(2, { peers: { 1: addressAt(0), 2: addressAt(0) } })).rejects.toThrow('peers.1 of');
});
