import { isMainThread } from 'node:worker_threads';

/* Preloaded as `planted-slowdown.ts?percent=15`, this spins for that share of the process's other CPU time. */

const share = Number(new URL(import.meta.url).searchParams.get('percent')) / 100;
/** Several times per round. A faster timer would add a cost of its own to both sides. */
const intervalMs = 20;
let wastedMs = 0;

function readCpuTime(): { readonly processMs: number; readonly threadMs: number } {
  const toMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000;
  // Linux updates a thread's time at each tick, and when the time of its process is read.
  return { processMs: toMs(process.cpuUsage()), threadMs: toMs(process.threadCpuUsage()) };
}

function waste(): void {
  const before = readCpuTime();
  const dueMs = Math.max(0, share * (before.processMs - wastedMs) - wastedMs);
  const endMs = performance.now() + dueMs;
  while (performance.now() < endMs);
  // The baseline reads these clocks too, so their cost is no part of the slowdown.
  wastedMs += Math.min(dueMs, readCpuTime().threadMs - before.threadMs);
}

// Worker threads inherit the options of Node.
if (isMainThread) setInterval(waste, intervalMs).unref();
