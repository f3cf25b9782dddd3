import { availableParallelism, cpus, loadavg, totalmem, type } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

/** Prints the machine's hardware and load. */
export function printMachine(): void {
  const load = loadavg().map((one) => one.toFixed(1));
  console.log(`node ${process.version}, ${availableParallelism()} cores, load ${load.join(' ')}`);
}

export interface Machine {
  readonly system: string;
  readonly processor: string;
  readonly cores: number;
  readonly memoryGiB: number;
}

export function describeMachine(): Machine {
  return {
    system: `${type()} ${process.arch}`,
    processor: cpus()[0]?.model ?? 'unknown',
    cores: availableParallelism(),
    memoryGiB: Math.round(totalmem() / 2 ** 30),
  };
}

const maxBusyCores = 0.25;

/**
 * Resolves with false if no sample of two seconds finds the machine idle. The load average would not do, because it remembers the
 * previous benchmark for minutes.
 */
export async function becomesIdle(maxSamples: number, sample = sampleBusyCores): Promise<boolean> {
  for (let count = 0; count < maxSamples; count++) if ((await sample()) <= maxBusyCores) return true;
  return false;
}

async function sampleBusyCores(): Promise<number> {
  const sampleMs = 2000;
  const busyMs = (): number =>
    cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
  const beforeMs = busyMs();
  await sleep(sampleMs);
  return (busyMs() - beforeMs) / sampleMs;
}
