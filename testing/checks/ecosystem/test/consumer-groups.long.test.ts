import { ownBinary, runProgram, skipMissing } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it, type TestContext } from 'vitest';
import { type ClientCommand, javaCommand, KafkaTools, pythonCommand } from '../src/index.ts';
import { GroupMembers } from './support/group-members.ts';

/** Clients with `group.protocol=consumer`. */
const clients = [
  { name: 'Java', prepare: () => javaCommand('GroupMember', 'clients.xml', '-Dkafka.version=4.4.0') },
  { name: 'librdkafka', prepare: () => pythonCommand('group_member.py', 'newest.txt') },
] as const;

const partitionCount = 6;
const waitOptions = { timeout: 120_000, interval: 100 };
// Another cluster may be given, to compare with. Its brokers are not killed.
const given = process.env['TEST_BOOTSTRAP'];
const brokerLines: string[] = [];
let cluster: RunningCluster | undefined;
let bootstrap = given ?? '';
let kafka: kafkajs.Kafka;
let admin: kafkajs.Admin;

beforeAll(async () => {
  if (given === undefined) {
    // The heartbeat interval keeps its default, because librdkafka also uses it as the timeout of a heartbeat.
    cluster = await startCluster({
      config: {
        // One coordinator for all groups.
        offsetsTopicNumPartitions: 1,
      },
      onLine: (id, line) => brokerLines.push(`${id} ${line}`),
    });
  }
  bootstrap = cluster?.bootstrap ?? bootstrap;
  kafka = new kafkajs.Kafka({
    brokers: bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 30 },
  });
  admin = kafka.admin();
  await admin.connect();
});

afterAll(async () => {
  await admin?.disconnect();
  await cluster?.close();
});

async function prepare(context: TestContext, client: (typeof clients)[number]): Promise<ClientCommand> {
  return client.prepare().catch((thrown) => skipMissing(context, thrown));
}

async function createTopic(topic: string): Promise<readonly string[]> {
  await admin.createTopics({ topics: [{ topic, numPartitions: partitionCount }] });
  return Array.from({ length: partitionCount }, (_, partition) => `${topic}-${partition}`);
}

