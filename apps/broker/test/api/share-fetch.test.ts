import { apis, createCompression, decodeRecords, type ShareFetchResponse } from '@streambus/kafka';
import type { ProtocolClient } from '@streambus-testing/broker';
import {
  createTopic,
  errorName,
  fetchFrom,
  fresh,
  given,
  produce,
  produceValues,
  useBroker,
} from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

const test = useBroker(
  { config: { errorsDeadletterqueueAutoCreateTopicsEnable: true } },
  { idsFromZero: true, noTailCache: true },
);

const types = { accept: 1, release: 2, reject: 3 } as const;

type Acquired = ShareFetchResponse['responses'][number]['partitions'][number]['acquiredRecords'];

/** A member of a share group that reads one partition. */
class Member {
  readonly client: ProtocolClient;
  readonly #groupId: string;
  readonly #memberId: string = fresh('member');
  #topicId = '';
  #epoch = 0;

  constructor(client: ProtocolClient, groupId: string) {
    this.client = client;
    this.#groupId = groupId;
  }

  /** Sends heartbeats until the partition is assigned. */
  async join(topic: string, topicId: string): Promise<void> {
    this.#topicId = topicId;
    let memberEpoch = 0;
    await vi.waitFor(async () => {
      // The first request creates the topic of the coordinator.
      await this.client.call(apis.findCoordinator, 6, { keyType: 0, coordinatorKeys: [this.#groupId] });
      const response = await this.client.call(apis.shareGroupHeartbeat, 1, {
        groupId: this.#groupId,
        memberId: this.#memberId,
        memberEpoch,
        rackId: null,
        subscribedTopicNames: memberEpoch === 0 ? [topic] : null,
      });
      expect(errorName(response.errorCode)).toBe('NONE');
      memberEpoch = response.memberEpoch;
      expect(response.assignment?.topicPartitions.length).toBe(1);
    }, waitOptions);
  }

  async fetch(options: { readonly maxWaitMs?: number; readonly maxRecords?: number } = {}): Promise<Acquired> {
    const partitions = [{ partitionIndex: 0, partitionMaxBytes: 0, acknowledgementBatches: [] }];
    const response = await this.client.call(apis.shareFetch, 2, {
      groupId: this.#groupId,
      memberId: this.#memberId,
      shareSessionEpoch: this.#epoch++,
      maxWaitMs: 10_000,
      minBytes: 1,
      maxRecords: 100,
      batchSize: 100,
      ...options,
      shareAcquireMode: 1,
      topics: [{ topicId: this.#topicId, partitions }],
      forgottenTopicsData: [],
    });
    expect(errorName(response.errorCode)).toBe('NONE');
    const partition = response.responses[0]?.partitions[0];
    expect(errorName(partition?.errorCode ?? 0)).toBe('NONE');
    return partition?.acquiredRecords ?? [];
  }

  async acknowledge(firstOffset: number, acknowledgeTypes: readonly number[]): Promise<string> {
    const batch = { firstOffset, lastOffset: firstOffset + acknowledgeTypes.length - 1, acknowledgeTypes };
    const response = await this.client.call(apis.shareAcknowledge, 1, {
      groupId: this.#groupId,
      memberId: this.#memberId,
      shareSessionEpoch: this.#epoch++,
      topics: [{ topicId: this.#topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [batch] }] }],
    });
    return errorName(response.responses[0]?.partitions[0]?.errorCode ?? response.errorCode);
  }
}

/** Creates a topic and a group that reads it from the beginning. */
async function prepare(settings: Readonly<Record<string, string>> = {}) {
  const [topic, groupId] = [fresh('jobs'), fresh('workers')];
  const topicId = await createTopic(test.client, topic);
  const values = Object.entries({ 'share.auto.offset.reset': 'earliest', ...settings });
  await test.client.call(apis.incrementalAlterConfigs, 1, {
    resources: [
      {
        resourceType: 32,
        resourceName: groupId,
        configs: values.map(([name, value]) => ({ name, configOperation: 0, value })),
      },
    ],
    validateOnly: false,
  });
  const join = async (): Promise<Member> => {
    const member = new Member(await test.connect(), groupId);
    await member.join(topic, topicId);
    return member;
  };
  return { topic, groupId, join };
}

describe('members of a share group', () => {
  it('wait for records, and get those of a member whose connection is lost', async () => {
    const { topic, join } = await prepare();
    const [first, second] = [await join(), await join()];
    const waiting = first.fetch();
    await produceValues(test.client, topic, ['a', 'b']);
    expect(await waiting).toEqual([
      { firstOffset: 0, lastOffset: 1, deliveryCount: 1, isSuspect: false, crashes: 0, hasProgress: false },
    ]);
    expect(await first.acknowledge(0, [types.accept])).toBe('NONE');
    const later = second.fetch();
    await first.client[Symbol.asyncDispose]();
    expect(await later).toEqual([
      { firstOffset: 1, lastOffset: 1, deliveryCount: 2, isSuspect: false, crashes: 0, hasProgress: false },
    ]);
    expect(await second.acknowledge(1, [types.accept])).toBe('NONE');
    expect(await second.fetch({ maxWaitMs: 0 })).toEqual([]);
  });

  it('share the records of one batch', async () => {
    const { topic, join } = await prepare();
    const members = await Promise.all(Array.from({ length: 5 }, join));
    await produceValues(test.client, topic, ['a', 'b', 'c', 'd', 'e']);
    const acquired = await Promise.all(members.map((member) => member.fetch({ maxRecords: 1 })));
    expect(acquired.flatMap((ranges) => ranges.map(({ firstOffset }) => firstOffset)).toSorted()).toEqual([
      0, 1, 2, 3, 4,
    ]);
  });
});

describe('the dead-letter queue of a share group', () => {
  it('gets records that a member rejects or that were delivered too often', async () => {
    const queue = fresh('dlq.jobs');
    const { topic, groupId, join } = await prepare({
      'errors.deadletterqueue.topic.name': queue,
      'errors.deadletterqueue.copy.record.enable': 'true',
      'share.delivery.count.limit': '2',
    });
    const member = await join();
    const codec = await createCompression().load('gzip');
    const own = { key: 'kind', value: Buffer.from('urgent') };
    await produce(test.client, { topic }, [{ value: 'fine' }, { key: 'k', value: 'bad', headers: [own] }], { codec });
    await produceValues(test.client, topic, ['slow']);
    await member.fetch();
    expect(await member.acknowledge(0, [types.accept, types.reject, types.release])).toBe('NONE');
    expect(await member.fetch()).toEqual([
      { firstOffset: 2, lastOffset: 2, deliveryCount: 2, isSuspect: false, crashes: 0, hasProgress: false },
    ]);
    expect(await member.acknowledge(2, [types.release])).toBe('NONE');

    const { records } = await fetchFrom(test.client, { topic: queue, offset: 0 });
    const bytes = given(records);
    const text = (value: Uint8Array | null): string | null => value && Buffer.from(value).toString();
    const letters = [...decodeRecords(bytes), ...decodeRecords(bytes, bytes.length - lastBatchBytes(bytes))];
    const shown = letters.map(({ key, value, headers }) => ({
      key: text(key),
      value: text(value),
      headers: Object.fromEntries(headers.map((header) => [header.key, text(header.value)])),
    }));
    const context = { '__dlq.errors.topic': topic, '__dlq.errors.partition': '0', '__dlq.errors.group': groupId };
    expect(shown).toMatchObject([
      {
        key: 'k',
        value: 'bad',
        headers: { ...context, kind: 'urgent', '__dlq.errors.offset': '1', '__dlq.errors.delivery.count': '1' },
      },
      {
        key: null,
        value: 'slow',
        headers: { ...context, '__dlq.errors.offset': '2', '__dlq.errors.delivery.count': '2' },
      },
    ]);
  });
});

/** The queue has two batches here. */
function lastBatchBytes(bytes: Uint8Array): number {
  return bytes.length - (new DataView(bytes.buffer, bytes.byteOffset).getInt32(8) + 12);
}
