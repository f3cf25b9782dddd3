import { findTopics } from '@streambus/broker-api';
import {
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopicsWithBackup,
  kafkaErrorOf,
  logEnd,
  logStart,
  partitionName,
  readMetadata,
} from '@streambus/client/admin';
import type { ResponseOf } from '@streambus/kafka';
import type { Clock } from '@streambus/runtime';
import type { z } from 'zod';
import { type ClusterClient, withTimeout } from '../cluster/cluster-client.ts';
import { ConsoleError, failAs, requireAll } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { hasClusterPermission } from '../operations/cluster-permissions.ts';
import { readFigure, readFigures } from '../operations/figures.ts';
import { findQueues } from '../operations/find-queues.ts';
import { findOffsets, findSizes, findTopic } from '../operations/partitions.ts';
import { changeSettings, readSettings } from '../operations/settings.ts';
import { sortedPage } from '../operations/sorted-page.ts';
import { settingChanges, settingList } from '../schemas/settings.ts';
import {
  figuresQuery,
  maxSortedTopics,
  newTopic,
  partitionCount,
  partitionPage,
  partitionQuery,
  type TopicSummary,
  topicFigures,
  topicFiguresList,
  topicPage,
  topicQuery,
  topic as topicSchema,
} from '../schemas/topics.ts';

export const topicRoutes = {
  list: defineRoute({
    method: 'GET',
    path: '/topics',
    query: topicQuery,
    result: topicPage,
    summary: 'Lists topics, sorted by name.',
  }),
  listFigures: defineRoute({
    method: 'GET',
    path: '/topic-figures',
    query: figuresQuery,
    result: topicFiguresList,
    summary:
      'Reads size, rate, retention and consumers of the topics that `/topics` lists for the same parameters, or sorts by them.',
  }),
  create: defineRoute({
    method: 'POST',
    path: '/topics',
    body: newTopic,
    result: topicSchema,
    summary: 'Creates a topic.',
  }),
  describe: defineRoute({
    method: 'GET',
    path: '/topics/:topic',
    result: topicSchema,
    summary: 'Describes a topic.',
  }),
  figures: defineRoute({
    method: 'GET',
    path: '/topics/:topic/figures',
    result: topicFigures,
    summary: 'Reads size, rate, retention and consumers of a topic.',
  }),
  delete: defineRoute({
    method: 'DELETE',
    path: '/topics/:topic',
    summary:
      'Deletes a topic with all its records. The response header `streambus-backup` says whether the backup has them: `saved`, `unsaved`, `unknown`, or `none` without a backup.',
  }),
  empty: defineRoute({
    method: 'DELETE',
    path: '/topics/:topic/records',
    summary: 'Deletes all records of a topic. Offsets continue from where they were.',
  }),
  partitions: defineRoute({
    method: 'GET',
    path: '/topics/:topic/partitions',
    query: partitionQuery,
    result: partitionPage,
    summary: 'Lists the partitions of a topic with their replicas, offsets and sizes.',
  }),
  addPartitions: defineRoute({
    method: 'PATCH',
    path: '/topics/:topic/partitions',
    body: partitionCount,
    summary: 'Adds partitions to a topic. Records with the same key may then go to another partition than before.',
  }),
  settings: defineRoute({
    method: 'GET',
    path: '/topics/:topic/settings',
    result: settingList,
    summary: 'Reads the settings of a topic, defaults included.',
  }),
  changeSettings: defineRoute({
    method: 'PATCH',
    path: '/topics/:topic/settings',
    body: settingChanges,
    summary: 'Changes settings of a topic: all that are named, or none after an error.',
  }),
} as const;

/** The timeout for changes that all brokers must apply. */
const timeoutMs = 30_000;

export function addTopicRoutes(app: ConsoleApp, clock: Pick<Clock, 'wallTimeMs'>): void {
  serve(app, topicRoutes.list, async ({ context, query }) => {
    const { cluster } = context.var;
    const { topics, total, isLast } = await find(cluster, query);
    const isRestricted = total === 0 && !(await hasClusterPermission(cluster, 'create'));
    const next = isLast ? null : (topics.at(-1)?.name ?? null);
    return { topics: await markQueues(cluster, topics), total, next, isRestricted };
  });
  serve(app, topicRoutes.listFigures, async ({ context, query }) => {
    const { cluster } = context.var;
    const nowMs = clock.wallTimeMs();
    const { page, total, next } = await findSorted(cluster, query, nowMs);
    return { topics: await readFigures(cluster, await markQueues(cluster, page), nowMs), total, next };
  });
  serve(app, topicRoutes.describe, ({ context, name }) => describe(context.var.cluster, name('topic')));
  serve(app, topicRoutes.figures, async ({ context, name }) => {
    const { cluster } = context.var;
    const [figures] = await readFigures(cluster, [await describe(cluster, name('topic'))], clock.wallTimeMs());
    if (figures === undefined) throw new ConsoleError(404, 'UNKNOWN_TOPIC_OR_PARTITION', 'the topic was deleted');
    return figures;
  });
  serve(app, topicRoutes.partitions, async ({ context, name, query: { after = -1, limit } }) => {
    const { cluster } = context.var;
    const { partitions: all } = await findTopic(cluster, name('topic'), 'Describe');
    const partitions = all.filter(({ partition }) => partition > after).slice(0, limit);
    const [starts, ends, sizes] = await Promise.all([
      findOffsets(cluster, partitions, logStart),
      findOffsets(cluster, partitions, logEnd),
      findSizes(cluster, partitions),
    ]);
    const last = partitions.at(-1)?.partition ?? -1;
    return {
      partitions: partitions.map(({ topic, partition, leader, replicas, inSyncReplicas }) => {
        const key = partitionName({ topic, partition });
        return {
          partition,
          leader: leader < 0 ? null : leader,
          replicas,
          inSyncReplicas,
          startOffset: starts.get(key) ?? null,
          endOffset: ends.get(key) ?? null,
          sizeBytes: sizes.get(key) ?? null,
        };
      }),
      total: all.length,
      next: last >= all.length - 1 ? null : last,
    };
  });
  serve(app, topicRoutes.settings, async ({ context, name }) => {
    return { settings: await readSettings(context.var.cluster, { type: 'topic', name: name('topic') }) };
  });
  addChanges(app);
}

