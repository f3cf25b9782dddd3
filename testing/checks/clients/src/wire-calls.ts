import {
  apis,
  batchCompression,
  batchLastOffset,
  createCompression,
  decodeRecords,
  encodeRecordBatch,
  errorByCode,
  nextBatch,
} from '@streambus/kafka';
import { type WireConnection, withWireConnection } from './wire-connection.ts';

/** The versions spoken here. */
const produceVersion = 9;
const fetchVersion = 11;

const compression = createCompression();

/** A record as it was read. */
export interface ReadRecord {
  readonly offset: number;
  /** Empty where there is none. */
  readonly key: string;
  readonly value: string;
  /** Unix time in milliseconds. */
  readonly timestamp: number;
  /** Names and values. */
  readonly headers: readonly (readonly [string, string])[];
}

/** What a partition has. */
export interface ReadPartition {
  readonly startOffset: number;
  readonly highWatermark: number;
  readonly records: readonly ReadRecord[];
}

/** A response with an error in it. */
export class ProtocolError extends Error {
  /** Kafka's name of the error. */
  readonly code: string;

  constructor(what: string, errorCode: number) {
    const code = errorByCode(errorCode)?.name ?? String(errorCode);
    super(`${what}: ${code}`);
    this.name = 'ProtocolError';
    this.code = code;
  }
}

export function requireNone(what: string, errorCode: number | undefined): void {
  if (errorCode !== 0) throw new ProtocolError(what, errorCode ?? -1);
}

/** How a topic is made. */
export interface TopicOptions {
  readonly timeoutMs?: number;
  /** Default 1. */
  readonly replicationFactor?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/** Creates a topic, and waits until it can be used. */
export async function createTopic(
  port: number,
  name: string,
  numPartitions: number,
  { timeoutMs = 30_000, replicationFactor = 1, configs = {} }: TopicOptions = {},
): Promise<void> {
  const settings = Object.entries(configs).map(([key, value]) => ({ name: key, value }));
  const { topics } = await withWireConnection(port, (connection) =>
    connection.call(apis.createTopics, 5, {
      topics: [{ name, numPartitions, replicationFactor, assignments: [], configs: settings }],
      timeoutMs,
    }),
  );
  requireNone(`topic ${name} cannot be created`, topics[0]?.errorCode);
}

/** Who keeps the metadata. */
export interface MetadataGroup {
  readonly leader: number;
  readonly voters: readonly number[];
  readonly learners: readonly number[];
}

/** Who keeps the metadata, as its leader tells it. */
export async function metadataGroup(port: number): Promise<MetadataGroup> {
  const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const response = await withWireConnection(port, (connection) => connection.call(apis.describeQuorum, 2, { topics }));
  requireNone('the quorum cannot be described', response.errorCode);
  const group = response.topics[0]?.partitions[0];
  return {
    leader: group?.leaderId ?? -1,
    voters: group?.currentVoters.map(({ replicaId }) => replicaId) ?? [],
    learners: group?.observers.map(({ replicaId }) => replicaId) ?? [],
  };
}

/** Takes a broker out of its cluster. @throws ProtocolError */
export async function unregisterBroker(port: number, brokerId: number): Promise<void> {
  const { errorCode, errorMessage } = await withWireConnection(port, (connection) =>
    connection.call(apis.unregisterBroker, 0, { brokerId }),
  );
  requireNone(`broker ${brokerId} is not removed (${errorMessage})`, errorCode);
}

/** Accepts that a partition continues without acknowledged records that its replicas lack. @throws ProtocolError */
export async function electUncleanLeader(port: number, topic: string, partition: number): Promise<void> {
  const request = { electionType: 1, topicPartitions: [{ topic, partitions: [partition] }], timeoutMs: 10_000 };
  const response = await withWireConnection(port, (connection) => connection.call(apis.electLeaders, 2, request));
  requireNone(`${topic}-${partition} has no leader`, response.replicaElectionResults[0]?.partitionResult[0]?.errorCode);
}

/** The leader of a partition, as one broker reports it; -1 for none. */
export async function leaderOf(port: number, topic: string, partition: number): Promise<number> {
  const { topics } = await withWireConnection(port, (connection) =>
    connection.call(apis.metadata, 9, { topics: [{ name: topic }] }),
  );
  return topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === partition)?.leaderId ?? -1;
}

/** Asks for a producer id. */
export async function initProducerId(connection: WireConnection): Promise<number> {
  const request = { transactionalId: null, transactionTimeoutMs: 60_000 };
  const { errorCode, producerId } = await connection.call(apis.initProducerId, 1, request);
  requireNone('no producer id', errorCode);
  return producerId;
}

