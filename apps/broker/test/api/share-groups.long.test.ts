import { apis } from '@streambus/kafka';
import {
  connectClient,
  createTopic,
  errorName,
  fresh,
  given,
  type ProtocolClient,
  produceValues,
  useCluster,
  useDirectory,
} from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

/** A member of a share group that reads one topic. */
class Member {
  readonly #group: ProtocolClient;
  readonly #leader: ProtocolClient;
  readonly #topicId: string;
  readonly #groupId: string;
  #memberEpoch = 0;
  #sessionEpoch = 0;

  /**
   * @param group - a client of the group's coordinator
   * @param leader - a client of the leader of the topic's only partition
   */
  constructor(group: ProtocolClient, leader: ProtocolClient, groupId: string, topicId: string) {
    this.#group = group;
    this.#leader = leader;
    this.#groupId = groupId;
    this.#topicId = topicId;
  }

  /** Joins, and waits for the partition. */
  async join(topic: string): Promise<void> {
    const { length } = await vi.waitFor(async () => {
      const response = await this.#heartbeat(this.#memberEpoch, this.#memberEpoch === 0 ? [topic] : null);
      expect(errorName(response.errorCode)).toBe('NONE');
      this.#memberEpoch = response.memberEpoch;
      return given(response.assignment?.topicPartitions[0]).partitions;
    }, waitOptions);
    expect(length).toBe(1);
  }

  async leave(): Promise<void> {
    await this.#leader.call(apis.shareAcknowledge, 2, this.#session({ shareSessionEpoch: -1, topics: [] }));
    await this.#heartbeat(-1, null);
    this.#memberEpoch = 0;
    this.#sessionEpoch = 0;
  }

