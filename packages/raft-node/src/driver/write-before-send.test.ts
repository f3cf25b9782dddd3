import { describe, expect, it } from 'vitest';
import { changeEntry, message, ScriptedNode, startFollower, startLeader } from '../../test/fixtures/scripted-node.ts';
import { logWrite } from '../../test/fixtures/stepped-storage.ts';
import { entries, members, position, snapshotFile, watch } from '../../test/fixtures/values.ts';
import { encode } from '../../test/journal.ts';

describe('a node', () => {
  it.each([false, true])(
    'grants a vote when it is durable, and no second one after a power failure (known term: %s)',
    async (knowsTerm) => {
      const script = await new ScriptedNode().start();
      const request = { term: 5, index: 9, logTerm: 4 };
      if (knowsTerm) await script.receive(2, 'vote', { term: 5 });
      script.take('voteResponse');
      const release = script.stepped.hold(logWrite);
      await script.receive(3, 'vote', request);
      await script.receive(3, 'vote', request);
      expect(script.take('voteResponse')).toEqual([]);
      await release();
      expect(script.take('voteResponse')).toMatchObject([
        { to: 3, reject: false },
        { to: 3, reject: false },
      ]);
      const again = await script.restart();
      await again.receive(2, 'vote', request);
      expect(again.take('voteResponse')).toMatchObject([{ to: 2, term: 5, reject: true }]);
    },
  );

  it('stores a term that it learns before it has a vote or an entry', async () => {
    const script = await startFollower({ storage: { directory: '/raft', whenEmpty: 'join' } });
    expect((await script.restart()).node.status().term).toBe(2);
  });

  it('hears a member only when its storage id is durable, and only under its own name', async () => {
    const script = new ScriptedNode();
    await script.stepped.inOrder(() => script.node.start());
    const release = script.stepped.hold(/^syncDirectory/);
    await script.connect(2);
    await script.receive(2, 'heartbeat', { term: 2 });
    await script.deliver('forward', 2, { type: 'propose', batch: 1, data: [encode('\0')] });
    await script.install(position(9, 2));
    await release();
    for (const [from, to] of [
      [3, 1],
      [2, 3],
    ] as const)
      await script.deliver('urgent', 2, message('heartbeat', { from, to, term: 2 }));
    expect([script.node.status().term, script.takeForwards(), script.takeTransfers()]).toEqual([0, [], []]);
    await script.receive(2, 'heartbeat', { term: 2 });
    expect(script.events).toEqual([{ type: 'leader', leader: 2, term: 2 }]);
  });

  it('without entries neither votes nor campaigns among peers that have some, with bootstrapQuorum all', async () => {
    const script = await new ScriptedNode({ bootstrapQuorum: 'all' }).start();
    for (const type of ['preVote', 'vote'] as const) await script.receive(3, type, { term: 5, index: 9, logTerm: 4 });
    await script.clock.advance(2500);
    expect([...script.take('preVoteResponse'), ...script.take('voteResponse'), ...script.take('preVote')]).toEqual([]);
    await script.receive(2, 'heartbeat', { term: 2 });
    expect(script.node.status().leader).toBe(2);
  });

  it.each(['preVote', 'vote'] as const)('postpones its campaign only while it grants a %s', async (type) => {
    for (const index of [9, 0]) {
      const script = await new ScriptedNode().start();
      for (let round = 0; round < 8; round++) {
        await script.receive(3, type, { term: 5, index, logTerm: index && 4 });
        await script.clock.advance(5);
      }
      expect(script.take('preVote')).toHaveLength(index === 0 ? 2 : 0);
    }
  });
});

