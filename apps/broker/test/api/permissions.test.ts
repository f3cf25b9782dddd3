import {
  copyDelays,
  delayedRecordActions,
  describeBudgets,
  manageBrokers,
  manageDelayedRecords,
  manageMirrors,
  manageSchedules,
  manageUpgrade,
  mirrorActions,
  scheduleActions,
} from '@streambus/broker-api';
import { apiPermissions, type BrokerServices, type Permission } from '@streambus/handlers';
import {
  type Api,
  apiList,
  apis,
  encodeRecordBatch,
  type Field,
  type Fields,
  manageQueue,
  queueActions,
  type RequestInputOf,
  versionsOf,
} from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import type { ResourceType } from '@streambus/security';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, createTopic, given, type ProtocolClient, produceValues } from '@streambus-testing/broker';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { Broker } from '../../src/broker/broker.ts';
import { listServices } from '../../src/broker/services.ts';
import { waitOptions } from '../wait-options.ts';

type Body = Readonly<Record<string, unknown>>;

/** These never reach a handler: they are part of authentication, or require it. */
const needAuthentication: readonly Api[] = [
  ...[apis.saslHandshake, apis.saslAuthenticate, apis.createDelegationToken, apis.renewDelegationToken],
  ...[apis.expireDelegationToken, apis.describeDelegationToken],
];

const allTypes: readonly ResourceType[] = [
  'topic',
  'group',
  'cluster',
  'transactionalId',
  'delegationToken',
  'user',
  'subject',
];

const transactionalBatch = encodeRecordBatch([{ value: '1' }], {
  producerId: 1,
  producerEpoch: 0,
  baseSequence: 0,
  isTransactional: true,
});

/** A new member of a streams group, which needs topics for its state. */
function streamsMember(groupId: string, changelogs: readonly string[]) {
  const stateChangelogTopics = changelogs.map((name) => ({
    name,
    partitions: 0,
    replicationFactor: 0,
    topicConfigs: [],
  }));
  const none = { sourceTopicRegex: [], repartitionSinkTopics: [], repartitionSourceTopics: [] };
  const topics = { sourceTopics: ['hidden'], stateChangelogTopics, copartitionGroups: [], ...none };
  const topology = { epoch: 0, subtopologies: [{ subtopologyId: '0', ...topics }] };
  const member = { memberId: 'member', memberEpoch: 0, endpointInformationEpoch: 0, rebalanceTimeoutMs: 60_000 };
  const tasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] };
  return { groupId, ...member, topology, ...tasks };
}

/** The id of the topic `hidden`, which requests name that have no names of topics. */
let hiddenId = '';

function shareTopics() {
  return [{ topicId: hiddenId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }];
}

const shareFetchLimits = {
  maxWaitMs: 0,
  minBytes: 0,
  maxBytes: 1,
  maxRecords: 1,
  batchSize: 1,
  forgottenTopicsData: [],
};

/** Fields of a request that decide which right it needs. Each variant is a request about the topic or group `name`. */
const variants: ReadonlyMap<Api, (name: string) => readonly Body[]> = new Map<Api, (name: string) => readonly Body[]>([
  [apis.fetch, () => [-1, 0].map((replicaId) => ({ replicaId, sessionEpoch: -1 }))],
  [
    apis.produce,
    (name) => [
      { transactionalId: null, acks: -1 },
      {
        transactionalId: name,
        acks: -1,
        topicData: [{ name, partitionData: [{ index: 0, records: transactionalBatch }] }],
      },
    ],
  ],
  [apis.streamsGroupHeartbeat, (name) => [streamsMember(`${name}-streams`, [`${name}-changelog`])]],
  [apis.streamsGroupDescribe, (name) => [{ groupIds: [`${name}-described`] }]],
  [apis.shareFetch, () => [{ topics: shareTopics(), ...shareFetchLimits }]],
  [apis.shareAcknowledge, () => [{ shareSessionEpoch: 1, topics: shareTopics() }]],
  [apis.shareGroupHeartbeat, (name) => [{ groupId: `${name}-shared` }]],
  [apis.shareGroupDescribe, (name) => [{ groupIds: [`${name}-shared`] }]],
  [apis.listTransactions, () => [{ stateFilters: [], producerIdFilters: [], transactionalIdPattern: null }]],
  [apis.findCoordinator, () => [0, 1, 2].map((keyType) => ({ keyType }))],
  [
    apis.initProducerId,
    (name) => [null, name].map((transactionalId) => ({ transactionalId, producerId: -1, producerEpoch: -1 })),
  ],
  [apis.describeCluster, () => [{ endpointType: 1 }]],
  [apis.metadata, (name) => [{ topics: [{ name }], allowAutoTopicCreation: true }, { topics: null }]],
  [apis.listGroups, () => [{ statesFilter: [], typesFilter: [] }]],
  [apis.describeTopicPartitions, () => [{ cursor: null }]],
  [manageBrokers, () => ['describe', 'drain', 'demote'].map((action) => ({ action }))],
  [manageUpgrade, () => ['describe', 'finalize'].map((action) => ({ action }))],
  [manageMirrors, () => (['list', 'pause'] as const).map((action) => ({ action: mirrorActions.indexOf(action) }))],
  [describeBudgets, () => ['jobs', 'groups', 'transactional_ids', 'schemas'].map((name) => ({ name }))],
  [manageQueue, () => queueActions.map((_name, action) => ({ action }))],
  [copyDelays, () => [{ action: 0, queue: 0, topicIds: [hiddenId], items: [] }]],
  [manageDelayedRecords, () => delayedRecordActions.map((_name, action) => ({ action }))],
  [
    manageSchedules,
    () =>
      scheduleActions.map((action) => ({
        action: scheduleActions.indexOf(action),
        topic: 'hidden',
        cron: '0 0 1 1 *',
        timeZone: 'UTC',
      })),
  ],
  ...[apis.describeConfigs, apis.alterConfigs, apis.incrementalAlterConfigs].map((api) => {
    const about = (resourceName: string) => (resourceType: number) => ({
      resources: [{ resourceType, resourceName, configs: [], configurationKeys: null }],
    });
    return [api, (name: string) => [2, 4, 32].map(about(name))] as const;
  }),
]);

