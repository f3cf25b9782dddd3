import { defineTable, type RaftNode, type Store } from '@streambus/raft-node';
import { startTestCluster } from '@streambus/raft-node/testing';
import type { Clock } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';
import { clockExchangeOf } from '../../src/peers/clock-exchange.ts';
import { encodeValue, numberOfEntry } from '../../src/store/index-entry.ts';
import { majorityTimeMs, type VoterTime } from '../../src/store/majority-time.ts';
import { createStore } from '../../src/store/store.ts';
import { StoreMachine } from '../../src/store/store-machine.ts';

const sessions = defineTable<number>({ name: 'sessions', expiresAt: (untilMs) => untilMs });
const dayMs = 24 * 3_600_000;
const lifetimeMs = 30_000;
const settings = { tickIntervalMs: 100, electionTimeoutTicks: 10, maxProposalBytes: 8192 };

type Role = 'leader' | 'follower' | 'other';

/** Three stores with the default grace period. `aheadMs` can be changed while they run. */
async function startStores(aheadMs: Partial<Record<Role, number>> = {}, withoutTables: readonly Role[] = []) {
  const warnings: string[] = [];
  const cluster = await startTestCluster(
    () => new StoreMachine((_level, message, { code }) => warnings.push(`${code}: ${message}`)),
    { ...settings, messageDelayMs: 1, waitsForOutcome: false },
  );
  const leader = await cluster.leader();
  const ids = { leader, follower: (leader % 3) + 1, other: ((leader + 1) % 3) + 1 };
  const clockOf = (role: Role): Clock => ({
    wallTimeMs: () => cluster.clock.wallTimeMs() + (aheadMs[role] ?? 0),
    monotonicMs: () => cluster.clock.monotonicMs(),
    setTimer: (delayMs, callback) => cluster.clock.setTimer(delayMs, callback),
    nextTurn: (callback) => cluster.clock.nextTurn(callback),
  });
  const start = (role: Role): Store<RaftNode> => {
    const { id: nodeId, node, machine } = cluster.member(ids[role]);
    const tables = withoutTables.includes(role) ? [] : [sessions];
    return createStore(node, machine, { ...settings, tables, nodeId }, clockOf(role));
  };
  const stores = { leader: start('leader'), follower: start('follower'), other: start('other') };
  return Object.assign(cluster, {
    ids,
    stores,
    warnings,
    aheadMs,
    /** Writes a row whose key is the role, with a time from that node's clock. */
    write: (role: Role, livesMs = lifetimeMs) =>
      cluster.clock.until(stores[role].transact((tx) => tx.set(sessions, role, clockOf(role).wallTimeMs() + livesMs))),
    async restartStore(role: Role): Promise<void> {
      await cluster.kill(ids[role]);
      await cluster.restart(ids[role]);
      stores[role] = start(role);
      await cluster.clock.advance(3000);
    },
    async keysAfter(durationMs: number): Promise<string[]> {
      await cluster.clock.advance(durationMs);
      return stores.leader.local.list(sessions).map(({ key }) => key);
    },
  });
}

describe.each([
  { role: 'leader', aheadMs: dayMs },
  { role: 'leader', aheadMs: -dayMs },
  { role: 'follower', aheadMs: dayMs },
  { role: 'follower', aheadMs: -dayMs },
] as const)('a $role whose clock is ahead by $aheadMs ms', ({ role, aheadMs }) => {
  it.each(['from its start', 'after a jump'])('shortens no lifetime, and is named, %s', async (when) => {
    await using cluster = await startStores(when === 'from its start' ? { [role]: aheadMs } : {});
    if (when === 'after a jump') await cluster.clock.advance(11_000);
    cluster.aheadMs[role] = aheadMs;
    await cluster.write(role);
    await cluster.write('other');
    expect(await cluster.keysAfter(lifetimeMs - 500)).toEqual([role, 'other']);
    expect(await cluster.keysAfter(1000)).toEqual(aheadMs > 0 ? [role] : []);
    const named = [{ nodeId: cluster.ids[role], aheadMs: expect.closeTo(aheadMs, -2) }];
    for (const store of Object.values(cluster.stores)) expect(store.status().wrongClocks).toEqual(named);
    const difference = `86400 s ${aheadMs > 0 ? 'ahead of' : 'behind'}`;
    const warning = `SB_STORE_CLOCK_DIFFERS: the clock of node ${cluster.ids[role]} is ${difference}`;
    expect(cluster.warnings).toEqual(Array(3).fill(expect.stringContaining(warning)));
    cluster.aheadMs[role] = 0;
    await cluster.clock.advance(1200);
    expect(cluster.stores.other.status()).not.toHaveProperty('wrongClocks');
  });
});

