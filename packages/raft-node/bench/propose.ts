/**
 * Proposals per second and their latency on a real directory with real syncs, beside the bare disk's own write and sync in the same run, and the time
 * from `start` to leader on an empty directory.
 *
 *     node --conditions=@streambus/source bench/propose.ts [--json]
 */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRaftNode, type RaftNode, type StateMachine } from '@streambus/raft-node';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';

const entryBytes = 256;
const runMs = 3_000;
const startRounds = 15;

interface Row {
  readonly what: string;
  /** Undefined where that is not the question. */
  readonly perSecond: number | undefined;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

const response = new Uint8Array(8);
const counter: StateMachine = { apply: () => response, snapshot: () => response, restore: () => {} };

function createNode(folder: string): RaftNode {
  return createRaftNode(
    { clusterId: 'bench', nodeId: 1, storage: { folder } },
    { disk: createNodeDisk(), clock: nodeClock, random: nodeRandom, stateMachine: counter },
  );
}

function quantile(sorted: readonly number[], q: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * q))] ?? 0;
}

function row(what: string, durationsMs: number[], elapsedMs?: number): Row {
  durationsMs.sort((a, b) => a - b);
  const perSecond = elapsedMs === undefined ? undefined : Math.round((durationsMs.length / elapsedMs) * 1000);
  return { what, perSecond, p50Ms: quantile(durationsMs, 0.5), p99Ms: quantile(durationsMs, 0.99) };
}

/** One write and one sync after the other, as fast as the disk goes: what no node with one proposal in flight can beat. */
async function measureDisk(directory: string, sizeBytes: number): Promise<Row> {
  const file = await createNodeDisk().open(join(directory, `bare-${sizeBytes}`), 'create');
  const chunk = new Uint8Array(sizeBytes).fill(7);
  const durationsMs: number[] = [];
  const startMs = performance.now();
  let position = 0;
  for (let nowMs = startMs; nowMs - startMs < runMs; nowMs = performance.now()) {
    await file.write([chunk], position);
    await file.sync();
    position += sizeBytes;
    durationsMs.push(performance.now() - nowMs);
  }
  await file.close();
  return row(`bare disk: write ${sizeBytes} B, fdatasync`, durationsMs, performance.now() - startMs);
}

/** What is written beside each record of the log: how far the log is. Nothing waits for a sync of it. */
async function measureNote(directory: string): Promise<Row> {
  const file = await createNodeDisk().open(join(directory, 'bare-note'), 'write');
  const chunk = new Uint8Array(12).fill(7);
  const durationsMs: number[] = [];
  const startMs = performance.now();
  for (let nowMs = startMs; nowMs - startMs < runMs / 3; nowMs = performance.now()) {
    await file.write([chunk], 0);
    durationsMs.push(performance.now() - nowMs);
  }
  await file.close();
  return row('bare disk: overwrite 12 B', durationsMs, performance.now() - startMs);
}

async function measureProposals(directory: string, inFlight: number): Promise<Row> {
  const node = createNode(join(directory, `node-${inFlight}`));
  await node.start();
  await node.readBarrier();
  const data = new Uint8Array(entryBytes).fill(7);
  const durationsMs: number[] = [];
  const startMs = performance.now();
  const client = async (): Promise<void> => {
    for (let nowMs = performance.now(); nowMs - startMs < runMs; nowMs = performance.now()) {
      await node.propose(data);
      durationsMs.push(performance.now() - nowMs);
    }
  };
  await Promise.all(Array.from({ length: inFlight }, client));
  const elapsedMs = performance.now() - startMs;
  await node.stop();
  return row(`propose, ${inFlight} in flight`, durationsMs, elapsedMs);
}

async function measureStart(directory: string, again: boolean): Promise<Row> {
  const durationsMs: number[] = [];
  for (let round = 0; round < startRounds; round++) {
    const node = createNode(join(directory, again ? 'start-again' : `start-${round}`));
    const startMs = performance.now();
    await node.start();
    await node.readBarrier();
    durationsMs.push(performance.now() - startMs);
    await node.stop();
  }
  return row(`start to leader, ${again ? 'existing' : 'empty'} folder`, again ? durationsMs.slice(1) : durationsMs);
}

const directory = fs.mkdtempSync(join(tmpdir(), 'raft-node-bench-'));
const rows: Row[] = [];
try {
  rows.push(await measureStart(directory, false), await measureStart(directory, true));
  rows.push(await measureDisk(directory, entryBytes), await measureDisk(directory, 64 * entryBytes));
  rows.push(await measureNote(directory));
  for (const inFlight of [1, 64, 1024]) rows.push(await measureProposals(directory, inFlight));
} finally {
  fs.rmSync(directory, { recursive: true });
}
if (process.argv.includes('--json')) process.stdout.write(`${JSON.stringify(rows)}\n`);
else
  console.table(
    rows.map(({ p50Ms, p99Ms, ...rest }) => ({ ...rest, p50Ms: p50Ms.toFixed(3), p99Ms: p99Ms.toFixed(3) })),
  );