/** The last versions that name topics. Later ones send ids, which a client without permissions may tell apart. */
const versionsWithNames: ReadonlyMap<Api, number> = new Map<Api, number>([
  ...([
    [apis.produce, 12],
    [apis.fetch, 12],
  ] as const),
  ...([
    [apis.offsetCommit, 9],
    [apis.offsetFetch, 9],
    [apis.txnOffsetCommit, 5],
  ] as const),
]);

/** Versions that need other permissions than the one that is sent otherwise. */
const furtherVersions: ReadonlyMap<Api, readonly number[]> = new Map<Api, readonly number[]>([
  [apis.addPartitionsToTxn, [3]],
]);

/** A value for every field that a request can have, with `name` for every text. */
function example(fields: Fields, name: string): Body {
  return Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, exampleOf(field, name)]));
}

function exampleOf(field: Field, name: string): unknown {
  if (field.type === 'struct') return example(field.fields, name);
  if (field.type === 'array') {
    const { items } = field;
    return [typeof items === 'string' ? exampleOf({ type: items, versions: '0+' }, name) : example(items, name)];
  }
  if (field.type === 'string') return name;
  if (field.type === 'boolean') return false;
  if (field.type === 'uuid') return '00000000-0000-0000-0000-000000000000';
  return field.type === 'bytes' || field.type === 'records' ? new Uint8Array() : 0;
}

function hasResult(response: Body): boolean {
  return (
    response['errorCode'] === 0 && Object.values(response).some((value) => Array.isArray(value) && value.length > 0)
  );
}

/** Adds a topic to the transaction of a new producer. */
async function beginTransaction(client: ProtocolClient, transactionalId: string, name: string): Promise<void> {
  await vi.waitFor(async () => {
    const { errorCode } = await client.call(apis.findCoordinator, 2, { key: transactionalId, keyType: 1 });
    expect(errorCode).toBe(0);
  }, waitOptions);
  const request = { transactionalId, transactionTimeoutMs: 60_000 };
  const { producerId, producerEpoch } = await client.call(apis.initProducerId, 4, request);
  await client.call(apis.addPartitionsToTxn, 3, {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producerId,
    v3AndBelowProducerEpoch: producerEpoch,
    v3AndBelowTopics: [{ name, partitions: [0] }],
  });
}

async function joinConsumerGroup(client: ProtocolClient, groupId: string, topic: string): Promise<void> {
  const subscription = { subscribedTopicNames: [topic], topicPartitions: [], rebalanceTimeoutMs: 60_000 };
  const member = { groupId, memberId: 'member', memberEpoch: 0, ...subscription };
  const { errorCode } = await client.call(apis.consumerGroupHeartbeat, 1, member);
  expect(errorCode).toBe(0);
}

async function joinShareGroup(client: ProtocolClient, groupId: string, topic: string): Promise<void> {
  const member = { groupId, memberId: 'member', memberEpoch: 0, subscribedTopicNames: [topic] };
  const { errorCode } = await client.call(apis.shareGroupHeartbeat, 1, member);
  expect(errorCode).toBe(0);
}

