import { describe, expect, it } from 'vitest';
import { changeEntry, ScriptedNode, startFollower, startLeader } from '../../test/fixtures/scripted-node.ts';
import { logWrite } from '../../test/fixtures/stepped-storage.ts';
import { entries, position, showError, watch } from '../../test/fixtures/values.ts';
import { encode } from '../../test/journal.ts';

const codes = ({ stepped }: ScriptedNode) => stepped.logger.lines.flatMap(({ fields }) => fields['code'] ?? []);

describe('a node that stops', () => {
  it('ends every call, and releases everything', async () => {
    const script = await startLeader();
    const { node, stepped, clock } = script;
    const calls = [node.propose(encode('appended')), node.waitFor(() => false), node.readBarrier()].map(watch<unknown>);
    await clock.settle();
    calls.push(watch(node.propose(encode('queued'))));
    await stepped.inOrder(() => node.stop());
    expect(calls.map(({ state }) => state)).toEqual([
      'STOPPED unknown',
      'STOPPED unknown',
      'STOPPED rejected',
      'STOPPED rejected',
    ]);
    expect(script.events).toEqual([
      { type: 'role', role: 'follower', term: 3 },
      { type: 'leader', leader: 0, term: 3 },
    ]);
    expect([script.resources, codes(script), node.status().progress.size]).toEqual([0, [], 0]);
    expect(await stepped.names()).not.toContain('snapshot');
  });

  it.each<[RegExp, (script: ScriptedNode) => Promise<unknown>]>([
    [/^sync .*snapshot.tmp/, ({ node, clock }) => Promise.race([node.takeSnapshot(), clock.settle()])],
    [/^write .*incoming/, (script) => script.install(position(9, 2))],
    [/^read \/raft\/snapshot$/, (script) => script.install(position(9, 2))],
    [logWrite, (script) => script.replicate(entries(3, 3, 2))],
  ])('keeps its lock during %s, and applies and acknowledges nothing more', async (call, act) => {
    const script = await startFollower();
    const { node, stepped, clock } = script;
    await script.replicate(entries(2, 2, 2));
    const release = stepped.hold(call);
    await act(script);
    script.take('appendResponse');
    const [snapshot, stopping] = [watch(node.takeSnapshot()), watch(node.stop())];
    await clock.settle();
    expect([...stepped.handles.values()]).toContain('/raft/lock');
    await release();
    expect([stopping.state, script.resources, script.journal.entries, script.take('appendResponse')]).toEqual([
      'resolved',
      0,
      ['2:2'],
      [],
    ]);
    expect(snapshot.state).not.toBe('pending');
  });

  it.each(['DISK_IO', 'DISK_FULL'] as const)('stays stopped if a last write ends with %s', async (code) => {
    const script = await startFollower();
    const { node, stepped } = script;
    const release = stepped.hold(logWrite);
    await script.replicate(entries(2, 2, 2));
    const stopping = node.stop();
    stepped.memory.failNext({ operation: 'write', code });
    await release();
    await stopping;
    expect([node.status().phase, script.events]).toEqual(['stopped', [{ type: 'leader', leader: 0, term: 2 }]]);
  });

  it('during its start or a campaign releases everything', async () => {
    const starting = new ScriptedNode();
    void starting.node.start();
    for (const script of [starting, await new ScriptedNode().start()]) {
      await script.stepped.inOrder(() => script.node.stop());
      expect([script.node.status().phase, script.resources]).toEqual(['stopped', 0]);
    }
  });

  it.each([
    ['snapshot', true, 0],
    ['snapshot', false, 1],
    ['log', true, 1],
    ['log', false, 1],
  ])('without its %s saves its state if it can (%s), and reports what is lost', async (name, canWrite, reports) => {
    const script = await startFollower();
    const { node, stepped } = script;
    await script.install(position(9, 2));
    for (const each of ['snapshot', name]) await stepped.memory.remove(`/raft/${each}`);
    if (!canWrite) stepped.fail(/^write .*snapshot/);
    await stepped.inOrder(() => node.stop());
    expect((await stepped.names()).filter((each) => each === 'snapshot' || each === 'initial-state')).toEqual(
      canWrite ? ['snapshot'] : [],
    );
    expect(codes(script)).toEqual(Array(reports).fill('SB_RAFT_DIRECTORY_DAMAGED'));
  });
});

