import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '@streambus-testing/broker';
import { type RunningBroker, type StartBrokerOptions, startBroker } from 'streambus';
import { expect, it, vi } from 'vitest';
import { makeDirectory } from './cli-process.ts';
import { ask, hostOf, numbersIn, produceNumbers } from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

const addressOf = (machine: number) => ({ host: hostOf(machine), port: 9093 });

/** Starts a broker of a cluster that has grown from broker 1, at the addresses that begin behind `base`. */
function start(
  path: string,
  nodeId: number,
  base: number,
  more: StartBrokerOptions['config'] = {},
): Promise<RunningBroker> {
  const config = {
    nodeId,
    peerListen: addressOf(base + nodeId),
    join: nodeId === 1 ? undefined : addressOf(base + 1),
    shutdownTimeoutMs: 2000,
    ...more,
  };
  return startBroker({ storage: { dir: join(path, `data-${nodeId}`) }, config });
}

/** Leaves the directories of three voters, which have ten records. */
async function growAndStop(path: string, base: number): Promise<void> {
  const first = await start(path, 1, base);
  const others = await Promise.all([start(path, 2, base), start(path, 3, base)]);
  await vi.waitFor(async () => {
    const { brokers } = await ask<{ brokers: { metadata: string }[] }>(first.bootstrap, 'cluster', 'status');
    expect(brokers.map(({ metadata }) => metadata).toSorted()).toEqual(['leader', 'voter', 'voter']);
  }, waitOptions);
  await ask(first.bootstrap, 'topics', 'create', 'orders', '--partitions', '1', '--replicas', '3');
  await produceNumbers(first.bootstrap, 'orders', 0, 10);
  await Promise.all([first, ...others].map((broker) => broker.close()));
}

it('brokers find each other through join when all addresses have changed', async () => {
  using directory = makeDirectory();
  await growAndStop(directory.path, 10);
  await using brokers = new AsyncDisposableStack();
  const moved = await Promise.all([1, 2, 3].map(async (id) => brokers.use(await start(directory.path, id, 20))));
  for (const { bootstrap } of moved) expect(await numbersIn(bootstrap, 'orders')).toHaveLength(10);
});

it('a second survivor can be recovered on its own and read, beside the recovered cluster', async () => {
  using directory = makeDirectory();
  await growAndStop(directory.path, 30);
  for (const id of [1, 2]) {
    const args = ['cluster', 'recover', '--data-dir', join(directory.path, `data-${id}`), '--accept-loss'];
    expect(await runCommand(args)).toMatchObject({ code: 0 });
  }
  await using kept = await start(directory.path, 1, 30);
  await using other = await start(directory.path, 2, 30);
  await produceNumbers(kept.bootstrap, 'orders', 10, 5);
  expect(await numbersIn(kept.bootstrap, 'orders')).toHaveLength(15);
  expect(await numbersIn(other.bootstrap, 'orders')).toHaveLength(10);
});

it('brokers that have moved one at a time find each other after a restart, with outdated entries in peers', async () => {
  using directory = makeDirectory();
  const ids = [1, 2];
  const startAt = (nodeId: number, base: number) => {
    const peers = ids.map((id) => ({ id, address: addressOf((id === nodeId ? base : 40) + id) }));
    return start(directory.path, nodeId, base, { join: undefined, peers, clusterId: 'moving' });
  };
  await using brokers = new AsyncDisposableStack();
  const running = await Promise.all(ids.map(async (id) => brokers.use(await startAt(id, 40))));
  for (const [index, id] of ids.entries()) {
    await running[index]?.close();
    running[index] = brokers.use(await startAt(id, 50));
  }
  await Promise.all(running.map((broker) => broker.close()));
  for (const { bootstrap } of await Promise.all(ids.map(async (id) => brokers.use(await startAt(id, 50)))))
    expect(await ask(bootstrap, 'cluster', 'status')).toMatchObject({ waitsFor: null });
});

it('cluster recover does not call a replica in sync whose files are gone', async () => {
  using directory = makeDirectory();
  await growAndStop(directory.path, 60);
  const dataDir = join(directory.path, 'data-1');
  const recover = async () => (await runCommand(['cluster', 'recover', '--data-dir', dataDir])).stdout;
  expect(await recover()).toMatch(/orders +0 +(in sync|MAY LACK RECORDS: not in sync)/);
  rmSync(join(dataDir, 'topics/orders'), { recursive: true });
  expect(await recover()).toMatch(/orders +0 +ALL LOST: its files are missing.*has lost files/s);
});
