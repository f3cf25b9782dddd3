import { createRaftNode, type Leadership, type RaftNodeEvent, whileLeader } from '@streambus/raft-node';
import { startTestCluster, startTestNode } from '@streambus/raft-node/testing';
import { delay } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

const untilEnded = ({ signal }: Leadership) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

describe('whileLeader', () => {
  it('runs on the leader only, moves with the leadership, and ends on every node that stops', async () => {
    await using cluster = await startTestCluster(createJournal);
    const { clock } = cluster;
    const working = new Set<number>();
    const terms: number[] = [];
    const calls = cluster.living.map(({ id, node }) =>
      whileLeader(node, (leadership) => {
        working.add(id);
        terms.push(leadership.term);
        return untilEnded(leadership).finally(() => working.delete(id));
      }),
    );
    const first = await cluster.leader();
    await clock.advance(100);
    expect([...working]).toEqual([first]);
    const second = (first % 3) + 1;
    await clock.until(cluster.member(first).node.transferLeadership(second));
    await clock.advance(100);
    expect([...working]).toEqual([second]);
    await clock.until(cluster.member(second).node.stop());
    expect([...working]).toEqual([]);
    await clock.advance(5000);
    expect(working.size).toBe(1);
    expect(terms).toEqual([...new Set(terms)].sort((one, other) => one - other));
    expect(terms).toHaveLength(3);
    for (const { node } of cluster.living) await clock.until(node.stop());
    await Promise.all(calls);
  });

  it('starts after a restart only when every acknowledged write is applied', async () => {
    const [clock, disk] = [createManualClock(), createMemoryDisk()];
    const storage = { directory: '/raft' };
    {
      await using before = await startTestNode(createJournal(), { clock, disk, storage });
      for (const entry of 'abcde') await before.propose(encode(entry));
    }
    const stateMachine = createJournal();
    await using node = createRaftNode({ clusterId: 'test', nodeId: 1, storage }, { clock, disk, stateMachine });
    const seen = Promise.withResolvers<string>();
    const call = whileLeader(node, () => seen.resolve(stateMachine.entries.join('')));
    await clock.until(node.start());
    expect(await clock.until(seen.promise)).toBe('abcde');
    await clock.until(Promise.all([node.stop(), call]));
  });

  it('starts no run before the previous one has settled, and one run in a term', async () => {
    await using cluster = await startTestCluster(createJournal);
    const { clock } = cluster;
    const id = await cluster.leader();
    const { node } = cluster.member(id);
    const slow = Promise.withResolvers<void>();
    let runs = 0;
    void whileLeader(node, () => (++runs === 1 ? slow.promise : undefined));
    await clock.advance(100);
    await clock.until(node.transferLeadership((id % 3) + 1));
    await clock.until(node.transferLeadership(id));
    await clock.advance(1000);
    expect(runs).toBe(1);
    slow.resolve();
    await clock.advance(1000);
    expect(runs).toBe(2);
  });

  it('waits while the queue of readers is full', async () => {
    await using test = await startTestNode(createJournal(), { maxWaitingReads: 1 });
    const ran = Promise.withResolvers<boolean>();
    void test.node.readBarrier();
    void whileLeader(test.node, () => ran.resolve(true));
    expect(await test.clock.until(ran.promise)).toBe(true);
  });

  it('resolves when its signal aborts, also if the task rejects because of that', async () => {
    await using test = await startTestNode(createJournal());
    const ending = new AbortController();
    const call = whileLeader(test.node, ({ signal }) => delay(test.clock, 60_000, signal), { signal: ending.signal });
    await test.clock.advance(100);
    ending.abort();
    await expect(call).resolves.toBeUndefined();
  });

  it('rejects with the error of the task, also during its cleanup', async () => {
    await using test = await startTestNode(createJournal());
    const failing = whileLeader(test.node, () => Promise.reject(new Error('sweep')));
    await expect(test.clock.until(failing)).rejects.toThrow('sweep');
    const late = whileLeader(test.node, (each) => untilEnded(each).catch(() => Promise.reject(new Error('cleanup'))));
    await test.clock.advance(100);
    await expect(test.clock.until(Promise.all([late, test.node.stop()]))).rejects.toThrow('cleanup');
  });

  it('with onError runs a failed task again after a delay, until it succeeds or the node stops', async () => {
    await using test = await startTestNode(createJournal());
    const { node, clock } = test;
    const errors: unknown[] = [];
    const options = { onError: (error: unknown) => errors.push(error), retryDelayMs: 500 };
    const starts: number[] = [];
    const failTwice = () => (starts.push(clock.monotonicMs()) < 3 ? Promise.reject(starts.length) : undefined);
    const calls = [
      whileLeader(node, failTwice, options, { clock }),
      whileLeader(node, () => Promise.reject(new Error('always')), { onError() {} }, { clock }),
    ];
    await clock.advance(5000);
    expect(errors).toEqual([1, 2]);
    expect(starts.map((ms) => ms - (starts[0] ?? 0))).toEqual([0, 500, 1000]);
    await clock.until(Promise.all([node.stop(), ...calls]));
  });

  it('aborts the task and rejects when the node fails', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    const apply = (): never => {
      throw new Error('bug');
    };
    await using test = await startTestNode({ ...createJournal(), apply });
    const call = whileLeader(test.node, untilEnded).catch((error: unknown) => error);
    await test.clock.advance(100);
    await expect(test.propose(encode('a'))).rejects.toThrow('bug');
    expect(await call).toMatchObject({ code: 'RAFT_NODE_STATE_MACHINE_FAILED' });
  });

  it('resolves for a node that stops without ever having started', async () => {
    const node = createRaftNode({ clusterId: 'c', nodeId: 1, storage: 'memory' }, { stateMachine: createJournal() });
    const call = whileLeader(node, () => expect.unreachable());
    await node.stop();
    await expect(call).resolves.toBeUndefined();
  });
});

it('a leader that stops says so before its pending calls fail', async () => {
  const { node, clock } = await startTestNode(createJournal());
  const order: (RaftNodeEvent | string)[] = [];
  node.subscribe((event) => order.push(event));
  const pending = node.waitFor(() => false).catch(() => order.push('rejected'));
  await clock.until(Promise.all([node.stop(), pending]));
  expect(order).toMatchObject([{ type: 'role', role: 'follower' }, { type: 'leader', leader: 0 }, 'rejected']);
});
