import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { startTracedBroker } from '@streambus-testing/harness/turns';
import { integerOptions } from '../integer-options.ts';
import { RegistryFuzzer } from './fuzz-registry.ts';

/** Loads the registry's code, which is not what is measured. */
const warmUpSeed = 0;

/**
 * `--profile 1` names the functions in long turns. It is off by default, because the profiler makes turns longer.
 *
 * @returns the exit code
 */
export async function run(args: readonly string[]): Promise<number> {
  const { seed: first, seconds, profile } = integerOptions(args, { seed: 1, seconds: 60, profile: 0 });
  await using directory = await makeTemporaryDirectory();
  const { broker, reports } = await startTracedBroker({ dataDir: directory.path }, profile > 0);
  await using _ = broker;
  const fuzzer = new RegistryFuzzer(broker);
  await fuzzer.prepare();
  await fuzzer.run(warmUpSeed);
  await reports.ask(broker.pid);
  const endMs = performance.now() + seconds * 1000;
  const total = { problems: 0, longTurns: 0, longestMs: 0 };
  let seed = first;
  do {
    // If the broker crashes, this line names the seed.
    process.stderr.write(`\rseed ${seed}`);
    const problems = await fuzzer.run(seed).catch((cause: unknown) => {
      throw new Error(`seed ${seed} failed. The broker wrote: ${broker.stderr().slice(-2000)}`, { cause });
    });
    const { count, longest } = await reports.ask(broker.pid);
    const turns = longest.map(({ ms, causes }) => [`a turn of ${ms} ms`, ...causes].join('\n    '));
    for (const line of [...problems, ...turns]) console.log(`\nseed ${seed}: ${line}`);
    total.problems += problems.length;
    total.longTurns += count;
    total.longestMs = Math.max(total.longestMs, longest[0]?.ms ?? 0);
    seed++;
  } while (performance.now() < endMs);
  console.log(`\nseeds ${first} to ${seed - 1}`);
  for (const [key, count] of [...fuzzer.counts].sort()) console.log(`${key}: ${count}`);
  const longest = total.longTurns > 0 ? `, up to ${total.longestMs} ms` : '';
  console.log(`${total.problems} problems, ${total.longTurns} event-loop turns above the limit${longest}`);
  return total.problems + total.longTurns > 0 ? 1 : 0;
}
