import { copiedPartsOf } from '@streambus/broker-api';
import { offsetsTopicName, transactionsTopicName } from '@streambus/kafka';
import {
  type ConfigureTopicCommand,
  copiedOffsetsOf,
  isBeforeTruncation,
  isReturning,
  submitEach,
  type Topic,
} from '@streambus/metadata';
import { delay, nameSome } from '@streambus/runtime';
import type { MirrorDependencies, MirrorReport } from '../ports/dependencies.ts';
import { transitions } from '../topics/topic-marks.ts';
import { truncationObstacleOf, truncationProblemOf } from './find-returning.ts';
import { findOlderBroker } from './legacy-brokers.ts';
import { onlyMarkersState } from './only-markers.ts';
import { describeRanges, findUncopied } from './uncopied-ranges.ts';

/** How long one call waits for leaders that are truncating. */
const timeoutMs = 5000;
const pollIntervalMs = 100;

interface Dependencies extends Pick<MirrorDependencies, 'clock' | 'store' | 'logEndOffsets' | 'effectiveSetting'> {
  /** Asks all brokers for the partitions that are ready, and lets them rewind the groups that they coordinate. */
  ask(topics: readonly string[]): Promise<MirrorReport>;
  topics(): readonly Topic[];
}

/**
 * Takes read-only topics through the steps of a failback. Each step needs the confirmation of all brokers:
 *
 * 1. No leader accepts records any more. A topic that cannot be truncated stops here if it has got records meanwhile.
 * 2. Open transactions are aborted, delayed records whose delivery will be truncated are queued again, and no group
 *    reads a topic that will lose records.
 * 3. The leaders have truncated the records that the source cluster never had, and no group is beyond that point.
 *
 * @returns the reason why other topics cannot follow yet; empty if there is none
 */
export async function returnTopics(dependencies: Dependencies): Promise<string> {
  const { clock, store, topics, ask } = dependencies;
  const readOnly = new Set<string>();
  const refused = new Map<string, string>();
  for (
    const untilMs = clock.monotonicMs() + timeoutMs;
    clock.monotonicMs() < untilMs;
    await delay(clock, pollIntervalMs)
  ) {
    const returning = topics().filter(
      ({ name, configs }) => !refused.has(name) && (isReturning(configs) || isBeforeTruncation(configs)),
    );
    if (returning.length === 0) return nameSome([...refused.values()]);
    const fingerprint = (): string => `${coordinatorsIn(store)} ${coordinatorsIn(store, transactionsTopicName)}`;
    const coordinators = fingerprint();
    const { problem, partitions } = await ask(returning.map(({ name }) => name));
    if (problem !== '') return problem;
    const confirmed = returning.filter(({ name, configs }) => readOnly.has(name) && isBeforeTruncation(configs));
    for (const [name, reason] of await truncationProblems(dependencies, confirmed, partitions))
      refused.set(name, reason);
    for (const [name, reason] of versionProblems(store, returning)) refused.set(name, reason);
    // A group or transaction that moved to another coordinator meanwhile may have been missed.
    if (coordinators !== fingerprint()) continue;
    const ready = new Set(partitions.map(({ topic, partition }) => `${topic}-${partition}`));
    const commands: ConfigureTopicCommand[] = [];
    for (const { name, configs, partitions: all } of returning.filter(({ name }) => !refused.has(name))) {
      // The mirror may have been stopped meanwhile.
      const isUnchanged = store.state.topics.get(name)?.configs === configs;
      if (!isUnchanged || !all.every((_, partition) => ready.has(`${name}-${partition}`))) continue;
      if (isReturning(configs)) commands.push(transitions.follow({ name, configs }));
      else if (readOnly.has(name)) commands.push(transitions.truncate({ name, configs }));
      else readOnly.add(name);
    }
    if (commands.length > 0) await submitEach(dependencies, commands);
  }
  return 'some partitions have no leader that responds';
}

/** A broker may have been rolled back since the failback began. */
function versionProblems({ state }: Dependencies['store'], topics: readonly Topic[]): ReadonlyMap<string, string> {
  const older = findOlderBroker(state);
  const held = older === undefined ? [] : topics.filter(({ configs }) => isBeforeTruncation(configs));
  return new Map(held.map(({ name }) => [name, `${name} cannot fail back until broker ${older} is upgraded`]));
}

/** The request that began the failback has checked this too, but producers could still write then. */
async function truncationProblems(
  dependencies: Dependencies,
  topics: readonly Topic[],
  reported: MirrorReport['partitions'],
): Promise<ReadonlyMap<string, string>> {
  const failed = reported.filter(({ state }) => state === 'failed');
  const problems = new Map(failed.map(({ topic, problem }) => [topic, problem]));
  const withMarkers = reported.filter(({ state }) => state === onlyMarkersState);
  // Aborting a transaction appends a marker even to a partition in which it has no records.
  const logEndOffsets: Dependencies['logEndOffsets'] = async (partitions) =>
    new Map([
      ...(await dependencies.logEndOffsets(partitions)),
      ...withMarkers.map(({ topic, partition, endOffset }) => [`${topic}-${partition}`, endOffset] as const),
    ]);
  for (const topic of topics.filter(({ configs }) => truncationObstacleOf(configs, dependencies.effectiveSetting))) {
    const ends = copiedOffsetsOf(topic.configs)?.ends ?? [];
    const uncopied = await findUncopied({ logEndOffsets }, [{ topic, ends }]);
    const copiesAll = copiedPartsOf(topic.configs).parts.includes('all');
    const problem = truncationProblemOf(topic, uncopied, dependencies, copiesAll);
    if (problem !== undefined) problems.set(topic.name, `${describeRanges(uncopied)}; ${problem}`);
  }
  return problems;
}

/** A fingerprint of the coordinators and their epochs. */
export function coordinatorsIn(
  { state }: Pick<MirrorDependencies['store'], 'state'>,
  topic: string = offsetsTopicName,
): string {
  return (
    state.topics
      .get(topic)
      ?.partitions.map(({ leaderEpoch }) => leaderEpoch)
      .join() ?? ''
  );
}

/** The highest offsets that groups may have while topics fail back, by topic. */
export function endsOf(topics: readonly Topic[]): ReadonlyMap<string, readonly number[]> {
  const returning = topics.filter(({ configs }) => isReturning(configs));
  return new Map(returning.map(({ name, configs }) => [name, copiedOffsetsOf(configs)?.ends ?? []]));
}
