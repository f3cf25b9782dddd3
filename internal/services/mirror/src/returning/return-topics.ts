import { offsetsTopicName } from '@streambus/kafka';
import { type ConfigureTopicCommand, copiedOffsetsOf, isReturning, submitEach, type Topic } from '@streambus/metadata';
import { delay } from '@streambus/runtime';
import type { MirrorDependencies, MirrorReport } from '../ports/dependencies.ts';
import { topicMarks } from '../topics/topic-marks.ts';

/** How long one call waits for leaders that are truncating. */
const timeoutMs = 5000;
const pollIntervalMs = 100;

interface Dependencies extends Pick<MirrorDependencies, 'clock' | 'store'> {
  /** Asks all brokers for the partitions that are ready, and lets them rewind the groups that they coordinate. */
  ask(topics: readonly string[]): Promise<MirrorReport>;
  topics(): readonly Topic[];
}

/**
 * Lets topics follow the source cluster once their leaders have truncated the records that it never had, and no group
 * has an offset beyond that point.
 *
 * @returns the reason why other topics cannot follow yet; empty if there is none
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
    // A group that moved to another coordinator meanwhile may have been missed.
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

/** A fingerprint of the group coordinators and their epochs. */
export function coordinatorsIn({ state }: Pick<MirrorDependencies['store'], 'state'>): string {
  return (
    state.topics
      .get(offsetsTopicName)
      ?.partitions.map(({ leaderEpoch }) => leaderEpoch)
      .join() ?? ''
  );
}

/** The highest offsets that groups may have while topics fail back, by topic. */
export function endsOf(topics: readonly Topic[]): ReadonlyMap<string, readonly number[]> {
  const returning = topics.filter(({ configs }) => isReturning(configs));
  return new Map(returning.map(({ name, configs }) => [name, copiedOffsetsOf(configs)?.ends ?? []]));
}
