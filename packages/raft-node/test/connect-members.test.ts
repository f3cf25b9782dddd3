import { createMessage, logIndex, MessageType, nodeId, term } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import { Slab } from '../src/bytes/slab.ts';
import { toConfChange } from '../src/membership/membership-changes.ts';
import { encodePlain } from '../src/sessions/envelope.ts';
import { encode } from './journal.ts';
import { AssembledNodes, type AssembledOptions, echo, member } from './simulation/assembled-nodes.ts';

const first = { members: [1, 2, 3], peers: [1, 2, 3] };
const alone = { members: [1], peers: [] };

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
    const one = await world.start(1, alone);
    const two = await world.addVoter(2, one.node);
    await world.addVoter(3, one.node);
    await world.stop(1);
    world.disks.delete(1);
    const wiped = await world.start(1, alone);
    await world.clock.advance(3000);
    await expect(wiped.node.propose(encode('x'))).rejects.toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISSING' });
    await world.until(two.node.proposeOnce(encode('b')));
  });

  it('the members dial a sole founder without a long backoff', async () => {
    await using world = new AssembledNodes();
    await world.addVoter(2, (await world.start(1, alone)).node);
    await world.stop(1);
    world.disks.delete(1);
    await world.clock.advance(100_000);
    const wiped = await world.start(1, alone);
    await world.clock.advance(1500);
    expect(wiped.node.status().failure?.message).toMatch(
      /node 2, which is not a member.*nothing is lost.*admitsUnknown/,
    );
  });

  it("a sole founder warns once it has other members, unless it runs with whenEmpty 'join'", async () => {
    await using world = new AssembledNodes();
    const one = await world.start(1, alone);
    const warnings = async ({ logger }: typeof one) => {
      await world.clock.advance(3000);
      return logger.lines.filter(({ fields }) => fields['code'] === 'SB_RAFT_FOUNDS_ALONE').length;
    };
    expect(await warnings(one)).toBe(0);
    const two = await world.addVoter(2, one.node);
    expect([await warnings(one), await warnings(two)]).toEqual([1, 0]);
    await world.stop(1);
    expect(await warnings(await world.start(1, alone))).toBe(1);
    await world.stop(1);
    expect(await warnings(await world.start(1, { peers: [] }))).toBe(0);
  });

  it('a voter catches up although all members that it knows have been removed', async () => {
    await using world = new AssembledNodes();
    const [one] = await found(world);
    await world.stop(3);
    const four = await world.addVoter(4, one.node);
    await world.addVoter(5, one.node);
    for (const id of [2, 1]) await world.until(four.node.changeMembership([{ type: 'remove', id }]));
    await world.until(four.node.proposeOnce(encode('b')));
    await world.stop(1, 2, 4, 5);
    for (const id of [4, 5]) await world.start(id, { peers: [4, 5] });
    const three = await world.start(3, first);
    await world.until(three.node.readBarrier());
    expect(three.journal.entries).toEqual(['a', 'b']);
  });

  it('the members report a learner that has founded a cluster instead of joining', async () => {
    await using world = new AssembledNodes();
    const [one] = await found(world);
    await world.until(one.node.changeMembership([{ type: 'addLearner', ...member(4) }]));
    await world.start(4, { members: [4], peers: [] });
    await world.clock.advance(3000);
    expect(one.logger.lines.filter(({ fields }) => fields['code'] === 'SB_RAFT_FOREIGN_CLUSTER')).toHaveLength(1);
    await world.until(one.node.propose(encode('b')));
  });

  it('a learner joins that names only a follower', async () => {
    await using world = new AssembledNodes();
    const [one] = await found(world);
    await world.until(one.node.changeMembership([{ type: 'addLearner', ...member(4) }]));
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

  it('is told that it is not a member when it proposes', async () => {
    await using world = new AssembledNodes();
    const { stranger } = await visit(world);
    await expect(world.until(stranger.node.propose(encode('x')))).rejects.toThrow('node 9 is not a member yet');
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

  it.each(['run', 'are down'])('cannot add a joining node to its own cluster, whose peers %s', async (peers) => {
    await using world = new AssembledNodes();
    if (peers === 'run') await found(world, { ...first, peers: [1, 2, 3, 4] });
    const four = await world.start(4, { peers: [1, 4] });
    const stranger = await world.start(9, { members: [9], peers: [] });
    await world.until(stranger.node.changeMembership([{ type: 'addLearner', ...member(4) }]));
    await world.clock.advance(6000);
    expect(four.node.status().members.voters).toEqual([]);
  });
});

describe('by default, a node of an earlier cluster with the same clusterId and founder', () => {
  /** Leaves node 9 as the only voter, stopped, with a later term and a longer log than a new cluster has. */
  async function leaveNine(world: AssembledNodes): Promise<void> {
    const { node } = await world.addVoter(9, (await world.start(1, alone)).node);
    await world.until(node.changeMembership([{ type: 'remove', id: 1 }]));
    for (let entry = 0; entry < 20; entry++) await world.until(node.proposeOnce(encode('foreign')));
    await world.stop(1, 9);
    world.disks.delete(1);
  }

  it('cannot lead a member, even after it has dialed all of them', async () => {
    await using world = new AssembledNodes();
    await leaveNine(world);
    const one = await world.start(1, alone);
    const nine = await world.start(9, { peers: [9] });
    for (const id of [1, 2, 3]) await world.until(nine.node.changeMembership([{ type: 'addLearner', ...member(id) }]));
    await world.clock.advance(3000);
    const two = await world.addVoter(2, one.node);
    await world.addVoter(3, one.node);
    await world.until(two.node.proposeOnce(encode('a')));
    await world.clock.advance(10_000);
    await world.stop(1, 3, 9);
    const { transport } = await world.start(9, { peers: [9] });
    await world.clock.advance(15_000);
    expect(transport.connectedPeers().map(({ id }) => id)).toEqual([2]);
    await world.start(3, { peers: [1] });
    await world.until(two.node.proposeOnce(encode('b')));
    expect([two.journal.entries, two.node.status().members.voters]).toEqual([
      ['a', 'b'],
      [1, 2, 3],
    ]);
  });

  it('cannot stop a sole voter that has met a member', async () => {
    await using world = new AssembledNodes();
    await world.addVoter(2, (await world.start(1, alone)).node);
    await world.stop(1, 2);
    world.disks.delete(1);
    const one = await world.start(1, alone);
    await world.until(one.node.changeMembership([{ type: 'addLearner', ...member(3) }]));
    await world.until((await world.start(3, { peers: [1] })).node.readBarrier());
    const two = await world.start(2, { peers: [1] });
    await world.clock.advance(3000);
    two.transport.send(1, two.channels.introduction, { type: 'refuse', knownStorageId: 'other' });
    await world.clock.advance(3000);
    await world.until(one.node.propose(encode('a')));
  });
});

it.each([
  ['by default', {}, [[2], [1]]],
  ['if the leader refuses it', { admitsUnknown: () => false }, [[2], [1]]],
  [
    'unless the leader admits it',
    { admitsUnknown: () => true },
    [
      [2, 9],
      [1, 9],
    ],
  ],
])('a stranger that has met a joining node without peers is excluded after the join %s', async (_, options, peers) => {
  await using world = new AssembledNodes();
  const one = await world.start(1, { members: [1], peers: [1], ...options });
  const two = await world.start(2, { peers: [2] });
  await world.start(9, { peers: [1, 2, 9] });
  await world.clock.advance(3000);
  await world.until(one.node.changeMembership([{ type: 'addLearner', ...member(2) }]));
  await world.clock.advance(6000);
  expect([one, two].map(({ transport }) => transport.connectedPeers().map(({ id }) => id))).toEqual(peers);
  await world.until(two.node.propose(encode('a')));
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
