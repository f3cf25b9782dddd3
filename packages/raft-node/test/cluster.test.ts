import { startTestCluster } from '@streambus/raft-node/testing';
import { replaceFile } from '@streambus/runtime';
import { sized } from '@streambus/runtime/seeds';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { takeImage } from './disk-image.ts';
import { createJournal, decode, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

describe('a cluster of three', () => {
  it('elects a leader in less than half a second, and stays with it', async () => {
    await using cluster = await startTestCluster(createJournal);
    expect(cluster.clock.monotonicMs()).toBeLessThan(500);
    const leader = await cluster.leader();
    const { term } = cluster.member(leader).node.status();
    await cluster.clock.advance(sized(10_000, 60_000));
    for (const { node } of cluster.living) expect(node.status()).toMatchObject({ leader, term });
  });

  it('applies proposals from any node on all nodes in one order, and resolves each on its own node', async () => {
    await using cluster = await startTestCluster(createJournal);
    const proposed = cluster.living.flatMap(({ id, node }) => {
      return Array.from({ length: 100 }, (_, number) => node.propose(encode(`${id}-${number}`)));
    });
    const places = (await cluster.clock.until(Promise.all(proposed))).map((result) => Number(decode(result)));
    expect([...places].sort((one, other) => one - other)).toEqual(Array.from({ length: 300 }, (_, at) => at + 1));
    for (const { node, machine } of cluster.living) {
      await cluster.clock.until(node.readBarrier());
      expect(machine.entries).toEqual(cluster.member(1).machine.entries);
      expect(machine.entries.filter((entry) => entry.startsWith('2-'))).toEqual(
        Array.from({ length: 100 }, (_, number) => `2-${number}`),
      );
    }
  });

  it('elects another leader soon after the leader is killed, and loses nothing that was acknowledged', async () => {
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    await cluster.clock.until(cluster.member(leader).node.propose(encode('before')));
    await cluster.kill(leader);
    const killedMs = cluster.clock.monotonicMs();
    const next = await cluster.leader();
    expect(next).not.toBe(leader);
    expect(cluster.clock.monotonicMs() - killedMs).toBeLessThan(300);
    await cluster.clock.until(cluster.member(next).node.propose(encode('after')));
    await cluster.restart(leader);
    await cluster.leader();
    await cluster.clock.until(cluster.member(leader).node.readBarrier());
    expect(cluster.member(leader).machine.entries).toEqual(['before', 'after']);
    expect(await cluster.leader()).toBe(next);
  });

  it('replaces a frozen leader within two election timeouts', async () => {
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const others = cluster.living.filter(({ id }) => id !== leader);
    cluster.hub.freeze(leader);
    await cluster.clock.advance(2000);
    expect(others.map(({ node }) => node.status().role).sort()).toEqual(['follower', 'leader']);
  });

  it('keeps its leader when any node is silent for 800 ms', async () => {
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const { term } = cluster.member(leader).node.status();
    for (const { id } of cluster.living) {
      cluster.hub.freeze(id);
      await cluster.clock.advance(800);
      cluster.hub.thaw(id);
      await cluster.clock.advance(200);
    }
    for (const { node } of cluster.living) expect(node.status()).toMatchObject({ leader, term });
  });
});

describe('membership and leadership', () => {
  it('leadership is handed over when asked, from any node', async () => {
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const [next, requester] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
    await cluster.clock.until(cluster.member(requester).node.transferLeadership(next));
    expect(await cluster.leader()).toBe(next);
    await cluster.clock.until(cluster.member(leader).node.propose(encode('after')));
  });

  it('a removed follower is no member; a removed leader hands over; each change resolves when it takes effect', async () => {
    await using cluster = await startTestCluster(createJournal, { size: 5 });
    const leader = await cluster.leader();
    const [follower, requester] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
    const without = await cluster.clock.until(
      cluster.member(requester).node.changeMembership([{ type: 'remove', id: follower }]),
    );
    expect(without.voters).toEqual([1, 2, 3, 4, 5].filter((id) => id !== follower));
    await cluster.kill(follower);
    const changed = await cluster.clock.until(
      cluster.member(requester).node.changeMembership([
        { type: 'remove', id: leader },
        { type: 'demote', id: requester },
      ]),
    );
    expect(changed).toMatchObject({ votersOutgoing: [], learners: [requester] });
    await cluster.kill(leader);
    expect(changed.voters).toContain(await cluster.leader());
    await cluster.clock.until(cluster.member(requester).node.propose(encode('goes on')));
  });

  it('one change at a time: a second is refused, and can be made again', async () => {
    await using cluster = await startTestCluster(createJournal, { size: 5 });
    const leader = await cluster.leader();
    const [one, other] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
    const { node } = cluster.member(leader);
    const both = [one, other].map((id) => node.changeMembership([{ type: 'demote', id }]));
    const [first, second] = await cluster.clock.until(Promise.allSettled(both));
    expect(first).toMatchObject({ status: 'fulfilled' });
    expect(second).toMatchObject({
      reason: { code: 'RAFT_NODE_CHANGE_PENDING', outcome: 'rejected', retriable: true },
    });
    const { learners } = await cluster.clock.until(node.changeMembership([{ type: 'demote', id: other }]));
    expect(learners).toEqual([one, other]);
  });

  it.each([
    ['nothing', []],
    ['a node twice', [2, 2]],
    ['no node', [0]],
  ])('a change of %s is refused before it is proposed', async (_, ids) => {
    await using cluster = await startTestCluster(createJournal);
    const change = cluster.member(1).node.changeMembership(ids.map((id) => ({ type: 'remove', id })));
    await expect(cluster.clock.until(change)).rejects.toMatchObject({ code: 'RAFT_NODE_CHANGE_INVALID' });
  });

  it.each([
    ['the leader, which is removed', 0],
    ['another one that is removed', 1],
    ['one that stays', 2],
  ])('the remaining nodes need no removed node, whatever data all lose; reported by %s', async (_, requester) => {
    await using cluster = await startTestCluster(createJournal, { size: 4 });
    const leader = await cluster.leader();
    const [other, ...staying] = [1, 2, 3, 4].filter((id) => id !== leader) as [number, number, number];
    const { node } = cluster.member([leader, other, ...staying][requester] as number);
    const settled = node.changeMembership([leader, other].map((id) => ({ type: 'remove', id })));
    expect(await cluster.clock.until(settled)).toMatchObject({ voters: staying, votersOutgoing: [] });
    for (const id of [1, 2, 3, 4]) await cluster.kill(id);
    for (const id of staying) await cluster.restart(id);
    expect(staying).toContain(await cluster.leader());
  });

  it('a change that would leave no voter is passed over by every node', async () => {
    await using cluster = await startTestCluster(createJournal);
    const change = cluster.member(1).node.changeMembership([1, 2, 3].map((id) => ({ type: 'remove', id })));
    await expect(cluster.clock.until(change)).rejects.toMatchObject({
      code: 'RAFT_NODE_CHANGE_INVALID',
      outcome: 'rejected',
    });
    await cluster.clock.until(cluster.member(1).node.propose(encode('goes on')));
  });
});

describe('a node that is added', () => {
  /** A cluster of nodes 1 and 2, or of 1 alone, with room for one more. */
  async function startWithRoom(size: number) {
    const logger = createRecordingLogger();
    const cluster = await startTestCluster(createJournal, { size, logger });
    const { node } = cluster.member(1);
    await cluster.clock.until(node.changeMembership([{ type: 'remove', id: size }]));
    await cluster.kill(size);
    return { cluster, node, logger };
  }

  it.each(['once', 'again', 'after its transport'])(
    'does not bootstrap a cluster by default, started %s: both sides report why',
    async (times) => {
      const { cluster, node, logger } = await startWithRoom(3);
      await using _ = cluster;
      await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: 3 }]));
      const transportLeadMs = times === 'after its transport' ? 300 : 0;
      await cluster.restart(3, { onNewDisk: true, byDefault: true, transportLeadMs });
      if (times === 'again') {
        await cluster.clock.advance(100);
        await cluster.kill(3);
        await cluster.restart(3, { byDefault: true });
      }
      const lost = cluster.member(3).node.propose(encode('for nobody'));
      await expect(cluster.clock.until(lost)).rejects.toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISMATCH' });
      const { failure } = cluster.member(3).node.status();
      expect(failure?.message).toMatch(
        /node 1 .* began with the voters 1, 2, 3, and node 3 .* with 3: .*whenEmpty 'join'/,
      );
      const told = logger.lines.filter(({ fields }) => fields['nodeId'] === 1 && fields['peer'] === 3);
      expect(told.map(({ message }) => message)).toContainEqual(expect.stringContaining("whenEmpty 'join'"));
      await expect(cluster.clock.until(node.changeMembership([{ type: 'promote', id: 3 }]))).rejects.toMatchObject({
        code: 'RAFT_NODE_NOT_CAUGHT_UP',
      });
    },
  );

  it('reads as soon as it has caught up, though it asked before', async () => {
    const { cluster, node } = await startWithRoom(3);
    await using _ = cluster;
    await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: 3 }]));
    await cluster.restart(3, { onNewDisk: true, joins: true });
    const sinceMs = cluster.clock.monotonicMs();
    await cluster.clock.until(cluster.member(3).node.readBarrier());
    // Of the test's clock; a request is repeated after an election timeout of 1000.
    expect(cluster.clock.monotonicMs() - sinceMs).toBeLessThan(500);
  });

  it('leads alone by default if no peer objects', async () => {
    await using cluster = await startTestCluster(createJournal, { size: 2 });
    await cluster.kill(1);
    await cluster.kill(2);
    await cluster.restart(1, { onNewDisk: true, byDefault: true });
    await cluster.clock.until(cluster.member(1).node.readBarrier());
    await cluster.clock.until(cluster.member(1).node.propose(encode('alone')));
  });

  it('becomes a voter only when it responds and has caught up, and the error gives its progress', async () => {
    const { cluster, node } = await startWithRoom(2);
    await using _ = cluster;
    await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: 2 }]));
    const promote = () => cluster.clock.until(node.changeMembership([{ type: 'promote', id: 2 }]));
    await expect(promote()).rejects.toMatchObject({
      code: 'RAFT_NODE_NOT_CAUGHT_UP',
      outcome: 'rejected',
      retriable: true,
      message: expect.stringMatching(
        /learner 2 has not responded yet: it has 0 of \d+ committed entries, .* must be running/,
      ),
    });
    await cluster.clock.until(node.propose(encode('goes on')));
    await cluster.restart(2, { onNewDisk: true, joins: true });
    await cluster.clock.until(cluster.member(2).node.readBarrier());
    expect((await promote()).voters).toEqual([1, 2]);
  });
});

