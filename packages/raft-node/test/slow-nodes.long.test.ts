import { whileLeader } from '@streambus/raft-node';
import { delay } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { encode } from './journal.ts';
import { type Faults, inBursts, SlowCluster } from './simulation/slow-cluster.ts';
import { peersOf, World } from './simulation/world.ts';

const slowDisk = (slow: number, syncMs: number): Faults => ({ sync: (id) => (id === slow ? syncMs : 0) });
const burstyDisk: Faults = { sync: (id, nowMs) => (id === 1 ? inBursts(nowMs) : 0) };
const distant: Faults = { link: (ends) => (ends.includes(1) ? 80 : 0) };

async function startWarm(...args: Parameters<typeof SlowCluster.start>): Promise<SlowCluster> {
  const cluster = await SlowCluster.start(...args);
  await cluster.work(2, 5000);
  return cluster;
}

/** Counts the log lines of leaders that stay although they are slow. */
function countStays({ logger }: SlowCluster, reason: string): number {
  const lines = logger.lines.map((line) => JSON.stringify(line));
  return lines.filter((line) => line.includes('keeping the leadership') && line.includes(reason)).length;
}

describe.each([[[1, 2, 3]], [[1, 2, 3, 4, 5]]])('the leader of %j hands over', (ids) => {
  it.each<[string, number, Faults]>([
    ['a slow disk', 4000, slowDisk(1, 200)],
    ['a disk that stalls in bursts', 4000, burstyDisk],
    ['a starved process', 5000, { pause: (id, nowMs) => (id === 1 ? inBursts(nowMs) : 0) }],
    ['a slow link', 4000, distant],
    ['a lossy link', 15_000, { link: (ends, percentile) => (ends.includes(1) && percentile < 10 ? 200 : 0) }],
  ])('with %s, within %i ms', async (_, boundMs, faults) => {
    await using cluster = await startWarm({}, {}, ids);
    cluster.faults = faults;
    const startMs = cluster.clock.monotonicMs();
    expect(await cluster.work(2, boundMs)).toBeLessThan(2000);
    expect(await cluster.work(2, 10_000)).toBeLessThan(50);
    expect(cluster.electionsMs).toHaveLength(1);
    expect(cluster.electionsMs[0]).toBeLessThan(startMs + boundMs);
  });
});

describe('the leader stays', () => {
  it.each<[string, Faults]>([
    ['all disks are slow', { sync: (id) => (id === 1 ? 400 : 200) }],
    ['all processes are starved', { pause: (id, nowMs) => inBursts(nowMs + 150 * id) }],
    ['all links are slow', { link: (_, percentile) => 50 + percentile }],
    ['a follower has a slow disk', slowDisk(3, 500)],
    ['a follower is starved', { pause: (id, nowMs) => (id === 3 ? inBursts(nowMs) : 0) }],
    ['one of its links is slow', { link: (ends) => (ends.includes(2) ? 0 : 200) }],
    ['it pauses for a second', { pause: (id, nowMs) => (id === 1 ? Math.max(0, 1000 - (nowMs % 10_000)) : 0) }],
    ['its disk pauses for a second', { sync: (id, nowMs) => (id === 1 ? Math.max(0, 1000 - (nowMs % 10_000)) : 0) }],
  ])('when %s', async (_, faults) => {
    await using cluster = await startWarm();
    cluster.faults = faults;
    await cluster.work(2, 30_000);
    // A pause of an election timeout may cause an ordinary election.
    expect(JSON.stringify(cluster.logger.lines)).not.toContain('transferring the leadership');
  });

  it('when it has always been far away, busy or idle', async () => {
    // The others must be further apart at first, or one of them wins each election.
    await using cluster = await startWarm({}, { link: (ends) => (ends.includes(1) ? 80 : 400) });
    cluster.faults = distant;
    await cluster.work(2, 15_000);
    await cluster.clock.advance(15_000);
    expect(cluster.electionsMs).toEqual([]);
  });

  it('when its writes have increased', async () => {
    await using cluster = await startWarm();
    cluster.faults = distant;
    await cluster.work(1, 40_000, new Uint8Array(100_000));
    expect(countStays(cluster, 'its writes')).toBe(1);
    expect(cluster.electionsMs).toEqual([]);
  });

  it('without replacesSlowLeader', async () => {
    await using cluster = await startWarm({ replacesSlowLeader: false });
    cluster.faults = distant;
    await cluster.work(2, 10_000);
    expect(cluster.electionsMs).toEqual([]);
  });
});