describe('a follower', () => {
  it('acknowledges entries when they are durable, and applies them when they are also committed', async () => {
    const script = await startFollower();
    const release = script.stepped.hold(logWrite);
    await script.replicate(entries(2, 4, 2), 3);
    await script.replicate([], 3);
    expect([script.take('appendResponse'), script.journal.entries]).toEqual([[], []]);
    await release();
    expect(script.take('appendResponse')).toMatchObject([{ index: 4 }, { index: 4 }]);
    expect(script.observed).toEqual(['onAppend 0 3']);
    const again = await script.restart();
    await again.tick();
    for (const { journal } of [script, again]) expect(journal.entries).toEqual(['2:2', '3:2']);
    expect(again.node.status()).toMatchObject({
      term: 2,
      firstIndex: 2,
      lastIndex: 4,
      lastTerm: 2,
      commit: 3,
      applied: 3,
    });
  });

  it.each([/^sync .*incoming/, /^rename .*incoming/, logWrite])(
    'neither acknowledges nor restores a snapshot before %s',
    async (call) => {
      const script = await startFollower();
      const metadata = position(9, 2, members([1, 2], [4]));
      const release = script.stepped.hold(call);
      await script.install(metadata);
      await script.tick();
      expect([script.take('appendResponse'), script.journal.entries, script.node.status().applied]).toEqual([
        [],
        [],
        1,
      ]);
      await release();
      expect(script.take('appendResponse')).toMatchObject([{ index: 9, reject: false }]);
      const { sizeBytes } = snapshotFile(metadata).identity;
      expect(script.events.filter(({ type }) => type !== 'snapshotTransfer')).toEqual([
        { type: 'snapshot', index: 9, sizeBytes },
        { type: 'restored', index: 9 },
        { type: 'membership', index: 9, members: metadata.confState },
      ]);
      expect(script.observed).toEqual([`onRestore 0 ${sizeBytes}`]);
      expect(script.takeIntroductions()).toContainEqual({ to: 3, type: 'accept', removedAt: 9 });
      const { node, journal } = await script.restart();
      expect([journal.entries, node.status()]).toMatchObject([
        ['snapshot'],
        { applied: 9, members: metadata.confState },
      ]);
    },
  );

  it('applies, reads and captures nothing during a restore', async () => {
    const script = await startFollower();
    const proposal = watch(script.node.propose(encode('covered')));
    await script.place(9);
    const release = script.stepped.hold(/^read \/raft\/snapshot$/);
    await script.install(position(9, 2));
    await script.replicate(entries(10, 10, 2));
    const [read, snapshot] = [watch(script.node.readBarrier()), watch(script.node.takeSnapshot())];
    await script.confirmReads(9);
    expect([script.journal.entries, read.state, snapshot.state]).toEqual([[], 'pending', 'pending']);
    await release();
    expect([read.value, snapshot.value, proposal.state]).toEqual([10, 10, 'LOST unknown retriable']);
    const { node, journal } = await script.restart();
    expect([journal.entries, node.status()]).toMatchObject([['snapshot', '10:2'], { snapshotIndex: 10, lastTerm: 2 }]);
  });

  it('skips queued entries that a second snapshot has replaced', async () => {
    const script = await startFollower();
    const release = script.stepped.hold(/^read \/raft\/snapshot$/);
    await script.install(position(9, 2));
    await script.replicate([changeEntry(10, 2, { type: 'remove', id: 3 })]);
    await script.install(position(20, 2), encode('["second"]'));
    await release();
    expect(script.events.flatMap((event) => (event.type === 'membership' ? event.index : []))).toEqual([9, 20]);
    expect(script.journal.entries).toEqual(['second']);
  });

  it('snapshots the index, term and members of the applied entry, not those of a later one', async () => {
    const script = await startFollower();
    await script.receive(2, 'heartbeat', { term: 4 });
    await script.replicate(
      [changeEntry(2, 3, { type: 'addLearner', id: 4 }), changeEntry(3, 4, { type: 'remove', id: 3 })],
      2,
    );
    const snapshot = watch(script.node.takeSnapshot());
    await script.clock.settle();
    expect(snapshot.value).toBe(2);
    expect((await script.restart()).node.status()).toMatchObject({
      applied: 2,
      lastIndex: 3,
      members: members([1, 2, 3], [4]),
    });
  });

  it('fails if a current leader knows of an acknowledged entry that it lacks', async () => {
    const script = await startFollower();
    await script.receive(3, 'heartbeat', { term: 1, commit: 2 });
    await script.receive(2, 'heartbeat', { commit: 1 });
    await script.replicate([], 2);
    expect(script.node.status().phase).toBe('running');
    await script.receive(2, 'heartbeat', { commit: 2 });
    expect(script.node.status().failure?.code).toBe('RAFT_NODE_IDENTITY_MISSING');
  });

  it('forgets its leader only when that process ends', async () => {
    const script = await startFollower();
    await script.clock.advance(50);
    await script.notify('onPeerGone', 3);
    expect(script.node.status().leader).toBe(2);
    await script.notify('onPeerGone', 2);
    await script.clock.advance(30);
    expect(script.take('preVote')).toHaveLength(2);
  });
});

