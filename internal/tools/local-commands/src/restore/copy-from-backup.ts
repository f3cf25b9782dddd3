import type { BackupSelection, RestoreReport, SavedCluster } from '@streambus/backup';
import { CliError, type ClientConnection } from '@streambus/cli';
import { requestProducerId } from '@streambus/client/tools';
import { listPending } from '@streambus/delays';
import { createCompression, delaysTopicName, isInternalTopic, schemasTopicName } from '@streambus/kafka';
import { isProtected } from '@streambus/metadata/internal';
import type { ObjectStore } from '@streambus/object-store';
import { assert, createLimiter, rethrowProgrammingError, toError } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import { createTemporaryDirectory } from '@streambus/supervisor';
import type { BrokerLauncher } from '../base/context.ts';
import { advanceGroups } from './advance-groups.ts';
import { type ClusterAccess, type Clusters, openSaved, openTarget } from './cluster-access.ts';
import { findForeignIds, readSchemas, requireSameSchemas } from './compare-schemas.ts';
import { type GroupPositions, readGroups, writeGroup } from './copy-groups.ts';
import { copyJobs, refuseOwnQueue, type SavedQueue } from './copy-jobs.ts';
import { type CopiedPartition, copyPartition } from './copy-records.ts';
import { NewTopic } from './new-topic.ts';
import { planQueue, planTopic, type TopicPlan } from './plan-topic.ts';
import { type RestoreContext, restoreDirectory } from './restore-directory.ts';
import { describeKind, type RestoredKind } from './restored-kinds.ts';
import { kindsOfCopy } from './uncopied-kinds.ts';

/** Which topics are copied. */
export interface CopySelection extends BackupSelection {
  readonly nodeId: number;
  /** The name of the new topic. Defaults to the name in the backup. */
  readonly as: string | undefined;
  /** Whether to copy although the report has problems. */
  readonly acceptLoss: boolean;
  /** False: the new topics keep their records regardless of age and size. Default true. */
  readonly hasRetention?: boolean | undefined;
  /** True: the topic is a queue, and only its unfinished jobs are copied, to a queue that may exist. Default false. */
  readonly asJobs?: boolean | undefined;
}

export interface CopiedTopic {
  readonly topic: string;
  readonly name: string;
  readonly records: number;
  /** Groups that continue where they were. */
  readonly groups: readonly string[];
  /** Groups that currently have members, whose offsets are left unchanged. */
  readonly activeGroups: readonly string[];
  /** Describes the copied records that the retention of the new topic is about to delete. */
  readonly warnings: readonly string[];
}

export interface Copy {
  readonly report: RestoreReport;
  /** Empty if the report has problems that were not accepted. */
  readonly copied: readonly CopiedTopic[];
  /** Empty if nothing was copied. */
  readonly kinds: readonly RestoredKind[];
  /** What the copies lack of the backup, as sentences. */
  readonly notes: readonly string[];
}

/** Limit on partitions that are copied concurrently. */
const maxCopies = 8;

/**
 * Copies topics of a backup into a running cluster. The saved cluster is restored into a private temporary directory, and a broker in this process serves
 * it meanwhile. A topic is copied whole, or deleted again unless other producers have written to it.
 *
 * @throws CliError if there is nothing to copy, a topic exists, a copy fails, or the signal is aborted
 */
