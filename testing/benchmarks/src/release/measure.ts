import { randomInt } from 'node:crypto';
import { mkdtempDisposable } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connect } from '@streambus/client';
import { startBrokerProcesses, startRemote } from '@streambus-testing/harness';
import { whenInSync } from '../broker/cluster-calls.ts';
import { watchCpuTime } from '../broker/process-usage.ts';
import { brokerFlags, clientFlags, memoryDirectory } from './conditions.ts';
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
}

/** The CPU time for each unit of work, in µs. `client` is the process of the load. */
export type Costs = Readonly<Record<'broker' | 'client', number>>;

export interface Round {
  readonly checkout: Costs;
  readonly baseline: Costs;
}

interface Side {
  step(): Promise<void>;
  /** Returns the costs since the last call, so work that a process defers beyond its step counts too. */
  takeCosts(): Costs;
}

/** Measures a load with new processes. */
export async function measureAttempt(load: LoadName, plan: Plan, signal: AbortSignal): Promise<Round[]> {
  await using stack = new AsyncDisposableStack();
  // Both start at once, so that neither gets the better part of the free memory.
  const starts = [startSide(load, plan.checkout, stack), startSide(load, plan.baseline, stack)] as const;
  // If one side fails, the other must not add processes to a disposed stack.
  await Promise.allSettled(starts);
  const [checkout, baseline] = await Promise.all(starts);
  // The sides alternate strictly: a side that ran twice in a row would find the CPU's caches warm.
  const order = randomInt(2) === 0 ? [checkout, baseline] : [baseline, checkout];
  const { warmUpRounds, stepsPerRound, scale = 1 }: Load = loads[load];
  const rounds: Round[] = [];
  while (rounds.length < warmUpRounds + scale * plan.rounds) {
    signal.throwIfAborted();
    for (let steps = 0; steps < stepsPerRound; steps++) for (const side of order) await side.step();
    rounds.push({ checkout: checkout.takeCosts(), baseline: baseline.takeCosts() });
  }
  return rounds.slice(warmUpRounds);
}

async function startSide(load: LoadName, version: Version, stack: AsyncDisposableStack): Promise<Side> {
  const { bootstrap, pids } = await startBrokers(loads[load], version, stack);
  const entryOf = (name: string): string => join(version.sources, 'packages', name, 'src/index.ts');
  const options = {
    flags: [...clientFlags, ...version.nodeOptions],
    environment: { PACKED_CLIENT: entryOf('client') },
  };
  const client = stack.use(startRemote<LoadCalls>(new URL('load-program.ts', import.meta.url), load, options));
  await client.call('open', load, { bootstrap, raft: pathToFileURL(entryOf('raft')).href });
  let units = 0;
  const meters = { brokers: pids.map(watchCpuTime), client: watchCpuTime(client.pid) };
  return {
    async step() {
      await client.call('step');
      units += loads[load].unitsPerStep;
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
  version: Version,
  stack: AsyncDisposableStack,
): Promise<{ readonly bootstrap: string; readonly pids: readonly number[] }> {
  if (count === 0) return { bootstrap: '', pids: [] };
  const brokers = stack.use(
    await startBrokerProcesses({
      dataDir: stack.use(await mkdtempDisposable(join(memoryDirectory, 'streambus-'))).path,
      count,
      binary: version.binary,
      settings: ['group.initial.rebalance.delay.ms=0'],
      nodeOptions: () => [...brokerFlags, ...version.nodeOptions],
    }),
  );
  if (partitions !== undefined) {
    await using cluster = connect(brokers.bootstrap);
    await cluster.admin.createTopic(destination, { partitions, replicas: count });
    await whenInSync(brokers.of(1).bootstrap, destination);
  }
  return { bootstrap: brokers.bootstrap, pids: brokers.ids.map((id) => brokers.of(id).pid) };
}