describe('a leader with a task of whileLeader', () => {
  /** Stalls until the end of the present step. */
  const inSteps = (stepMs: number) => (nowMs: number) => stepMs - (nowMs % stepMs);

  /** Each leader runs a task for a minute, whose steps stall it. @returns how each run has ended */
  function runTasks(cluster: SlowCluster, stall: (nowMs: number) => number, faults: Faults = {}): string[] {
    const ends: string[] = [];
    const busy = new Set<number>();
    cluster.faults = { ...faults, pause: (id, nowMs) => (busy.has(id) ? stall(nowMs) : 0) };
    for (const id of [1, 2, 3]) {
      void whileLeader(cluster.node(id), async ({ signal }) => {
        busy.add(id);
        const { clock } = cluster;
        for (const endMs = clock.monotonicMs() + 60_000; clock.monotonicMs() < endMs && !signal.aborted;) {
          const stepMs = stall(clock.monotonicMs());
          cluster.spend(id, stepMs);
          await delay(clock, stepMs || 10);
          await new Promise<void>((resolve) => clock.nextTurn(resolve));
        }
        busy.delete(id);
        ends.push(`${signal.aborted ? 'aborted' : 'finished'} on ${id}`);
      });
    }
    return ends;
  }

  it.each<[string, (nowMs: number) => number]>([
    ['steps of 100 ms', inSteps(100)],
    ['steps of 400 ms', inSteps(400)],
    ['bursts', inBursts],
    ['700 ms of each 1,200 ms', (nowMs) => Math.max(0, 700 - (nowMs % 1200))],
  ])('stays while it works in %s, and afterwards', async (_, stall) => {
    await using cluster = await startWarm();
    const ends = runTasks(cluster, stall);
    await cluster.work(2, 75_000);
    expect([ends, cluster.electionsMs]).toEqual([['finished on 1'], []]);
    expect(countStays(cluster, 'a task of whileLeader')).toBe(1);
  });

  it.each([
    ['sleeps', 3_600_000, 0],
    ['polls', 100, 2],
  ])('hands over if it is starved while its task only %s', async (_, intervalMs, stepMs) => {
    await using cluster = await startWarm();
    void whileLeader(cluster.node(1), async ({ signal }) => {
      for (;;) {
        await delay(cluster.clock, intervalMs, signal);
        cluster.spend(1, stepMs);
      }
    });
    cluster.faults = { pause: (id, nowMs) => (id === 1 ? inBursts(nowMs) : 0) };
    await cluster.work(2, 6000);
    expect([cluster.electionsMs.length, countStays(cluster, '')]).toEqual([1, 0]);
  });

  it.each<[string, number, Faults]>([
    ['a slow disk', 1, slowDisk(1, 200)],
    ['a slow link', 1, distant],
    ['a slow link', 7, distant],
    ['a slow disk', 30, slowDisk(1, 500)],
  ])('hands over with %s, if the steps of %i ms do not explain the delay', async (_, stepMs, faults) => {
    await using cluster = await startWarm();
    const ends = runTasks(cluster, inSteps(stepMs), faults);
    await cluster.work(2, 8000);
    expect(ends).toEqual(['aborted on 1']);
  });

  it('hands over if it is starved after its task has finished', async () => {
    await using cluster = await startWarm();
    void whileLeader(cluster.node(1), () => {});
    cluster.faults = { pause: (id, nowMs) => (id === 1 ? inBursts(nowMs) : 0) };
    await cluster.work(2, 8000);
    expect(cluster.electionsMs).toHaveLength(1);
  });
});

