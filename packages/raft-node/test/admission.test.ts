import { createRecordingLogger } from '@streambus/runtime/testing';
import { defineRequest } from '@streambus/transport';
import { expect, it } from 'vitest';
import { encode } from './journal.ts';
import { type NodeOptions, peersOf, World } from './simulation/world.ts';

const echo = defineRequest<number, number>({ name: 'echo' });
const membersOnly = { admitsUnknown: () => false };

async function start(world: World, id: number, options: NodeOptions) {
  const node = await world.start(id, { ...options, channels: [echo], logger: createRecordingLogger() });
  node.messenger.handle(echo, (_, value) => value);
  return node;
}

/** Node 1 leads. Node 3 admits any node, and was just removed. */
async function removeThird(world: World, options: Partial<NodeOptions>) {
  const peers = peersOf(1, 2, 3);
  const one = await start(world, 1, { peers, ...options });
  await start(world, 2, { peers, ...options });
  const three = await start(world, 3, { peers });
  await world.clock.until(one.readBarrier());
  await world.clock.until(one.transferLeadership(1));
  await world.clock.until(three.proposeOnce(encode('member')));
  await world.clock.until(one.changeMembership([{ type: 'remove', id: 3 }]));
  return { one, three };
}

const peerIds = (world: World, id: number): number[] =>
  world
    .process(id)
    .node.transport.connectedPeers()
    .map((peer) => peer.id);

it('a removed node cannot write or change the membership before it is sure of its removal', async () => {
  await using world = new World();
  const { one, three } = await removeThird(world, {});
  const calls = [three.proposeOnce(encode('removed')), three.changeMembership([{ type: 'remove', id: 2 }])];
  const refused = { reason: { code: 'RAFT_NODE_REMOVED' } };
  expect(await world.clock.until(Promise.allSettled(calls))).toMatchObject([refused, refused]);
  await world.clock.until(one.readBarrier());
  expect([world.process(1).entries(), one.status().members.voters]).toEqual([['member'], [1, 2]]);
  // By default any node may call.
  expect(await world.clock.until(three.messenger.request(1, echo, 7))).toBe(7);
});

it('a removed node that admitsUnknown refuses cannot call or refer others, until it is added again', async () => {
  await using world = new World();
  const { one, three } = await removeThird(world, membersOnly);
  await expect(world.clock.until(three.messenger.request(1, echo, 7))).rejects.toThrow('does not admit calls');
  await start(world, 9, { peers: peersOf(1, 3, 9), whenEmpty: 'join' });
  await world.clock.advance(5000);
  expect([peerIds(world, 1), peerIds(world, 9), three.status().isRemoved]).toEqual([[2, 3], [3], true]);
  await world.stop(9);
  await world.clock.until(one.changeMembership([{ type: 'addLearner', id: 3 }]));
  expect(await world.clock.until(three.messenger.request(1, echo, 7))).toBe(7);
});

it('a removed node that is not in peers is disconnected, although the log records its address', async () => {
  await using world = new World();
  await removeThird(world, membersOnly);
  for (const id of [1, 2]) await world.stop(id);
  for (const id of [1, 2]) await start(world, id, { peers: peersOf(1, 2), ...membersOnly });
  await world.clock.advance(10_000);
  expect([peerIds(world, 1), peerIds(world, 2)]).toEqual([[2], [1]]);
});
