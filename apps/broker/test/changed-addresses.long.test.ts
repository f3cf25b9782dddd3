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
