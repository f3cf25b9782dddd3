import assert from 'node:assert/strict';
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { type NodeSettings, nodeIds } from './settings.ts';
import type { Step, steps } from './steps.ts';

const { core, host } = parseArgs({
  options: { core: { type: 'boolean', default: false }, host: { type: 'string', default: '127.0.0.1' } },
}).values;
const root = mkdtempSync(join(tmpdir(), 'metadata-cluster-'));
const nodes = new Map(nodeIds.map((id) => [id, startProcess(id)]));
process.on('exit', () => {
  for (const node of nodes.values()) node.kill('SIGKILL');
  rmSync(root, { recursive: true, maxRetries: 5 });
});

await ask(1, 'findRaftLeader');
await run(1, 'registerBrokers');
await run(2, 'createTopic');
await run(3, 'addPartitions');
await run(1, 'moveLeaders');
await run(2, 'shrinkIsrs');

const leader = await ask(1, 'findRaftLeader');
assert(leader !== undefined);
await ask(leader, 'dieInNextBurst');
const death = once(processOf(leader), 'exit');
nodes.delete(leader);
await run(Math.min(...nodes.keys()), 'moveLeaders');
const [, signal] = await death;
console.log(`The Raft leader died of ${signal} during that burst.`);
process.exit();

function startProcess(id: number): ChildProcess {
  const settings: NodeSettings = { id, host, directory: join(root, `${id}`), onCore: core };
  const child = fork(new URL('./node.ts', import.meta.url), [JSON.stringify(settings)]);
  return child.on('exit', () => assert(!nodes.has(id), `node ${id} has failed`));
}

function processOf(id: number): ChildProcess {
  return nodes.get(id) ?? assert.fail(`node ${id} does not run`);
}

async function ask<Name extends Step>(id: number, step: Name): Promise<Awaited<ReturnType<(typeof steps)[Name]>>> {
  processOf(id).send(step);
  const [{ result }] = await once(processOf(id), 'message');
  return result;
}

/** Runs a step on one node, and compares the states of all. */
async function run(id: number, step: Step): Promise<void> {
  await ask(id, step);
  const summary = await ask(id, 'summarize');
  for (const other of nodes.keys()) assert.deepEqual(await ask(other, 'summarize'), summary);
  const { brokers, partitions, leaderChanges, outOfSync } = summary;
  console.log(
    `${step}: ${brokers} brokers, ${partitions} partitions, ${leaderChanges} leader changes, ${outOfSync} out of sync`,
  );
}
