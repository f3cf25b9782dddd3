import {
  ClientError,
  type Cluster,
  countJobs,
  dismissDeadLetters,
  type LiveTable,
  listDeadLetters,
  listJobs,
  type QueueWithResults,
  removeJobs,
  replayDeadLetters,
} from '@streambus/client';
import type { Admin, Consumer, Kafka, Producer, Transaction } from '@streambus/kafkajs';

/** Topics that exist before the first call. The cluster has one partition of each on every broker. */
export const topics = { orders: 'orders', notes: 'notes', prices: 'prices', empty: 'empty' } as const;

/** What a routine calls. Each routine has its own clients, so that it cannot learn of the fault from another. */
export interface Caller {
  readonly cluster: Cluster;
  readonly queue: QueueWithResults;
  readonly adapter: { readonly kafka: Kafka; readonly admin: Admin; readonly producer: Producer };
  /** Names a topic, group or job that no other round uses. */
  readonly name: string;
  /** A consumer group that has a member. */
  readonly group: string;
  readonly partitions: readonly number[];
  /** What earlier calls of the routine have opened. */
  readonly opened: {
    table?: LiveTable<Uint8Array, unknown>;
    cluster?: Cluster;
    producer?: Producer;
    consumer?: Consumer;
    transaction?: Transaction;
  };
  connect(): Cluster;
  /** Runs `streambus` against the cluster. @throws Error if it fails */
  command(line: string): Promise<void>;
  /** Calls `catchUp` on a table of `orders`, and checks that it then has every acknowledged record. */
  catchUp(table: LiveTable<Uint8Array, unknown>): Promise<void>;
}

/** Calls that are made in this order, again and again. A name is that of a method, with an optional remark after a comma. */
export type Routine = Readonly<Record<string, (caller: Caller) => Promise<unknown> | undefined>>;

const { orders, notes, prices, empty } = topics;
const hourMs = 3_600_000;
const recordsOf = ({ partitions }: Caller) => partitions.map((partition) => ({ partition, value: 'note' }));
const offsetsOf = ({ partitions }: Caller) => partitions.map((partition) => ({ topic: notes, partition, offset: 0 }));
const entriesOf = ({ partitions }: Caller) => partitions.map((partition) => ({ partition, offset: '0' }));
const ruleOf = ({ name }: Caller) =>
  ({ principal: 'User:ann', permission: 'allow', operation: 'read', resource: 'topic', name }) as const;
/** The same rule in the numbers of the protocol. */
const aclOf = ({ name: resourceName }: Caller) => ({
  resourceType: 2,
  resourceName,
  resourcePatternType: 3,
  principal: 'User:ann',
  host: '*',
  operation: 3,
  permissionType: 3,
});

async function drain(items: AsyncIterable<unknown>): Promise<void> {
  for await (const _item of items);
}

/** For a call that has nothing to do, so that the cluster refuses it. */
function acceptRefusal(errorName: string): (thrown: unknown) => void {
  return (thrown) => {
    if (!(thrown instanceof ClientError) || thrown.kafkaError !== errorName) throw thrown;
  };
}

/** These calls are not idempotent: after a lost response, they report that they cannot know their result. */
function acceptLostResponse(thrown: unknown): void {
  if (!(thrown instanceof ClientError) || !thrown.message.startsWith('cannot tell whether')) throw thrown;
}

