import { onProgrammingError, toError } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { ConsumerRun } from './run-consumers.ts';
import { HandoverRun } from './run-handovers.ts';
import { runProducer } from './run-producer.ts';
import { Stage } from './stage.ts';
import { ways } from './ways.ts';

export interface LeaseFailure {
  readonly seed: number;
  readonly way: string;
  readonly message: string;
  readonly trace: readonly string[];
}

/** Runs each way to consume and the producer once, each with a fault of its own, and the handovers of both protocols. */
export async function runWays(seed: number): Promise<LeaseFailure[]> {
  const seeds = createSeededRandom(seed);
  const failures: LeaseFailure[] = [];
  const play = async (way: string, stage: Stage, run: () => Promise<void>): Promise<void> => {
    const stopListening = onProgrammingError((error) => stage.fail(`a programming error: ${error.message}`));
    try {
      await run();
    } catch (thrown) {
      failures.push({ seed, way, message: toError(thrown).message, trace: stage.trace });
    }
    stopListening();
  };
  for (const name of ['send', ...Object.keys(ways)]) {
    const random = createSeededRandom(seeds.uint32());
    const way = ways[name];
    const group = way?.groups[random.below(way.groups.length)] ?? 'none';
    const stage = new Stage(random, group === 'classic' ? 'classic' : 'modern');
    stage.note(`${name}, group protocol: ${group}`);
    await play(name, stage, () =>
      way === undefined ? runProducer(stage) : new ConsumerRun(stage, way, group !== 'none').run(),
    );
  }
  for (const protocol of ['classic', 'reconciling'] as const) {
    const stage = new Stage(createSeededRandom(seeds.uint32()), protocol);
    await play(`${protocol} handovers`, stage, () => new HandoverRun(stage).run());
  }
  return failures;
}
