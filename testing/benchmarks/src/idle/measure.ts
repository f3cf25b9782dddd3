import { setTimeout as sleep } from 'node:timers/promises';
import { runOrThrow } from '@streambus-testing/harness';
import { watchCpuTime } from '../broker/process-usage.ts';
import type { Checkout } from '../cluster/start.ts';
import type { PartContext } from '../figures/part.ts';
import { runCallers, timeAcknowledgement } from '../small-requests/callers.ts';
import { startNats } from '../small-requests/nats.ts';
import { findNats } from '../small-requests/nats-servers.ts';
import { startStreamBus } from '../small-requests/streambus.ts';

interface Plan {
  readonly checkouts: readonly Checkout[];
  readonly rounds: number;
  /** Unmeasured time after the last record, in which V8 finishes compiling and shrinks its heap. */
  readonly settleSeconds: number;
}

export const usualPlan: Plan = { checkouts: [], rounds: 3, settleSeconds: 45 };
const partitions = 12;

/** The CPU time of three brokers without clients, beside three NATS servers in the same seconds. */
export async function measure({ recorder, stack, directory }: PartContext, plan: Plan = usualPlan): Promise<void> {
  const nats = await findNats(directory);
  recorder.noteVersion('NATS', await runOrThrow(nats, '--version'));
  const clusters = new Map([['streambus', stack.use(await startStreamBus(`${directory}/streambus`))]]);
  for (const [index, { name, binary }] of plan.checkouts.entries())
    clusters.set(name, stack.use(await startStreamBus(`${directory}/checkout-${index}`, binary)));
  clusters.set('nats', stack.use(await startNats(nats, `${directory}/nats`)));
  for (const cluster of clusters.values()) {
    await using topic = await cluster.createTopic('idle', partitions, { isKept: true });
    await runCallers(timeAcknowledgement(topic, 1000), 1, [], recorder.size(7000, 300));
  }
  await sleep(recorder.size(plan.settleSeconds * 1000, 0));

  const meters = Array.from(clusters, ([name, { pids }]) => ({ name, readPercent: watchCoreShare(pids) }));
  for (let round = 0; round < recorder.size(plan.rounds, 1); round++) {
    await sleep(recorder.size(20_000, 2000));
    for (const { name, readPercent } of meters) recorder.add('idle-cluster', name, { percentOfCore: readPercent() });
  }
}

/** Returns a function that reads the percentage of one core that the processes have used since its last call. */
function watchCoreShare(pids: readonly number[]): () => number {
  const watches = pids.map(watchCpuTime);
  let sinceMs = performance.now();
  const read = (): number => {
    const elapsedMs = performance.now() - sinceMs;
    sinceMs += elapsedMs;
    return (100 * watches.reduce((sum, watch) => sum + watch(), 0)) / elapsedMs;
  };
  read();
  return read;
}
