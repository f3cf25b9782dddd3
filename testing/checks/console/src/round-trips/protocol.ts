import { apis, decodeRecords, encodeRecordBatch, nextBatch } from '@streambus/kafka';
import { expect } from 'vitest';
import type { Installation } from './installation.ts';

/** A record, with its bytes as Latin-1 strings, so that differences are readable. */
export interface StoredRecord {
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly (readonly [name: string, value: string | null])[];
  readonly timestamp: number;
}

/** The records of a topic, by partition. */
export type TopicContent = readonly (readonly StoredRecord[])[];

export const partitionCount = 3;
const partitionIndexes = Array.from({ length: partitionCount }, (_, index) => index);
const timeoutMs = 60_000;
const polling = { timeout: timeoutMs };

const toBytes = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text, 'latin1'));
const toText = (bytes: Uint8Array | null): string | null => bytes && Buffer.from(bytes).toString('latin1');

/** Creates a topic, and waits until it can be read. By default, it keeps old records. */
export async function createTopic(
  at: Installation,
  name: string,
  settings: Readonly<Record<string, string>> = { 'retention.ms': '-1' },
): Promise<void> {
  const configs = Object.entries(settings).map(([key, value]) => ({ name: key, value }));
  const topics = [{ name, numPartitions: partitionCount, replicationFactor: 1, assignments: [], configs }];
  const response = await at.client.call(apis.createTopics, 7, { topics, timeoutMs });
  expect(response.topics).toMatchObject([{ errorCode: 0 }]);
  await expect.poll(() => readTopic(at, name), polling).toHaveLength(partitionCount);
}

export async function append(at: Installation, name: string, content: TopicContent): Promise<void> {
  const partitionData = content.flatMap((records, index) => {
    const encoded = records.map(({ key, value, headers, timestamp }) => ({
      key: toBytes(key),
      value: toBytes(value),
      headers: headers.map(([header, of]) => ({ key: header, value: toBytes(of) })),
      timestamp,
    }));
    return records.length === 0 ? [] : { index, records: encodeRecordBatch(encoded, { timestamp: Date.now() }) };
  });
  const request = { acks: -1, timeoutMs, topicData: [{ name, partitionData }] };
  const { responses } = await at.client.call(apis.produce, 9, request);
  expect(responses[0]?.partitionResponses).toMatchObject(partitionData.map(() => ({ errorCode: 0 })));
}

export async function readTopic({ client }: Installation, topic: string): Promise<TopicContent> {
  const maxBytes = 16 * 1024 * 1024;
  const partitions = partitionIndexes.map((partition) => ({ partition, fetchOffset: 0, partitionMaxBytes: maxBytes }));
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes, topics: [{ topic, partitions }] };
  const { responses } = await client.call(apis.fetch, 12, request);
  const fetched = responses[0]?.partitions.toSorted((one, other) => one.partitionIndex - other.partitionIndex) ?? [];
  return fetched.map(({ errorCode, highWatermark, records }) => {
    const bytes = records ?? new Uint8Array();
    const stored: StoredRecord[] = [];
    for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
      for (const { key, value, headers, timestamp } of decodeRecords(bytes, at)) {
        const named = headers.map((header) => [header.key, toText(header.value)] as const);
        stored.push({ key: toText(key), value: toText(value), headers: named, timestamp });
      }
    }
    expect([errorCode, stored.length]).toEqual([0, highWatermark]);
    return stored;
  });
}

/** @param offsets - by partition; null commits nothing */
export async function commit(
  { client }: Installation,
  groupId: string,
  name: string,
  offsets: readonly (number | null)[],
): Promise<void> {
  await client.call(apis.findCoordinator, 2, { key: groupId });
  const partitions = offsets.flatMap((committedOffset, partitionIndex) =>
    committedOffset === null ? [] : { partitionIndex, committedOffset, committedMetadata: null },
  );
  const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics: [{ name, partitions }] };
  await expect
    .poll(async () => (await client.call(apis.offsetCommit, 7, request)).topics[0]?.partitions, polling)
    .toMatchObject(partitions.map(() => ({ errorCode: 0 })));
}

export async function readOffsets(
  { client }: Installation,
  groupId: string,
  name: string,
): Promise<readonly (number | null)[]> {
  const { topics } = await client.call(apis.offsetFetch, 7, { groupId, topics: [{ name, partitionIndexes }] });
  return (topics[0]?.partitions ?? []).map(({ committedOffset }) => (committedOffset < 0 ? null : committedOffset));
}

export const resourceTypes = { topic: 2, group: 3, broker: 4, transactionalId: 5 } as const;

/** The values that are set on a resource itself. */
export async function readSettings(
  { client }: Installation,
  resourceType: number,
  resourceName: string,
): Promise<Readonly<Record<string, string | null>>> {
  // Those of a topic, and the defaults of a running cluster.
  const ownSources = [1, 3];
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  const { results } = await client.call(apis.describeConfigs, 4, { resources });
  const own = (results[0]?.configs ?? []).filter(({ configSource }) => ownSources.includes(configSource));
  return Object.fromEntries(own.map(({ name, value }) => [name, value]));
}

/** The ACLs of the principals whose names contain `name`, as sorted lines. */
export async function readAcls({ client }: Installation, name: string): Promise<readonly string[]> {
  const any = { resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };
  const filter = { ...any, resourceNameFilter: null, principalFilter: null, hostFilter: null };
  const { resources } = await client.call(apis.describeAcls, 3, filter);
  const lines = resources.flatMap(({ acls, ...resource }) => acls.map((acl) => JSON.stringify([resource, acl])));
  return lines.filter((line) => line.includes(name)).sort();
}

/** The quotas of the users and clients whose names contain `name`, as sorted lines. */
export async function readQuotas({ client }: Installation, name: string): Promise<readonly string[]> {
  const { entries } = await client.call(apis.describeClientQuotas, 1, { components: [], strict: false });
  const lines = (entries ?? []).flatMap(({ entity, values }) => {
    const parts = entity.map(({ entityType, entityName }) => JSON.stringify([entityType, entityName])).sort();
    return values.map(({ key, value }) => `${parts} ${key}=${value}`);
  });
  return lines.filter((line) => line.includes(name)).sort();
}
