import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/* The conditions under which equal code takes equal CPU time. Each removes one source of noise from both sides. */

/** On tmpfs a sync returns at once, so the disk does not decide how many records share one. */
export const memoryDirectory = '/dev/shm';

const steadyV8 = [
  // TurboFan compiles for longer than an attempt lasts, and each version of the broker schedules it differently.
  '--no-turbofan',
  // Code that runs once per step is then compiled during the warm-up.
  '--invocation-count-for-maglev=50',
  // Compilations and collections then follow the work, and not the scheduler or the clock.
  '--single-threaded',
  '--no-memory-reducer',
  '--no-flush-bytecode',
  // At a random moment, V8 may begin to allocate a producer's records in the old generation, which doubles their cost.
  '--no-allocation-site-pretenuring',
];

/** The young generation has the size that `keepYoungGenerationSmall` aims at. */
export const brokerFlags: readonly string[] = [...steadyV8, ...fixedSemiSpace(4)];
export const clientFlags: readonly string[] = [...steadyV8, ...fixedSemiSpace(16)];

function fixedSemiSpace(sizeMiB: number): string[] {
  return [`--min-semi-space-size=${sizeMiB}`, `--max-semi-space-size=${sizeMiB}`];
}

/**
 * Pins this thread, and the processes that it starts later, to the last core that it may use, because virtual cores
 * differ in speed. Under SCHED_BATCH a woken receiver does not preempt the sender, which would split its batch.
 */
export function pinToOneCore(): void {
  const core = /^Cpus_allowed_list:.*?(\d+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1];
  assert(core !== undefined, '/proc/self/status does not list the allowed cores');
  execFileSync('taskset', ['--cpu-list', '--pid', core, `${process.pid}`]);
  execFileSync('chrt', ['--batch', '--pid', '0', `${process.pid}`]);
}
