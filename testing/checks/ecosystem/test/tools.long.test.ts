import { writeFile } from 'node:fs/promises';
import { makeTemporaryDirectory, skipMissing, type TemporaryDirectory } from '@streambus-testing/harness';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { KafkaTools } from '../src/index.ts';

const waitOptions = { timeout: 60_000, interval: 200 };

let directory: TemporaryDirectory;
let cluster: RunningCluster;
let tools: KafkaTools;
let problem: unknown;

beforeAll(async () => {
  try {
    const start = await KafkaTools.prepare();
    directory = await makeTemporaryDirectory();
    cluster = await startCluster({ config: { offsetsTopicNumPartitions: 1 } });
    tools = start(cluster.bootstrap);
  } catch (thrown) {
    problem = thrown;
  }
}, 900_000);

beforeEach((context) => {
  if (problem !== undefined) skipMissing(context, problem);
});

afterAll(async () => {
  await tools?.[Symbol.asyncDispose]();
  await cluster?.close();
  await directory?.[Symbol.asyncDispose]();
});

/** Runs a tool that has to succeed; gives the rows of its output that begin with a word. */
async function rowsOf(
  first: string,
  tool: string,
  ...parameters: readonly string[]
): Promise<readonly (readonly string[])[]> {
  const { code, output, rows } = await tools.run(tool, parameters);
  expect(code, output).toBe(0);
  return rows.filter((row) => row[0]?.startsWith(first));
}

const create = (topic: string, partitions: number, replicas: number): Promise<unknown> =>
  rowsOf(
    'Created',
    'TopicCommand',
    ...`--create --topic ${topic} --partitions ${partitions} --replication-factor ${replicas}`.split(' '),
  );

/** Leader, replicas and in-sync replicas of each partition. */
async function partitionsOf(topic: string): Promise<readonly { leader: string; replicas: string; inSync: string }[]> {
  const rows = await rowsOf('Topic:', 'TopicCommand', '--describe', '--topic', topic);
  return rows.slice(1).map((row) => ({ leader: row[5] ?? '', replicas: row[7] ?? '', inSync: row[9] ?? '' }));
}

const sorted = (ids: string): string => ids.split(',').toSorted().join(',');

