import { ClientError, type ClusterLink } from '@streambus/client/parts';
import type { Emitter } from '../events/emitter.ts';
import { consumerEvents } from '../events/event-names.ts';
import type { Logger } from '../types/logger.ts';
import { AssignedPartition } from './assigned-partition.ts';
import { Generation } from './generation.ts';
import type { GroupMembership, JoinedGroup } from './group-membership.ts';
import type { GroupOffsets } from './group-offsets.ts';
import { PartitionReader, type ReaderSettings } from './partition-reader.ts';
import type { PausedPartitions } from './paused-partitions.ts';

export interface GenerationDependencies {
  readonly link: ClusterLink;
  readonly joined: JoinedGroup;
  readonly identity: GroupMembership['identity'];
  readonly topics: ReadonlyMap<string, boolean>;
  readonly offsets: GroupOffsets;
  readonly reader: ReaderSettings;
  readonly paused: PausedPartitions;
  readonly logger: Logger;
  readonly emitter: Emitter;
}

/** Determines the position of each assigned partition and starts fetching. @throws ClientError */
export async function prepareGeneration(parts: GenerationDependencies): Promise<Generation> {
  const { link, joined, topics, offsets } = parts;
  reportUnsubscribed(parts);
  const partitions: AssignedPartition[] = [];
  for (const [topic, indexes] of Object.entries(joined.assignment))
    if (topics.has(topic) && (await exists(link, topic, Math.max(0, ...indexes))))
      partitions.push(...indexes.map((index) => new AssignedPartition(topic, index, topics.get(topic) === true)));
  for (const partition of partitions) partition.topicId = link.view.topic(partition.topic)?.id;
  await offsets.load(partitions);
  for (const partition of partitions) partition.position = partition.committed ?? (await begin(parts, partition));
  const reader = new PartitionReader(link, parts.reader, parts.paused);
  for (const partition of partitions) reader.begin(partition);
  return new Generation(joined, new Map(partitions.map((partition) => [partition.name, partition])), reader);
}

/**
 * Chooses the position of a partition without a committed offset. The latest offset keeps moving, so it is left
 * marked as uncommitted, and the next commit stores it.
 */
async function begin({ offsets, reader }: GenerationDependencies, partition: AssignedPartition): Promise<number> {
  const offset = await offsets.startOf(partition, reader.isCommittedOnly);
  if (partition.fromBeginning) partition.committed = offset;
  return offset;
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
function reportUnsubscribed({ joined, identity, topics, logger, emitter }: GenerationDependencies): void {
  const assignedTopics = Object.keys(joined.assignment);
  const topicsNotSubscribed = assignedTopics.filter((topic) => !topics.has(topic));
  if (topicsNotSubscribed.length === 0) return;
  const { groupId, memberId, generation } = identity;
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