const ofClient = {
  ping: { 'cluster.ping': (c) => c.cluster.ping() },
  sends: {
    'cluster.sendAll': (c) => c.cluster.sendAll(notes, recordsOf(c)),
    'cluster.send, without a partition': (c) => c.cluster.send(notes, { value: 'note' }),
  },
  transactions: {
    'cluster.transaction, of a new id': (c) => c.cluster.transaction(c.name, (t) => t.send(notes, { value: 'note' })),
    'transaction.send': (c) =>
      c.cluster.transaction(c.name, (t) => Promise.all(recordsOf(c).map((record) => t.send(notes, record)))),
    'transaction.commitOffsets': (c) => c.cluster.transaction(c.name, (t) => t.commitOffsets(c.name, offsetsOf(c))),
    'transaction.add': (c) => c.cluster.transaction(c.name, (t) => t.add(c.queue, null)),
  },
  reads: {
    'cluster.read, to the end': (c) => drain(c.cluster.read(prices, { until: 'end' })),
    listDeadLetters: (c) => drain(listDeadLetters(c.cluster, empty)),
    dismissDeadLetters: (c) => dismissDeadLetters(c.cluster, empty, { source: notes }),
    replayDeadLetters: (c) => replayDeadLetters(c.cluster, empty, { source: notes }),
  },
  tables: {
    'cluster.send, with a key': (c) => c.cluster.send(prices, { key: c.name, value: 'price' }),
    async 'cluster.table'({ cluster, opened }) {
      opened.table = await cluster.table(prices);
    },
    'table.delete': (c) => c.opened.table?.delete(c.name),
    'table.close': (c) => c.opened.table?.close(),
  },
  'catch-ups': {
    async 'table.catchUp'({ cluster, opened, catchUp }) {
      opened.table ??= await cluster.table(orders);
      await catchUp(opened.table);
    },
  },
  results: {
    'queue.add, with a delay': (c) => c.queue.add(null, { id: c.name, delayMs: hourMs }),
    'queue.get': (c) => c.queue.get(c.name),
    'queue.promote': (c) => c.queue.promote(c.name).catch(acceptLostResponse),
    'queue.result': (c) => c.queue.result(c.name),
    'queue.cancel': (c) => c.queue.cancel(c.name).catch(acceptLostResponse),
  },
  listings: {
    'queue.counts': (c) => c.queue.counts(),
    'queue.status': (c) => c.queue.status(),
    'queue.jobs': (c) => drain(c.queue.jobs('delayed')),
    listJobs: (c) => listJobs(c.queue),
    countJobs: (c) => countJobs(c.queue),
    'queue.failed': (c) => drain(c.queue.failed()),
  },
  schedules: {
    'queue.schedule': (c) => c.queue.schedule(c.name, { everyMs: hourMs }),
    'queue.schedules': (c) => c.queue.schedules(),
    'queue.unschedule': (c) => c.queue.unschedule(c.name),
  },
  controls: {
    'queue.pause': (c) => c.cluster.queue('spare').pause(),
    'queue.resume': (c) => c.cluster.queue('spare').resume(),
    'queue.setRateLimit': (c) => c.cluster.queue('spare').setRateLimit({ max: 10, perMs: 1000 }),
    'queue.retryFailed': (c) => c.cluster.queue('spare').retryFailed(),
    removeJobs: (c) => removeJobs(c.cluster.queue('spare'), { state: 'waiting' }),
    'queue.clear': (c) => c.cluster.queue('spare').clear('waiting'),
  },
  'new-client': {
    'cluster.send, of a new client'({ connect, opened }) {
      opened.cluster = connect();
      return opened.cluster.send(notes, { value: 'note' });
    },
    'cluster.close': (c) => c.opened.cluster?.close(),
  },
  commands: {
    'streambus topics describe, of a new client': (c) => c.command(`topics describe ${orders}`),
    'streambus groups list, of a new client': (c) => c.command('groups list'),
  },
} satisfies Record<string, Routine>;

