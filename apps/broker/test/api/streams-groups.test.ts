import { apis, type StreamsGroupHeartbeatRequest, type StreamsGroupHeartbeatResponse } from '@streambus/kafka';
import {
  connectClient,
  createTopic,
  errorName,
  fresh,
  given,
  type ProtocolClient,
  useBroker,
  useDirectory,
} from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

type Topology = NonNullable<StreamsGroupHeartbeatRequest['topology']>;
type Setting = Topology['subtopologies'][number]['stateChangelogTopics'][number]['topicConfigs'][number];

/** Counts the records of a topic; the counts are kept in the topic `NAME-counts`. */
function counting(topic: string, ...topicConfigs: readonly Setting[]): Topology {
  const changelog = { name: `${topic}-counts`, partitions: 0, replicationFactor: 0, topicConfigs: [...topicConfigs] };
  const none = { sourceTopicRegex: [], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: [] };
  const subtopology = { subtopologyId: '0', sourceTopics: [topic], stateChangelogTopics: [changelog], ...none };
  return { epoch: 0, subtopologies: [subtopology] };
}

/** A member that joins with its first heartbeat, and has no tasks yet. */
class Member {
  readonly #client: ProtocolClient;
  readonly #groupId: string;
  readonly #topology: Topology;
  memberEpoch = 0;

  constructor(client: ProtocolClient, groupId: string, topology: Topology) {
    this.#client = client;
    this.#groupId = groupId;
    this.#topology = topology;
  }

  async heartbeat(): Promise<StreamsGroupHeartbeatResponse> {
    const none = { activeTasks: [], standbyTasks: [], warmupTasks: [] };
    const joining = { topology: this.#topology, rebalanceTimeoutMs: 10_000, processId: 'process', ...none };
    const { memberEpoch } = this;
    const response = await this.#client.call(apis.streamsGroupHeartbeat, 1, {
      groupId: this.#groupId,
      memberId: 'member',
      memberEpoch,
      endpointInformationEpoch: 0,
      ...(memberEpoch === 0 && joining),
    });
    expect(errorName(response.errorCode)).toBe('NONE');
    this.memberEpoch = response.memberEpoch;
    return response;
  }
}

async function findCoordinator(client: ProtocolClient, groupId: string): Promise<void> {
  await vi.waitFor(async () => {
    const { coordinators } = await client.call(apis.findCoordinator, 6, { keyType: 0, coordinatorKeys: [groupId] });
    expect(coordinators).toMatchObject([{ errorCode: 0 }]);
  }, waitOptions);
}

describe('the internal topics of a streams group', () => {
  const test = useBroker();

  it('are created with the partitions and settings that the application needs', async () => {
    const topic = fresh('orders');
    await createTopic(test.client, topic, 3);
    await findCoordinator(test.client, topic);
    const member = new Member(test.client, topic, counting(topic, { key: 'cleanup.policy', value: 'compact' }));
    await vi.waitFor(async () => {
      const { activeTasks } = await member.heartbeat();
      expect(activeTasks).toEqual([{ subtopologyId: '0', partitions: [0, 1, 2] }]);
    }, waitOptions);
    const name = `${topic}-counts`;
    const { topics } = await test.client.call(apis.metadata, 12, { topics: [{ name }] });
    expect(given(topics[0]).partitions).toHaveLength(3);
    const resources = [{ resourceType: 2, resourceName: name, configurationKeys: ['cleanup.policy'] }];
    const { results } = await test.client.call(apis.describeConfigs, 4, { resources });
    expect(results[0]?.configs).toMatchObject([{ value: 'compact' }]);
  });

  it('that cannot be created are explained to the members', async () => {
    const topic = fresh('orders');
    await createTopic(test.client, topic);
    await findCoordinator(test.client, topic);
    const member = new Member(test.client, topic, counting(topic, { key: 'cleanup.policy', value: 'shred' }));
    await vi.waitFor(async () => {
      const { status } = await member.heartbeat();
      expect(status?.[0]?.statusDetail).toMatch(/-counts cannot be created: .*cleanup.policy/);
    }, waitOptions);
  });
});

describe('the settings of a streams group that Apache Kafka does not list', () => {
  const test = useBroker();

  async function alter(groupId: string, values: Readonly<Record<string, string>>): Promise<string> {
    const configs = Object.entries(values).map(([name, value]) => ({ name, configOperation: 0, value }));
    const resources = [{ resourceType: 32, resourceName: groupId, configs }];
    const { responses } = await test.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    return errorName(given(responses[0]).errorCode);
  }

  it('are accepted and reach its members', async () => {
    const groupId = fresh('tuned');
    await createTopic(test.client, groupId);
    await findCoordinator(test.client, groupId);
    const values = {
      'streams.task.offset.interval.ms': '20000',
      'streams.acceptable.recovery.lag': '5000000000',
      'streams.num.warmup.replicas': '3',
    };
    expect(await alter(groupId, values)).toBe('NONE');
    const member = new Member(test.client, groupId, counting(groupId));
    await vi.waitFor(async () => {
      expect(await member.heartbeat()).toMatchObject({ taskOffsetIntervalMs: 20_000, acceptableRecoveryLag: 5e9 });
    }, waitOptions);
  });

  it.each([
    ['streams.task.offset.interval.ms', '14999'],
    ['streams.acceptable.recovery.lag', '-1'],
    ['streams.num.warmup.replicas', '21'],
  ])('are refused outside their range: %s=%s', async (name, value) => {
    expect(await alter('tuned', { [name]: value })).toBe('INVALID_CONFIG');
  });
});

describe('a streams group whose broker is started again', () => {
  const dir = useDirectory();

  async function live(work: (client: ProtocolClient) => Promise<void>): Promise<void> {
    await using broker = await startBroker({ storage: { dir }, config: { offsetsTopicNumPartitions: 3 } });
    await using client = await connectClient(broker.bootstrap);
    await findCoordinator(client, 'counter');
    await work(client);
  }

  it('has its members with their tasks', async () => {
    let memberEpoch = 0;
    await live(async (client) => {
      await createTopic(client, 'orders', 2);
      const member = new Member(client, 'counter', counting('orders'));
      await vi.waitFor(async () => expect((await member.heartbeat()).activeTasks).toHaveLength(1), waitOptions);
      memberEpoch = member.memberEpoch;
    });
    await live(async (client) => {
      const member = new Member(client, 'counter', counting('orders'));
      member.memberEpoch = memberEpoch;
      expect(await member.heartbeat()).toMatchObject({ memberEpoch, activeTasks: null });
      const request = { groupIds: ['counter'], includeAuthorizedOperations: false };
      const { groups } = await client.call(apis.streamsGroupDescribe, 0, request);
      expect(groups[0]?.members[0]?.assignment.activeTasks).toEqual([{ subtopologyId: '0', partitions: [0, 1] }]);
    });
  });
});
