import { onProgrammingError, toError } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { ConsumerRun } from './run-consumers.ts';
import { runProducer } from './run-producer.ts';
import { Stage } from './stage.ts';
import { ways } from './ways.ts';

export interface LeaseFailure {
  readonly seed: number;
  readonly way: string;
  readonly message: string;
  readonly trace: readonly string[];
}

/** Runs each way to consume and the producer once, each with a fault of its own. */
export async function runWays(seed: number): Promise<LeaseFailure[]> {
  const seeds = createSeededRandom(seed);
  const failures: LeaseFailure[] = [];
  for (const name of ['send', ...Object.keys(ways)]) {
    const random = createSeededRandom(seeds.uint32());
    const way = ways[name];
    const group = way?.groups[random.below(way.groups.length)] ?? 'none';
    const stage = new Stage(random, group === 'classic');
    stage.note(`${name}, group protocol: ${group}`);
    const stopListening = onProgrammingError((error) => stage.fail(`a programming error: ${error.message}`));
    try {
      await (way === undefined ? runProducer(stage) : new ConsumerRun(stage, way, group !== 'none').run());
    } catch (thrown) {
      failures.push({ seed, way: name, message: toError(thrown).message, trace: stage.trace });
    }
    stopListening();
  }
  return failures;
}
