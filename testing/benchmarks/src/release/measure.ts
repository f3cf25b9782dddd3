import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, startRemote } from '@streambus-testing/harness';
import { whenInSync } from '../broker/cluster-calls.ts';
import { watchCpuTime } from '../broker/process-usage.ts';
import { startStreamBus } from '../cluster/start.ts';
import type { LoadCalls } from './load-program.ts';
import { destination, type Load, type LoadName, loads } from './loads.ts';

/** One side of the comparison. */
export interface Version {
  /** The root of its installed sources. */
  readonly sources: string;
  /** Its `bin/streambus.js`. */
  readonly binary: string;
  /** Given to Node in its brokers and in the process of its load. */
  readonly nodeOptions: readonly string[];
}

export interface Plan {
  readonly checkout: Version;
  readonly baseline: Version;
  readonly rounds: number;
  readonly windowMs: number;
  readonly warmUpMs: number;
}

/** The CPU time for each unit of work, in µs. `client` is the process of the load. */
export type Costs = Readonly<Record<'broker' | 'client', number>>;

export interface Round {
  readonly checkout: Costs;
  readonly baseline: Costs;
}

/** At a random moment, V8 may begin to allocate a producer's records in the old generation, which doubles their cost. */
const steadyHeap = ['--no-allocation-site-pretenuring'];

interface Side {
  run(durationMs: number): Promise<void>;
  /** Returns the costs since the last call, so work that a process defers beyond its window counts too. */
  takeCosts(): Costs;
}

/** Measures a load with new processes. `owner` stops them if the run is interrupted. */
export async function measureAttempt(load: LoadName, plan: Plan, owner: AsyncDisposableStack): Promise<Round[]> {
  await using stack = owner.use(new AsyncDisposableStack());
  // Both start at once, so that neither gets the better part of the free memory.
  const [checkout, baseline] = await Promise.all([
    startSide(load, plan.checkout, stack),
    startSide(load, plan.baseline, stack),
  ]);
  const { warmUpFactor = 1 }: Load = loads[load];
  const warmUp = async (side: Side): Promise<void> => {
    // V8 must also see the code that begins and ends a window.
    const endMs = performance.now() + plan.warmUpMs * warmUpFactor;
    while (performance.now() < endMs) await side.run(plan.windowMs);
  };
  await Promise.all([checkout, baseline].map(warmUp));
  for (const side of [checkout, baseline]) side.takeCosts();
  const rounds: Round[] = [];
  while (rounds.length < plan.rounds) {
    // In the order ABBA, a steady drift of the machine's speed affects both sides alike.
    const [outer, inner] = rounds.length % 2 === 0 ? [checkout, baseline] : [baseline, checkout];
    for (const side of [outer, inner, inner, outer]) await side.run(plan.windowMs);
    rounds.push({ checkout: checkout.takeCosts(), baseline: baseline.takeCosts() });
  }
  return rounds;
}

async function startSide(load: LoadName, version: Version, stack: AsyncDisposableStack): Promise<Side> {
  const { bootstrap, pids } = await startBrokers(loads[load], version, stack);
  const entryOf = (name: string): string => join(version.sources, 'packages', name, 'src/index.ts');
  const options = { flags: [...steadyHeap, ...version.nodeOptions], environment: { PACKED_CLIENT: entryOf('client') } };
  const client = stack.use(startRemote<LoadCalls>(new URL('load-program.ts', import.meta.url), load, options));
  await client.call('open', load, { bootstrap, raft: pathToFileURL(entryOf('raft')).href });
  let units = 0;
  const meters = { brokers: pids.map(watchCpuTime), client: watchCpuTime(client.pid) };
  return {
    async run(durationMs) {
      units += await client.call('run', durationMs);
    },
    takeCosts() {
      const brokerMs = meters.brokers.reduce((sum, takeMs) => sum + takeMs(), 0);
      const costs = { broker: (1000 * brokerMs) / units, client: (1000 * meters.client()) / units };
      units = 0;
      return costs;
    },
  };
}

async function startBrokers(
  { brokers: count, partitions }: Load,
  { binary, nodeOptions }: Version,
  stack: AsyncDisposableStack,
): Promise<{ readonly bootstrap: string; readonly pids: readonly number[] }> {
  if (count === 0) return { bootstrap: '', pids: [] };
  const dataDir = stack.use(await makeTemporaryDirectory()).path;
  const settings = ['group.initial.rebalance.delay.ms=0'];
  const brokers = await startStreamBus(stack, { dataDir, count, binary, settings, nodeOptions: () => nodeOptions });
  if (partitions === undefined) return brokers;
  await using cluster = connect(brokers.bootstrap);
  await cluster.admin.createTopic(destination, { partitions, replicas: count });
  await whenInSync(brokers.bootstrap.split(',')[0] ?? brokers.bootstrap, destination);
  return brokers;
}
