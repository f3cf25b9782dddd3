import {
  type AccessRule,
  accessRuleKey,
  type Broker,
  type CommandAnswer,
  type CommandKind,
  type CommandOf,
  type CommandResult,
  type ConfigChange,
  leaderEpoch,
  type MetadataCommand,
  type MetadataState,
  metadataFeature,
  metadataVersion,
  type Partition,
  partitionEpoch,
  type QuotaEntity,
  quotaEntityKey,
  type ResultOf,
  type ScramCredential,
  sortedMapOf,
  stateFromContent,
} from '@streambus/metadata';

// Values that use every field and every member of an enum. Neighbouring fields differ, arrays are unsorted where their
// order matters, and 64-bit fields exceed 32 bits. A new field or kind is a type error here.

const large = 2 ** 40;
const topicId = '00000000-0000-4000-8000-000000000001';
const identity = { brokerId: 7, incarnation: 'second' };
const where = { name: 'orders', partition: 5 };
const epochs = { leaderEpoch: leaderEpoch(large + 2), partitionEpoch: partitionEpoch(large + 3) };
const description = {
  endpoints: [
    { listener: 'A', host: 'one', port: 9092 },
    { listener: 'B', host: 'two', port: 65_535 },
  ],
  rack: 'Zürich',
  supportedFeatures: [
    { name: 'other', minLevel: 1, maxLevel: 3 },
    { name: metadataFeature, minLevel: 2, maxLevel: 99 },
  ],
};
const changes: ConfigChange[] = [
  { operation: 'set', key: 'd', value: ' 1 ' },
  { operation: 'delete', key: 'c' },
  { operation: 'append', key: 'b', value: '2' },
  { operation: 'subtract', key: 'a', value: '3' },
];
const settings = { b: '1', a: '', ['__proto__']: '2' };
const resourceKinds = ['group', 'clientMetrics', 'mirror'] as const;
const statuses = ['fenced', 'active', 'draining'] as const;

export const rule: AccessRule = {
  resourceType: 'group',
  pattern: 'prefixed',
  resourceName: 'Pay',
  principal: 'User:ann',
  host: '::1',
  operation: 'write',
  permission: 'deny',
};
const byResource = (
  ['topic', 'group', 'cluster', 'transactionalId', 'delegationToken', 'user', 'subject', 'registry'] as const
).map((resourceType): AccessRule => ({ ...rule, resourceType, pattern: 'literal' }));
const byOperation = (
  [
    'all',
    'read',
    'write',
    'create',
    'delete',
    'alter',
    'describe',
    'clusterAction',
    'describeConfigs',
    'alterConfigs',
    'idempotentWrite',
    'createTokens',
    'describeTokens',
    'twoPhaseCommit',
  ] as const
).map((operation): AccessRule => ({ ...rule, operation, permission: 'allow' }));
const secrets = { iterations: 4097, salt: Uint8Array.of(1), storedKey: Uint8Array.of(2), serverKey: Uint8Array.of(3) };
const credentials: [Required<ScramCredential>, ScramCredential] = [
  { mechanism: 'SCRAM-SHA-256', ...secrets, isOutdated: true },
  { mechanism: 'SCRAM-SHA-512', ...secrets },
];
const entities: QuotaEntity[] = [
  { user: 'ann', clientId: null },
  { user: null, clientId: 'app' },
  { ip: '::1' },
  { ip: null },
];
const token = {
  tokenId: 'k',
  owner: 'User:ann',
  requester: 'User:bob',
  renewers: ['User:d', 'User:c'],
  issuedMs: large,
  expiresMs: large + 1,
  maxMs: large + 2,
};
const moves = { movedLeaderCount: 2, leaderlessCount: 3 };
const changed = { ...epochs, leader: 1, isr: [3, 1] };
const elections = (['elected', 'notNeeded', 'notAvailable', 'unknownPartition'] as const).map((outcome) => ({
  ...where,
  outcome,
}));