describe('a leader', () => {
  it('sends entries while it writes them, and counts itself only when they are durable', async () => {
    const script = await startLeader();
    await script.tick();
    const release = script.stepped.hold(logWrite);
    const proposal = watch(script.node.propose(encode('a')));
    await script.clock.advance(7);
    expect(script.take('append')).toMatchObject([2, 3].map((to) => ({ to, entries: [{ index: 3 }] })));
    await script.acknowledge(2);
    expect([proposal.state, script.node.status().commit]).toEqual(['pending', 2]);
    await release();
    expect(proposal.value).toEqual(encode('1'));
    expect(script.take('append')).toMatchObject([2, 3].map((to) => ({ to, commit: 3 })));
    expect(script.observed).toEqual(['onAppend 7 1', 'onCommit 7']);
  });

  it.each(['onPeerDown', 'onUnreachable', 'connect'] as const)('probes a follower after %s', async (event) => {
    const script = await startLeader();
    await (event === 'connect' ? script.connect(3) : script.notify(event, 3));
    expect([...script.node.status().progress.values()].map(({ state }) => state)).toEqual([
      'replicate',
      'replicate',
      'probe',
    ]);
  });

  it('keeps the entries that an active follower lacks', async () => {
    const script = await startLeader({ snapshotAfterEntries: 1 });
    const write = async () => {
      void script.node.propose(encode('a'));
      await script.clock.settle();
      await script.acknowledge(2);
      return script.node.status();
    };
    expect(await write()).toMatchObject({ snapshotIndex: 3, firstIndex: 3 });
    await script.notify('onUnreachable', 3);
    expect(await write()).toMatchObject({ snapshotIndex: 4, firstIndex: 3 });
    await script.tick(11);
    expect(await write()).toMatchObject({ snapshotIndex: 5, firstIndex: 6 });
  });

  it.each<[string, (script: ScriptedNode) => Promise<unknown>]>([
    ['it steps down', (script) => script.receive(2, 'heartbeat', { term: 9 })],
    ['the connection is lost', (script) => script.notify('onPeerDown', 3)],
    ['the follower is silent', (script) => script.tick(51)],
    [
      'the follower is removed',
      async (script) => {
        watch(script.node.changeMembership([{ type: 'remove', id: 3 }]));
        await script.clock.settle();
        await script.acknowledge(2);
      },
    ],
  ])('cancels the transfer of a snapshot when %s', async (_, act) => {
    const script = await startFollower();
    await script.install(position(9, 2));
    await script.lead();
    await script.acknowledge(2);
    script.takeTransfers();
    await script.receive(3, 'appendResponse', { index: 9, reject: true, rejectHint: 1 });
    expect(script.node.status().transfers).toMatchObject([{ peer: 3, index: 9 }]);
    await act(script);
    expect(script.takeTransfers()).toMatchObject([
      { to: 3, type: 'offer' },
      { to: 3, type: 'cancel' },
    ]);
    expect([...script.node.status().progress.values()].map(({ state }) => state)).not.toContain('snapshot');
  });
});

describe('a read barrier', () => {
  it('of a leader waits for a quorum that has responded after the call', async () => {
    const script = await startLeader();
    const reads = [];
    for (const _ of [1, 2]) {
      reads.push(watch(script.node.readBarrier()));
      await script.clock.settle();
    }
    const states = [reads.map(({ state }) => state).join()];
    for (const { context } of script.take('heartbeat').filter(({ to }) => to === 2)) {
      await script.receive(2, 'heartbeatResponse', { context });
      states.push(reads.map(({ state }) => state).join());
    }
    expect(states).toEqual(['pending,pending', 'resolved,pending', 'resolved,resolved']);
  });

  it('of a follower waits until the read index is applied, not only committed', async () => {
    const script = await startFollower();
    const read = watch(script.node.readBarrier());
    await script.confirmReads(3);
    const first = script.stepped.hold(logWrite);
    await script.replicate(entries(2, 2, 2));
    await script.replicate(entries(3, 3, 2));
    const second = script.stepped.hold(logWrite);
    await first();
    expect([read.state, script.node.status()]).toMatchObject(['pending', { applied: 2, commit: 3, waitingReads: 1 }]);
    await second();
    expect(read.value).toBe(3);
  });

  it('takes no response to a read of an earlier run', async () => {
    const script = await startFollower();
    watch(script.node.readBarrier());
    await script.clock.settle();
    const again = await script.restart();
    await again.tick();
    const read = watch(again.node.readBarrier());
    await again.clock.settle();
    await again.receive(2, 'readIndexResponse', { index: 1, entries: script.take('readIndex')[0]?.entries ?? [] });
    expect(read.state).toBe('pending');
    await again.confirmReads(1);
    expect(read.value).toBe(1);
  });

  it('is requested again after an election timeout, a membership change and a leader change', async () => {
    const script = await startFollower();
    const asked = () => script.take('readIndex').map(({ to }) => to);
    watch(script.node.readBarrier());
    await script.tick(9);
    expect(asked()).toEqual([2]);
    await script.tick();
    expect(asked()).toEqual([2]);
    await script.replicate([changeEntry(2, 2, { type: 'addLearner', id: 4 })]);
    expect(asked()).toEqual([2]);
    await script.receive(3, 'heartbeat', { term: 3 });
    expect(asked()).toEqual([3]);
  });
});

