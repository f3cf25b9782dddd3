import { kafkaErrorOf, listOffsets, logEnd, logStart, partitionName, readMetadata } from '@streambus/client/admin';
import { zeroUuid } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import type { ClientConnection } from '../client-connection.ts';
import { throwFirst } from '../refusals.ts';
import { readOwnSettings } from '../setting-plan.ts';
import { readAcrossFailover } from '../silent-brokers.ts';
import { type CommandTransport, createTransport } from '../transport.ts';
import { unknownTopicError } from '../unknown-topic.ts';

export interface TopicDescription {
  readonly topic: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
  /** The settings of this topic; others have the broker's defaults. */
  readonly configs: Readonly<Record<string, string>>;
}

interface PartitionDescription {
  readonly partition: number;
  /** -1 if there is no leader. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
  /** -1: unknown. */
  readonly startOffset: number;
  readonly endOffset: number;
}

/** A description, and why it lacks offsets. */
export interface DescribedTopic {
  readonly description: TopicDescription;
  /** Leaders that did not respond. */
  readonly silentLeaders: readonly number[];
  /** The errors with which leaders responded. */
  readonly refusals: readonly Error[];
}

/** A new leader does not know its end offset at once, and other brokers may still name the old one. */
const leaderChangeErrors: readonly unknown[] = ['NOT_LEADER_OR_FOLLOWER', 'OFFSET_NOT_AVAILABLE'];
const attempts = 10;
const backoffMs = 200;

/** Reads partitions, offsets and settings. A leader that fails only leaves its offsets unknown. */
export async function describeTopic(connection: ClientConnection, topic: string): Promise<DescribedTopic> {
  for (let attempt = 1; ; attempt++) {
    const described = await readAcrossFailover(createTransport(connection, `cannot describe ${topic}`), (transport) =>
      describeOnce(transport, connection, topic),
    );
    const isChanging = described.refusals.some((error) => leaderChangeErrors.includes(kafkaErrorOf(error)));
    if (!isChanging || described.silentLeaders.length > 0 || attempt === attempts) return described;
    await delay(nodeClock, backoffMs);
  }
}

async function describeOnce(
  transport: CommandTransport,
  connection: ClientConnection,
  topic: string,
): Promise<DescribedTopic> {
  const what = `cannot describe ${topic}`;
  const { topics, partitions, errors } = await readMetadata(transport, [topic]);
  if (kafkaErrorOf(errors.get(topic)) === 'UNKNOWN_TOPIC_OR_PARTITION')
    throw await unknownTopicError(connection, what, [topic]);
  throwFirst(errors, 'cannot describe', transport.user, { operation: 'describe', type: 'topic' });
  const [starts, ends, configs] = await Promise.all([
    listOffsets(transport, partitions, logStart),
    listOffsets(transport, partitions, logEnd),
    readOwnSettings(transport, 'topic', [topic]),
  ]);
  const described = partitions.map((each) => ({
    partition: each.partition,
    leader: each.leader,
    replicas: each.replicas,
    inSyncReplicas: each.inSyncReplicas,
    startOffset: starts.values.get(partitionName(each)) ?? -1,
    endOffset: ends.values.get(partitionName(each)) ?? -1,
  }));
  const description = {
    topic,
    topicId: topics.get(topic)?.id ?? zeroUuid,
    partitions: described,
    configs: configs.get(topic) ?? {},
  };
  const silentLeaders: number[] = [];
  const refusals: Error[] = [];
  for (const each of partitions) {
    const error = ends.errors.get(partitionName(each));
    if (error === undefined || each.leader < 0) continue;
    if (kafkaErrorOf(error) === undefined) silentLeaders.push(each.leader);
    else refusals.push(error);
  }
  return { description, silentLeaders, refusals };
}