it('keeps the rows of a slow clock after its node has died', async () => {
  await using cluster = await startStores({ follower: -dayMs });
  await cluster.write('follower');
  await cluster.kill(cluster.ids.follower);
  expect(await cluster.keysAfter(lifetimeMs - 500)).toEqual(['follower']);
  expect(cluster.stores.leader.status().wrongClocks).toMatchObject([{ nodeId: cluster.ids.follower }]);
  expect(await cluster.keysAfter(1000)).toEqual([]);
});

it.each<Role[]>([
  ['follower', 'leader', 'other'],
  ['leader', 'other', 'follower'],
])('keeps the rows of a slow clock through restarts of the %s, %s and %s', async (...roles) => {
  await using cluster = await startStores({ follower: -dayMs });
  const dueMs = cluster.clock.monotonicMs() + 2 * lifetimeMs;
  await cluster.write('follower', 2 * lifetimeMs);
  for (const role of [...roles, ...roles]) await cluster.restartStore(role);
  expect(await cluster.keysAfter(dueMs - cluster.clock.monotonicMs() - 500)).toEqual(['follower']);
  expect(await cluster.keysAfter(1000)).toEqual([]);
});

it('keeps the rows of a dead node with a slow clock through restarts of the others', async () => {
  await using cluster = await startStores({ follower: -dayMs });
  const dueMs = cluster.clock.monotonicMs() + lifetimeMs;
  await cluster.write('follower');
  await cluster.kill(cluster.ids.follower);
  for (const role of ['leader', 'other'] as const) await cluster.restartStore(role);
  expect(await cluster.keysAfter(dueMs - cluster.clock.monotonicMs() - 500)).toEqual(['follower']);
  expect(await cluster.keysAfter(1000)).toEqual([]);
  await cluster.clock.advance(3000);
  expect(cluster.stores.leader.status()).not.toHaveProperty('wrongClocks');
});

it.each([
  { stepMs: -8000, restarts: false },
  { stepMs: -100_000, restarts: true },
  { stepMs: 10_000, restarts: false },
])('keeps the rows of a slow clock that jumps by $stepMs ms, and is still behind', async ({ stepMs, restarts }) => {
  await using cluster = await startStores({ follower: -dayMs });
  const dueMs = cluster.clock.monotonicMs() + lifetimeMs - stepMs;
  await cluster.write('follower');
  cluster.aheadMs.follower = -dayMs + stepMs;
  if (restarts) await cluster.restartStore('follower');
  expect(await cluster.keysAfter(dueMs - cluster.clock.monotonicMs() - 500)).toEqual(['follower']);
  expect(await cluster.keysAfter(1000)).toEqual([]);
});

it('does not take back the relayed stamps of a clock that was corrected during a restart', async () => {
  await using cluster = await startStores({ follower: -dayMs });
  await cluster.write('follower');
  cluster.aheadMs.follower = 0;
  await cluster.restartStore('follower');
  expect(await cluster.keysAfter(10_000)).toEqual([]);
});

it("deletes other rows on time beside a slow clock's long-lived row", async () => {
  await using cluster = await startStores({ follower: -3_600_000 });
  await cluster.write('follower', dayMs);
  await cluster.kill(cluster.ids.follower);
  await cluster.write('leader');
  expect(await cluster.keysAfter(lifetimeMs + 500)).toEqual(['follower']);
});