export async function copyFromBackup(
  store: ObjectStore,
  selection: CopySelection,
  connection: ClientConnection,
  context: RestoreContext & Pick<BrokerLauncher, 'runBroker'>,
): Promise<Copy> {
  const { clock, runBroker, random = nodeRandom, signal = new AbortController().signal } = context;
  if (selection.topic !== undefined && isInternalTopic(selection.topic)) {
    throw new CliError(
      'CLI_USAGE',
      `${selection.topic} is an internal topic and cannot be copied. Group offsets are copied with their topics; --data-dir restores all internal topics`,
    );
  }
  const directory = await createTemporaryDirectory();
  try {
    await using target = openTarget(connection);
    // A wrong address or name should not cost a whole download.
    const existing = new Set((await target.admin.topics()).map(({ name }) => name));
    const taken = selection.asJobs ? new Set<string>() : existing;
    requireNew(taken, [selection.as ?? selection.topic]);
    const dataDir = `${directory.path}/data`;
    let saved: Saved | undefined;
    const inspect = async (cluster: SavedCluster): Promise<void> => {
      saved = await readSaved(cluster, selection.topic);
    };
    const report = await restoreDirectory(store, dataDir, { ...selection, isAtRest: true }, { ...context, inspect });
    assert(saved !== undefined, 'a restore passes its state to `inspect`');
    if (report.problems.length > 0 && !selection.acceptLoss) return { report, copied: [], kinds: [], notes: [] };
    signal.throwIfAborted();
    const topics = Object.keys(report.replicas).sort();
    if (topics.length === 0) {
      const message = `the cluster had no topics to copy at ${new Date(report.savedMs).toISOString()}; if they were deleted, give --until a time before that`;
      throw new CliError('CLI_FAILED', message);
    }
    if (!selection.asJobs && selection.as === undefined) await refuseOwnQueue(saved.selected, report.clusterId, target);
    await using source = await openSaved(dataDir, selection.nodeId, { clock, random, runBroker });
    requireNew(
      taken,
      topics.map((topic) => selection.as ?? topic),
    );
    const clusters = { source, target, signal, clock };
    const queue = selection.asJobs ? saved.selected : undefined;
    const { hasRetention = true } = selection;
    const plan = (topic: string): Promise<TopicPlan> => {
      const wanted = { topic, name: selection.as ?? topic, replicas: report.replicas[topic] ?? 1 };
      return queue === undefined
        ? planTopic({ ...wanted, hasRetention }, report.inherited, source, target)
        : planQueue({ ...wanted, partitions: queue.partitions.length }, existing.has(wanted.name), clusters);
    };
    const plans: TopicPlan[] = [];
    for (const topic of topics) plans.push(await plan(topic));
    // A copy of `_schemas` brings the schemas of all other topics.
    const ids = topics.includes(schemasTopicName) ? [] : await findForeignIds(plans, saved.schemas, clusters);
    if (!selection.acceptLoss) requireSameSchemas(ids);
    const { copied, lackingOfQueue, notes } =
      queue === undefined
        ? await copyWithGroups(plans, saved, report, clusters)
        : await copyQueue(plans, { ...queue, earlierTopic: report.earlierTopic }, clusters);
    const schemaIds = ids.map(({ id, topic }) => `id ${id} in ${topic}`);
    const isWholeCluster = selection.topic === undefined;
    const { problems } = report;
    const kinds = await kindsOfCopy({
      ...saved,
      plans,
      copied,
      lackingOfQueue,
      problems,
      schemaIds,
      isWholeCluster,
      target,
    });
    const lacking = kinds.filter(({ kind }) => kind !== 'records').flatMap(describeKind);
    return {
      report,
      copied,
      kinds,
      notes: [...lacking, ...notes, ...plans.filter(({ name }) => !existing.has(name)).flatMap(describeProtectedCopy)],
    };
  } catch (thrown) {
    if (signal.aborted && thrown === signal.reason) throw new CliError('CLI_FAILED', 'interrupted; nothing was copied');
    throw thrown;
  } finally {
    await directory.remove();
  }
}

type Saved = Awaited<ReturnType<typeof readSaved>>;