const ofAdmin = {
  topics: {
    'admin.createTopic': (c) => c.cluster.admin.createTopic(c.name, { partitions: 1, replicationFactor: 2 }),
    'admin.growTopic': (c) => c.cluster.admin.growTopic(c.name, 2),
    'admin.configure': (c) => c.cluster.admin.configure({ topic: c.name }, { 'retention.ms': hourMs }),
    'admin.config': (c) => c.cluster.admin.config({ topic: c.name }),
    'admin.reassign': (c) => c.cluster.admin.reassign([{ topic: c.name, partition: 0, replicas: [1, 2, 3] }]),
    'admin.deleteTopic': (c) => c.cluster.admin.deleteTopic(c.name),
  },
  metadata: {
    'admin.brokers': (c) => c.cluster.admin.brokers(),
    'admin.topics': (c) => c.cluster.admin.topics(),
    'admin.reassignments': (c) => c.cluster.admin.reassignments(),
  },
  offsets: {
    'admin.offsets': (c) => c.cluster.admin.offsets(orders, 'end'),
    'admin.deleteRecords': (c) => c.cluster.admin.deleteRecords(offsetsOf(c)),
  },
  groups: {
    'admin.groups': (c) => c.cluster.admin.groups(),
    'admin.group': (c) => c.cluster.admin.group(c.group),
    'admin.lag': (c) => c.cluster.admin.lag(c.group),
  },
  commits: {
    'admin.setGroupOffsets': (c) => c.cluster.admin.setGroupOffsets(c.name, offsetsOf(c)),
    'admin.groupOffsets': (c) => c.cluster.admin.groupOffsets(c.name),
    'admin.resetGroupOffsets': (c) => c.cluster.admin.resetGroupOffsets(c.name, 'end'),
    'admin.deleteGroup': (c) => c.cluster.admin.deleteGroup(c.name),
  },
  access: {
    'admin.addAccessRules': (c) => c.cluster.admin.addAccessRules([ruleOf(c)]),
    'admin.accessRules': (c) => c.cluster.admin.accessRules(),
    'admin.deleteAccessRules': (c) => c.cluster.admin.deleteAccessRules(ruleOf(c)),
    'admin.users': (c) => c.cluster.admin.users(),
    'admin.deleteUser': (c) => c.cluster.admin.deleteUser(c.name).catch(acceptRefusal('RESOURCE_NOT_FOUND')),
    'admin.setQuotas': (c) => c.cluster.admin.setQuotas({ clientId: c.name }, { producer_byte_rate: 1e6 }),
    'admin.quotas': (c) => c.cluster.admin.quotas(),
  },
} satisfies Record<string, Routine>;

const batchOf = (caller: Caller) => ({ topic: notes, messages: recordsOf(caller) });

async function beginTransaction({ adapter, name, opened }: Caller): Promise<void> {
  if (opened.producer === undefined) {
    opened.producer = adapter.kafka.producer({ transactionalId: name });
    await opened.producer.connect();
  }
  opened.transaction = await opened.producer.transaction();
}