describe('changes that would end a cluster', () => {
  it.each([
    [
      'a voter that nobody has started',
      [{ type: 'promote', id: 2 }],
      [1],
      'RAFT_NODE_NOT_CAUGHT_UP',
      'node 2 is not a member and is not connected',
    ],
    [
      'the removal of one that is needed',
      [{ type: 'remove', id: 2 }],
      [1, 2],
      'RAFT_NODE_NO_MAJORITY',
      'the voters would be 1, 3, of which 3 are not connected',
    ],
  ] as const)('%s is refused', async (_, changes, living, code, message) => {
    await using cluster = await startTestCluster(createJournal);
    const { node } = cluster.member(1);
    const gone = [1, 2, 3].filter((id) => !(living as readonly number[]).includes(id));
    if (living.length === 1)
      await cluster.clock.until(node.changeMembership(gone.map((id) => ({ type: 'remove', id }))));
    for (const id of gone) await cluster.kill(id);
    await cluster.clock.advance(2000);
    await expect(cluster.clock.until(node.changeMembership(changes))).rejects.toMatchObject({
      code,
      outcome: 'rejected',
      retriable: true,
      message: expect.stringContaining(message),
    });
    await cluster.clock.until(node.propose(encode('goes on')));
  });

  it.each(['remove', 'demote'] as const)(
    'a leader hands over before a change to %s it, whichever node requests that',
    async (type) => {
      await using cluster = await startTestCluster(createJournal, { size: 4 });
      for (const isAskedByLeader of [true, false]) {
        const leader = await cluster.leader();
        const { voters } = cluster.member(leader).node.status().members;
        const staying = voters.filter((id) => id !== leader);
        const [requester] = isAskedByLeader ? [leader] : staying;
        const sinceMs = cluster.clock.monotonicMs();
        const changed = await cluster.clock.until(
          cluster.member(requester ?? leader).node.changeMembership([{ type, id: leader }]),
        );
        expect(changed.voters).toEqual(staying);
        if (type === 'remove') await cluster.kill(leader);
        expect(staying).toContain(await cluster.leader());
        // Of the test's clock; those who lose a leader without a word wait for 1000 and more.
        expect(cluster.clock.monotonicMs() - sinceMs).toBeLessThan(500);
      }
    },
  );
});

