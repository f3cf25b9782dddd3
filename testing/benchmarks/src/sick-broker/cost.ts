import { setTimeout as sleep } from 'node:timers/promises';
import { watchCpuTime } from '../broker/process-usage.ts';
import { quantile } from '../statistics.ts';
import { runCommand } from './brokers.ts';
import type { Bench } from './measure.ts';

/** The command that switches the mode also takes the brokers' time. */
const settleMs = 1000;
/** A multiple of the interval of probes. */
const sampleMs = 800;
const samples = 21;

/**
 * Measures what the detection of slow brokers costs a healthy cluster. The machine's speed varies by more than that
 * cost, so two clusters run at the same time. They also differ by more, so they swap their modes in each round.
 *
 * @param other - is left in the mode `act`
 */
export async function measureCost(one: Bench, other: Bench, rounds: number): Promise<void> {
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++)
    ratios.push(Math.sqrt((await compare(one, other)) * (await compare(other, one))));
  const [least, median, most] = [0, 0.5, 1].map((share) => quantile(ratios, share).toFixed(3));
  console.log(`act divided by off: ${median} (${least} to ${most})`);
}

async function compare(acting: Bench, off: Bench): Promise<number> {
  const { signal } = acting;
  await Promise.all([setMode(acting, 'act'), setMode(off, 'off')]);
  await sleep(settleMs, undefined, { signal });
  const [takeActingMs, takeOffMs] = [watchBrokers(acting), watchBrokers(off)];
  const ratios: number[] = [];
  const totalMs = { act: 0, off: 0 };
  for (let sample = 0; sample < samples; sample++) {
    await sleep(sampleMs, undefined, { signal });
    const [actingMs, offMs] = [takeActingMs(), takeOffMs()];
    ratios.push(actingMs / offMs);
    totalMs.act += actingMs;
    totalMs.off += offMs;
  }
  console.log(`CPU ms of the brokers: ${totalMs.act.toFixed()} with act, ${totalMs.off.toFixed()} with off`);
  // V8 compiles in bursts, which add up to a third to a total.
  return quantile(ratios, 0.5);
}

async function setMode({ cluster }: Bench, mode: 'act' | 'off'): Promise<void> {
  await runCommand(cluster, 'cluster', 'settings', `--set=broker.demotion.mode=${mode}`);
}

function watchBrokers({ cluster }: Bench): () => number {
  const watches = cluster.brokers.map(({ pid }) => watchCpuTime(pid));
  const takeMs = (): number => watches.reduce((sum, take) => sum + take(), 0);
  // The first call returns the time since the processes' start.
  takeMs();
  return takeMs;
}
