import { setTimeout as sleep } from 'node:timers/promises';
import { quantile } from '../statistics.ts';
import { runCommand } from './brokers.ts';
import type { Bench } from './measure.ts';

const windowMs = 3000;

/**
 * Measures what the detection of slow brokers costs a healthy cluster. It switches the mode of running brokers, because
 * two processes of the same code differ by more than that cost.
 */
export async function measureCost({ cluster, signal }: Bench, rounds: number): Promise<void> {
  const readUsedMs = (): number => cluster.brokers.reduce((sum, { cpuTimeMs }) => sum + cpuTimeMs, 0);
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const usedMs = { act: 0, off: 0 };
    for (const mode of ['act', 'off', 'off', 'act'] as const) {
      await runCommand(cluster, 'cluster', 'settings', `--set=broker.demotion.mode=${mode}`);
      const beforeMs = readUsedMs();
      await sleep(windowMs, undefined, { signal });
      usedMs[mode] += readUsedMs() - beforeMs;
    }
    ratios.push(usedMs.act / usedMs.off);
    console.log(`CPU ms of the brokers: ${usedMs.act} with act, ${usedMs.off} with off`);
  }
  const [least, median, most] = [0, 0.5, 1].map((share) => quantile(ratios, share).toFixed(3));
  console.log(`act divided by off: ${median} (${least} to ${most})`);
}
