import { expect, it } from 'vitest';
import { startFollower, startLeader } from '../../test/fixtures/scripted-node.ts';
import { entries, watch } from '../../test/fixtures/values.ts';
import type { MembershipChange } from '../api/membership.ts';
import type { SessionId } from '../api/session.ts';
import { Slab } from '../bytes/slab.ts';
import { preconditionsOf, toConfChange } from '../membership/membership-changes.ts';
import { decodeForward, encodeForward } from '../messages/forward-message.ts';

function forwarded(step: MembershipChange) {
  const change = { ...toConfChange([step]), ...preconditionsOf([step], true) };
  return decodeForward(new Slab(), encodeForward({ type: 'change', batch: 1, change }));
}

it.each(['does not respond', 'does not store entries'])('no majority is left to a voter that %s', async (problem) => {
  const script = await startLeader();
  void script.node.propose(Uint8Array.of(1));
  await script.tick();
  await script.acknowledge(2);
  await script.tick(22);
  if (problem !== 'does not respond') await script.receive(3, 'heartbeatResponse');
  for (const id of [2, 3]) await script.deliver('forward', 2, forwarded({ type: 'remove', id }));
  expect(script.takeForwards()).toMatchObject([
    { code: 'RAFT_NODE_NO_MAJORITY', message: expect.stringContaining(`node 3 ${problem}`) },
    { type: 'appended' },
  ]);
});

it.each(['appended', 'refused'])('a new leader waits for a voter that a change needs: %s', async (type) => {
  const script = await startFollower();
  await script.lead();
  await script.acknowledge(2);
  await script.deliver('forward', 2, forwarded({ type: 'remove', id: 2 }));
  await script.tick(2);
  if (type === 'appended') await script.acknowledge(3);
  await script.tick(7);
  expect(script.takeForwards()).toMatchObject([{ type }]);
});

it.each<MembershipChange>([
  { type: 'addLearner', id: 3 },
  { type: 'promote', id: 4 },
  { type: 'demote', id: 4 },
])('the leader refuses %j, which was checked against other members', async (step) => {
  const script = await startLeader();
  await script.deliver('forward', 2, forwarded(step));
  expect(script.takeForwards()).toMatchObject([{ code: 'RAFT_NODE_CHANGE_PENDING' }]);
});

it('a large proposal gets time for its transit, and a retry takes over the aborted attempt', async () => {
  const script = await startFollower();
  const session = { id: 1 as SessionId, sequence: 1, firstOutstanding: 1 };
  const data = new Uint8Array(65_536);
  const attempt = new AbortController();
  const first = watch(script.node.propose(data, { session, signal: attempt.signal }));
  await script.tick(20);
  attempt.abort();
  const second = watch(script.node.propose(data, { session }));
  await script.place(2);
  await script.replicate(entries(2, 2, 2));
  expect([first, second]).toMatchObject([{ error: { code: 'RAFT_NODE_ABORTED' } }, { state: 'resolved' }]);
});

it('a peer of an earlier version, which would take a ping for an acceptance, gets none', async () => {
  const script = await startFollower();
  await script.deliver('introduction', 3, {
    type: 'introduce',
    storageId: 'storage 3',
    hasAccepted: true,
    takesPings: true,
  });
  script.takeIntroductions();
  await script.tick(5);
  expect(script.takeIntroductions()).toMatchObject([{ to: 3, type: 'ping' }]);
});
