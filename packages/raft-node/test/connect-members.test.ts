import { createMessage, logIndex, MessageType, nodeId, term } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import { Slab } from '../src/bytes/slab.ts';
import { toConfChange } from '../src/membership/membership-changes.ts';
import { encodePlain } from '../src/sessions/envelope.ts';
import { encode } from './journal.ts';
import { AssembledNodes, type AssembledOptions, echo, member } from './simulation/assembled-nodes.ts';

const first = { members: [1, 2, 3], peers: [1, 2, 3] };

/** Node 1 leads. */
async function found(world: AssembledNodes, options: AssembledOptions = first) {
  const nodes = [await world.start(1, options), await world.start(2, options), await world.start(3, options)] as const;
  await world.until(nodes[0].node.readBarrier());
  await world.until(nodes[0].node.transferLeadership(1));
  await world.until(nodes[0].node.proposeOnce(encode('a')));
  return nodes;
}

describe('with the default options of connectMembers', () => {
  it('a founder that has lost its directory is stopped by the members that it no longer knows', async () => {
    await using world = new AssembledNodes();
    const founder = { members: [1], peers: [] };
    const one = await world.start(1, founder);
    const two = await world.addVoter(2, one.node);
    await world.addVoter(3, one.node);
    await world.stop(1);
    world.disks.delete(1);
    const wiped = await world.start(1, founder);
    await world.clock.advance(3000);
    await expect(wiped.node.propose(encode('x'))).rejects.toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISSING' });
    await world.until(two.node.proposeOnce(encode('b')));
  });

  it.each(['runs', 'is down'])('a learner joins that names only a follower, which %s', async (follower) => {
    await using world = new AssembledNodes();
    const [one] = await found(world);
    await world.until(one.node.changeMembership([{ type: 'addLearner', ...member(4) }]));
    if (follower === 'is down') await world.stop(2);
    const four = await world.start(4, { peers: [2] });
    await world.until(four.node.propose(encode('b')));
    expect(four.journal.entries).toEqual(['a', 'b']);
    expect(await world.until(one.messenger.request(4, echo, 7))).toBe(7);
  });

  it('a majority elects a leader although one voter has missed the addition of the other', async () => {
    await using world = new AssembledNodes();
    const [one, two] = await found(world);
    await world.stop(3);
    const four = await world.addVoter(4, one.node);
    await world.until(two.node.changeMembership([{ type: 'remove', id: 1 }]));
    await world.until(four.node.proposeOnce(encode('b')));
    await world.stop(1, 2);
    const three = await world.start(3, first);
    await world.until(three.node.proposeOnce(encode('c')));
    expect(three.journal.entries).toEqual(['a', 'b', 'c']);
  });

  it.each(['addLearner', 'promote'] as const)('%s adds a waiting node without its address', async (type) => {
    await using world = new AssembledNodes();
    const [one] = await found(world);
    const four = await world.start(4, { peers: [1, 4] });
    await world.clock.advance(1000);
    await world.until(one.node.changeMembership([{ type, id: 4 }]));
    await world.until(four.node.propose(encode('b')));
    expect(one.logger.lines.filter(({ fields }) => fields['code'] === 'SB_RAFT_UNKNOWN_NODE')).toEqual([]);
  });
});

describe('by default, a stranger', () => {
  async function visit(world: AssembledNodes, peers = [1, 2, 9]) {
    const [one, two] = await found(world);
    const stranger = await world.start(9, { peers });
    await world.clock.advance(4000);
    expect(stranger.transport.connectedPeers().map(({ id }) => id)).toEqual([1, 2]);
    return { one, two, stranger };
  }

  it('cannot propose, change the membership, read, or move the leadership', async () => {
    await using world = new AssembledNodes();
    const { one, two, stranger } = await visit(world);
    const { transport, channels } = stranger;
    await world.until(stranger.node.stop());
    const responses: unknown[] = [];
    for (const channel of channels.all.filter((each) => each !== channels.introduction))
      transport.receive(channel, (_, message) => responses.push(message));
    const state = () => [one, two].map(({ node }) => node.status()).map((now) => [now.leader, now.term, now.lastIndex]);
    const before = state();
    for (const to of [nodeId(1), nodeId(2)]) {
      transport.send(to, channels.forward, { type: 'propose', batch: 1, data: [encodePlain(new Slab(), encode('x'))] });
      transport.send(to, channels.forward, {
        type: 'change',
        batch: 2,
        change: toConfChange([{ type: 'remove', id: 3 }]),
      });
      transport.send(to, channels.forward, { type: 'settle', index: logIndex(1) });
      transport.send(to, channels.urgent, createMessage({ type: MessageType.transferLeader, to, from: nodeId(3) }));
      for (const type of Object.values(MessageType))
        transport.send(to, channels.urgent, createMessage({ type, to, from: nodeId(9), term: term(50) }));
    }
    await world.clock.advance(3000);
    expect([state(), responses]).toEqual([before, []]);
  });

  it('is hidden from the application, refers no other node, and causes a warning if it stays', async () => {
    await using world = new AssembledNodes();
    const { one, stranger } = await visit(world, [1, 2, 8, 9]);
    await world.start(8, { peers: [8, 9] });
    const calls = Promise.allSettled([stranger.messenger.request(1, echo, 7), one.messenger.request(9, echo, 7)]);
    await world.clock.advance(60_000);
    expect(await calls).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }]);
    expect([one.callers, stranger.callers, stranger.journal.entries]).toEqual([[], [], []]);
    expect(one.transport.connectedPeers().map(({ id }) => id)).toEqual([2, 3]);
    expect(one.logger.lines.filter(({ fields }) => fields['code'] === 'SB_RAFT_UNKNOWN_NODE')).toHaveLength(1);
  });

  it('stops no member with a refusal or a malformed introduction', async () => {
    await using world = new AssembledNodes();
    const { one, stranger } = await visit(world);
    const refusal = { type: 'refuse', knownStorageId: 'other' };
    const malformed = [null, { type: 'introduce', storageId: 'a', firstVoters: 1 }];
    for (const message of [refusal, { ...refusal, isOlderCopy: true }, { type: 'accept', removedAt: 99 }, ...malformed])
      stranger.transport.send(1, stranger.channels.introduction, message as never);
    await world.clock.advance(3000);
    await world.until(one.node.propose(encode('b')));
  });

  it('cannot add a node to its own cluster that waits to join this one', async () => {
    await using world = new AssembledNodes();
    await found(world, { ...first, peers: [1, 2, 3, 4] });
    const four = await world.start(4, { peers: [1, 4] });
    const stranger = await world.start(9, { members: [9], peers: [] });
    await world.until(stranger.node.changeMembership([{ type: 'addLearner', ...member(4) }]));
    await world.clock.advance(6000);
    expect(four.node.status().members.voters).toEqual([]);
  });
});

it('a node that admitsUnknown refuses is not even a guest, and a follower refers the leader', async () => {
  await using world = new AssembledNodes();
  const admitsUnknown = () => false;
  const [one] = await found(world, { ...first, admitsUnknown });
  const four = await world.start(4, { peers: [2, 4], admitsUnknown });
  await world.clock.advance(3000);
  expect(four.transport.connectedPeers()).toEqual([]);
  await world.until(one.node.changeMembership([{ type: 'addLearner', ...member(4) }]));
  await world.until(four.node.readBarrier());
});
