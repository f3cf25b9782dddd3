import { equal, ok } from 'node:assert/strict';
import { defineTable, type StartStoreOptions, type Store, type StoreView, startStore } from '@streambus/raft-node';
import { serveCalls } from '@streambus-testing/harness';

interface User {
  readonly email: string;
  readonly untilMs: number;
}

const tables = {
  plain: defineTable<User>({ name: 'users' }),
  indexed: defineTable<User>({ name: 'users', indexes: { email: (user) => user.email } }),
  expiring: defineTable<User>({ name: 'expiring', expiresAt: (user) => user.untilMs }),
};
const rowsPerTransaction = 1000;
let options: StartStoreOptions;
let store: Store;

const keyOf = (row: number): string => `user-${String(row).padStart(9, '0')}`;
/** An odd factor permutes the 32-bit integers, so emails are unique, and not in the order of the keys. */
const emailOf = (row: number): string =>
  `${(Math.imul(row, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')}@example.com`;
const randomBelow = (count: number): number => Math.floor(Math.random() * count);

function lookUp(view: StoreView, row: number): void {
  equal(view.list(tables.indexed, { index: 'email', equals: emailOf(row) })[0]?.key, keyOf(row));
}

function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

const commands = {
  async start(nodeId: number, directory: string, peers: Readonly<Record<number, string>>): Promise<void> {
    options = { clusterId: 'bench', nodeId, directory, peers, expiryGraceMs: 100 };
    store = await startStore({ ...options, tables: [tables.expiring] });
    await store.node.readBarrier();
  },
  async takeSnapshot(): Promise<void> {
    await store.node.readBarrier();
    await store.node.takeSnapshot();
  },
  /** @returns the seconds of the start */
  async restart(table: keyof typeof tables): Promise<number> {
    await store.stop();
    const beganMs = performance.now();
    store = await startStore({ ...options, tables: [tables[table]] });
    return (performance.now() - beganMs) / 1000;
  },
  async lead(): Promise<void> {
    await store.node.readBarrier();
    await store.node.transferLeadership(options.nodeId);
  },
  async fill(table: keyof typeof tables, rows: number, untilMs: number): Promise<void> {
    for (let first = 0; first < rows; first += rowsPerTransaction) {
      await store.transact((tx) => {
        for (let row = first; row < Math.min(rows, first + rowsPerTransaction); row++)
          tx.set(tables[table], keyOf(row), { email: emailOf(row), untilMs });
      });
    }
  },
  /** Rows and indexes are on the heap. The log's buffers are not. */
  async heapBytes(): Promise<number> {
    await store.node.readBarrier();
    ok(globalThis.gc, 'the process needs --expose-gc');
    // The first collection may only finish a marking that began while the garbage was alive.
    globalThis.gc();
    globalThis.gc();
    return process.memoryUsage().heapUsed;
  },
  /** @returns the mean time of a lookup in microseconds */
  lookUpLocally(rows: number): number {
    const lookups = 10_000;
    const beganMs = performance.now();
    for (let left = lookups; left > 0; left--) lookUp(store.local, randomBelow(rows));
    return (1000 * (performance.now() - beganMs)) / lookups;
  },
  /** Updates random rows, one at a time. @returns the latencies in milliseconds */
  async update(rows: number, windowMs: number, looksUp: boolean): Promise<number[]> {
    const latenciesMs: number[] = [];
    for (const untilMs = performance.now() + windowMs; performance.now() < untilMs; ) {
      const [row, beganMs] = [randomBelow(rows), performance.now()];
      await store.transact((tx) => {
        if (looksUp) lookUp(tx, row);
        tx.set(tables.indexed, keyOf(row), { email: emailOf(row), untilMs: Date.now() });
      });
      latenciesMs.push(performance.now() - beganMs);
    }
    return latenciesMs;
  },
  /** @returns the CPU time of each turn of the event loop, from `dueMs` until all rows have expired */
  async traceExpiry(dueMs: number): Promise<number[]> {
    await store.read(() => ok(Date.now() < dueMs, 'the rows were due before all of them were written'));
    const turnsMs: number[] = [];
    let lastMs = cpuMs();
    // The timer is due in each turn that takes longer than a millisecond.
    const timer = setInterval(() => {
      const nowMs = cpuMs();
      if (Date.now() >= dueMs) turnsMs.push(nowMs - lastMs);
      lastMs = nowMs;
    }, 1);
    await store.node.waitFor(() => store.local.list(tables.expiring, { limit: 1 }).length === 0);
    clearInterval(timer);
    return [...turnsMs, cpuMs() - lastMs];
  },
};

export type Commands = typeof commands;

serveCalls(commands);
