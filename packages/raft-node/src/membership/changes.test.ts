import { logIndex, nodeId, type Raft } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import { changeEntry, ScriptedNode, startFollower, startLeader } from '../../test/fixtures/scripted-node.ts';
import { logWrite } from '../../test/fixtures/stepped-storage.ts';
import { entries, members, showError, watch } from '../../test/fixtures/values.ts';
import type { MembershipChange } from '../api/membership.ts';
import { refuseChange } from '../proposals/change-rules.ts';
import { chooseHeir, misnamedChange, toConfChange } from './membership-changes.ts';

/** Reads changes such as `promote 4, remove 2`. */
function changes(text: string): MembershipChange[] {
  return text.split(', ').map((change) => {
    const [type, id, address] = change.split(' ');
    return { type: type as MembershipChange['type'], id: Number(id), ...(address !== undefined && { address }) };
  });
}

describe('a membership change', () => {
  it.each([
    ['addLearner 4', 2, members([1, 2, 3], [4])],
    ['demote 2, remove 3', 3, members([1], [2])],
  ])('%s resolves only when an entry after it is committed', async (text, rounds, after) => {
    const script = await startLeader();
    const call = watch(script.node.changeMembership(changes(text)));
    let release = async () => {};
    for (let round = 1; round <= rounds; round++) {
      await script.tick(2);
      expect([call.state, script.node.status().lastIndex]).toEqual(['pending', 2 + round]);
      await release();
      if (round === rounds - 1) release = script.stepped.hold(logWrite);
      await script.acknowledge(2);
    }
    await script.tick();
    expect(call.value).toEqual(after);
    script.takeForwards();
    await script.tick();
    expect(script.takeForwards()).toEqual([]);
  });

  it('of a follower polls the voters until its own index is settled', async () => {
    const script = await startFollower();
    const calls = [];
    for (const index of [2, 3]) {
      calls.push(watch(script.node.changeMembership(changes(`addLearner ${index + 2}`))));
      await script.confirmReads(index - 1);
      await script.place(index);
      await script.replicate([changeEntry(index, 2, ...changes(`addLearner ${index + 2}`))]);
      expect(script.takeForwards()).toEqual([2, 3].map((to) => ({ to, type: 'settle', index })));
    }
    await script.deliver('forward', 2, { type: 'settled', index: logIndex(2) });
    expect(calls.map(({ state }) => state)).toEqual(['resolved', 'pending']);
    await script.tick();
    expect(script.takeForwards()).toMatchObject([{ index: 3 }, { index: 3 }]);
  });

  it('is settled only by a leader that has applied it and then committed an entry in its current term', async () => {
    const script = await startLeader();
    const ask = async (index: number) => {
      await script.deliver('forward', 3, { type: 'settle', index: logIndex(index) });
      return [script.node.status().lastIndex, ...script.takeForwards()];
    };
    expect([await ask(3), await ask(2), await ask(2)]).toEqual([[2], [3], [3]]);
    await script.acknowledge(2);
    expect([await ask(2), await ask(3)]).toEqual([[3, { to: 3, type: 'settled', index: 2 }], [4]]);
    await script.receive(2, 'append', { term: 4, index: 3, logTerm: 3, entries: entries(4, 4, 4), commit: 4 });
    expect(await ask(3)).toEqual([4]);
    await script.lead();
    expect(await ask(3)).toEqual([6]);
  });

  it('is checked against committed entries that are not applied yet', async () => {
    const script = await startFollower();
    const release = script.stepped.hold(logWrite);
    await script.replicate([changeEntry(2, 2, ...changes('promote 4'))]);
    const call = watch(script.node.changeMembership(changes('addLearner 4')));
    await script.confirmReads(2);
    await release();
    expect([call.state, script.takeForwards()]).toEqual(['CHANGE_INVALID rejected', []]);
  });

  it('waits for the current members while there is a leader, or until its signal aborts', async () => {
    const script = await startFollower({ maxLeaderWaitMs: 200 });
    const abort = new AbortController();
    const calls = [abort, new AbortController()].map(({ signal }) =>
      watch(script.node.changeMembership(changes('demote 4'), { signal })),
    );
    await script.tick(5);
    abort.abort();
    await script.notify('onPeerDown', 2);
    expect(calls.map(({ state }) => state)).toEqual(['ABORTED rejected', 'pending']);
    await script.clock.advance(100);
    expect(calls[1]?.state).toBe('NOT_LEADER rejected retriable');
    watch(script.node.changeMembership(changes('demote 4')));
    await script.clock.until(script.node.stop());
    expect(script.resources).toBe(0);
  });

  it.each(['remove 1', 'demote 1'])('%s of the leader follows a transfer and a read barrier', async (text) => {
    const script = await startLeader();
    const abort = new AbortController();
    watch(script.node.changeMembership(changes(text)));
    const aborted = watch(script.node.changeMembership(changes(text), { signal: abort.signal }));
    await script.clock.settle();
    expect(script.take('timeoutNow')[0]).toMatchObject({ to: 2 });
    await script.receive(2, 'heartbeat', { term: 4 });
    abort.abort();
    await script.clock.settle();
    expect([script.takeForwards(), script.node.status().lastIndex, aborted.state]).toEqual([[], 2, 'ABORTED rejected']);
    await script.confirmReads(2);
    expect(script.takeForwards()).toMatchObject([{ to: 2, change: toConfChange(changes(text)) }]);
  });

  it('is rejected if the leader cannot hand over in two election timeouts', async () => {
    const script = await startLeader();
    const { node } = script;
    const abort = new AbortController();
    await script.notify('onPeerDown', 2);
    const calls = [
      node.changeMembership(changes('remove 1')),
      node.changeMembership(changes('remove 1'), { signal: abort.signal }),
    ].map(watch<unknown>);
    await script.clock.settle();
    expect(script.take('timeoutNow')[0]).toMatchObject({ to: 3 });
    await script.connect(2);
    calls.push(watch(node.transferLeadership(3)));
    abort.abort();
    await script.tick(20);
    expect(calls.map(({ state }) => state)).toEqual(['pending', 'ABORTED unknown', 'pending']);
    await script.tick();
    expect([calls[0]?.state, calls[2]?.state, node.status().lastIndex]).toEqual([
      'TRANSFER_FAILED rejected retriable',
      'TRANSFER_FAILED unknown retriable',
      2,
    ]);
  });

  it('warns only of the removal of a node that is not a member', async () => {
    const script = await startFollower();
    watch(script.node.changeMembership(changes('remove 3, remove 9, addLearner 4')));
    await script.confirmReads(1);
    expect(script.stepped.logger.lines.filter(({ level }) => level === 'warn')).toMatchObject([{ fields: { id: 9 } }]);
  });

  it('keeps a single founder from growing, with bootstrapQuorum all', async () => {
    const script = await new ScriptedNode({ members: [1], bootstrapQuorum: 'all' }).start();
    const calls = ['update 1 a:1, addLearner 2', 'promote 2', 'update 1 a:1'].map((text) =>
      watch(script.node.changeMembership(changes(text))),
    );
    await script.tick();
    expect(calls.map(({ state }) => state)).toEqual(['CHANGE_INVALID rejected', 'CHANGE_INVALID rejected', 'resolved']);
  });

  it.each([
    ['CHANGE_PENDING rejected retriable', entries(2, 2, 2)],
    ['CHANGE_INVALID rejected', [changeEntry(2, 2, ...changes('remove 1, remove 2, remove 3'))]],
  ])('whose entry has no effect ends with %s', async (state, applied) => {
    const script = await startFollower();
    const call = watch(script.node.changeMembership(changes('remove 3')));
    await script.place(2);
    await script.replicate(applied);
    expect([call.state, script.node.status().members]).toEqual([state, members([1, 2, 3])]);
  });

  it('that removed a peer holds after a restart, before it is applied again', async () => {
    const script = await startFollower();
    await script.replicate([changeEntry(2, 2, ...changes('remove 3'))], 1);
    await script.receive(2, 'heartbeat', { commit: 2 });
    const again = await script.restart();
    expect(again.node.status().applied).toBe(1);
    await again.deliver('introduction', 3, { type: 'introduce', storageId: 'new', hasAccepted: true });
    expect(again.takeIntroductions().at(-1)).toEqual({ to: 3, type: 'accept' });
  });

  it.each(['remove 2, addLearner 2', 'update 2', 'remove 2 a:1', 'addLearner 0', 'addLearner 4 ', 'add 4'])(
    '"%s" is malformed',
    (text) => {
      expect(() => toConfChange(changes(text))).toThrow(expect.objectContaining({ code: 'RAFT_NODE_CHANGE_INVALID' }));
    },
  );

  it.each([
    ['addLearner', false, [1, 2]],
    ['promote', false, []],
    ['promote', true, [5]],
    ['demote', false, [5]],
    ['remove', true, []],
  ] as const)(
    '%s (only learners: %s) is misnamed for %j, with voters 1, 2 and learners 3, 4',
    (type, onlyLearners, ids) => {
      expect(
        [1, 2, 3, 4, 5].filter((id) => misnamedChange([{ type, id }], members([1, 2], [3, 4]), onlyLearners)),
      ).toEqual(ids);
    },
  );

  it.each([
    ['remove 2', undefined],
    ['update 1 a:1', undefined],
    ['remove 1', 3],
    ['demote 1, remove 3', 4],
  ])('%s passes the leadership of node 1 to %s', (text, heir) => {
    const progress = new Map([9, 5, 7, 6, 8, 9].map((match, at) => [nodeId(at + 1), { match } as never]));
    expect(
      chooseHeir(changes(text), {
        leader: nodeId(1),
        members: members([1, 2, 3, 4, 5], [6]),
        isReachable: (id) => id !== 5,
        progress,
      }),
    ).toBe(heir);
  });

  it.each([
    ['promote 4', [2, 4], 1000, 2000, 'appended'],
    ['promote 4', [2, 3, 4], 999, 2000, 'NOT_CAUGHT_UP rejected retriable'],
    ['promote 4', [2, 3, 4], 0, 5, 'NOT_CAUGHT_UP rejected retriable'],
    ['promote 4', [2, 3], 5, 5, 'NOT_CAUGHT_UP rejected retriable'],
    ['promote 4', [4], 5, 5, 'NO_MAJORITY rejected retriable'],
    ['promote 3', [2], 0, 5, 'appended'],
    ['promote 5', [2, 3], 5, 5, 'NOT_CAUGHT_UP rejected retriable'],
    ['promote 5', [2, 5], 5, 5, 'appended'],
    ['addLearner 5, remove 4', [2], 0, 5, 'appended'],
    ['remove 3', [2], 5, 5, 'appended'],
    ['remove 2', [2, 4], 5, 5, 'NO_MAJORITY rejected retriable'],
    ['demote 2', [2], 5, 5, 'NO_MAJORITY rejected retriable'],
    ['remove 2, promote 4', [2, 4], 5, 5, 'appended'],
    ['update 2 a:1', [2], 5, 5, 'appended'],
    ['update 5 a:1', [2, 3], 5, 5, 'CHANGE_INVALID rejected'],
  ])('%s, with %j connected and learner 4 at %i of %i, is %s', (text, connected, match, commit, expected) => {
    const progress = new Map([1, 2, 3, 4].map((id) => [id, { match, learner: id === 4 }]));
    const status = () => ({ progress, hardState: { commit }, confState: members([1, 2, 3], [4]) });
    const followers = { isConnected: (id: number) => connected.includes(id), problemOf: () => undefined };
    const result = refuseChange(toConfChange(changes(text)), { id: 1, status } as unknown as Raft, followers);
    expect(result === undefined ? 'appended' : showError(result)).toBe(expected);
  });
});