/** Demotions are tested apart, so that the digests of these values stay those of released formats. */
type Fields<Value> = Required<Omit<Value, 'kind' | 'demotion'>>;

const byKind: { [Kind in CommandKind]: [Fields<CommandOf<Kind>>, Fields<ResultOf<Kind>>] } = {
  registerBroker: [
    { ...identity, ...description, machine: 4, previousIncarnation: 'first', mayHaveLostTail: true },
    { epoch: metadataVersion(large), status: 'draining' },
  ],
  updateBroker: [{ ...identity, ...description }, {}],
  fenceBroker: [identity, moves],
  unfenceBroker: [identity, moves],
  drainBroker: [identity, moves],
  unregisterBroker: [{ brokerId: 7 }, {}],
  createTopic: [
    {
      name: 't',
      topicId,
      placement: { kind: 'automatic', partitionCount: 6, replicationFactor: 3 },
      configs: settings,
    },
    { topicId, partitionCount: 6, replicationFactor: 3 },
  ],
  deleteTopic: [{ name: 't', topicId }, { topicId }],
  configureTopic: [{ name: 't', replace: true, changes, expected: settings }, {}],
  configureBroker: [{ brokerId: 7, replace: true, changes }, {}],
  configureResource: [{ resource: 'mirror', name: 'm', replace: true, changes, expected: settings }, {}],
  addPartitions: [{ name: 't', totalCount: 4, replicas: [[3, 1], [2]] }, { partitionCount: 4 }],
  changePartition: [
    { ...where, ...epochs, isr: [identity, { brokerId: 1 }], leader: 1, replicas: [7, 1, 2], startOffset: large },
    changed,
  ],
  electPreferredLeaders: [{ partitions: [where] }, { elections }],
  electUncleanLeaders: [{ partitions: [{ ...where, leader: 2 }, where] }, { elections }],
  reportLostReplicas: [
    {
      ...identity,
      partitions: [
        { ...where, topicId, lacks: 'everything' },
        { ...where, lacks: 'tail' },
      ],
    },
    moves,
  ],
  continueWithout: [{ ...identity, absentBrokerIds: [3, 1] }, {}],
  beginReassignment: [{ ...where, targetReplicas: [3, 1] }, changed],
  finishReassignment: [where, changed],
  cancelReassignment: [where, { ...changed, leader: undefined }],
  allocateProducerIds: [
    { ...identity, count: 1000 },
    { firstProducerId: large, count: 1000 },
  ],
  setFeatureLevel: [{ name: 'other', level: 99 }, {}],
  changeAccessRules: [{ add: [rule], remove: [{ ...rule, host: '*' }] }, {}],
  changeScramCredentials: [
    {
      set: credentials.map((each) => ({ user: 'ann', ...each })),
      remove: credentials.map(({ mechanism }) => ({ user: 'bob', mechanism })),
    },
    {},
  ],
  configureClientQuotas: [
    { changes: entities.map((entity) => ({ entity, key: 'rate', value: 'ip' in entity ? null : 0.1 })) },
    {},
  ],
  createDelegationToken: [token, {}],
  renewDelegationToken: [{ tokenId: 'k', expiresMs: large }, {}],
  expireDelegationToken: [{ tokenId: 'k', expiresMs: large }, {}],
  batch: [
    {
      commands: [
        { kind: 'registerBroker', ...identity, endpoints: [] },
        { kind: 'registerBroker', ...identity, endpoints: [], previousIncarnation: null },
        { kind: 'createTopic', name: 't', topicId, placement: { kind: 'explicit', replicas: [[3, 1], [2]] } },
        { kind: 'deleteTopic', name: 't' },
        { kind: 'configureBroker', changes: [] },
        ...resourceKinds.map((resource) => ({ kind: 'configureResource', resource, name: 'r', changes: [] }) as const),
        { kind: 'addPartitions', name: 't', totalCount: 4 },
        { kind: 'changePartition', ...where, partitionEpoch: partitionEpoch(1) },
        { kind: 'setFeatureLevel', name: metadataFeature, level: 16 },
        { kind: 'expireDelegationToken', tokenId: 'k' },
      ],
    },
    { results: statuses.map((status) => ({ kind: 'registerBroker', epoch: metadataVersion(1), status })) },
  ],
};