it('stops waiting for the clock of a dead node that is removed', async () => {
  await using cluster = await startStores({ follower: -dayMs });
  await cluster.write('follower', dayMs / 2);
  await cluster.kill(cluster.ids.follower);
  expect(await cluster.keysAfter(lifetimeMs)).toEqual(['follower']);
  await cluster.clock.until(
    cluster.stores.leader.node.changeMembership([{ type: 'remove', id: cluster.ids.follower }]),
  );
  expect(await cluster.keysAfter(3000)).toEqual([]);
  expect(cluster.stores.leader.status()).not.toHaveProperty('wrongClocks');
});

it('keeps a row that a slow clock has stamped while its node was cut off', async () => {
  await using cluster = await startStores({ follower: -dayMs });
  const { leader, follower, other } = cluster.ids;
  await cluster.clock.advance(11_000);
  for (const id of [leader, other]) cluster.hub.cut(follower, id);
  await cluster.clock.advance(10_000);
  const writing = cluster.write('follower');
  cluster.hub.healAll();
  await writing;
  expect(await cluster.keysAfter(lifetimeMs / 2)).toEqual(['follower']);
});

it('follows the slower of two clocks while the third node is down', async () => {
  await using cluster = await startStores({ leader: dayMs });
  await cluster.kill(cluster.ids.other);
  await cluster.write('follower');
  expect(await cluster.keysAfter(lifetimeMs - 500)).toEqual(['follower']);
  expect(await cluster.keysAfter(1000)).toEqual([]);
});

it('counts the clocks of nodes without expiring tables', async () => {
  await using cluster = await startStores({}, ['follower', 'other']);
  await cluster.write('leader');
  cluster.aheadMs.leader = dayMs;
  expect(await cluster.keysAfter(lifetimeMs - 500)).toEqual(['leader']);
  expect(await cluster.keysAfter(1000)).toEqual([]);
});

it("uses the leader's clock, without a warning, while the skew is small", async () => {
  await using cluster = await startStores({ leader: 4000 });
  await cluster.write('other');
  expect(await cluster.keysAfter(lifetimeMs - 4500)).toEqual(['other']);
  expect(await cluster.keysAfter(1000)).toEqual([]);
  expect(cluster.warnings).toEqual([]);
});

it('follows clocks that were all set forward, after the grace period', async () => {
  await using cluster = await startStores();
  await cluster.write('other');
  await cluster.clock.advance(11_000);
  Object.assign(cluster.aheadMs, { leader: dayMs, follower: dayMs, other: dayMs });
  expect(await cluster.keysAfter(9000)).toEqual(['other']);
  expect(await cluster.keysAfter(3000)).toEqual([]);
  expect(cluster.warnings).toEqual([]);
});

it.each([
  { reportsTime: true, left: ['leader'] },
  { reportsTime: false, left: [] },
])('waits for silent peers only if their version reports a time: %j', async ({ reportsTime, left }) => {
  await using cluster = await startStores();
  const { leader, follower, other } = cluster.ids;
  const exchange = clockExchangeOf(cluster.member(leader).node);
  exchange.links = { peers: () => new Map([follower, other].map((id) => [id, reportsTime])), send() {} };
  exchange.listener = undefined;
  await cluster.write('leader');
  expect(await cluster.keysAfter(lifetimeMs + 500)).toEqual(left);
});

it.each<[VoterTime[], number | undefined]>([
  [[7], 7],
  [[9, 1, 5], 5],
  [[9, 1, 5, 7], 5],
  [[9, 5, 'unknown'], 5],
  [[9, 5, 'unsupported'], 5],
  [[9, 'unsupported', 'unknown'], 9],
  [[9, 'unknown', 'unknown'], undefined],
  [[9, 8, 7, 1, 'unsupported'], 7],
])('finds the time that a majority of %j has reached', (voters, timeMs) => {
  expect(majorityTimeMs(voters)).toBe(timeMs);
});

it.each([Number.NEGATIVE_INFINITY, -1.5, 0, 1_800_000_000_000.5, Number.POSITIVE_INFINITY])(
  'reads the time %d from an index entry',
  (timeMs) => expect(numberOfEntry(`${encodeValue(timeMs)}key`)).toBe(timeMs),
);
