import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
  decodeMessage,
  encodeMessage,
  KafkaError,
} from '@streambus/kafka';
import type { TopicPartition } from '../../../records/topic-partition.ts';
import { type AssignableMember, partitionName } from './assignors.ts';

/** Understood by Kafka's own clients from 2.4 on; older ones ignore what they do not know. */
const version = 3;
const versionBytes = 2;

/** The metadata that a member sends to its group leader. */
export interface Subscription {
  readonly topics: readonly string[];
  readonly owned: readonly TopicPartition[];
  /** The generation in which the member received its partitions. */
  readonly generation: number;
  readonly rack: string;
}

export function encodeSubscription({ topics, owned, generation, rack }: Subscription): Uint8Array {
  const ownedPartitions = toTopics(owned);
  const fields = { topics, ownedPartitions, generationId: generation, rackId: rack === '' ? null : rack };
  return encodeMessage(consumerProtocolSubscription, version, fields, true);
}

/**
 * Decodes the members of a generation, whichever client they use. A partition that several members claim belongs to
 * the one with the latest generation. A member that has missed a SyncGroup response still reads its other partitions.
 */
export function readMembers(
  members: readonly {
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly metadata: Uint8Array;
  }[],
): readonly AssignableMember[] {
  const read = members.map(({ memberId, groupInstanceId, metadata }) => ({
    id: memberId,
    instanceId: groupInstanceId,
    ...decodeSubscription(metadata),
  }));
  const newest = new Map<string, number>();
  for (const { ownedPartitions, generationId } of read.toSorted((one, other) => one.generationId - other.generationId))
    for (const partition of fromTopics(ownedPartitions)) newest.set(partitionName(partition), generationId);
  return read.map(({ id, instanceId, topics, ownedPartitions, generationId }) => ({
    id,
    instanceId,
    topics,
    owned: fromTopics(ownedPartitions).filter((partition) => newest.get(partitionName(partition)) === generationId),
  }));
}

/** Older releases of kafkajs write the layout of version 0 and call it version 1. */
function decodeSubscription(metadata: Uint8Array) {
  const known = Math.min(versionOf(metadata), version);
  try {
    return decodeMessage(consumerProtocolSubscription, known, metadata, versionBytes, false);
  } catch (thrown) {
    if (!(thrown instanceof KafkaError)) throw thrown;
    return decodeMessage(consumerProtocolSubscription, 0, metadata, versionBytes, false);
  }
}

export function encodeAssignment(partitions: readonly TopicPartition[]): Uint8Array {
  return encodeMessage(consumerProtocolAssignment, 0, { assignedPartitions: toTopics(partitions) }, true);
}

/** @throws KafkaError if the leader of the group uses another format */
export function decodeAssignment(assignment: Uint8Array): readonly TopicPartition[] {
  if (assignment.length === 0) return [];
  const known = Math.min(versionOf(assignment), version);
  return fromTopics(
    decodeMessage(consumerProtocolAssignment, known, assignment, versionBytes, false).assignedPartitions,
  );
}

interface TopicPartitions {
  readonly topic: string;
  readonly partitions: readonly number[];
}

function toTopics(partitions: readonly TopicPartition[]): readonly TopicPartitions[] {
  return Array.from(
    Map.groupBy(partitions, ({ topic }) => topic),
    ([topic, own]) => ({ topic, partitions: own.map(({ partition }) => partition) }),
  );
}

function fromTopics(topics: readonly TopicPartitions[]): readonly TopicPartition[] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}

function versionOf(bytes: Uint8Array): number {
  const [high = 0, low] = bytes;
  if (low !== undefined && high < 128) return high * 256 + low;
  throw new KafkaError('KAFKA_UNSUPPORTED_VERSION', 'a member of the group has no valid version of its subscription');
}
