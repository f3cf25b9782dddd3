import { delaysTopicName, type RecordProcessor } from '@streambus/kafka';
import { conditionsFromLevel, type MetadataStore, metadataLevel } from '@streambus/metadata';
import { PartitionError } from '@streambus/replication';
import type { Clock, Random } from '@streambus/runtime';
import type { TopicState } from '@streambus/service';
import { mayHaveDelayed } from '../headers/is-delaying.ts';
import type { CopyRequests } from './copy-requests.ts';
import { SourceFollower } from './follow-source.ts';
import { isRecord } from './items.ts';
import { CopyRefused, QueueClient } from './queue-client.ts';
import { catchUpWithLog, skipRuns } from './release-partition.ts';

/** A full comparison takes at most a quarter of the broker's memory, and no more than this. */
const maxComparisonBytes = 512 * 1024 * 1024;

export interface MirroredDelaysDependencies {
  /** Default: unlimited */
  readonly memoryMaxBytes?: number | undefined;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly requests: CopyRequests;
  readonly signal: AbortSignal;
  processor(): RecordProcessor;
  createTopic(name: string): Promise<void>;
}

/** The schedules and delayed records of this cluster, for mirrors. */
export function mirroredDelays(dependencies: MirroredDelaysDependencies): TopicState {
  const { store, clock, random, requests, signal, processor, createTopic } = dependencies;
  const open = (topicIds: readonly string[], pass = `${random.uint32()}-${random.uint32()}`): QueueClient =>
    new QueueClient((request) => requests.respond(request, signal), topicIds, pass);
  const createQueues = async (): Promise<void> => {
    if (!store.state.topics.has(delaysTopicName)) await createTopic(delaysTopicName);
  };
  const maxBytes = Math.min(maxComparisonBytes, (dependencies.memoryMaxBytes ?? Number.POSITIVE_INFINITY) / 4);
  /** One for each mirror, so that a source that hangs delays no other. */
  const followers = new Map<string, SourceFollower>();
  const isMirrored = (topicId: string): boolean =>
    store.state.topics.get(store.state.topicNamesById.get(topicId) ?? '')?.configs.has('mirror.name') === true;
  return {
    follow(source, topics) {
      for (const name of followers.keys()) if (!store.state.resourceConfigs.mirror.has(name)) followers.delete(name);
      const follower = followers.get(source.mirror) ?? new SourceFollower({ clock, maxBytes, open, createQueues });
      followers.set(source.mirror, follower);
      follower.retain(isMirrored);
      return follower.follow(source, topics);
    },
    async findUnused(topicIds) {
      const queues = open(topicIds);
      try {
        const used = new Set((await queues.schedules()).map(({ topicId }) => topicId));
        for await (const page of queues.pages('records', {})) {
          for (const { topicId } of page.filter(isRecord)) used.add(topicId);
          if (used.size === topicIds.length) break;
        }
        return queues.known.difference(used);
      } catch (thrown) {
        if (thrown instanceof CopyRefused) return undefined;
        throw thrown;
      }
    },
    async release(partition, sourceId) {
      const topicId = store.state.topics.get(partition.topic)?.topicId;
      if (topicId === undefined || metadataLevel(store.state) < conditionsFromLevel) return true;
      const target = { topicId, partition: partition.partition };
      const tools = { partition, queues: open([topicId]), clock, processor: processor() };
      const isDelaying = mayHaveDelayed(store.state, partition.topic);
      try {
        if (sourceId !== undefined && isDelaying) await createQueues();
        if (sourceId === undefined) await skipRuns(target, tools);
        else await catchUpWithLog(target, { sourceId, isDelaying }, tools);
        return true;
      } catch (thrown) {
        if (thrown instanceof CopyRefused || thrown instanceof PartitionError) return false;
        throw thrown;
      }
    },
  };
}
