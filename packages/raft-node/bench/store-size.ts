// Measures a store with many keys on the real disk: memory per key, and the turns of the event loop during a snapshot,
// an export and a restore. Run it with `pnpm store-size [KEYS]`.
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

/** A turn is the time between two callbacks of `setImmediate`, so it includes garbage collection. */
async function measure<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
  const turnsMs: number[] = [];
  const startMs = performance.now();
  let lastMs = startMs;
  const pausesMs: number[] = [];
  const collections = new PerformanceObserver((list) =>
    pausesMs.push(...list.getEntries().map(({ duration }) => duration)),
  );
  collections.observe({ entryTypes: ['gc'] });
  const onTurn = (): void => {
    const nowMs = performance.now();
    turnsMs.push(nowMs - lastMs);
    lastMs = nowMs;
    next = setImmediate(onTurn);
  };
  let next = setImmediate(onTurn);
  const result = await work();
  clearImmediate(next);
  turnsMs.push(performance.now() - lastMs);
  const totalMs = performance.now() - startMs;
  collections.disconnect();
  const longestMs = turnsMs.reduce((one, other) => Math.max(one, other));
  const long = turnsMs.filter((ms) => ms >= 10).length;
  console.log(
    `${name}: ${totalMs.toFixed(0)} ms, longest turn ${longestMs.toFixed(1)} ms, ${long} of 10 ms or more, longest garbage collection ${Math.max(0, ...pausesMs).toFixed(1)} ms`,
  );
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