/** A batch of an idempotent producer. */
export function encodeSequenced(producerId: number, baseSequence: number, values: readonly string[]): Uint8Array {
  const records = values.map((value) => ({ value }));
  return encodeRecordBatch(records, { timestamp: Date.now(), producerId, producerEpoch: 0, baseSequence });
}

/** Produces one batch with acks=all. @returns its first offset @throws ProtocolError */
export async function produce(
  connection: WireConnection,
  topic: string,
  partition: number,
  records: Uint8Array,
): Promise<number> {
  const { responses } = await connection.call(apis.produce, produceVersion, {
    acks: -1,
    timeoutMs: 30_000,
    topicData: [{ name: topic, partitionData: [{ index: partition, records }] }],
  });
  const response = responses[0]?.partitionResponses[0];
  requireNone(`${topic}-${partition} refused a batch`, response?.errorCode);
  return response?.baseOffset ?? -1;
}

/** Reads a partition from an offset to its high watermark. @throws ProtocolError */
export function readPartition(port: number, topic: string, partition: number, fromOffset = 0): Promise<ReadPartition> {
  return withWireConnection(port, async (connection) => {
    const records: ReadRecord[] = [];
    for (let next = fromOffset; ;) {
      const found = await fetchOnce(connection, topic, partition, next);
      for (const record of found.records) if (record.offset >= fromOffset) records.push(record);
      if (found.nextOffset >= found.highWatermark) return { ...found, records };
      if (found.nextOffset === next) throw new Error(`${topic}-${partition} gives nothing at ${next}`);
      next = found.nextOffset;
    }
  });
}

/** Reads what one Fetch gives. @throws ProtocolError */
export async function fetchOnce(
  connection: WireConnection,
  topic: string,
  partition: number,
  fetchOffset: number,
): Promise<ReadPartition & { readonly nextOffset: number }> {
  const { responses } = await connection.call(apis.fetch, fetchVersion, {
    maxWaitMs: 0,
    minBytes: 0,
    topics: [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: 8 * 1024 * 1024 }] }],
    forgottenTopicsData: [],
  });
  const response = responses[0]?.partitions[0];
  requireNone(`${topic}-${partition} cannot be read at ${fetchOffset}`, response?.errorCode);
  const { logStartOffset = 0, highWatermark = 0 } = response ?? {};
  const found: ReadRecord[] = [];
  let nextOffset = fetchOffset;
  const bytes = response?.records ?? new Uint8Array(0);
  for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
    const codec = await compression.load(batchCompression(bytes, at) ?? 'none');
    for (const { offset, key, value, timestamp, headers } of decodeRecords(bytes, at, { codec })) {
      const named = headers.map((header) => [header.key, textOf(header.value)] as const);
      found.push({ offset, key: textOf(key), value: textOf(value), timestamp, headers: named });
    }
    nextOffset = batchLastOffset(bytes, at) + 1;
  }
  return { startOffset: logStartOffset, highWatermark, records: found, nextOffset };
}

function textOf(bytes: Uint8Array | null): string {
  return Buffer.from(bytes ?? []).toString();
}

/** Makes the coordinator of a group known, which is what makes the broker ready to serve groups. */
export async function findCoordinator(connection: WireConnection, group: string): Promise<void> {
  const { errorCode } = await connection.call(apis.findCoordinator, 2, { key: group, keyType: 0 });
  requireNone(`no coordinator of ${group}`, errorCode);
}

/** Commits an offset of a group without members. @throws ProtocolError */
export async function commitOffset(
  connection: WireConnection,
  group: string,
  topic: string,
  offset: number,
): Promise<void> {
  const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: `at ${offset}` }];
  const request = { groupId: group, memberId: '', topics: [{ name: topic, partitions }] };
  const { topics } = await connection.call(apis.offsetCommit, 7, request);
  requireNone(`group ${group} cannot commit`, topics[0]?.partitions[0]?.errorCode);
}

/** The offset that a group has committed; -1 for none. */
export function committedOffset(port: number, group: string, topic: string): Promise<number> {
  return withWireConnection(port, async (connection) => {
    await findCoordinator(connection, group);
    const request = { groupId: group, topics: [{ name: topic, partitionIndexes: [0] }] };
    const { errorCode, topics } = await connection.call(apis.offsetFetch, 5, request);
    requireNone(`group ${group} cannot be asked`, errorCode);
    const found = topics[0]?.partitions[0];
    requireNone(`group ${group} cannot be asked`, found?.errorCode);
    const { committedOffset = -1, metadata = '' } = found ?? {};
    if (committedOffset >= 0 && metadata !== `at ${committedOffset}`) {
      throw new Error(`group ${group} has offset ${committedOffset} with the metadata of another: ${metadata}`);
    }
    return committedOffset;
  });
}
