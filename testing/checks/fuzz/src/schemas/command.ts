import { getHeapStatistics } from 'node:v8';
import { integerOptions } from '../integer-options.ts';
import { emptyReport, fuzzSchemas } from './fuzz-schemas.ts';

/** @returns the exit code */
export async function run(args: readonly string[]): Promise<number> {
  const { seed: first, seconds } = integerOptions(args, { seed: 1, seconds: 60 });
  const report = emptyReport();
  let seed = first;
  // CPU time, so that a busy machine does the same work.
  do {
    // If the process runs out of memory, this line names the seed.
    process.stderr.write(`\rseed ${seed}`);
    fuzzSchemas(seed++, report);
    for (const problem of report.problems.splice(0)) {
      process.exitCode = 1;
      console.log(`\n${problem}`);
    }
  } while (process.cpuUsage().user < seconds * 1e6);
  const heapMiB = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  console.log(`\nseeds ${first} to ${seed - 1}, with a heap limit of ${heapMiB} MiB`);
  for (const [key, count] of [...report.counts].sort()) console.log(`${key}: ${count}`);
  console.log(`slowest: ${Math.round(report.slowest.cpuMs)} ms of CPU time, ${report.slowest.what}`);
  return process.exitCode === 1 ? 1 : 0;
}