/** Reads the state that belongs to the copied topics, but that a copy does not bring. */
async function readSaved({ metadata, allTopics, isLastStateWith, recordsOf }: SavedCluster, topic: string | undefined) {
  const isCopied = (topicId: string): boolean => {
    const name = metadata.topicNamesById.get(topicId);
    return name !== undefined && name === (topic ?? name);
  };
  const selected = metadata.topics.get(topic ?? '');
  return {
    metadata,
    allTopics,
    selected,
    isLastState: selected !== undefined && (await isLastStateWith(selected.topicId)),
    pending: await listPending(recordsOf(delaysTopicName), isCopied),
    schemas: await readSchemas(recordsOf(schemasTopicName)),
  };
}

function requireNew(existing: ReadonlySet<string>, names: readonly (string | undefined)[]): void {
  const taken = names.find((name) => name !== undefined && existing.has(name));
  if (taken === undefined) return;
  throw new CliError(
    'CLI_FAILED',
    `the cluster has a topic ${taken}; copy one topic with --topic and --as, or the jobs of a queue with --topic and --jobs`,
  );
}

interface Outcome extends Pick<Copy, 'copied' | 'notes'> {
  readonly lackingOfQueue?: readonly string[];
}

async function copyQueue([plan]: readonly TopicPlan[], queue: SavedQueue, clusters: Clusters): Promise<Outcome> {
  assert(plan !== undefined, 'the selected queue has a plan');
  const { jobs: records, lacking, notes } = await copyJobs(plan, queue, clusters);
  const copied = { topic: plan.topic, name: plan.name, records, groups: [], activeGroups: [], warnings: [] };
  return { copied: [copied], lackingOfQueue: lacking, notes };
}

async function copyWithGroups(
  plans: readonly TopicPlan[],
  { selected: topic, isLastState, allTopics }: Saved,
  report: RestoreReport,
  clusters: Clusters,
): Promise<Outcome> {
  const saved = await readGroups(clusters.source);
  // An earlier state is restored to go back in time, and the groups go with it.
  if (topic === undefined || !isLastState) return copyTopics(plans, saved, clusters);
  const { groups, note } = await advanceGroups(
    saved,
    { ...report, topic, allTopics },
    clusters.target,
    clusters.signal,
  );
  const { copied, notes } = await copyTopics(plans, groups, clusters);
  return { copied, notes: notes.concat(note ?? []) };
}

async function copyTopics(
  plans: readonly TopicPlan[],
  groups: readonly GroupPositions[],
  clusters: Clusters,
): Promise<Outcome> {
  const { target, signal } = clusters;
  const copied: CopiedTopic[] = [];
  const notes: string[] = [];
  for (const plan of plans) {
    const { name, partitions, replicas, initial: config } = plan;
    const own = groups.map((group) => ({
      ...group,
      offsets: group.offsets.filter(({ topic }) => topic === plan.topic),
    }));
    let stage: 'create' | 'records' | 'groups' = 'create';
    let created: NewTopic | undefined;
    try {
      signal.throwIfAborted();
      await target.admin.createTopic(name, { partitions, replicas, config });
      stage = 'records';
      created = await NewTopic.open(name, target);
      const filled = await fillTopic(plan, created, own, clusters);
      stage = 'groups';
      const records = [...filled.values()].reduce((sum, partition) => sum + partition.records, 0);
      const warnings = describeExpiry(plan, [...filled.values()]);
      const { unset, ...moved } = await moveGroups(name, own, filled, target);
      copied.push({ topic: plan.topic, name, records, warnings, ...moved });
      notes.push(...unset);
    } catch (thrown) {
      let cleanup = stage === 'groups' ? `; ${name} has all records, but not the offsets of all groups` : '';
      if (stage === 'records') cleanup = `; ${(await created?.removeIncomplete()) ?? `${name} has no copied records`}`;
      rethrowProgrammingError(thrown);
      const why = signal.aborted ? 'interrupted' : toError(thrown).message;
      const done = copied.length === 0 ? '' : `; copied completely: ${copied.map((one) => one.name).join(', ')}`;
      throw new CliError('CLI_FAILED', `cannot copy ${plan.topic}: ${why}${cleanup}${done}`);
    }
  }
  return { copied, notes };
}

