// Measures a store with many keys on the real disk: memory per key, and the turns of the event loop during a snapshot,
// an export and a restore. Run it with `npm run store-size --prefix packages/raft-node -- [KEYS]`.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineTable, startStore } from '@streambus/raft-node';
import { freePort } from '@streambus/runtime/node';

const keyCount = Number(process.argv[2] ?? 1_000_000);
const keysPerTransaction = 1000;
const balances = defineTable<number>({ name: 'balances' });

function usedHeapBytes(): number {
  if (globalThis.gc === undefined) throw new Error('run node with --expose-gc');
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/**
 * A turn is the time between two callbacks of `setImmediate`, so it includes garbage collection. Its CPU time leaves
 * out the time that other processes took from it.
 */
async function measure<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
  const longestMs = { wall: 0, cpu: 0, collection: 0 };
  const collections = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) longestMs.collection = Math.max(longestMs.collection, duration);
  });
  collections.observe({ entryTypes: ['gc'] });
  const startMs = performance.now();
  let lastMs = { wall: startMs, cpu: threadCpuMs() };
  const endTurn = (): void => {
    const nowMs = { wall: performance.now(), cpu: threadCpuMs() };
    longestMs.wall = Math.max(longestMs.wall, nowMs.wall - lastMs.wall);
    longestMs.cpu = Math.max(longestMs.cpu, nowMs.cpu - lastMs.cpu);
    lastMs = nowMs;
  };
  const onTurn = (): void => {
    endTurn();
    next = setImmediate(onTurn);
  };
  let next = setImmediate(onTurn);
  const result = await work();
  endTurn();
  clearImmediate(next);
  collections.disconnect();
  const [wall, cpu, collection] = Object.values(longestMs).map((ms) => `${ms.toFixed(1)} ms`);
  const longest = `longest turn ${wall}, in CPU time ${cpu}; longest garbage collection ${collection}`;
  console.log(`${name}: ${(lastMs.wall - startMs).toFixed(0)} ms; ${longest}`);
  return result;
}

const directory = await mkdtemp(join(tmpdir(), 'store-size-'));
const options = { clusterId: 'size', nodeId: 1, directory, peers: { 1: `127.0.0.1:${await freePort()}` } };

async function fillAndSave(): Promise<void> {
  await using store = await startStore({ ...options, snapshotAfterBytes: 2 ** 28 });
  const emptyBytes = usedHeapBytes();
  for (let first = 0; first < keyCount; first += keysPerTransaction) {
    await store.transact((tx) => {
      for (let key = first; key < first + keysPerTransaction; key++) {
        tx.set(balances, `account-${`${key}`.padStart(8, '0')}`, key);
      }
    });
  }
  const bytesPerKey = (usedHeapBytes() - emptyBytes) / keyCount;
  console.log(`${keyCount} keys of 16 characters with a number: ${bytesPerKey.toFixed(0)} bytes of heap per key`);
  for (let round = 0; round < 3; round++) {
    await store.transact((tx) => tx.set(balances, 'round', round));
    await measure('snapshot', () => store.node.takeSnapshot());
    const { length } = await measure('export', () => store.export());
    if (round === 2) console.log(`the export has ${length} bytes`);
  }
}

try {
  await fillAndSave();
  for (let round = 0; round < 3; round++) {
    usedHeapBytes();
    await (await measure('restore', () => startStore(options))).stop();
  }
} finally {
  await rm(directory, { recursive: true });
}