describe('a node fails', () => {
  it('when a write fails: it hands over, ends every call, and responds no more', async () => {
    const script = await startLeader();
    const { node, stepped, clock } = script;
    stepped.fail(logWrite);
    const calls = [node.propose(encode('a')), node.waitFor(() => false), node.readBarrier()].map(watch<unknown>);
    await clock.settle();
    expect(calls.map(({ state }) => state)).toEqual(Array(3).fill('STORAGE_FAILED unknown'));
    await expect(node.propose(encode('b'))).rejects.toMatchObject({
      outcome: 'rejected',
      cause: node.status().failure,
    });
    await script.receive(2, 'heartbeat', { term: 9 });
    await clock.advance(1000);
    expect([node.status().term, clock.pendingTimers, script.take('timeoutNow').length]).toEqual([3, 0, 1]);
    await stepped.inOrder(() => node.stop());
    expect([script.events.map(({ type }) => type), script.resources]).toEqual([['role', 'leader', 'failed'], 0]);
  });

  it('when it cannot restore a snapshot, saves nothing of that state, and does not start again', async () => {
    const script = await startFollower();
    const { node, stepped } = script;
    await script.install(position(9, 2), encode('not JSON'));
    expect([showError(node.status().failure), node.status().applied]).toEqual(['STATE_MACHINE_FAILED unknown', 1]);
    await stepped.inOrder(() => node.stop());
    const again = new ScriptedNode({}, stepped);
    expect(await stepped.inOrder(() => again.node.start()).catch(showError)).toBe('STATE_MACHINE_FAILED unknown');
    expect([again.node.status().phase, again.resources, again.events.length]).toEqual(['stopped', 0, 1]);
  });

  it('when it cannot read a snapshot that it has installed', async () => {
    const script = await startFollower();
    script.stepped.fail(/^read \/raft\/snapshot$/);
    await script.install(position(9, 2));
    expect(showError(script.node.status().failure)).toBe('STORAGE_FAILED unknown');
  });

  it('when apply throws, and then replaces no lost file with that state', async () => {
    const script = await startFollower();
    const { node, stepped } = script;
    await script.install(position(9, 2));
    await stepped.memory.remove('/raft/snapshot');
    const heal = stepped.fail(/^write .*snapshot/);
    await script.tick(52);
    heal();
    const cause = new Error('half applied');
    script.journal.apply = () => {
      throw cause;
    };
    await script.replicate(entries(10, 11, 2));
    expect(node.status()).toMatchObject({ applied: 9, failure: { cause, outcome: 'unknown' } });
    await stepped.inOrder(() => node.stop());
    expect(await stepped.names()).not.toContain('snapshot');
    expect(codes(script)).toEqual(['SB_RAFT_FILE_REWRITTEN', 'SB_RAFT_SNAPSHOT_FAILED', 'SB_RAFT_NODE_FAILED']);
  });

  it('when its log is deleted: it leaves the cluster at once, and reports that when its state is saved', async () => {
    const script = await startLeader();
    const { node, stepped } = script;
    const release = stepped.hold(/^sync .*snapshot/);
    const snapshot = watch(node.takeSnapshot());
    await stepped.memory.remove('/raft/log');
    await script.tick(50);
    await script.receive(2, 'heartbeat', { term: 9 });
    expect(node.status()).toMatchObject({ phase: 'running', role: 'follower', term: 3 });
    expect([snapshot.state, stepped.calls.filter((call) => call === 'open /raft/snapshot.tmp').length]).toEqual([
      'pending',
      1,
    ]);
    await release();
    expect(node.status().failure).toMatchObject({
      file: '/raft/log',
      outcome: 'unknown',
      message: expect.stringContaining('is in /raft/snapshot'),
    });
  });

  it.each([
    ['founder', false, 'failed'],
    ['restarted founder', false, 'failed'],
    ['joiner', false, 'failed'],
    ['restarted joiner', false, 'running'],
    ['added joiner', false, 'running'],
    ['restarted joiner', true, 'failed'],
  ])('only if it may have lost votes: a refused %s (older copy: %s) is %s', async (kind, isOlderCopy, phase) => {
    let script = await startFollower({
      storage: { directory: '/raft', whenEmpty: kind.includes('joiner') ? 'join' : 'bootstrap' },
    });
    await script.install(position(9, 2));
    if (kind.includes('added')) await script.replicate([changeEntry(10, 2, { type: 'addLearner', id: 1 })]);
    if (kind.includes('restarted')) script = await script.restart();
    await script.tick();
    await script.lead();
    await script.connect(7);
    await script.deliver('introduction', 7, { type: 'refuse', knownStorageId: 'other' });
    expect(script.node.status()).toMatchObject({
      phase: 'running',
      role: kind.includes('added') ? 'follower' : 'leader',
    });
    await script.deliver('introduction', 3, { type: 'refuse', knownStorageId: 'other', isOlderCopy });
    expect(script.node.status()).toMatchObject({ phase, role: 'follower' });
  });
});

it('a node that is removed ends its calls after an election timeout without a leader', async () => {
  const script = await startFollower();
  const { node, clock } = script;
  const calls = [node.propose(encode('a')), node.readBarrier()].map(watch<unknown>);
  await script.place(3);
  await script.replicate([changeEntry(2, 2, { type: 'remove', id: 1 })]);
  for (const hear of [
    () => script.receive(2, 'heartbeat'),
    () => script.replicate([]),
    () => script.install(position(2, 2)),
    () => script.receive(3, 'preVote'),
  ]) {
    await clock.advance(1000);
    expect(node.status().isRemoved).toBeUndefined();
    await hear();
  }
  await clock.advance(100);
  expect(calls.map(({ state }) => state)).toEqual(['REMOVED unknown', 'REMOVED rejected']);
  expect(script.events.at(-1)).toEqual({ type: 'removed', index: 2 });
  expect(node.status().isRemoved).toBe(true);
  expect(await node.readBarrier().catch(showError)).toBe('REMOVED rejected');
});
