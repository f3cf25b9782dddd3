import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  freePort,
  type LineProcess,
  makeTemporaryDirectory,
  skipMissing,
  startBrokerProcess,
  startLineProcess,
} from '@streambus-testing/harness';
import { afterAll, beforeAll, expect, it, type TestContext } from 'vitest';
import { type ClientCommand, javaCommand } from '../src/index.ts';
import { CommittedRecords } from './support/committed-records.ts';

// Another cluster may be given, to compare with.
let bootstrap = process.env['TEST_BOOTSTRAP'] ?? '';
const stack = new AsyncDisposableStack();

beforeAll(async () => {
  if (bootstrap !== '') return;
  const directory = stack.use(await makeTemporaryDirectory());
  bootstrap = stack.use(await startBrokerProcess({ command: 'dev', dataDir: directory.path })).bootstrap;
});
afterAll(() => stack.disposeAsync());

const prepare = (context: TestContext, program: string, pom: string): Promise<ClientCommand> =>
  javaCommand(program, pom).catch((thrown) => skipMissing(context, thrown));

const start = ({ command, parameters }: ClientCommand, ...more: readonly string[]): LineProcess =>
  startLineProcess(command, [...parameters, ...more]);

const upTo = (count: number, first = 0): readonly string[] =>
  Array.from({ length: count }, (_, index) => String(first + index));

it('Kafka Streams counts each word once, whenever it is killed', { timeout: 900_000 }, async (context) => {
  const command = await prepare(context, 'WordCount', 'streams.xml');
  await using directory = await makeTemporaryDirectory();
  const topic = `lines-${Date.now()}`;
  await using committed = await CommittedRecords.create(bootstrap, topic);
  const words = ['one', 'two', 'three', 'four', 'five', 'six', 'seven'];
  const line = (index: number): string => `${words[index % words.length]} ${words[(index * index) % words.length]}`;
  const linesPerRound = 300;
  for (const ending of ['SIGKILL', 'SIGKILL', 'none', 'SIGKILL'] as const) {
    await committed.send(Array.from({ length: linesPerRound }, (_, index) => line(index)));
    await using counter = start(command, bootstrap, topic, directory.path);
    await committed.until(committed.records.length + linesPerRound / 2);
    if (ending === 'none') await counter.end();
  }
  await using last = start(command, bootstrap, topic, directory.path);
  await committed.until(4 * 2 * linesPerRound);
  await last.end();
  const expected = new Map(words.map((word) => [word, 0]));
  for (let index = 0; index < linesPerRound; index++)
    for (const word of line(index).split(' ')) expected.set(word, (expected.get(word) ?? 0) + 4);
  // Every count from 1 on, each of them once and in order.
  for (const [word, count] of expected)
    expect(committed.records.filter(({ key }) => key === word).map(({ value }) => value)).toEqual(upTo(count, 1));
});

it('A source of Kafka Connect writes each record once, whenever its worker is killed', {
  timeout: 900_000,
}, async (context) => {
  const command = await prepare(context, 'Connect', 'connect.xml');
  await using directory = await makeTemporaryDirectory();
  const topic = `numbers-${Date.now()}`;
  await using committed = await CommittedRecords.create(bootstrap, topic);
  const address = `http://127.0.0.1:${await freePort()}`;
  const settings = {
    'bootstrap.servers': bootstrap,
    'group.id': topic,
    'exactly.once.source.support': 'enabled',
    listeners: address,
    'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
    'value.converter': 'org.apache.kafka.connect.storage.StringConverter',
    'offset.flush.interval.ms': 100,
    'scheduled.rebalance.max.delay.ms': 0,
    'session.timeout.ms': 6000,
    'heartbeat.interval.ms': 1000,
    ...Object.fromEntries(
      ['offset', 'config', 'status'].flatMap((kind) => [
        [`${kind}.storage.topic`, `${topic}-${kind}`],
        [`${kind}.storage.replication.factor`, 1],
      ]),
    ),
  };
  const file = join(directory.path, 'worker.properties');
  await writeFile(
    file,
    Object.entries(settings)
      .map(([name, value]) => `${name}=${value}\n`)
      .join(''),
  );
  const connector = { 'connector.class': 'Connect$Numbers', 'tasks.max': 1, topic: `${topic}-output`, count: 1500 };
  const create = async (): Promise<string> => {
    const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(connector) };
    const response = await fetch(`${address}/connectors/numbers/config`, request).catch(() => undefined);
    return response === undefined ? 'no response' : `${response.status} ${await response.text()}`;
  };
  for (const count of [200, 600, connector.count]) {
    await using _worker = start(command, file);
    // A worker that is still starting returns 404. Later workers find the connector in their topics.
    if (committed.records.length === 0)
      await expect.poll(create, { timeout: 300_000, interval: 500 }).toMatch(/^20[01] /);
    await committed.until(count);
  }
  for (const partition of [0, 1, 2])
    expect(committed.records.filter((record) => record.partition === partition).map(({ value }) => value)).toEqual(
      upTo(connector.count).filter((value) => Number(value) % 3 === partition),
    );
});

it('Flink copies each record once, when its job fails and when it is killed', { timeout: 900_000 }, async (context) => {
  const command = await prepare(context, 'Flink', 'flink.xml');
  const opened = ['java.util', 'java.lang', 'java.time'].flatMap((name) => [
    '--add-opens',
    `java.base/${name}=ALL-UNNAMED`,
  ]);
  const flink = { ...command, parameters: [...opened, ...command.parameters] };
  await using directory = await makeTemporaryDirectory();
  const topic = `copied-${Date.now()}`;
  await using committed = await CommittedRecords.create(bootstrap, topic);
  await committed.send(upTo(200));
  {
    await using _job = start(flink, bootstrap, topic, directory.path);
    await committed.until(200);
    await committed.send([...upTo(100, 200), 'fail', ...upTo(100, 300)]);
    await committed.until(401);
    await committed.send(upTo(200, 400));
    await committed.until(450);
  }
  await using _job = start(flink, bootstrap, topic, directory.path, await lastCheckpoint(directory.path));
  await committed.until(601);
  await committed.send(upTo(100, 600));
  await committed.until(701);
  const byNumber = (one: string, other: string): number => Number(one) - Number(other);
  const values = committed.records.map(({ value }) => value);
  expect(values.filter((value) => value === 'fail')).toHaveLength(1);
  expect(values.filter((value) => value !== 'fail').toSorted(byNumber)).toEqual(upTo(700));
});

/** Flink writes `JOB/chk-NUMBER/_metadata` when a checkpoint is complete. */
async function lastCheckpoint(directory: string): Promise<string> {
  const files = (await readdir(directory, { recursive: true })).filter((name) => name.endsWith('/_metadata'));
  const numberOf = (name: string): number => Number(/chk-(\d+)/.exec(name)?.[1]);
  const [last = ''] = files.toSorted((one, other) => numberOf(other) - numberOf(one));
  return join(directory, last, '..');
}