function describeProtectedCopy({ topic, name, initial, final }: TopicPlan): readonly string[] {
  const settings = new Map(Object.entries({ ...initial, ...final }).map(([key, value]) => [key, value ?? '']));
  return name !== topic && isProtected(settings) ? [`${name} is protected from deletion, as ${topic} was`] : [];
}

function describeExpiry({ name, retention }: TopicPlan, partitions: readonly CopiedPartition[]): readonly string[] {
  const expired = partitions.reduce((sum, partition) => sum + partition.expired, 0);
  const oversized = partitions.filter(({ sizeBytes }) => sizeBytes > retention.bytes).length;
  return [
    expired > 0 && `${expired} of its records are older than retention.ms=${retention.ms}`,
    oversized > 0 && `${oversized} of its partitions are larger than retention.bytes=${retention.bytes}`,
  ]
    .filter((reason) => reason !== false)
    .map((reason) => `retention may delete copied records of ${name} at any moment: ${reason}`);
}

async function fillTopic(plan: TopicPlan, created: NewTopic, groups: readonly GroupPositions[], clusters: Clusters) {
  const { admin } = clusters.target;
  // Without the permission to change the settings, fail before the copy rather than after it.
  await admin.configure({ topic: plan.name }, { 'retention.ms': '-1' });
  const partitions = await copyPartitions(plan, created, groups, clusters);
  await created.requireExists();
  await admin.configure({ topic: plan.name }, plan.final);
  return partitions;
}

async function moveGroups(
  name: string,
  saved: readonly GroupPositions[],
  partitions: ReadonlyMap<number, CopiedPartition>,
  target: ClusterAccess,
): Promise<Pick<CopiedTopic, 'activeGroups' | 'groups'> & { readonly unset: readonly string[] }> {
  const [groups, activeGroups, unset]: [string[], string[], string[]] = [[], [], []];
  for (const group of saved) {
    const offsets = group.offsets.flatMap(({ partition, offset, metadata }) => {
      const moved = partitions.get(partition)?.moved.get(offset);
      return moved === undefined ? [] : { topic: name, partition, offset: moved, metadata };
    });
    if (offsets.length === 0) continue;
    const isMoved = await writeGroup(target, { ...group, offsets });
    (isMoved ? groups : activeGroups).push(group.group);
    if (isMoved) continue;
    const wanted = offsets.map(({ partition, offset }) => `${name}-${partition} --to-offset ${offset}`);
    unset.push(`offsets for "streambus groups reset ${group.group}": ${wanted.join(', ')}`);
  }
  return { groups, activeGroups, unset };
}

async function copyPartitions(
  plan: TopicPlan,
  { written }: NewTopic,
  groups: readonly GroupPositions[],
  { source, target, signal: interrupted, clock }: Clusters,
): Promise<ReadonlyMap<number, CopiedPartition>> {
  const failed = new AbortController();
  const signal = AbortSignal.any([interrupted, failed.signal]);
  const producer = await requestProducerId(target.link);
  const expiredBeforeMs = clock.wallTimeMs() - plan.retention.ms;
  const copy = {
    plan,
    expiredBeforeMs,
    source: source.link,
    target: target.link,
    producer,
    written,
    compression: createCompression(),
    signal,
  };
  const positions = Map.groupBy(
    groups.flatMap(({ offsets }) => offsets),
    ({ partition }) => partition,
  );
  const limited = createLimiter(maxCopies);
  const copied = new Map<number, CopiedPartition>();
  const copies = (await source.admin.offsets(plan.topic, 'earliest')).map(({ partition, offset }) =>
    limited(async () => {
      const own = positions.get(partition)?.map((position) => position.offset) ?? [];
      copied.set(partition, await copyPartition(partition, offset, own, copy));
    }).catch((thrown: unknown) => failed.abort(thrown)),
  );
  await Promise.all(copies);
  signal.throwIfAborted();
  return copied;
}