function addChanges(app: ConsoleApp): void {
  serve(app, topicRoutes.create, async ({ context, body }) => {
    const { cluster } = context.var;
    const { name, partitions, replicationFactor: replicas, settings } = body;
    const topic = { name, partitions, replicas, configs: Object.entries(settings) };
    const { errors } = await createTopics(withTimeout(cluster, timeoutMs), [topic], { timeoutMs });
    requireAll(errors, 'topic', 'Create');
    return describe(cluster, name);
  });
  serve(app, topicRoutes.delete, async ({ context, name }) => {
    const transport = withTimeout(context.var.cluster, timeoutMs);
    const { topics: known } = await readMetadata(transport, [name('topic')]);
    const { errors, backup } = await deleteTopicsWithBackup(transport, [name('topic')], { timeoutMs, known });
    requireAll(errors, 'topic', 'Delete');
    context.header('streambus-backup', backup || 'unknown');
  });
  serve(app, topicRoutes.empty, async ({ context, name }) => {
    const { cluster } = context.var;
    const { partitions } = await findTopic(cluster, name('topic'), 'Describe');
    const all = partitions.map((partition) => ({ ...partition, offset: logEnd }));
    const errors = await deleteRecords(withTimeout(cluster, timeoutMs), all, { timeoutMs });
    for (const [partition, error] of errors) {
      if ((kafkaErrorOf(error) ?? 'LEADER_NOT_AVAILABLE') !== 'LEADER_NOT_AVAILABLE')
        failAs(partition, 'Delete')(error);
    }
    if (errors.size === 0) return;
    const message = `${errors.size} of ${partitions.length} partitions still have their records: their leaders do not respond`;
    throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', message);
  });
  serve(app, topicRoutes.addPartitions, async ({ context, name, body: { partitions: count } }) => {
    const topics = [{ name: name('topic'), count }];
    requireAll(
      await createPartitions(withTimeout(context.var.cluster, timeoutMs), topics, { timeoutMs }),
      'topic',
      'Alter',
    );
  });
  serve(app, topicRoutes.changeSettings, ({ context, name, body }) =>
    changeSettings(context.var.cluster, { type: 'topic', name: name('topic') }, body),
  );
}

function find(
  cluster: ClusterClient,
  { search, after, limit, internal, problems }: z.infer<typeof topicQuery>,
): Promise<ResponseOf<typeof findTopics>> {
  return cluster.call('any', findTopics, {
    search,
    after: after ?? null,
    limit,
    includeInternal: internal,
    onlyProblems: problems,
  });
}

type FoundTopic = Omit<TopicSummary, 'isQueue'>;

async function markQueues(cluster: ClusterClient, topics: readonly FoundTopic[]): Promise<TopicSummary[]> {
  const queues = await findQueues(
    cluster,
    topics.map(({ name }) => name),
  );
  return topics.map((topic) => ({ ...topic, isQueue: queues.has(topic.name) }));
}

async function findSorted(
  cluster: ClusterClient,
  query: z.infer<typeof figuresQuery>,
  nowMs: number,
): Promise<{ readonly page: readonly FoundTopic[]; readonly total: number; readonly next: string | null }> {
  const { sort } = query;
  if (sort === 'name' && !query.descending) {
    const { topics: page, total, isLast } = await find(cluster, query);
    return { page, total, next: isLast ? null : (page.at(-1)?.name ?? null) };
  }
  const all: FoundTopic[] = [];
  for (let isWhole = false; !isWhole;) {
    const { topics, total, isLast } = await find(cluster, { ...query, after: all.at(-1)?.name, limit: 1000 });
    if (total > maxSortedTopics) {
      const message = `${total} topics match; at most ${maxSortedTopics} can be sorted: search for a part of their names`;
      throw new ConsoleError(400, 'TOO_MANY_TOPICS', message);
    }
    all.push(...topics);
    isWhole = isLast;
  }
  const values = sort === 'name' ? undefined : await readFigure(cluster, all, sort, nowMs);
  const nameOf = ({ name }: FoundTopic): string => name;
  const rankOf = ({ name }: FoundTopic) => (values === undefined ? name : (values.get(name) ?? null));
  return { ...sortedPage(all, nameOf, rankOf, query), total: all.length };
}

async function describe(cluster: ClusterClient, name: string): Promise<z.infer<typeof topicSchema>> {
  const { partitions, id, isInternal, isQueue = false } = await findTopic(cluster, name, 'Describe');
  return {
    name,
    topicId: id ?? '',
    isInternal,
    isQueue,
    partitions: partitions.length,
    replicationFactor: partitions[0]?.replicas.length ?? 0,
    offline: partitions.filter(({ leader }) => leader < 0).length,
    underReplicated: partitions.filter(({ inSyncReplicas, replicas }) => inSyncReplicas.length < replicas.length)
      .length,
  };
}
