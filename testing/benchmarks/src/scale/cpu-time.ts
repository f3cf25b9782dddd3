import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const repetitions = 9;

/** The median CPU time of some work, in milliseconds, without what other programs do. */
export function medianTime(work: () => void): number {
  const times = Array.from({ length: repetitions }, () => {
    const startedMs = cpuTimeMs();
    work();
    return cpuTimeMs() - startedMs;
  });
  return times.sort((one, other) => one - other)[Math.floor(repetitions / 2)] ?? Number.NaN;
}

/** The CPU time of work that is too short to be measured once, in microseconds. */
export function timeOfEach(repeated: number, work: () => void): number {
  const startedMs = cpuTimeMs();
  for (let index = 0; index < repeated; index++) work();
  return ((cpuTimeMs() - startedMs) * 1000) / repeated;
}

/** The CPU time of some work, in milliseconds. */
export async function timeOf(work: () => void | Promise<void>): Promise<number> {
  const startedMs = cpuTimeMs();
  await work();
  return cpuTimeMs() - startedMs;
}

/** Of this thread, which other programs do not delay. */
function cpuTimeMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** Bytes of objects that are in use. */
export function usedHeap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}
