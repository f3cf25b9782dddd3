import type { RestoreReport } from '@streambus/backup';
import { CliError } from '@streambus/cli';
import {
  ClientError,
  createTopics,
  describeQueue,
  kafkaErrorOf,
  readMetadata,
  type TopicMetadata,
  throwIfAny,
  withRetries,
} from '@streambus/client/admin';
import { requestProducerId } from '@streambus/client/tools';
import { encodeRecordBatch, type KafkaRecord } from '@streambus/kafka';
import { isQueue, jobControlFromLevel, type Topic } from '@streambus/metadata';
import { rethrowProgrammingError, toError } from '@streambus/runtime';
import type { ClusterAccess, Clusters } from './cluster-access.ts';
import { CopyMarker } from './copy-marker.ts';
import { produce, sizeOf } from './copy-records.ts';
import type { TopicPlan } from './plan-topic.ts';
import { hasKey, needsJobControl, readSavedJobs, type SavedJobs } from './saved-jobs.ts';

export interface SavedQueue extends Topic {
  readonly earlierTopic: RestoreReport['earlierTopic'];
}

export interface CopiedJobs {
  /** Including those that the queue has dropped, because it has an unfinished job with their id. */
  readonly jobs: number;
  /** What the queue lacks of the saved one, as sentences. */
  readonly lacking: readonly string[];
  readonly notes: readonly string[];
}

/**
 * Adds the unfinished jobs of a saved queue to a queue of the target cluster, as a producer would. The producers of a
 * deleted queue create it again, so it may exist, and have new jobs and running workers.
 *
 * @throws CliError, ClientError
 */
export async function copyJobs(plan: TopicPlan, saved: SavedQueue, clusters: Clusters): Promise<CopiedJobs> {
  const { source, target, signal } = clusters;
  const { name, initial: config } = plan;
  if (!isQueue(saved.configs))
    throw new CliError('CLI_FAILED', `${saved.name} is not a queue; ${saved.earlierTopic ?? 'leave out --jobs'}`);
  const jobs = await readSavedJobs(saved.name, source, signal);
  const queue = await findOrCreate(plan, target);
  if (queue?.id === saved.topicId && saved.earlierTopic !== undefined)
    throw new CliError(
      'CLI_FAILED',
      `no job was added, because this is the ${name} that is running; ${saved.earlierTopic}`,
    );
  const obstacle = await findObstacle(queue, saved, jobs, target);
  if (obstacle !== undefined)
    throw new CliError('CLI_FAILED', `${name} ${obstacle}. No job was added; --as names another queue`);
  const marker = new CopyMarker(saved.topicId, name, target);
  await marker.requireAbsent();
  const present = await target.admin.config({ topic: name });
  const settings = Object.entries(config).flatMap(([key, value]) =>
    present.get(key)?.value === value ? [] : `--config ${key}=${value}`,
  );
  const lacking = [
    jobs.failed + jobs.completed > 0 &&
      `${jobs.failed} failed and ${jobs.completed} completed jobs of ${saved.name} are not copied; to see them, restore with --data-dir, start that broker, and run "streambus queues jobs" there`,
    jobs.keptIds > 0 &&
      `the ids of ${jobs.keptIds} finished jobs with keepId are free in ${name}, so adding such a job runs it again; to keep them taken, restore with --data-dir, start that broker, and mirror the queue from it`,
    settings.length > 0 &&
      `${name} has kept its settings; for the saved ones, run "streambus topics alter ${name} ${settings.join(' ')}"`,
  ];
  const isOvertaken =
    jobs.partitions.some((some) => some.some(hasKey)) &&
    (await target.admin.offsets(name, 'latest')).some(({ offset }) => offset > 0);
  const added = await addJobs(plan, jobs, marker, clusters);
  const notes = isOvertaken ? [`restored jobs run after any newer jobs of their keys that ${name} has received`] : [];
  return { jobs: added, lacking: lacking.filter((line) => line !== false), notes: notes.concat(marker.note ?? []) };
}

