import { startTestCluster } from '@streambus/raft-node/testing';
import { sized } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { createJournal, decode, encode } from './journal.ts';

it('proposeOnce outlives leaders that are killed while it waits, and is applied once', async () => {
  await using cluster = await startTestCluster(createJournal);
  const texts = Array.from({ length: 60 }, (_, number) => `${number}`);
  const results: Promise<Uint8Array>[] = [];
  for (const [at, text] of texts.entries()) {
    const leader = await cluster.leader();
    const proposer = cluster.living.find(({ id }) => id !== leader);
    // Node 3 stays, because a proposal ends with the process that made it.
    if (proposer === undefined || leader === 3) await cluster.clock.until(cluster.member(3).node.transferLeadership(1));
    results.push(cluster.member(3).node.proposeOnce(encode(text)));
    if (at % 15 !== 7) continue;
    const killed = await cluster.leader();
    if (killed === 3) continue;
    await cluster.kill(killed);
    await cluster.clock.advance(50);
    await cluster.restart(killed);
  }
  const places = (await cluster.clock.until(Promise.all(results))).map((result) => Number(decode(result)));
  expect(new Set(places).size).toBe(texts.length);
  expect([...cluster.member(3).machine.entries].sort()).toEqual([...texts].sort());
});

it('proposeOnce ends with its signal, and reports whether the proposal may be applied', async () => {
  await using cluster = await startTestCluster(createJournal, { maxLeaderWaitMs: 100 });
  await cluster.clock.until(cluster.member(3).node.proposeOnce(encode('opens the session')));
  for (const id of [1, 2]) await cluster.kill(id);
  await cluster.clock.advance(5000);
  const controller = new AbortController();
  const aborted = cluster.member(3).node.proposeOnce(encode('aborted'), { signal: controller.signal });
  const settled = expect(aborted).rejects.toMatchObject({ code: 'RAFT_NODE_ABORTED', outcome: 'rejected' });
  await cluster.clock.advance(5000);
  controller.abort();
  await settled;
});

it.each([1, 1024])('proposeOnce ends with its signal behind %i calls without one', async (count) => {
  await using cluster = await startTestCluster(createJournal);
  const { node, machine } = cluster.member(3);
  const earlier = Array.from({ length: count }, () => node.proposeOnce(encode('earlier')));
  const controller = new AbortController();
  const aborted = node.proposeOnce(encode('aborted'), { signal: controller.signal });
  const later = node.proposeOnce(encode('later'));
  controller.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'RAFT_NODE_ABORTED', outcome: 'rejected' });
  await cluster.clock.until(Promise.all([...earlier, later]));
  expect(machine.entries).toHaveLength(count + 1);
});

it('proposeOnce calls beyond the session’s window follow without a backoff', async () => {
  await using cluster = await startTestCluster(createJournal);
  const { clock } = cluster;
  const { node, machine } = cluster.member(await cluster.leader());
  const startMs = clock.monotonicMs();
  const texts = Array.from({ length: sized(1100, 2100) }, (_, number) => `${number}`);
  await clock.until(Promise.all(texts.map((text) => node.proposeOnce(encode(text)))));
  expect([machine.entries, clock.monotonicMs()]).toEqual([texts, startMs]);
});

it.each(sized([1], [1, 2, 3, 4]))(
  'proposeOnce keeps the order of the calls through elections (seed %i)',
  async (seed) => {
    await using cluster = await startTestCluster(createJournal, {
      seed,
      messageDelayMs: 3,
      maxLeaderWaitMs: 200 * seed,
    });
    const { clock } = cluster;
    const { node, machine } = cluster.member(3);
    const texts: string[] = [];
    const results: Promise<unknown>[] = [];
    const callFor = async (durationMs: number): Promise<void> => {
      for (let left = durationMs; left > 0; left -= 2) {
        const text = `${texts.length}`;
        texts.push(text);
        results.push(node.proposeOnce(encode(text), left % 3 === 0 ? { signal: new AbortController().signal } : {}));
        await clock.advance(2);
      }
    };
    for (const next of [1, 3, 2]) {
      await callFor(20);
      const transferred = node.transferLeadership(next);
      await callFor(40);
      await clock.until(transferred);
      if (next === 3) continue;
      await callFor(10);
      await cluster.kill(next);
      await callFor(100);
      await cluster.restart(next);
      await clock.until(cluster.member(next).node.readBarrier());
    }
    await clock.until(Promise.all(results));
    expect(machine.entries).toEqual(texts);
  },
);

it('proposeOnce keeps the order of the calls while the queue is full', async () => {
  await using cluster = await startTestCluster(createJournal, { maxQueuedProposalBytes: 200 });
  const { node, machine } = cluster.member(3);
  const texts = Array.from({ length: 40 }, (_, number) => `${number}`.padEnd(number % 3 === 0 ? 120 : 1));
  await cluster.clock.until(Promise.all(texts.map((text) => node.proposeOnce(encode(text)))));
  expect(machine.entries).toEqual(texts);
});