const ofAdapter = {
  'js-sends': {
    'kafkajs.producer.connect': (c) => c.adapter.producer.connect(),
    'kafkajs.producer.send': (c) => c.adapter.producer.send(batchOf(c)),
    'kafkajs.producer.sendBatch': (c) => c.adapter.producer.sendBatch({ topicMessages: [batchOf(c)] }),
  },
  'js-commits': {
    'kafkajs.producer.transaction': beginTransaction,
    'kafkajs.transaction.send': (c) => c.opened.transaction?.send(batchOf(c)),
    'kafkajs.transaction.sendOffsets': (c) =>
      c.opened.transaction?.sendOffsets({
        consumerGroupId: c.name,
        topics: [{ topic: notes, partitions: entriesOf(c) }],
      }),
    'kafkajs.transaction.commit': (c) => c.opened.transaction?.commit(),
  },
  'js-aborts': {
    'kafkajs.producer.transaction, to abort': beginTransaction,
    'kafkajs.transaction.sendBatch': (c) => c.opened.transaction?.sendBatch({ topicMessages: [batchOf(c)] }),
    'kafkajs.transaction.abort': (c) => c.opened.transaction?.abort(),
  },
  'js-connections': {
    'kafkajs.producer.connect, of a new client': (c) => c.adapter.producer.connect(),
    'kafkajs.admin.connect, of a new client': (c) => c.adapter.admin.connect(),
    'kafkajs.producer.disconnect': (c) => c.adapter.producer.disconnect(),
    'kafkajs.admin.disconnect': (c) => c.adapter.admin.disconnect(),
  },
  'js-member': {
    'kafkajs.consumer.connect, of a new client'({ adapter, name, opened }) {
      opened.consumer = adapter.kafka.consumer({ groupId: name });
      return opened.consumer.connect();
    },
    'kafkajs.consumer.subscribe': (c) => c.opened.consumer?.subscribe({ topic: empty }),
    'kafkajs.consumer.run': (c) => c.opened.consumer?.run({ eachMessage: async () => {} }),
    'kafkajs.consumer.commitOffsets': (c) =>
      c.opened.consumer?.commitOffsets([{ topic: empty, partition: 0, offset: '0' }]),
    'kafkajs.consumer.describeGroup': (c) => c.opened.consumer?.describeGroup(),
    'kafkajs.consumer.stop': (c) => c.opened.consumer?.stop(),
    'kafkajs.consumer.disconnect': (c) => c.opened.consumer?.disconnect(),
  },
  'js-topics': {
    'kafkajs.admin.createTopics': (c) =>
      c.adapter.admin.createTopics({ topics: [{ topic: c.name, numPartitions: 1, replicationFactor: 2 }] }),
    'kafkajs.admin.createPartitions': (c) =>
      c.adapter.admin.createPartitions({ topicPartitions: [{ topic: c.name, count: 2 }] }),
    'kafkajs.admin.alterConfigs': ({ adapter, name }) =>
      adapter.admin.alterConfigs({
        validateOnly: false,
        resources: [{ type: 2, name, configEntries: [{ name: 'retention.ms', value: String(hourMs) }] }],
      }),
    'kafkajs.admin.describeConfigs': ({ adapter, name }) =>
      adapter.admin.describeConfigs({ includeSynonyms: false, resources: [{ type: 2, name }] }),
    'kafkajs.admin.alterPartitionReassignments': (c) =>
      c.adapter.admin.alterPartitionReassignments({
        topics: [{ topic: c.name, partitionAssignment: [{ partition: 0, replicas: [1, 2, 3] }] }],
      }),
    'kafkajs.admin.deleteTopics': (c) => c.adapter.admin.deleteTopics({ topics: [c.name] }),
  },
  'js-metadata': {
    'kafkajs.admin.listTopics': (c) => c.adapter.admin.listTopics(),
    'kafkajs.admin.fetchTopicMetadata': (c) => c.adapter.admin.fetchTopicMetadata({ topics: [orders] }),
    'kafkajs.admin.describeCluster': (c) => c.adapter.admin.describeCluster(),
    'kafkajs.admin.listPartitionReassignments': (c) => c.adapter.admin.listPartitionReassignments({}),
    'kafkajs.admin.createAcls': (c) => c.adapter.admin.createAcls({ acl: [aclOf(c)] }),
    'kafkajs.admin.describeAcls': (c) => c.adapter.admin.describeAcls(aclOf(c)),
    'kafkajs.admin.deleteAcls': (c) => c.adapter.admin.deleteAcls({ filters: [aclOf(c)] }),
  },
  'js-offsets': {
    'kafkajs.admin.fetchTopicOffsets': (c) => c.adapter.admin.fetchTopicOffsets(orders),
    'kafkajs.admin.fetchTopicOffsetsByTimestamp': (c) => c.adapter.admin.fetchTopicOffsetsByTimestamp(orders, 1),
    'kafkajs.admin.deleteTopicRecords': (c) =>
      c.adapter.admin.deleteTopicRecords({ topic: notes, partitions: entriesOf(c) }),
  },
  'js-groups': {
    'kafkajs.admin.setOffsets': (c) =>
      c.adapter.admin.setOffsets({ groupId: c.name, topic: notes, partitions: entriesOf(c) }),
    'kafkajs.admin.fetchOffsets': (c) => c.adapter.admin.fetchOffsets({ groupId: c.name }),
    'kafkajs.admin.resetOffsets': (c) =>
      c.adapter.admin.resetOffsets({ groupId: c.name, topic: notes, earliest: true }),
    'kafkajs.admin.listGroups': (c) => c.adapter.admin.listGroups(),
    'kafkajs.admin.describeGroups': (c) => c.adapter.admin.describeGroups([c.name]),
    'kafkajs.admin.deleteGroups': (c) => c.adapter.admin.deleteGroups([c.name]),
  },
} satisfies Record<string, Routine>;

/** By the name of their process. */
export const routines = { ...ofClient, ...ofAdmin, ...ofAdapter };