/** @throws CliError if an ordinary copy would take the name of a queue in its own cluster, whose clients would fail */
export async function refuseOwnQueue(
  saved: Topic | undefined,
  clusterId: string,
  { link }: ClusterAccess,
): Promise<void> {
  if (saved === undefined || !isQueue(saved.configs)) return;
  const current = await withRetries(link, 'describe the cluster', (transport) => readMetadata(transport, []));
  if (current.clusterId !== clusterId) return;
  const message = `${saved.name} was a queue, and its clients cannot use an ordinary topic. Nothing was copied; add --jobs to restore the queue, or --as ${saved.name} for a topic with its records`;
  throw new CliError('CLI_FAILED', message);
}

async function findOrCreate({ name, partitions, replicas, initial }: TopicPlan, { link }: ClusterAccess) {
  const what = `create the queue ${name}`;
  const find = async () =>
    (await withRetries(link, what, (transport) => readMetadata(transport, [name]))).topics.get(name);
  const existing = await find();
  if (existing !== undefined) return existing;
  await withRetries(link, what, async (transport) => {
    const { errors } = await createTopics(transport, [
      { name, partitions, replicas, configs: Object.entries(initial) },
    ]);
    // One of its clients may have been faster.
    if (kafkaErrorOf(errors.get(name)) !== 'TOPIC_ALREADY_EXISTS') throwIfAny(errors);
  });
  await link.topic(name, { newTopicMs: link.settings.requestTimeoutMs });
  return find();
}

/** @returns why a queue cannot take the saved jobs */
export async function findObstacle(
  queue: TopicMetadata | undefined,
  saved: Topic,
  { isPaused, partitions }: SavedJobs,
  { link }: ClusterAccess,
): Promise<string | undefined> {
  if (queue === undefined) return 'is not known to all brokers yet; try again';
  if (!queue.isQueue) return 'is not a queue';
  if (queue.id === saved.topicId) return 'was not deleted, so its jobs would run twice';
  // Clients find a job by the hash of its id.
  if (queue.partitions.length !== saved.partitions.length)
    return `must have as many partitions as the saved queue: ${saved.partitions.length}`;
  if (!queue.hasJobControl && partitions.some((jobs) => jobs.some(needsJobControl)))
    return `needs metadata level ${jobControlFromLevel} for jobs with keepId and for runs that must not overlap; upgrade its brokers`;
  const now = await withRetries(link, `describe ${queue.name}`, (transport) => describeQueue(transport, queue.name));
  return isPaused && !now.isPaused ? 'would run the jobs of a paused queue; pause it first' : undefined;
}

/** Workers may run a job at once, so nothing is removed after a failure. @returns the number of jobs */
async function addJobs(
  plan: TopicPlan,
  { partitions }: SavedJobs,
  marker: CopyMarker,
  { target, signal, clock }: Clusters,
): Promise<number> {
  if (partitions.every(({ length }) => length === 0)) return 0;
  const producer = await requestProducerId(target.link);
  signal.throwIfAborted();
  await marker.write('started');
  let added = 0;
  try {
    for (const [partition, jobs] of partitions.entries()) {
      let baseSequence = 0;
      for (const some of splitBySize(jobs, plan.batchBytes)) {
        signal.throwIfAborted();
        const records = some.map(({ key, value, headers }) => ({ key, value, headers }));
        const batch = encodeRecordBatch(records, { ...producer, baseSequence, timestamp: clock.wallTimeMs() });
        await produce(partition, batch, { plan, target: target.link, signal });
        baseSequence += records.length;
        added += records.length;
      }
    }
    await marker.write('finished');
    return added;
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    if (added === 0 && thrown instanceof ClientError && thrown.outcome !== 'unknown') await marker.write('refused');
    const why = signal.aborted ? 'interrupted' : toError(thrown).message;
    const message = `cannot copy the jobs of ${plan.topic}: ${why}; at least ${added} were added to ${plan.name}, and another attempt would add them again unless they have an id and are unfinished`;
    throw new CliError('CLI_FAILED', message);
  }
}

function* splitBySize(records: readonly KafkaRecord[], maxBytes: number): Generator<readonly KafkaRecord[]> {
  let [start, bytes] = [0, 0];
  for (const [index, record] of records.entries()) {
    if (index > start && bytes + sizeOf(record) > maxBytes) {
      yield records.slice(start, index);
      [start, bytes] = [index, 0];
    }
    bytes += sizeOf(record);
  }
  if (start < records.length) yield records.slice(start);
}
