import type { RaftNodeEvent, StateMachine } from '@streambus/raft-node';
import { startTestCluster, startTestNode } from '@streambus/raft-node/testing';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

it.each(['text', new ArrayBuffer(4), null])('refuses to propose %j, and goes on', async (value) => {
  const machine = createJournal();
  await using tested = await startTestNode(machine);
  const { node, clock } = tested;
  const data = value as unknown as Uint8Array;
  await expect(node.propose(data)).rejects.toThrow(/the proposal is of type .* must be a Uint8Array/);
  await expect(clock.until(node.proposeOnce(data))).rejects.toThrow(TypeError);
  await tested.propose(encode('later'));
  expect(machine.entries).toEqual(['later']);
});

it('a snapshot of a state that is changed in place has no later entry', async () => {
  function createCounter(): StateMachine & { readonly count: () => number } {
    const bytes = new Uint8Array(4 * 1024 * 1024);
    const last = new Uint32Array(bytes.buffer).subarray(-1);
    const count = (): number => last[0] ?? 0;
    const apply = (): Uint8Array => {
      last[0] = count() + 1;
      return new Uint8Array();
    };
    return { count, apply, snapshot: () => bytes, restore: (from) => bytes.set(from) };
  }
  const options = { clock: createManualClock(), disk: createMemoryDisk(), storage: { folder: '/raft' } };
  const before = createCounter();
  {
    await using tested = await startTestNode(before, options);
    await tested.propose(Uint8Array.of(1));
    let isSaved = false;
    const saved = tested.node.takeSnapshot().finally(() => {
      isSaved = true;
    });
    const increments = async (): Promise<void> => {
      while (!isSaved) await tested.node.propose(Uint8Array.of(1));
    };
    await tested.clock.until(Promise.all([saved, increments()]));
  }
  const after = createCounter();
  await using _restarted = await startTestNode(after, options);
  expect(before.count()).toBeGreaterThan(1);
  expect(after.count()).toBe(before.count());
});

it('results in a buffer that the state machine reuses reach their proposers', async () => {
  const result = Buffer.alloc(1);
  await using tested = await startTestNode({ ...createJournal(), apply: ({ data }) => result.fill(data) });
  const results = await tested.clock.until(Promise.all([1, 2, 3].map((n) => tested.node.propose(Uint8Array.of(n)))));
  expect(results).toEqual([1, 2, 3].map((n) => Buffer.of(n)));
});

it('a condition that throws fails only its own wait', async () => {
  await using tested = await startTestNode(createJournal());
  const { applied } = tested.node.status();
  const waited = tested.node.waitFor((status) => {
    if (status.applied > applied) throw new Error('from the condition');
    return false;
  });
  const failed = expect(waited).rejects.toThrow('from the condition');
  await tested.propose(encode('one'));
  await failed;
  expect(tested.node.status().phase).toBe('running');
});

it('refuses a proposal that the transport cannot send, and commits later ones', async () => {
  await using cluster = await startTestCluster(createJournal, { maxProposalBytes: 16 * 1024 * 1024 });
  const { node, machine } = cluster.member(await cluster.leader());
  await expect(node.propose(new Uint8Array(10 * 1024 * 1024))).rejects.toMatchObject({
    code: 'RAFT_NODE_TOO_LARGE',
    outcome: 'rejected',
    message: expect.stringContaining("the transport's maxMessageBytes is 10485760"),
  });
  await cluster.clock.until(node.propose(encode('small')));
  expect(machine.entries).toEqual(['small']);
});

it('a leader whose state machine throws reports that it no longer leads', async () => {
  expectWarnings('SB_RAFT_NODE_FAILED');
  const machine = createJournal();
  machine.apply = () => {
    throw new Error('from the state machine');
  };
  await using tested = await startTestNode(machine);
  const events: RaftNodeEvent[] = [];
  tested.node.subscribe((event) => events.push(event));
  await expect(tested.propose(encode('one'))).rejects.toMatchObject({ code: 'RAFT_NODE_STATE_MACHINE_FAILED' });
  expect(tested.node.status()).toMatchObject({ phase: 'failed', role: 'follower', leader: 0 });
  expect(events).toMatchObject([{ type: 'role', role: 'follower' }, { type: 'leader', leader: 0 }, { type: 'failed' }]);
});

it('a leader that was stopped no longer leads', async () => {
  const { node, clock } = await startTestNode(createJournal());
  await clock.until(node.stop());
  expect(node.status()).toMatchObject({ phase: 'stopped', role: 'follower', leader: 0 });
});

it('a result that is not bytes reaches its proposer, unless the node is strict', async () => {
  expectWarnings('SB_RAFT_NODE_FAILED', 'SB_RAFT_RESULT_NOT_BYTES');
  const machine = { ...createJournal(), apply: () => ({ count: 1 }) as never };
  await using tested = await startTestNode(machine);
  expect(await tested.clock.until(tested.node.propose(encode('a')))).toEqual({ count: 1 });
  await using strict = await startTestNode(machine, { strict: true });
  await expect(strict.clock.until(strict.node.propose(encode('a')))).rejects.toThrow('stateMachine.apply returned');
});
