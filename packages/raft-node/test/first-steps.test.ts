import { describe, expect, it } from 'vitest';
import { encode } from './journal.ts';
import { peersOf, World } from './simulation/world.ts';
import { recordWarnings } from './warnings.ts';

describe('a node that has just started', () => {
  async function startWithLearner(): Promise<World> {
    const world = new World();
    for (const id of [1, 2]) await world.start(id, { peers: peersOf(1, 2) });
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'addLearner', id: 3 }]));
    return world;
  }
  const joining = { peers: peersOf(1, 3), whenEmpty: 'join' } as const;

  it('promotes itself', async () => {
    await using world = await startWithLearner();
    const node = await world.start(3, joining);
    expect((await world.clock.until(node.changeMembership([{ type: 'promote', id: 3 }]))).voters).toEqual([1, 2, 3]);
  });

  it('transfers the leadership to a voter that it did not know yet', async () => {
    await using world = await startWithLearner();
    const node = await world.start(3, joining);
    await world.clock.until(node.transferLeadership(2));
    expect(node.status().leader).toBe(2);
  });

  it('does not take the vote of a voter that it did not know yet', async () => {
    await using world = await startWithLearner();
    const node = await world.start(3, joining);
    const change = node.changeMembership([{ type: 'addLearner', id: 2 }]);
    await expect(world.clock.until(change)).rejects.toThrow('node 2 is a voter');
  });

  it('waits for a leader no longer than a proposal does', async () => {
    await using world = new World();
    const node = await world.start(3, joining);
    const change = world.clock.until(node.changeMembership([{ type: 'promote', id: 3 }]), { limitMs: 4000 });
    await expect(change).rejects.toMatchObject({ code: 'RAFT_NODE_NOT_LEADER', outcome: 'rejected', retriable: true });
  });
});

describe('peers that are corrected after a first start without a leader', () => {
  const advice = /keeps the voters of its first start \(1, 4\); .* empty \/raft/;

  it('cause a warning and errors that name the directory, and count once it is empty', async () => {
    using warnings = recordWarnings();
    await using world = new World();
    await world.start(1, { peers: peersOf(1, 4) });
    await world.stop(1);
    const node = await world.start(1, { peers: peersOf(1, 2) });
    expect(warnings.all).toEqual([expect.stringMatching(advice)]);
    await expect(world.clock.until(node.propose(encode('a')))).rejects.toThrow(advice);
    await world.start(2, { peers: peersOf(1, 2) });
    await expect(world.clock.until(node.readBarrier())).rejects.toThrow(advice);
    await world.stop(2);
    await world.wipe(1);
    for (const id of [1, 2]) await world.start(id, { peers: peersOf(1, 2) });
    await world.clock.until(world.process(1).node.proposeOnce(encode('a')), { limitMs: 10_000 });
  });

  it('cause none on a member of a founded cluster', async () => {
    using warnings = recordWarnings();
    await using world = new World();
    for (const id of [1, 2, 3]) await world.start(id, { peers: peersOf(1, 2, 3) });
    await world.clock.until(world.process(1).node.proposeOnce(encode('a')));
    await world.stop(1);
    await world.start(1, { peers: peersOf(1, 2) });
    expect(warnings.all).toEqual([]);
  });
});
