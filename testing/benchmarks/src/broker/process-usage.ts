import { readdirSync, readFileSync } from 'node:fs';

/** Linux counts CPU time in these, whatever the kernel's own clock is. */
const tickMs = 10;

/** The CPU time that a process has used so far, its own and the system's for it; NaN where the system has no `/proc`. */
export function cpuTimeMs(pid: number): number {
  try {
    // The name, in parentheses, may hold anything; the fields that count come after it.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
    return (Number(fields[11]) + Number(fields[12])) * tickMs;
  } catch {
    return Number.NaN;
  }
}

/**
 * Returns a function that reads the CPU time of a process since its last call, in milliseconds. Unlike {@link cpuTimeMs}
 * it does not round to ticks, so it suits short windows. It misses the last work of a thread that ends, and needs Linux.
 */
export function watchCpuTime(pid: number): () => number {
  const seenNs = new Map<string, number>();
  return () => {
    let spentNs = 0;
    for (const thread of readdirSync(`/proc/${pid}/task`)) {
      const totalNs = threadTimeNs(pid, thread);
      if (totalNs === undefined) continue;
      spentNs += totalNs - (seenNs.get(thread) ?? 0);
      seenNs.set(thread, totalNs);
    }
    return spentNs / 1e6;
  };
}

/** Undefined if the thread has just ended. */
function threadTimeNs(pid: number, thread: string): number | undefined {
  try {
    return Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10);
  } catch {
    return undefined;
  }
}

/** The resident memory of a process, in bytes; NaN where the system has no `/proc`. */
export function residentBytes(pid: number): number {
  try {
    const kib = /^VmRSS:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    return Number(kib) * 1024;
  } catch {
    return Number.NaN;
  }
}

/** The bytes that a process has read so far, from files and sockets; NaN where the system has no `/proc`. */
export function readBytes(pid: number): number {
  try {
    return Number(/^rchar: (\d+)$/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1]);
  } catch {
    return Number.NaN;
  }
}
