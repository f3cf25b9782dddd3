import { offsetsTopicName } from '@streambus/kafka';
import { type ConfigureTopicCommand, copiedOffsetsOf, isReturning, submitEach, type Topic } from '@streambus/metadata';
import { delay } from '@streambus/runtime';
import type { MirrorDependencies, MirrorReport } from '../ports/dependencies.ts';
import { topicMarks } from '../topics/topic-marks.ts';

/** How long one call waits for leaders that are removing records. */
const timeoutMs = 5000;
const pollIntervalMs = 100;

/** Dependencies of {@link returnTopics}. */
interface Dependencies extends Pick<MirrorDependencies, 'clock' | 'store'> {
  /** Asks all brokers for the partitions that are ready, and lets them set back the groups that they coordinate. */
  ask(topics: readonly string[]): Promise<MirrorReport>;
  topics(): readonly Topic[];
}

/**
 * Lets topics follow the other cluster whose leaders have removed what it never had, and whose groups have no offsets beyond that.
 *
 * @returns what keeps the others from it; empty for nothing
 */
export async function returnTopics(dependencies: Dependencies): Promise<string> {
  const { clock, store, topics, ask } = dependencies;
  for (
    const untilMs = clock.monotonicMs() + timeoutMs;
    clock.monotonicMs() < untilMs;
    await delay(clock, pollIntervalMs)
  ) {
    const returning = topics().filter(({ configs }) => isReturning(configs));
    if (returning.length === 0) return '';
    const coordinators = coordinatorsIn(store);
    const { problem, partitions } = await ask(returning.map(({ name }) => name));
    if (problem !== '') return problem;
    // A group that another broker coordinates now may have been asked for by nobody.
    if (coordinators !== coordinatorsIn(store)) continue;
    const ready = new Set(partitions.map(({ topic, partition }) => `${topic}-${partition}`));
    const commands = returning
      .filter(({ name, partitions: all }) => all.every((_, partition) => ready.has(`${name}-${partition}`)))
      .map(({ name }): ConfigureTopicCommand => ({ kind: 'configureTopic', name, changes: withoutReturn }));
    if (commands.length > 0) await submitEach(dependencies, commands);
  }
  return 'some partitions have no leader that responds';
}

const withoutReturn: ConfigureTopicCommand['changes'] = [
  { operation: 'delete', key: topicMarks.state },
  { operation: 'delete', key: topicMarks.copied },
];

/** Who coordinates groups, and since when. */
export function coordinatorsIn({ state }: Pick<MirrorDependencies['store'], 'state'>): string {
  return (
    state.topics
      .get(offsetsTopicName)
      ?.partitions.map(({ leaderEpoch }) => leaderEpoch)
      .join() ?? ''
  );
}

/** Where the offsets of groups may be at most while topics return, by topic. */
export function endsOf(topics: readonly Topic[]): ReadonlyMap<string, readonly number[]> {
  const returning = topics.filter(({ configs }) => isReturning(configs));
  return new Map(returning.map(({ name, configs }) => [name, copiedOffsetsOf(configs)?.ends ?? []]));
}