/** Sends values to the partitions in turn until it is stopped. */
async function startProducer(topic: string): Promise<{ stop(): Promise<readonly string[]> }> {
  const producer = kafka.producer({ idempotent: true, createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  const sent: string[] = [];
  let isStopped = false;
  const sending = (async () => {
    // kafkajs may drop records of a `send` to several partitions when a leader changes.
    for (let partition = 0; !isStopped; partition = (partition + 1) % partitionCount) {
      const value = `${topic}-v${sent.length}`;
      await producer.send({ topic, messages: [{ partition, value }] });
      sent.push(value);
    }
  })();
  return {
    async stop() {
      isStopped = true;
      await sending;
      await producer.disconnect();
      return sent;
    },
  };
}

/** Kills the coordinator of all groups, which is the leader of partitions too; resolves with how it is started again. */
async function killCoordinator(): Promise<() => Promise<void>> {
  const read = async () => (await admin.fetchTopicMetadata({ topics: ['__consumer_offsets'] })).topics[0];
  const { leader = 0, replicas = [] } = (await read())?.partitions[0] ?? {};
  await cluster?.kill(leader);
  return async () => {
    await cluster?.restart(leader);
    // The coordinator must not move back during a later test: Java does not repeat a member's request to leave.
    await expect.poll(read, waitOptions).toMatchObject({ partitions: [{ leader: replicas[0] }] });
  };
}

it.for(clients)(
  '$name: partitions move between members while brokers are lost',
  {
    timeout: 600_000,
  },
  async (client, context) => {
    const command = await prepare(context, client);
    const topic = `moving-${client.name}-${Date.now()}`;
    const partitions = await createTopic(topic);
    await using members = new GroupMembers(command, bootstrap, topic);
    context.onTestFailed(() => console.error([...brokerLines, ...members.events].join('\n')));
    const producer = await startProducer(topic);
    const first = members.start(topic);
    await members.untilShared(partitions, [first]);
    const second = members.start(topic);
    const third = members.start(topic);
    await members.untilShared(partitions, [first, second, third]);
    const restart = await killCoordinator();
    const fourth = members.start(topic);
    await members.untilShared(partitions, [first, second, third, fourth]);
    await members.stop(first);
    await members.untilShared(partitions, [second, third, fourth]);
    await restart();
    const sent = await producer.stop();
    await expect.poll(() => members.unread(sent), waitOptions).toEqual([]);
    for (const member of [second, third, fourth]) await members.stop(member);
    members.checkOwners();
  },
);

it.for(clients)(
  '$name: a static member gets its partitions back, and a pattern finds new topics',
  {
    timeout: 600_000,
  },
  async (client, context) => {
    const command = await prepare(context, client);
    const prefix = `pattern-${client.name}-${Date.now()}`;
    const first = await createTopic(`${prefix}-1`);
    await using members = new GroupMembers(command, bootstrap, prefix);
    const pattern = `^${prefix}.*`;
    const other = members.start(pattern);
    const before = members.start(pattern, 'static');
    await members.untilShared(first, [other, before]);
    const [own, ofOther] = [members.owned(before), members.owned(other)];
    await members.stop(before);
    const after = members.start(pattern, 'static');
    await members.untilShared(first, [other, after]);
    expect([members.owned(after), members.owned(other)]).toEqual([own, ofOther]);

    const second = await createTopic(`${prefix}-2`);
    await members.untilShared([...first, ...second], [other, after]);
    for (const member of [other, after]) await members.stop(member);
    members.checkOwners();
  },
);

it('kafka-consumer-groups and streambus show the members of a group, and move it when they have left', {
  timeout: 600_000,
}, async (context) => {
  const command = await prepare(context, clients[0]);
  await using tools = (await KafkaTools.prepare())(bootstrap);
  const topic = `shown-${Date.now()}`;
  const partitions = await createTopic(topic);
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages: [{ partition: 0, value: 'one' }] });
  await producer.send({ topic, messages: [{ partition: 0, value: 'two' }] });
  await producer.disconnect();
  const run = async (...words: readonly string[]): Promise<readonly (readonly string[])[]> => {
    const { code, output, rows } = await tools.run('consumer.group.ConsumerGroupCommand', words);
    expect(code, output).toBe(0);
    return rows.filter((row) => row.includes(topic));
  };
  await using members = new GroupMembers(command, bootstrap, topic);
  const member = members.start(topic);
  await members.untilShared(partitions, [member]);
  await expect.poll(() => members.values.size, waitOptions).toBe(2);
  expect(await run('--list', '--type', 'consumer')).toEqual([[topic, 'Consumer']]);
  const [state = []] = await run('--describe', '--group', topic, '--state');
  expect(state.slice(-3)).toEqual(['uniform', 'Stable', '1']);
  const [described = []] = await run('--describe', '--group', topic, '--members');
  expect(described.at(-1)).toBe(String(partitions.length));
  const isOffset = (row: readonly string[]): boolean => row[2] === '0';
  await expect
    .poll(async () => (await run('--describe', '--group', topic)).find(isOffset)?.slice(0, 6), waitOptions)
    .toEqual([topic, topic, '0', '2', '2', '0']);
  const shown = await runProgram(process.execPath, [ownBinary, 'groups', 'describe', topic, '--bootstrap', bootstrap]);
  expect(shown.stdout.toString()).toMatch(
    new RegExp(`^${topic}: consumer group, Stable, 1 member, lag 0, assignor uniform`),
  );
  expect(shown.stdout.toString()).toMatch(new RegExp(`^${topic}-0 +0 +2 +2 +\\S+ at 127\\.0\\.0\\.1$`, 'm'));
  await members.stop(member);
  await run('--reset-offsets', '--group', topic, '--topic', topic, '--to-earliest', '--execute');
  expect((await run('--describe', '--group', topic)).find(isOffset)?.slice(3, 6)).toEqual(['0', '2', '2']);
  await run('--delete', '--group', topic);
  expect(await run('--list')).toEqual([]);
});