describe('a node whose disk does not keep up', () => {
  it.each([
    [[1, 2], 'follower'],
    [[1], 'leader'],
  ])('steps down after two election timeouts if it can: with the voters %j it is %s', async (voters, role) => {
    const script = await (voters.length > 1
      ? startLeader({ members: voters })
      : new ScriptedNode({ members: voters }).start());
    script.stepped.hold(logWrite);
    watch(script.node.propose(encode('a')));
    await script.tick(20);
    expect(script.node.status().role).toBe('leader');
    await script.tick();
    expect(script.node.status().role).toBe(role);
  });

  it.each([
    [0, 0],
    [21, 1],
    [21, 29],
    [21, 30],
  ])(
    'campaigns early only three election timeouts after a stall (%i ticks, %i ago)',
    async (stallTicks, ticksSince) => {
      const script = await startFollower();
      const release = script.stepped.hold(logWrite);
      await script.replicate(entries(2, 2, 2));
      await script.tick(stallTicks);
      if (ticksSince > 0) await release();
      await script.tick(ticksSince);
      await script.notify('onPeerGone', 2);
      await script.clock.advance(50);
      expect(script.take('preVote')).toHaveLength(ticksSince === 30 ? 2 : 0);
      await script.clock.advance(200);
      expect(script.take('preVote').length > 0).toBe(ticksSince >= 29);
    },
  );

  it('hands over when it is full, and accepts proposals again when there is space', async () => {
    const script = await startLeader();
    const heal = script.stepped.fail(logWrite, 'DISK_FULL');
    watch(script.node.propose(encode('a')));
    await script.clock.settle();
    expect(script.node.status()).toMatchObject({ phase: 'full', role: 'follower' });
    heal();
    await script.clock.advance(500);
    expect(script.events.flatMap((event) => (event.type === 'storageFull' ? event.full : []))).toEqual([true, false]);
    expect(script.node.status().phase).toBe('running');
  });
});

it('a node marks its storage after a new term or commit, and tells its peers when the mark is durable', async () => {
  const script = await startFollower();
  const marks = () =>
    script
      .takeIntroductions()
      .flatMap((sent) => (sent.type === 'introduce' && sent.to === 2 ? sent.marks?.length : []));
  marks();
  const release = script.stepped.hold(/^syncDirectory/);
  await script.tick(20);
  expect(marks()).toEqual([]);
  await release();
  await script.receive(2, 'heartbeat', { term: 3 });
  await script.tick(20);
  await script.replicate(entries(2, 2, 3));
  await script.tick(40);
  expect(marks()).toEqual([1, 2, 3]);
});

it('a node stores the ids of members only, and says that it is new only without a committed entry', async () => {
  const script = await startFollower();
  await script.connect(4);
  expect(script.takeIntroductions()[0]).toMatchObject({ isNew: true });
  await script.replicate([changeEntry(2, 2, { type: 'addLearner', id: 5 })]);
  await script.connect(5);
  expect(script.takeIntroductions()[0]).not.toHaveProperty('isNew');
  for (const id of [3, 4, 5])
    await script.deliver('introduction', id, { type: 'introduce', storageId: 'new', hasAccepted: true });
  expect(script.takeIntroductions().map(({ type }) => type)).toEqual(['refuse', 'accept', 'refuse']);
});

it('a session is closed only when that entry is applied', async () => {
  const script = await startLeader();
  const opening = script.node.openSession();
  await script.clock.settle();
  await script.acknowledge(2);
  const closing = watch((await opening).close());
  await script.clock.settle();
  expect(closing.state).toBe('pending');
  await script.acknowledge(2);
  expect([closing.state, script.node.status().sessions]).toEqual(['resolved', 0]);
});

it.each([
  ['leads', false],
  ['follows', false],
  ['has no leader', true],
])('a node that %s follows a guest after two election timeouts: %s', async (state, follows) => {
  const script = await (state === 'leads' ? startLeader() : startFollower());
  await script.notify('onPeerDown', 3);
  await script.notify('onGuestUp', 3);
  await script.connect(3);
  await (follows ? script.clock.advance(2000) : script.tick(20));
  await script.deliver('forward', 3, { type: 'propose', batch: 1, data: [encode('\0')] });
  await script.receive(3, 'heartbeat', { term: 9 });
  expect([script.node.status().leader === 3, script.takeForwards()]).toEqual([follows, []]);
});