  /** The first and last offset that the member acquires. */
  async fetch(): Promise<readonly [number, number]> {
    return vi.waitFor(async () => {
      const partitions = [{ partitionIndex: 0, acknowledgementBatches: [] }];
      const limits = { maxWaitMs: 500, minBytes: 1, maxBytes: 1_000_000, maxRecords: 100, batchSize: 100 };
      const topics = [{ topicId: this.#topicId, partitions }];
      const request = { ...this.#session({ topics }), ...limits, forgottenTopicsData: [] };
      const { errorCode, responses } = await this.#leader.call(apis.shareFetch, 2, request);
      expect(errorName(errorCode)).toBe('NONE');
      this.#sessionEpoch++;
      const { acquiredRecords } = given(responses[0]?.partitions[0]);
      return [given(acquiredRecords[0]).firstOffset, given(acquiredRecords.at(-1)).lastOffset];
    }, waitOptions);
  }

  async accept(firstOffset: number, lastOffset: number): Promise<void> {
    const acknowledgementBatches = [{ firstOffset, lastOffset, acknowledgeTypes: [1] }];
    const topics = [{ topicId: this.#topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
    const { responses } = await this.#leader.call(apis.shareAcknowledge, 2, this.#session({ topics }));
    this.#sessionEpoch++;
    expect(errorName(given(responses[0]?.partitions[0]).errorCode)).toBe('NONE');
  }

  #session<Fields extends object>(fields: Fields) {
    return { groupId: this.#groupId, memberId: 'member', shareSessionEpoch: this.#sessionEpoch, ...fields };
  }

  #heartbeat(memberEpoch: number, subscribedTopicNames: readonly string[] | null) {
    const member = { groupId: this.#groupId, memberId: 'member', memberEpoch, subscribedTopicNames };
    return this.#group.call(apis.shareGroupHeartbeat, 1, member);
  }
}

async function coordinatorOf(client: ProtocolClient, keyType: number, key: string): Promise<number> {
  return vi.waitFor(async () => {
    const { coordinators } = await client.call(apis.findCoordinator, 6, { keyType, coordinatorKeys: [key] });
    expect(errorName(given(coordinators[0]).errorCode)).toBe('NONE');
    return given(coordinators[0]).nodeId;
  }, waitOptions);
}

/** Where a group is in partition 0 of its topic, and how many records are left. */
async function progressOf(client: ProtocolClient, groupId: string): Promise<readonly number[] | undefined> {
  const { groups } = await client.call(apis.describeShareGroupOffsets, 1, { groups: [{ groupId, topics: null }] });
  expect(errorName(given(groups[0]).errorCode)).toBe('NONE');
  const partition = groups[0]?.topics[0]?.partitions[0];
  return partition && [partition.startOffset, partition.lag];
}

async function setStartOffset(client: ProtocolClient, groupId: string, topicName: string, startOffset: number) {
  const topics = [{ topicName, partitions: [{ partitionIndex: 0, startOffset }] }];
  // The coordinator may learn of its role after the broker that named it.
  return vi.waitFor(async () => {
    const { errorCode, responses } = await client.call(apis.alterShareGroupOffsets, 0, { groupId, topics });
    expect(errorName(errorCode)).not.toMatch('COORDINATOR');
    return [errorCode, responses[0]?.partitions[0]?.errorCode ?? 0].map(errorName);
  }, waitOptions);
}

describe('share groups in a cluster of three brokers', () => {
  const { ids, broker, client, leadersOf } = useCluster(3, { adminListen: { host: '127.0.0.1', port: 0 } });

  /** The lag of a group, by the broker that stores its progress. */
  async function lagOf(groupId: string): Promise<readonly string[]> {
    const pages = await Promise.all(
      ids.map(async (id) => {
        const { host, port } = given(broker(id).adminAddress);
        return (await fetch(`http://${host}:${port}/metrics`)).text();
      }),
    );
    const pattern = new RegExp(`^streambus_group_lag_records{group="${groupId}",.*} (.*)$`, 'gm');
    return pages.flatMap((page) => Array.from(page.matchAll(pattern), ([, value = '']) => value));
  }

  /** A topic with three records; resolves with its id and a client of its leader. */
  async function createJobs(topic: string): Promise<[string, ProtocolClient]> {
    const topicId = await createTopic(client(1), topic, 1, {}, 3);
    const leader = await vi.waitFor(async () => {
      const [found = -1] = await leadersOf(topic, 1);
      expect(await produceValues(client(found), topic, ['a', 'b', 'c'])).toBe(0);
      return client(found);
    }, waitOptions);
    return [topicId, leader];
  }

  async function createMember(topic: string, groupId: string): Promise<[Member, ProtocolClient]> {
    const [topicId, leader] = await createJobs(topic);
    const group = client(await coordinatorOf(client(1), 0, groupId));
    return [new Member(group, leader, groupId, topicId), group];
  }

  it('store their progress wherever its coordinator is', async () => {
    const topic = fresh('jobs');
    const [topicId, leader] = await createJobs(topic);
    const id = Buffer.from(topicId.replaceAll('-', ''), 'hex').toString('base64url');
    // The hash of the names decides: enough of them reach every broker that stores progress.
    const groups = new Map<number, string>();
    for (let tries = 0; tries < 100 && groups.size < ids.length; tries++) {
      const groupId = fresh('workers');
      groups.set(await coordinatorOf(client(1), 2, `${groupId}:${id}:0`), groupId);
    }
    expect(groups.size).toBeGreaterThan(1);
    expect(ids).toEqual(expect.arrayContaining([...groups.keys()]));
    for (const groupId of groups.values()) {
      const group = client(await coordinatorOf(client(1), 0, groupId));
      const member = new Member(group, leader, groupId, topicId);
      expect(await setStartOffset(group, groupId, topic, 0)).toEqual(['NONE', 'NONE']);
      await member.join(topic);
      expect(await member.fetch()).toEqual([0, 2]);
      await member.accept(0, 1);
      expect(await progressOf(group, groupId)).toMatchObject([expect.any(Number), 1]);
      await vi.waitFor(async () => expect(await lagOf(groupId)).toEqual(['1']), waitOptions);
    }
  });

  it('continue where an administrator says, while they have no members', async () => {
    const [topic, groupId] = [fresh('jobs'), fresh('workers')];
    const [member, group] = await createMember(topic, groupId);
    expect(await setStartOffset(group, groupId, topic, 1)).toEqual(['NONE', 'NONE']);
    await member.join(topic);
    expect(await member.fetch()).toEqual([1, 2]);
    await member.accept(1, 2);
    expect(await setStartOffset(group, groupId, topic, 0)).toEqual(['NON_EMPTY_GROUP', 'NONE']);
    await member.leave();
    expect(await setStartOffset(group, groupId, topic, 0)).toEqual(['NONE', 'NONE']);
    await member.join(topic);
    expect(await member.fetch()).toEqual([0, 2]);
  });

  it('forget deleted topics', async () => {
    const [topic, groupId] = [fresh('jobs'), fresh('workers')];
    const [member, group] = await createMember(topic, groupId);
    await member.join(topic);
    expect(await progressOf(group, groupId)).toEqual([-1, -1]);
    await client(1).call(apis.deleteTopics, 4, { topics: [], topicNames: [topic], timeoutMs: 5000 });
    await vi.waitFor(async () => expect(await progressOf(group, groupId)).toBeUndefined(), waitOptions);
  });
});

describe('share groups whose brokers leave', () => {
  const { ids, broker, client, leadersOf } = useCluster(3, {}, { idsFromZero: true, linkDelayMs: 5 });

  it('continue with what their members have not accepted', async () => {
    const topicId = await createTopic(client(1), 'jobs', 1, {}, 3);
    const leaderOf = (told: number): Promise<number> =>
      vi.waitFor(async () => {
        const [leader = -1] = await leadersOf('jobs', told);
        expect(leader).toBeGreaterThan(0);
        return leader;
      }, waitOptions);
    const leader = await leaderOf(1);
    await vi.waitFor(
      async () => expect(await produceValues(client(leader), 'jobs', ['a', 'b', 'c'])).toBe(0),
      waitOptions,
    );
    const groups = Array.from({ length: 6 }, (_, index) => `workers-${index}`);
    for (const groupId of groups) {
      const coordinator = client(await coordinatorOf(client(1), 0, groupId));
      expect(await setStartOffset(coordinator, groupId, 'jobs', 0)).toEqual(['NONE', 'NONE']);
      const member = new Member(coordinator, client(leader), groupId, topicId);
      await member.join('jobs');
      expect(await member.fetch()).toEqual([0, 2]);
      await member.accept(0, 1);
    }
    await broker(leader).close();
    const left = ids.find((id) => id !== leader) ?? 0;
    const next = await vi.waitFor(async () => {
      const found = await leaderOf(left);
      expect(found).not.toBe(leader);
      return found;
    }, waitOptions);
    for (const groupId of groups) {
      const coordinator = await vi.waitFor(async () => {
        const found = await coordinatorOf(client(left), 0, groupId);
        expect(found).not.toBe(leader);
        return client(found);
      }, waitOptions);
      const member = new Member(coordinator, client(next), groupId, topicId);
      await member.join('jobs');
      expect(await member.fetch()).toEqual([2, 2]);
      await member.accept(2, 2);
    }
  });
});

describe('a share group whose broker is started again', () => {
  const dir = useDirectory();

  async function live(work: (client: ProtocolClient) => Promise<void>): Promise<void> {
    await using broker = await startBroker({ storage: { dir }, config: { offsetsTopicNumPartitions: 3 } });
    await using client = await connectClient(broker.bootstrap);
    await work(client);
  }

  it('has its progress, and delivers only what was not accepted', async () => {
    let topicId = '';
    await live(async (client) => {
      topicId = await createTopic(client, 'jobs');
      await produceValues(client, 'jobs', ['a', 'b', 'c']);
      await coordinatorOf(client, 0, 'workers');
      await setStartOffset(client, 'workers', 'jobs', 0);
      const member = new Member(client, client, 'workers', topicId);
      await member.join('jobs');
      await member.fetch();
      await member.accept(1, 1);
      await member.accept(0, 0);
    });
    await live(async (client) => {
      await coordinatorOf(client, 0, 'workers');
      expect(await progressOf(client, 'workers')).toMatchObject([expect.any(Number), 1]);
      const { groups } = await client.call(apis.shareGroupDescribe, 1, {
        groupIds: ['workers'],
        includeAuthorizedOperations: false,
      });
      expect(groups[0]).toMatchObject({ groupState: 'Stable', members: [{ memberId: 'member' }] });
      const member = new Member(client, client, 'workers', topicId);
      await member.join('jobs');
      expect(await member.fetch()).toEqual([2, 2]);
    });
  });
});