describe('the permissions of APIs', () => {
  let broker: Broker | undefined;
  let services: BrokerServices | undefined;
  let client: ProtocolClient | undefined;
  /** The types of resources with which the client may do everything. */
  let open: readonly ResourceType[] = allTypes;
  const asked = new Set<string>();
  /** Kafka's APIs that the broker offers. It closes the connection after a request for another one. */
  let served: ReadonlySet<number> = new Set();

  beforeAll(async () => {
    const ports = { clock: nodeClock, random: nodeRandom, network: createNodeNetwork(), logger: silentLogger };
    const config = makeBrokerConfig({
      storage: 'memory',
      kafkaListen: { host: '127.0.0.1', port: 0 },
      adminListen: undefined,
      authorizerClassName: 'StandardAuthorizer',
      offsetsTopicNumPartitions: 1,
      autoCreateTopicsEnable: true,
    });
    broker = new Broker(
      config,
      { ...ports, disk: createMemoryDisk() },
      {
        onServices(all) {
          services = all;
          vi.spyOn(all.authorizer, 'allows').mockImplementation((_client, operation, type) => {
            asked.add(`${operation} ${type}` satisfies Permission);
            return open.includes(type);
          });
          vi.spyOn(all.authorizer, 'allowsAny').mockImplementation((_client, operation, type) => {
            asked.add(`${operation} ${type}` satisfies Permission);
            return open.includes(type);
          });
        },
      },
    );
    await broker.start();
    client = await connectClient(broker.bootstrap);
    const { apiKeys } = await client.call(apis.apiVersions, 4, {
      clientSoftwareName: 'test',
      clientSoftwareVersion: '1',
    });
    served = new Set(apiKeys.map(({ apiKey }) => apiKey));
    // A budget names its largest user only if it has one.
    await createTopic(client, 'jobs', 1, { 'streambus.queue.enable': 'true' });
    await produceValues(client, 'jobs', ['1']);
    const registered = await fetch(`http://${broker.bootstrap}/subjects/hidden/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ schema: '"int"' }),
    });
    expect(registered.status).toBe(200);
    await createTopic(client, 'hidden');
    await produceValues(client, 'hidden', ['1']);
    await vi.waitFor(async () => {
      await given(client).call(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: ['hidden'] });
      const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
      const body = { groupId: 'hidden', memberId: '', topics: [{ name: 'hidden', partitions }] };
      const { topics } = await given(client).call(apis.offsetCommit, 8, body);
      expect(topics[0]?.partitions[0]?.errorCode).toBe(0);
    }, waitOptions);
    await beginTransaction(given(client), 'allowed', 'hidden');
    await joinConsumerGroup(given(client), 'allowed', 'hidden');
    const { errorCode } = await client.call(apis.streamsGroupHeartbeat, 1, streamsMember('allowed-described', []));
    expect(errorCode).toBe(0);
    hiddenId = services?.store.state.topics.get('hidden')?.topicId ?? '';
    await joinShareGroup(client, 'allowed-shared', 'hidden');
    await vi.waitFor(() => expect(services?.shareStates.statistics().states).toBe(1), waitOptions);
    // An acknowledgement needs a session.
    const session = { groupId: 'allowed', memberId: 'allowed', shareSessionEpoch: 0, topics: shareTopics() };
    await client.call(apis.shareFetch, 2, { ...session, ...shareFetchLimits });
  });

  afterAll(async () => {
    await client?.[Symbol.asyncDispose]();
    await broker?.close();
  });

  beforeEach(() => asked.clear());

  async function responsesOf(api: Api, name: string): Promise<readonly unknown[]> {
    const responses: unknown[] = [];
    for (const variant of variants.get(api)?.(name) ?? [{}]) {
      const body = { ...example(api.request, name), ...variant } as RequestInputOf<Api>;
      const version = versionsWithNames.get(api) ?? versionsOf(api).maxServedVersion;
      for (const each of [version, ...(furtherVersions.get(api) ?? [])])
        responses.push(await given(client).call(api, each, body));
    }
    return responses;
  }

  const serviceApis = listServices().flatMap((service) => service.apis ?? []);
  const checked = [...apiPermissions, ...serviceApis.map(({ api, permissions }) => [api, permissions] as const)]
    .filter(([api]) => !needAuthentication.includes(api))
    .map(([api, permissions]) => ({ name: api.name, api, permissions }));

  it('are written down for every API', () => {
    expect(apiList.filter((api) => !apiPermissions.has(api)).map(({ name }) => name)).toEqual([]);
  });

  it.each(checked)(
    'of $name are $permissions: a client without them changes nothing and learns no names',
    async ({ api, permissions }) => {
      if (apiList.includes(api) && !served.has(api.key)) return;
      const { store } = given(services);
      const before = store.state;
      open = [];
      const responses = await responsesOf(api, 'hidden');
      if (permissions.length > 0) {
        const others = await responsesOf(api, 'absent');
        expect(JSON.stringify(responses).replaceAll('hidden', 'absent')).toBe(JSON.stringify(others));
      }
      expect(store.state).toBe(before);
      // A service does no work for such a client: it refuses, or lists nothing.
      if (permissions.length > 0 && serviceApis.some((each) => each.api === api))
        expect((responses as Body[]).filter(hasResult)).toEqual([]);
      open = allTypes.filter((type) => type !== 'cluster');
      await responsesOf(api, 'allowed');
      open = allTypes;
      await responsesOf(api, 'allowed');
      // It always lists what the client may do with a topic.
      const expected =
        api === apis.describeTopicPartitions ? expect.arrayContaining([...permissions]) : permissions.toSorted();
      expect([...asked].toSorted()).toEqual(expected);
    },
  );
});
