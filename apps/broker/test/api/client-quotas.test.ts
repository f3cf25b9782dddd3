import { apis, type FetchRequestInput, type FetchResponse } from '@streambus/kafka';
import type { ProtocolClient } from '@streambus-testing/broker';
import { createTopic, errorName, fresh, given, produceValues, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const test = useBroker({ config: { autoCreateTopicsEnable: true } });

/** Sets or removes a quota of all connections of these tests, which have one client id. */
async function limit(key: string, value: number | null): Promise<void> {
  const entity = [{ entityType: 'client-id', entityName: 'protocol-test' }];
  const { entries } = await test.client.call(apis.alterClientQuotas, 1, {
    entries: [{ entity, ops: [{ key, value: value ?? 0, remove: value === null }] }],
    validateOnly: false,
  });
  expect(entries).toMatchObject([{ errorCode: 0 }]);
}

async function fetch(
  client: ProtocolClient,
  topic: string,
  session: Pick<FetchRequestInput, 'sessionId' | 'sessionEpoch'>,
  fetchOffset = 0,
): Promise<FetchResponse> {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 100_000 }];
  return await client.call(apis.fetch, 12, {
    ...session,
    maxWaitMs: 0,
    minBytes: 1,
    maxBytes: 100_000,
    isolationLevel: 0,
    topics: [{ topic, partitions }],
    forgottenTopicsData: [],
  });
}

describe('a consumer beyond its quota', () => {
  it('keeps its fetch session, and reads everything once it may', async () => {
    const topic = fresh('fetched');
    await createTopic(test.client, topic);
    for (const value of ['one', 'two']) await produceValues(test.client, topic, [value.padEnd(900, '.')]);
    // A thousand bytes a second: ten batches at once, and a further one after a second.
    await limit('consumer_byte_rate', 1000);
    const reader = await test.connect();
    const first = await fetch(reader, topic, { sessionId: 0, sessionEpoch: 0 });
    expect(first.sessionId).toBeGreaterThan(0);
    const records: boolean[] = [];
    // Until it has waited, and got records after that.
    for (let sessionEpoch = 1; records.at(-2) !== false; sessionEpoch++) {
      const next = await fetch(reader, topic, { sessionId: first.sessionId, sessionEpoch });
      expect(next).toMatchObject({ errorCode: 0, sessionId: first.sessionId });
      records.push(next.responses.length > 0);
      expect(next.throttleTimeMs > 0).toBe(!records.at(-1));
    }
    expect(records.at(-1)).toBe(true);
    await limit('consumer_byte_rate', null);
  });

  it('begins no session with an empty response', async () => {
    const topic = fresh('fetched');
    await createTopic(test.client, topic);
    await produceValues(test.client, topic, ['one'.padEnd(900, '.')]);
    await limit('consumer_byte_rate', 1);
    const [one, other] = [await test.connect(), await test.connect()];
    expect((await fetch(one, topic, { sessionId: 0, sessionEpoch: 0 })).sessionId).toBeGreaterThan(0);
    const empty = await fetch(other, topic, { sessionId: 0, sessionEpoch: 0 });
    expect(empty).toMatchObject({ errorCode: 0, sessionId: 0, responses: [] });
    expect(empty.throttleTimeMs).toBeGreaterThan(0);
    await limit('consumer_byte_rate', null);
  });
});

describe('a client that creates more partitions than its quota allows', () => {
  it('is refused, also where it creates a topic by using it, and pays for no topic that it did not get', async () => {
    await limit('controller_mutation_rate', 0.001);
    const [one, other, third] = [await test.connect(), await test.connect(), await test.connect()];
    const create = async (client: ProtocolClient, replicationFactor: number): Promise<string> => {
      const topics = [{ name: fresh('created'), numPartitions: 1, replicationFactor, assignments: [], configs: [] }];
      const response = await client.call(apis.createTopics, 6, { topics, timeoutMs: 10_000 });
      return errorName(given(response.topics[0]).errorCode);
    };
    const use = async (client: ProtocolClient): Promise<string> => {
      const topics = [{ name: fresh('used') }];
      const response = await client.call(apis.metadata, 9, { topics, allowAutoTopicCreation: true });
      return errorName(given(response.topics[0]).errorCode);
    };
    expect(await create(one, 3)).toBe('INVALID_REPLICATION_FACTOR');
    expect(await use(one)).toBe('NONE');
    expect(await use(other)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(await create(third, 1)).toBe('THROTTLING_QUOTA_EXCEEDED');
    await limit('controller_mutation_rate', null);
  });
});
