import { startTestCluster } from '@streambus/raft-node/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createJournal, encode } from './journal.ts';

it('a proposal waits while there is no leader, and is applied when there is one', async () => {
  await using cluster = await startTestCluster(createJournal);
  const leader = await cluster.leader();
  const { node, machine } = cluster.member(leader === 1 ? 2 : 1);
  // A frozen leader is replaced after an election timeout.
  cluster.hub.freeze(leader);
  await cluster.clock.advance(5100);
  await cluster.clock.until(node.propose(encode('waits')));
  cluster.hub.thaw(leader);
  for (const id of [1, 2, 3]) await cluster.kill(id);
  await cluster.restart(1);
  const proposed = cluster.member(1).node.propose(encode('before the quorum'));
  await cluster.clock.advance(1000);
  expect(cluster.member(1).node.status()).toMatchObject({ leader: 0, queuedProposals: 1 });
  await cluster.restart(2);
  await cluster.clock.until(proposed);
  expect(cluster.member(1).machine.entries).toEqual(['waits', 'before the quorum']);
  expect(machine.entries).toEqual(['waits']);
});

it('the wait is bounded, and ends with the signal; either way the proposal is in no log', async () => {
  await using cluster = await startTestCluster(createJournal, { maxLeaderWaitMs: 2000 });
  for (const id of [1, 2]) await cluster.kill(id);
  await cluster.clock.advance(5000);
  const { node } = cluster.member(3);
  const sinceMs = cluster.clock.monotonicMs();
  await expect(cluster.clock.until(node.propose(encode('too long')))).rejects.toMatchObject({
    code: 'RAFT_NODE_NOT_LEADER',
    outcome: 'rejected',
    retriable: true,
    message:
      'no leader is known, after 2000 ms (maxLeaderWaitMs); of the voters 1, 2, 3, node 3 is not connected to 1, 2',
  });
  expect(cluster.clock.monotonicMs() - sinceMs).toBeGreaterThanOrEqual(2000);
  const controller = new AbortController();
  const aborted = node.propose(encode('aborted'), { signal: controller.signal });
  await cluster.clock.advance(100);
  controller.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'RAFT_NODE_ABORTED', outcome: 'rejected' });
  await cluster.restart(1);
  await cluster.clock.until(node.readBarrier());
  expect(cluster.member(3).machine.entries).toEqual([]);
});

it('a call that ends without a majority names the missing voters once', async () => {
  await using cluster = await startTestCluster(createJournal, { maxLeaderWaitMs: 2000 });
  for (const id of [1, 2]) await cluster.kill(id);
  await cluster.clock.advance(5000);
  const { node } = cluster.member(3);
  const controller = new AbortController();
  const { signal } = controller;
  const calls = [
    node.readBarrier({ signal }),
    node.proposeOnce(encode('repeated'), { signal }),
    node.changeMembership([{ type: 'remove', id: 1 }]),
    node.changeMembership([{ type: 'promote', id: 1 }]),
  ].map((call) => call.then(String, String));
  await cluster.clock.advance(3000);
  controller.abort();
  for (const message of await cluster.clock.until(Promise.all(calls))) {
    expect(message.match(/no leader is known/g), message).toHaveLength(1);
    expect(message.match(/of the voters 1, 2, 3, node 3 is not connected to 1, 2/g), message).toHaveLength(1);
  }
});

it.each([
  [true, 'applied', '1', 0],
  [false, 'RAFT_NODE_LOST', '1', 0],
  [undefined, 'RAFT_NODE_LOST', '', 0],
  [undefined, 'RAFT_NODE_LOST', '1', 1],
])(
  'with waitsForOutcome %s, a proposal that outlasts its quorum is %s (notices %j)',
  async (waitsForOutcome, outcome, notices, warnings) => {
    vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', notices);
    onTestFinished(() => void vi.unstubAllEnvs());
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const options = { maxLeaderWaitMs: 1234, ...(waitsForOutcome !== undefined && { waitsForOutcome }) };
    await using cluster = await startTestCluster(createJournal, options);
    const leader = await cluster.leader();
    const followers = [1, 2, 3].filter((id) => id !== leader);
    const { node } = cluster.member(leader);
    await cluster.clock.until(node.readBarrier());
    const proposed = node.propose(encode('lonely')).then(
      () => 'applied',
      ({ code }) => code,
    );
    await Promise.all(followers.map((id) => cluster.kill(id)));
    await cluster.clock.advance(10_000);
    await cluster.restart(leader === 1 ? 2 : 1);
    expect(await cluster.clock.until(proposed)).toBe(outcome);
    expect(warn.mock.calls.filter(([message]) => String(message).includes('waitsForOutcome'))).toHaveLength(warnings);
  },
);

it('a proposal in the log of a leader that has lost its quorum ends with an unknown outcome', async () => {
  await using cluster = await startTestCluster(createJournal);
  const leader = await cluster.leader();
  const { node } = cluster.member(leader);
  for (const id of [1, 2, 3]) if (id !== leader) await cluster.kill(id);
  await expect(cluster.clock.until(node.propose(encode('lonely')))).rejects.toMatchObject({
    code: 'RAFT_NODE_LOST',
    outcome: 'unknown',
    retriable: true,
  });
  expect(node.status()).toMatchObject({ queuedProposals: 0, queuedProposalBytes: 0 });
});

it('calls on a follower without a link to the leader wait until a node that reaches both leads', async () => {
  await using cluster = await startTestCluster(createJournal);
  const leader = await cluster.leader();
  const follower = (leader % 3) + 1;
  const { node, machine } = cluster.member(follower);
  cluster.hub.cut(leader, follower);
  const written = node.proposeOnce(encode('waits'));
  await cluster.clock.advance(20_000);
  await cluster.clock.until(cluster.member(leader).node.propose(encode('continues')));
  expect([node.status().leader, machine.entries]).toEqual([0, []]);
  await cluster.clock.until(cluster.member(leader).node.transferLeadership((follower % 3) + 1));
  await cluster.clock.until(written);
  expect(machine.entries).toEqual(['continues', 'waits']);
});
