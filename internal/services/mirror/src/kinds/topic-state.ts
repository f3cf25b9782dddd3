import { delaysTopicName } from '@streambus/kafka';
import type { Topic } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { delay } from '@streambus/runtime';
import type { TopicStateSource } from '@streambus/service';
import { type Difference, difference } from '../comparison/find-missing.ts';
import { readEnds } from '../comparison/read-source.ts';
import type { MirrorDefinition } from '../definition/mirror-definition.ts';
import type { MirrorDependencies } from '../ports/dependencies.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { followsDelays, noteParts } from '../topics/copied-parts.ts';
import { identityProblem } from '../topics/plan-topics.ts';
import { topicMarks } from '../topics/topic-marks.ts';

type Dependencies = Pick<MirrorDependencies, 'clock' | 'store' | 'highWatermarks' | 'topicStates'>;

/** How long a pass waits for the records that the source had when it was listed. */
const catchUpMs = 2000;
const pollIntervalMs = 50;

/**
 * Copies the schedules and delayed records of topics once. A topic that has its own keeps them, and gets none.
 *
 * @returns what is not copied
 * @throws ClientError, MetadataError
 */
export async function copyTopicState(
  dependencies: Dependencies,
  definition: MirrorDefinition,
  source: SourceCluster,
  all: readonly Topic[],
): Promise<readonly Difference[]> {
  const { store } = dependencies;
  const sourceIdOf = ({ configs }: Topic): string => configs.get(topicMarks.topicId) ?? '';
  // The comparison of topics names the others, which are returning, stopped, or gone in the source.
  const topics = all.filter(
    (topic) =>
      !topic.configs.has(topicMarks.copied) &&
      identityProblem({ name: topic.name, id: sourceIdOf(topic) }, source.topics.get(topic.name)) === undefined,
  );
  if (topics.length === 0) return [];
  const states = await dependencies.topicStates();
  const fresh = topics.filter(({ configs }) => !followsDelays(configs));
  const ids = fresh.map(({ topicId }) => topicId);
  const found = await Promise.all(fresh.length === 0 ? [] : states.map((state) => state.findUnused(ids)));
  const unused = new Set(ids.filter((topicId) => found.every((one) => one?.has(topicId))));
  await noteParts(dependencies, definition, fresh, unused);
  const { followed = [], others = [] } = Object.groupBy(topics, ({ name }) =>
    followsDelays(store.state.topics.get(name)?.configs ?? new Map()) ? 'followed' : 'others',
  );
  const port: TopicStateSource = {
    mirror: definition.name,
    call: (api, request) => source.link.call('any', api, request, { version: 0 }),
    findBehind: (names) => findBehind(dependencies, source, names),
  };
  const wanted = followed.map((topic) => ({ name: topic.name, topicId: topic.topicId, sourceId: sourceIdOf(topic) }));
  const uncopied = (await Promise.all(states.map((state) => state.follow(port, wanted)))).flat();
  return [
    ...uncopied.map(({ kind, text, ...details }) => difference(kind, text, details)),
    ...others.map(({ name: topic, topicId }) =>
      unused.has(topicId) || found.includes(undefined)
        ? difference('delayed', 'its schedules and delayed records are not compared yet', { topic, isTemporary: true })
        : difference('delayed', 'it has schedules or delayed records of its own here, so it gets none of the source', {
            topic,
            remedy: 'delete them here',
          }),
    ),
  ];
}

/** The result of a pass that could not be made. */
export function notCompared(reason: string): Difference {
  return difference('delayed', `schedules and delayed records are not compared: ${reason}`, { isTemporary: true });
}

async function findBehind(
  { clock, highWatermarks }: Dependencies,
  source: SourceCluster,
  names: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  if (names.size === 0) return names;
  const topics = new Map([...source.topics].filter(([name]) => names.has(name)));
  const partitions = [...topics.values()].flatMap(({ name, partitionCount }) =>
    Array.from({ length: partitionCount }, (_, partition) => ({ name, partition, key: `${name}-${partition}` })),
  );
  const before = await highWatermarks(partitions);
  const ends = await readEnds(source, topics, false);
  // A source that ends before the copy has lost records, so its items may be out of date too.
  const isComparable = ({ key }: (typeof partitions)[number]): boolean =>
    (ends.get(key) ?? -1) >= (before.get(key) ?? 0);
  let { behind = [], unknown = [] } = Object.groupBy(partitions, (one) => (isComparable(one) ? 'behind' : 'unknown'));
  for (const untilMs = clock.monotonicMs() + catchUpMs; ; await delay(clock, pollIntervalMs)) {
    const copied = await highWatermarks(behind);
    behind = behind.filter(({ key }) => (copied.get(key) ?? -1) < (ends.get(key) ?? 0));
    if (behind.length === 0 || clock.monotonicMs() > untilMs) break;
  }
  return new Set([...names.difference(topics), ...[...behind, ...unknown].map(({ name }) => name)]);
}

/** Lets the services prepare a partition whose copy has ended. @returns whether that is done */
export async function releaseTopicState(
  { store, topicStates }: Pick<Dependencies, 'store' | 'topicStates'>,
  { configs }: Topic,
  partition: Partition,
): Promise<boolean> {
  const sourceId = followsDelays(configs) ? configs.get(topicMarks.topicId) : undefined;
  if (sourceId === undefined && !store.state.topics.has(delaysTopicName)) return true;
  const results = await Promise.all((await topicStates()).map((state) => state.release(partition, sourceId)));
  return !results.includes(false);
}