async function writeJson(name: string, content: unknown): Promise<string> {
  const path = `${directory.path}/${name}.json`;
  await writeFile(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

describe('the command-line tools of Apache Kafka', () => {
  it('kafka-topics creates, describes, extends, lists and deletes a topic', async () => {
    await create('letters', 2, 3);
    const partitions = await partitionsOf('letters');
    expect(partitions.map(({ replicas }) => sorted(replicas))).toEqual(['1,2,3', '1,2,3']);
    await rowsOf('', 'TopicCommand', '--alter', '--topic', 'letters', '--partitions', '4');
    expect(await partitionsOf('letters')).toHaveLength(4);
    expect(await rowsOf('letters', 'TopicCommand', '--list')).toEqual([['letters']]);
    await rowsOf('', 'TopicCommand', '--delete', '--topic', 'letters');
    await expect.poll(() => rowsOf('letters', 'TopicCommand', '--list'), waitOptions).toEqual([]);
  });

  it('kafka-configs changes settings of topics, brokers, loggers and groups, and shows them', async () => {
    await create('settings', 1, 1);
    const onTopic = '--entity-type topics --entity-name settings';
    const onBrokers = '--entity-type brokers --entity-default';
    const onLogger = '--entity-type broker-loggers --entity-name 1';
    const config = (text: string, first = ''): ReturnType<typeof rowsOf> =>
      rowsOf(first, 'ConfigCommand', ...text.split(' '));
    await config(`--alter ${onTopic} --add-config cleanup.policy=[compact,delete],retention.ms=7200000`);
    expect((await config(`--describe ${onTopic}`, 'retention.ms'))[0]?.[0]).toBe('retention.ms=7200000');
    expect((await config(`--describe ${onTopic}`, 'cleanup.policy'))[0]?.[0]).toBe('cleanup.policy=compact,delete');
    await config(`--alter ${onTopic} --delete-config retention.ms`);
    expect(await config(`--describe ${onTopic}`, 'retention.ms')).toEqual([]);
    await config(`--alter ${onBrokers} --add-config log.retention.ms=86400000`);
    expect((await config(`--describe ${onBrokers}`, 'log.retention'))[0]?.[0]).toBe('log.retention.ms=86400000');
    await config(`--alter ${onLogger} --add-config kafka.server.KafkaApis=DEBUG`);
    expect((await config(`--describe ${onLogger}`, 'kafka.server.KafkaApis'))[0]?.[0]).toBe(
      'kafka.server.KafkaApis=DEBUG',
    );
    const onGroup = '--entity-type groups --entity-name cooks';
    await config(`--alter ${onGroup} --add-config consumer.session.timeout.ms=50000`);
    expect((await config(`--describe ${onGroup}`, 'consumer'))[0]?.[0]).toBe('consumer.session.timeout.ms=50000');
  });

  it('the console producer and consumer exchange records, and kafka-consumer-groups moves the group back', async () => {
    await create('talk', 1, 3);
    const keyed = ['--reader-property', 'parse.key=true', '--reader-property', 'key.separator=:'];
    const produced = await tools.run(
      'ConsoleProducer',
      ['--topic', 'talk', '--compression-codec', 'zstd', ...keyed],
      'a:1\nb:2\nc:3\n',
    );
    expect(produced.code, produced.output).toBe(0);
    const read = ['--topic', 'talk', '--from-beginning', '--max-messages', '3', '--group', 'talkers'];
    const show = ['--formatter-property', 'print.key=true', '--formatter-property', 'print.offset=true'];
    expect(await rowsOf('Offset:', 'consumer.ConsoleConsumer', ...read, ...show)).toEqual([
      ['Offset:0', 'a', '1'],
      ['Offset:1', 'b', '2'],
      ['Offset:2', 'c', '3'],
    ]);
    const groups = 'consumer.group.ConsumerGroupCommand';
    const offsets = async (): Promise<unknown> =>
      (await rowsOf('talkers', groups, '--describe', '--group', 'talkers'))[0]?.slice(0, 6);
    expect(await rowsOf('talkers', groups, '--list')).toEqual([['talkers']]);
    expect(await offsets()).toEqual(['talkers', 'talk', '0', '3', '3', '0']);
    await rowsOf('', groups, ...'--reset-offsets --group talkers --topic talk --shift-by -2 --execute'.split(' '));
    expect(await offsets()).toEqual(['talkers', 'talk', '0', '1', '3', '2']);
    await rowsOf('', groups, '--delete', '--group', 'talkers');
    expect(await rowsOf('talkers', groups, '--list')).toEqual([]);
  });

  it('kafka-delete-records deletes, kafka-get-offsets and kafka-log-dirs show what is left', async () => {
    await create('short', 1, 2);
    await tools.run('ConsoleProducer', ['--topic', 'short'], 'one\ntwo\nthree\n');
    const offsets = async (time: string): Promise<unknown> =>
      (await rowsOf('short', 'GetOffsetShell', '--topic', 'short', '--time', time))[0];
    expect([await offsets('earliest'), await offsets('latest')]).toEqual([['short:0:0'], ['short:0:3']]);
    const file = await writeJson('delete', { version: 1, partitions: [{ topic: 'short', partition: 0, offset: 2 }] });
    expect(await rowsOf('partition:', 'DeleteRecordsCommand', '--offset-json-file', file)).toEqual([
      ['partition:', 'short-0', 'low_watermark:', '2'],
    ]);
    expect([await offsets('earliest'), await offsets('latest')]).toEqual([['short:0:2'], ['short:0:3']]);
    const [json = []] = await rowsOf('{', 'LogDirsCommand', '--describe', '--topic-list', 'short');
    const { brokers } = JSON.parse(json.join(' '));
    const replicas = brokers.flatMap(
      (broker: { logDirs: { partitions: unknown[] }[] }) => broker.logDirs[0]?.partitions,
    );
    expect(replicas).toHaveLength(2);
    expect(replicas[0]).toMatchObject({ partition: 'short-0', offsetLag: 0, isFuture: false });
  });

  it('kafka-reassign-partitions moves replicas, and moves them back by the plan that it has saved', async () => {
    await create('moved', 2, 2);
    const before = await partitionsOf('moved');
    const away = before.map(({ replicas }, partition) => {
      const absent = [1, 2, 3].filter((id) => !replicas.includes(String(id)));
      return { topic: 'moved', partition, replicas: [...absent, Number(replicas[0])] };
    });
    const reassign = (...parameters: readonly string[]): ReturnType<typeof rowsOf> =>
      rowsOf('', 'reassign.ReassignPartitionsCommand', ...parameters);
    const finished = async (file: string): Promise<boolean> =>
      !(await reassign('--reassignment-json-file', file, '--verify')).some((row) =>
        row.join(' ').includes('in progress'),
      );
    const file = await writeJson('away', { version: 1, partitions: away });
    const written = await reassign('--reassignment-json-file', file, '--execute', '--throttle', '50000000');
    await expect.poll(() => finished(file), waitOptions).toBe(true);
    expect((await partitionsOf('moved')).map(({ replicas }) => replicas)).toEqual(
      away.map(({ replicas }) => replicas.join(',')),
    );
    // It names the directories too, which makes the tool ask each broker to keep its replica there.
    const saved = written.find((row) => row[0]?.startsWith('{'))?.join(' ') ?? '';
    expect(saved).toContain('"log_dirs":["/');
    const back = await writeJson('back', saved);
    await reassign('--reassignment-json-file', back, '--execute');
    await expect.poll(() => finished(back), waitOptions).toBe(true);
    expect((await partitionsOf('moved')).map(({ replicas }) => replicas)).toEqual(
      before.map(({ replicas }) => replicas),
    );
  });

  it('kafka-client-metrics subscribes to metrics of producers', async () => {
    const metrics = (text: string, first = ''): ReturnType<typeof rowsOf> =>
      rowsOf(first, 'ClientMetricsCommand', ...text.split(' '));
    await metrics('--alter --name speed --metrics org.apache.kafka.producer. --interval 10000');
    expect(await metrics('--list', 'speed')).toEqual([['speed']]);
    expect(await metrics('--describe --name speed', 'interval')).toEqual([['interval.ms=10000']]);
    await metrics('--delete --name speed');
    expect(await metrics('--list', 'speed')).toEqual([]);
  });

  it('kafka-broker-api-versions, kafka-features and kafka-metadata-quorum know every broker', async () => {
    const versions = await rowsOf('', 'BrokerApiVersionsCommand');
    expect(versions.filter((row) => row.includes('(id:'))).toHaveLength(3);
    expect(versions.filter((row) => row[0] === 'Produce(0):').map((row) => row[3])).toEqual(['13', '13', '13']);
    const [feature] = await rowsOf('Feature:', 'FeatureCommand', 'describe');
    expect(feature).toContain('FinalizedVersionLevel:');
    const replicas = await rowsOf('', 'MetadataQuorumCommand', 'describe', '--replication');
    expect(replicas.map((row) => row.at(-1)).toSorted()).toEqual(['Follower', 'Follower', 'Leader', 'Status']);
  });

  it('kafka-leader-election gives a partition back to the broker that was killed', async () => {
    await create('elected', 1, 3);
    const [before] = await partitionsOf('elected');
    const victim = Number(before?.leader);
    await cluster.kill(victim);
    const produced = await tools.run('ConsoleProducer', ['--topic', 'elected'], 'still here\n');
    expect(produced.code, produced.output).toBe(0);
    expect((await partitionsOf('elected'))[0]?.leader).not.toBe(before?.leader);
    expect(
      await rowsOf('Topic:', 'TopicCommand', '--describe', '--under-replicated-partitions', '--topic', 'elected'),
    ).toHaveLength(1);
    await cluster.restart(victim);
    await expect.poll(async () => sorted((await partitionsOf('elected'))[0]?.inSync ?? ''), waitOptions).toBe('1,2,3');
    await rowsOf('', 'LeaderElectionCommand', '--election-type', 'preferred', '--topic', 'elected', '--partition', '0');
    await expect.poll(async () => (await partitionsOf('elected'))[0]?.leader, waitOptions).toBe(before?.leader);
    const read = ['--topic', 'elected', '--from-beginning', '--max-messages', '1'];
    expect(await rowsOf('still', 'consumer.ConsoleConsumer', ...read)).toEqual([['still', 'here']]);
  });
});
