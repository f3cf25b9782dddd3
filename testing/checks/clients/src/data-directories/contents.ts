import { createHash } from 'node:crypto';
import { apis } from '@streambus/kafka';
import { findCoordinator, type ReadRecord, readPartition, requireNone } from '../wire-calls.ts';
import { type WireConnection, withWireConnection } from '../wire-connection.ts';
import { readShareGroups, type ShareGroupContents } from './groups.ts';
import { readSecurity, type SecurityContents } from './security.ts';

/** Everything that users have stored in a cluster, short enough to be kept beside its data directories. */
export interface Contents {
  readonly topics: Readonly<Record<string, TopicContents>>;
  /** By group, then by `TOPIC-PARTITION`: the offset, and its metadata in brackets. */
  readonly groups: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly security?: SecurityContents;
  readonly shareGroups?: ShareGroupContents;
}

interface TopicContents {
  /** Those that were set for the topic. */
  readonly configs: Readonly<Record<string, string | null>>;
  readonly partitions: readonly PartitionContents[];
}

interface PartitionContents {
  readonly startOffset: number;
  readonly endOffset: number;
  /** Of a compacted topic only the last of each key that is not deleted: the others may go at any time. */
  readonly records: number;
  /** SHA-256 of the records with their offsets, timestamps and headers. */
  readonly digest: string;
  /** `ID epoch EPOCH sequence LAST`, of idempotent producers. */
  readonly producers: readonly string[];
}

const topicResource = 2;
const setForTopic = 1;
const earliest = -2;

/** Reads all of it, from the leaders. @param ports - of each broker, by id */
export async function readContents(ports: ReadonlyMap<number, number>): Promise<Contents> {
  const [port = 0] = ports.values();
  return withWireConnection(port, async (connection) => {
    const { topics } = await connection.call(apis.metadata, 9, { topics: null });
    const found: Record<string, TopicContents> = {};
    for (const { name, isInternal, partitions } of topics.toSorted((a, b) =>
      (a.name ?? '') < (b.name ?? '') ? -1 : 1,
    )) {
      if (isInternal || name === null) continue;
      const configs = await readConfigs(connection, name);
      const isCompacted = configs['cleanup.policy']?.includes('compact') === true;
      const contents: PartitionContents[] = [];
      for (const { partitionIndex, leaderId } of partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)) {
        contents.push(await readOne(ports.get(leaderId) ?? 0, name, partitionIndex, isCompacted));
      }
      found[name] = { configs, partitions: contents };
    }
    const security = await readSecurity(port);
    const shareGroups = await readShareGroups(ports);
    return {
      topics: found,
      groups: await readGroups(ports),
      ...(security !== undefined && { security }),
      ...(shareGroups !== undefined && { shareGroups }),
    };
  });
}

async function readConfigs(connection: WireConnection, topic: string): Promise<TopicContents['configs']> {
  const resources = [{ resourceType: topicResource, resourceName: topic, configurationKeys: null }];
  const { results } = await connection.call(apis.describeConfigs, 1, { resources });
  const own = results[0]?.configs.filter(({ configSource }) => configSource === setForTopic) ?? [];
  return Object.fromEntries(own.map(({ name, value }) => [name, value] as const).sort());
}

async function readOne(
  port: number,
  topic: string,
  partition: number,
  isCompacted: boolean,
): Promise<PartitionContents> {
  const { startOffset, highWatermark, records } = await readPartition(
    port,
    topic,
    partition,
    await findEarliest(port, topic, partition),
  );
  const kept = isCompacted ? lastOfEachKey(records) : records;
  const { topics } = await withWireConnection(port, (connection) =>
    connection.call(apis.describeProducers, 0, { topics: [{ name: topic, partitionIndexes: [partition] }] }),
  );
  const producers = topics[0]?.partitions[0]?.activeProducers ?? [];
  return {
    startOffset,
    endOffset: highWatermark,
    records: kept.length,
    digest: createHash('sha256').update(JSON.stringify(kept)).digest('hex'),
    producers: producers
      .map(
        ({ producerId, producerEpoch, lastSequence }) =>
          `${producerId} epoch ${producerEpoch} sequence ${lastSequence}`,
      )
      .sort(),
  };
}

async function findEarliest(port: number, topic: string, partitionIndex: number): Promise<number> {
  const topics = [{ name: topic, partitions: [{ partitionIndex, timestamp: earliest }] }];
  const response = await withWireConnection(port, (connection) =>
    connection.call(apis.listOffsets, 2, { replicaId: -1, topics }),
  );
  const found = response.topics[0]?.partitions[0];
  requireNone(`${topic}-${partitionIndex} has no first offset`, found?.errorCode);
  return found?.offset ?? 0;
}

function lastOfEachKey(records: readonly ReadRecord[]): readonly ReadRecord[] {
  const last = new Map(records.map((record) => [record.key, record]));
  return [...last.values()].filter(({ value }) => value !== '').sort((a, b) => a.offset - b.offset);
}

async function readGroups(ports: ReadonlyMap<number, number>): Promise<Contents['groups']> {
  const groups: Record<string, Readonly<Record<string, string>>> = {};
  for (const port of ports.values()) {
    await withWireConnection(port, async (connection) => {
      const listed = await connection.call(apis.listGroups, 2, {});
      for (const { groupId } of listed.groups.toSorted((a, b) => (a.groupId < b.groupId ? -1 : 1))) {
        await findCoordinator(connection, groupId);
        const { topics } = await connection.call(apis.offsetFetch, 5, { groupId, topics: null });
        const offsets = topics.flatMap(({ name, partitions }) =>
          partitions.map(
            ({ partitionIndex, committedOffset, metadata }) =>
              [`${name}-${partitionIndex}`, `${committedOffset} (${metadata ?? ''})`] as const,
          ),
        );
        groups[groupId] = Object.fromEntries(offsets.sort());
      }
    });
  }
  return groups;
}
