import { statfsSync } from 'node:fs';
import { availableParallelism, cpus, loadavg, tmpdir, totalmem, type } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

/** Linux's magic numbers. */
const fileSystems = new Map([
  [0xef53, 'ext4'],
  [0x5846_5342, 'XFS'],
  [0x9123_683e, 'Btrfs'],
  [0x2fc1_2fc1, 'ZFS'],
  [0x794c_7630, 'overlayfs'],
  [0x0102_1994, 'tmpfs'],
]);

function findFileSystem(directory: string): string {
  const magic = statfsSync(directory).type;
  return fileSystems.get(magic) ?? `file system 0x${magic.toString(16)}`;
}

/** Servers keep their data in the temporary directory. Returns why that is no disk, if it is none. */
export function findDiskProblem(): string | undefined {
  if (findFileSystem(tmpdir()) !== 'tmpfs') return undefined;
  return `${tmpdir()} is on tmpfs, where a sync does nothing and no system is durable; set TMPDIR to a directory on a disk`;
}

/** Prints the machine's hardware and load, and where servers keep their data. */
export function printMachine(): void {
  const load = loadavg().map((one) => one.toFixed(1));
  console.log(
    `node ${process.version}, ${availableParallelism()} cores, load ${load.join(' ')}, data in ${tmpdir()} (${findFileSystem(tmpdir())})`,
  );
  const problem = findDiskProblem();
  if (problem !== undefined) console.error(`warning: ${problem}`);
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