const version = metadataVersion(large + 9);

export const samples = Object.entries(byKind).map(([kind, [command, result]]) => ({
  kind,
  command: { kind, ...command } as MetadataCommand,
  answer: { status: 'applied', version, result: { kind, ...result } as CommandResult } satisfies CommandAnswer,
}));

export const refusal: CommandAnswer = {
  status: 'refused',
  version,
  refusal: { code: 'STALE_CONFIG', message: 'changed', commandIndex: 2 },
};

const moving: Required<Partition> = {
  replicas: [4, 1, 0, 3, 2],
  isr: [4, 1],
  eligibleReplicas: [0],
  lostReplicas: [
    { brokerId: 3, lacks: 'everything', partitionEpoch: partitionEpoch(large) },
    { brokerId: 2, lacks: 'tail', partitionEpoch: partitionEpoch(1) },
  ],
  uncleanEpoch: leaderEpoch(large + 1),
  startOffset: large + 5,
  leader: 1,
  ...epochs,
  addingReplicas: [4],
  removingReplicas: [2],
  originalReplicas: [2, 3, 1, 0],
};
const plain: Partition = {
  ...moving,
  replicas: [1, 0],
  isr: [1, 0],
  eligibleReplicas: [],
  lostReplicas: undefined,
  uncleanEpoch: undefined,
  startOffset: undefined,
  addingReplicas: [],
  removingReplicas: [],
  originalReplicas: [],
};

const configsOf = (owner: string) =>
  new Map([
    ['empty', ''],
    ['owner', owner],
  ]);

export function fullState(rules: readonly AccessRule[] = [rule]): MetadataState {
  const brokers = (['active', 'draining', 'fenced', 'fenced', 'active', 'active'] as const).map(
    (status, brokerId): Fields<Broker> => ({
      ...description,
      brokerId,
      incarnation: `start ${brokerId}`,
      epoch: metadataVersion(large + brokerId),
      status,
      machine: brokerId % 5,
      configs: configsOf('broker'),
    }),
  );
  const partitions: Partition[] = [
    moving,
    { ...plain, leader: 0, uncleanEpoch: leaderEpoch(0), startOffset: 0 },
    { ...plain, replicas: [3, 2], isr: [], eligibleReplicas: [3, 2], leader: undefined },
  ];
  const resource = (kind: string) => sortedMapOf([['name', configsOf(kind)]]);
  const values = new Map([
    ['a', 0],
    ['b', 0.1],
  ]);
  return stateFromContent({
    version,
    brokers,
    topics: [
      { name: 'a', topicId, configs: configsOf('topic'), partitions },
      { name: 'b', topicId: topicId.replace('1', '2'), configs: new Map(), partitions: [plain] },
    ],
    clusterConfigs: configsOf('cluster'),
    resourceConfigs: { group: resource('group'), clientMetrics: resource('metrics'), mirror: resource('mirror') },
    featureLevels: new Map([
      ['other', 2],
      [metadataFeature, 16],
    ]),
    nextProducerId: large + 7,
    accessRules: sortedMapOf(rules.map((each) => [accessRuleKey(each), each])),
    scramCredentials: sortedMapOf([['ann', credentials]]),
    clientQuotas: sortedMapOf(entities.map((entity) => [quotaEntityKey(entity), { entity, values }])),
    delegationTokens: sortedMapOf([[token.tokenId, token]]),
  });
}

export const everyRule: readonly AccessRule[] = [...byResource, ...byOperation];