describe('a leader whose disk stalls', () => {
  it('steps down, and follows when the disk recovers', async () => {
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const { node, stallDisk } = cluster.member(leader);
    const release = stallDisk();
    const stuck = node.propose(encode('stuck')).catch((error: unknown) => error);
    await cluster.clock.advance(6000);
    const others = cluster.living.filter(({ id }) => id !== leader);
    const next = Number(others[0]?.node.status().leader);
    expect([0, leader]).not.toContain(next);
    await cluster.clock.until(cluster.member(next).node.propose(encode('done')));
    release();
    await cluster.clock.until(node.readBarrier());
    await cluster.clock.advance(10_000);
    expect(await cluster.leader()).toBe(next);
    expect(cluster.member(leader).machine.entries).toEqual(cluster.member(next).machine.entries);
    expect(await cluster.clock.until(stuck)).toBeDefined();
  });
});

describe('a node that lost its disk', () => {
  it('is refused by peers that knew it, reports that, and does not vote', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const [wiped, other] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
    await cluster.clock.until(cluster.member(leader).node.propose(encode('kept')));
    await cluster.kill(wiped);
    await cluster.restart(wiped, { onNewDisk: true });
    await cluster.clock.advance(1000);
    const { node } = cluster.member(wiped);
    expect(node.status()).toMatchObject({ phase: 'failed', failure: { code: 'RAFT_NODE_IDENTITY_MISSING' } });
    expect(node.status().failure?.message).toMatch(
      /node \d knows node \d with storage .*: its votes and acknowledged entries are lost/,
    );
    await cluster.kill(leader);
    await cluster.clock.advance(20_000);
    expect(cluster.member(other).node.status().role).not.toBe('leader');
    await cluster.restart(leader);
    await cluster.clock.until(cluster.member(other).node.readBarrier());
    expect(cluster.member(other).machine.entries).toEqual(['kept']);
  });

  it('or has an older copy of it reports that, and the others continue', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const restored = leader === 1 ? 2 : 1;
    const { disk } = cluster.member(restored);
    const { node } = cluster.member(leader);
    await cluster.clock.until(node.propose(encode('old')));
    const image = await takeImage(disk, '/raft');
    for (const text of ['new', 'newer']) await cluster.clock.until(node.propose(encode(text)));
    await cluster.clock.until(cluster.member(restored).node.readBarrier());
    await cluster.kill(restored);
    for (const [path, content] of image) await replaceFile(disk, path, content);
    await cluster.restart(restored);
    await cluster.clock.advance(1000);
    const { phase, failure } = cluster.member(restored).node.status();
    expect([phase, failure?.code]).toEqual(['failed', 'RAFT_NODE_IDENTITY_MISSING']);
    expect(failure?.message).toMatch(
      /acknowledged entries up to \d+ to node \d, but its log ends at \d+: .* restored from an older copy/,
    );
    await cluster.clock.until(node.propose(encode('goes on')));
  });

  it('is still recognized after its peers restart', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using cluster = await startTestCluster(createJournal);
    await cluster.kill(1);
    await cluster.kill(2);
    await cluster.kill(3);
    await cluster.restart(3);
    await cluster.restart(1, { onNewDisk: true });
    await cluster.clock.advance(1000);
    expect(cluster.member(1).node.status()).toMatchObject({ failure: { code: 'RAFT_NODE_IDENTITY_MISSING' } });
  });

  it('is refused after a restart too, though a peer that did not know it has let it in', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using cluster = await startTestCluster(createJournal);
    for (const id of [1, 2, 3]) await cluster.kill(id);
    // As if it had not met any of the others yet.
    for (const name of ['peers', 'peers-marks']) await cluster.member(3).disk.remove(`/raft/${name}`);
    await cluster.restart(3);
    await cluster.restart(1, { onNewDisk: true });
    await cluster.clock.advance(1000);
    expect(cluster.member(1).node.status()).toMatchObject({ phase: 'running', failure: undefined });
    await cluster.kill(1);
    await cluster.restart(2);
    await cluster.restart(1);
    await cluster.clock.advance(1000);
    expect(cluster.member(1).node.status()).toMatchObject({ failure: { code: 'RAFT_NODE_IDENTITY_MISSING' } });
  });

  it('may rejoin after it was removed', async () => {
    await using cluster = await startTestCluster(createJournal);
    await cluster.clock.until(cluster.member(1).node.changeMembership([{ type: 'remove', id: 3 }]));
    await cluster.kill(3);
    await cluster.restart(3, { onNewDisk: true });
    await cluster.clock.advance(1000);
    expect(cluster.member(3).node.status()).toMatchObject({ phase: 'running', failure: undefined });
  });
});
