import { setTimeout as sleep } from 'node:timers/promises';
import { watchCpuTime } from '../broker/process-usage.ts';
import { quantile } from '../statistics.ts';
import { runCommand } from './brokers.ts';
import type { Bench } from './measure.ts';

/** The command that switches the mode also takes the brokers' time. */
const settleMs = 1000;
const windowMs = 8000;

/**
 * Measures what the detection of slow brokers costs a healthy cluster. It switches the mode of running brokers, because
 * two processes of the same code differ by more than that cost. So does the machine's speed from one window to the
 * next: the brokers' CPU time is divided by that of the clients, whose work is the same in both modes.
 */
export async function measureCost({ cluster, clients, signal }: Bench, rounds: number): Promise<void> {
  const takeBrokersMs = watchAll(cluster.brokers);
  const takeClientsMs = watchAll(clients.map(({ program }) => program));
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const relative = { act: 0, off: 0 };
    for (const mode of (rounds - round) % 2 === 0 ? (['act', 'off'] as const) : (['off', 'act'] as const)) {
      await runCommand(cluster, 'cluster', 'settings', `--set=broker.demotion.mode=${mode}`);
      await sleep(settleMs, undefined, { signal });
      takeBrokersMs();
      takeClientsMs();
      await sleep(windowMs, undefined, { signal });
      const [brokersMs, clientsMs] = [takeBrokersMs(), takeClientsMs()];
      relative[mode] = brokersMs / clientsMs;
      console.log(`CPU ms with ${mode}: brokers ${brokersMs.toFixed()}, clients ${clientsMs.toFixed()}`);
    }
    ratios.push(relative.act / relative.off);
  }
  const [least, median, most] = [0, 0.5, 1].map((share) => quantile(ratios, share).toFixed(3));
  console.log(`act divided by off: ${median} (${least} to ${most})`);
}

function watchAll(processes: readonly { readonly pid: number }[]): () => number {
  const watches = processes.map(({ pid }) => watchCpuTime(pid));
  return () => watches.reduce((sum, take) => sum + take(), 0);
}