describe.each([[[1, 2, 3]], [[1, 2, 3, 4, 5]]])('among %j', (ids) => {
  const leaderOf = (cluster: SlowCluster): number => cluster.node(2).status().leader;

  it('slowness that follows the leadership causes two handovers, and more only after ten calm minutes', async () => {
    await using cluster = await startWarm({}, {}, ids);
    cluster.faults = { sync: (id) => (cluster.node(id).status().role === 'leader' ? 200 : 0) };
    await cluster.work(2, 100_000);
    expect(cluster.electionsMs).toHaveLength(2);
    expect(countStays(cluster, 'the leaders before it')).toBe(1);
    cluster.faults = {};
    await cluster.clock.advance(610_000);
    cluster.faults = slowDisk(leaderOf(cluster), 200);
    await cluster.work(2, 5000);
    expect(cluster.electionsMs).toHaveLength(3);
  });

  it('a slow node hands over each time that it gets the leadership back', async () => {
    await using cluster = await startWarm({}, {}, ids);
    for (let round = 0; round < 3; round++) {
      // With a slow disk, it would lose the election.
      cluster.faults = {};
      await cluster.time(cluster.node(leaderOf(cluster)).transferLeadership(1));
      cluster.faults = slowDisk(1, 200);
      await cluster.work(2, 30_000);
      expect(leaderOf(cluster)).not.toBe(1);
    }
  });
});

it.each([slowDisk(1, 2000), burstyDisk])(
  'with applyBeforeStored, a node hands over and follows without its disk (%#)',
  async (faults) => {
    await using cluster = await startWarm({
      applyBeforeStored: true,
      replacesSlowLeader: false,
      snapshotAfterEntries: 20,
    });
    cluster.faults = faults;
    expect(await cluster.work(1, 1000)).toBeLessThan(50);
    expect(await cluster.time(cluster.node(1).transferLeadership(2))).toBeLessThan(50);
    const { snapshotIndex } = cluster.node(1).status();
    expect(await cluster.work(1, 30_000)).toBeLessThan(50);
    expect(cluster.node(1).status().snapshotIndex).toBeGreaterThan(snapshotIndex);
  },
);

it.each([1, 2])('a large command of node %i crosses a slow link once, although its attempts time out', async (id) => {
  await using cluster = await startWarm();
  cluster.faults = { bytesPerMs: 125 };
  const { lastIndex } = cluster.node(1).status();
  const proposal = await cluster.node(id).prepare(new Uint8Array(780_000));
  const submit = (): Promise<unknown> => {
    const attempt = new AbortController();
    cluster.clock.setTimer(5000, () => attempt.abort());
    return proposal.submit({ signal: attempt.signal }).catch(submit);
  };
  expect(await cluster.time(submit())).toBeLessThan(13_000);
  await cluster.clock.advance(10_000);
  expect(cluster.node(1).status().lastIndex).toBe(lastIndex + 1);
});

it.each<[string, number, Faults]>([
  ['is silent', 2, { pause: (id) => (id === 3 ? 20_000 : 0) }],
  ['is silent', 1, { pause: (id) => (id === 3 ? 20_000 : 0) }],
  ['has a hung disk', 2, slowDisk(3, 20_000)],
  ['has a hung disk', 1, slowDisk(3, 20_000)],
])('while node 3 %s, it can be removed, and node %i cannot', async (_, id, faults) => {
  await using cluster = await startWarm();
  cluster.faults = faults;
  await cluster.work(1, 3000);
  const remove = (removed: number) => cluster.time(cluster.node(1).changeMembership([{ type: 'remove', id: removed }]));
  await expect(remove(id)).rejects.toMatchObject({ code: 'RAFT_NODE_NO_MAJORITY' });
  await remove(3);
  expect(await cluster.work(1, 1000)).toBeLessThan(50);
});

it('a follower rejoins quickly after minutes with syncs of 500 ms', async () => {
  await using world = new World();
  const { clock } = world;
  const peers = peersOf(1, 2, 3);
  for (const id of [1, 2, 3]) await world.start(id, { peers });
  const { node } = world.process(1);
  await clock.until(node.readBarrier());
  await clock.until(node.transferLeadership(1));
  world.beforeOperation = (_, { kind }) => (kind.startsWith('sync') ? delay(clock, 500) : undefined);
  for (let count = 0; count < 120; count++)
    await clock.until(Promise.all([node.proposeOnce(encode('x')), delay(clock, 1000)]));
  await world.crash(3);
  const restarted = await world.start(3, { peers });
  const startMs = clock.monotonicMs();
  await clock.until(restarted.readBarrier());
  expect(clock.monotonicMs() - startMs).toBeLessThan(2000);
});
