import { ClientError, type ClusterLink } from '@streambus/client/parts';
import { consumerEvents } from '../types/event-names.ts';
import { AssignedPartition } from './assigned-partition.ts';
import type { Generation } from './generation.ts';

/** Determines the position of each assigned partition, commits new ones, and starts fetching. @throws ClientError */
export async function prepareGeneration(generation: Generation): Promise<void> {
  const { link, topics, settings, offsets, starts } = generation.parts;
  reportUnsubscribed(generation);
  await starts.noteTopics(link, [...topics.keys()]);
  const partitions: AssignedPartition[] = [];
  for (const [topic, indexes] of Object.entries(generation.joined.assignment))
    if (topics.has(topic) && (await exists(link, topic, Math.max(0, ...indexes))))
      partitions.push(...indexes.map((index) => new AssignedPartition(topic, index, topics.get(topic) === true)));
  for (const partition of partitions) partition.topicId = link.view.topic(partition.topic)?.id;
  await offsets.load(partitions);
  for (const partition of partitions) {
    partition.position = partition.committed ?? (await starts.find(link, partition, !settings.readUncommitted));
    // Another process would find the same beginning, but a later end.
    if (partition.fromBeginning) partition.committed = partition.position;
    generation.partitions.set(partition.name, partition);
  }
  await generation.commitStarts();
  for (const partition of partitions) generation.reader.begin(partition);
}

/** A topic may have been deleted after the leader assigned it. */
async function exists(link: ClusterLink, topic: string, partition: number): Promise<boolean> {
  try {
    await link.topic(topic, { partition });
    return true;
  } catch (thrown) {
    if (thrown instanceof ClientError && thrown.code === 'CLIENT_TOPIC_MISSING') return false;
    throw thrown;
  }
}

/** The group leader may be another client, which can assign topics that this member did not subscribe to. */
function reportUnsubscribed({ joined, parts: { topics, logger, emitter } }: Generation): void {
  const assignedTopics = Object.keys(joined.assignment);
  const topicsNotSubscribed = assignedTopics.filter((topic) => !topics.has(topic));
  if (topicsNotSubscribed.length === 0) return;
  const { groupId, memberId, generation } = joined.identity;
  const payload = {
    groupId,
    memberId,
    generationId: generation,
    assignedTopics,
    topicsSubscribed: [...topics.keys()],
    topicsNotSubscribed,
  };
  emitter.emit(consumerEvents.RECEIVED_UNSUBSCRIBED_TOPICS, payload);
  logger.warn('The group leader assigned topics that this member does not subscribe to', payload);
}
