import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeTemporaryDirectory, skipMissing, startLineProcess } from '@streambus-testing/harness';
import { startBroker } from 'streambus';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { goFileCommand, KafkaTools, pythonCommand } from '../src/index.ts';
import { type CommandOf, java, node, python } from './support/file-commands.ts';
import { type SecuredBroker, startSecuredBroker } from './support/secured-broker.ts';

const readPage = (name: string): Promise<string> =>
  readFile(new URL(`../../../../docs/${name}`, import.meta.url), 'utf8');
const page = await readPage('guides/clients.md');
/** Programs for Node find their packages from here. */
const here = fileURLToPath(new URL('.', import.meta.url));

/** The program below a heading of the page. */
function programOf(heading: string): string {
  const section = page.split(`\n## ${heading}\n`)[1]?.split('\n## ')[0] ?? '';
  const code = /```(?:js|python|java|go)\n([\s\S]*?)```/.exec(section)?.[1] ?? '';
  if (!code.includes('localhost:9092')) throw new Error(`docs/guides/clients.md has no program below ${heading}`);
  return code;
}

describe('the programs of docs/guides/clients.md', () => {
  it.for<[heading: string, name: string, commandOf: CommandOf]>([
    ['@streambus/client', 'orders.mjs', node],
    ['kafkajs', 'orders.mjs', node],
    ['@platformatic/kafka', 'orders.mjs', node],
    ['librdkafka', 'orders.py', python],
    ['kafka-python', 'orders.py', python],
    ['aiokafka', 'orders.py', python],
    ['Java', 'Orders.java', java],
    ['franz-go', 'main.go', goFileCommand],
    ['Sarama', 'main.go', goFileCommand],
  ])('%s sends an order and prints it', { timeout: 600_000 }, async ([heading, name, commandOf], context) => {
    await using broker = await startBroker();
    await using directory = await mkdtempDisposable(join(commandOf === node ? here : tmpdir(), 'manual-'));
    const file = join(directory.path, name);
    await writeFile(file, programOf(heading).replaceAll('localhost:9092', broker.bootstrap));
    const found = await commandOf(file).catch((thrown) => skipMissing(context, thrown));
    await using program = startLineProcess(found.command, found.parameters, found.environment);
    await program.until('the order', (lines) => lines.includes('two coffees'), 120_000);
  });
});

describe('the programs of docs/guides/clients.md that authenticate over TLS', () => {
  let broker: SecuredBroker;

  beforeAll(async () => {
    broker = await startSecuredBroker();
    await broker.administrate(['users', 'add', 'alice'], 'alice-secret');
    await broker.administrate('acls add alice --allow write --topic orders'.split(' '));
    await broker.administrate(['topics', 'create', 'orders']);
  });

  afterAll(() => broker?.[Symbol.asyncDispose]());

  /** The program or file below a heading, for this broker. */
  const secured = (heading: string): string => {
    const section = page.split(`\n### ${heading} over TLS\n`)[1]?.split(/\n##+ /)[0] ?? '';
    const [, code = ''] = /```\w+\n([\s\S]*?)```/.exec(section) ?? [];
    expect(code, `docs/guides/clients.md has a program below ${heading} over TLS`).toContain('alice-secret');
    return code.replaceAll('localhost:9092', broker.bootstrap).replaceAll('authority.pem', broker.authority);
  };

  const countOrders = async (): Promise<number> => {
    const { partitions } = JSON.parse(await broker.administrate(['topics', 'describe', 'orders', '--json']))[0];
    return partitions.reduce((sum: number, { endOffset }: { endOffset: number }) => sum + endOffset, 0);
  };

  it.for<[heading: string, name: string, commandOf: CommandOf]>([
    ['@streambus/client', 'order.mjs', node],
    ['kafkajs', 'order.mjs', node],
    ['@platformatic/kafka', 'order.mjs', node],
    ['librdkafka', 'order.py', python],
    ['kafka-python', 'order.py', python],
    ['aiokafka', 'order.py', python],
    ['franz-go', 'main.go', goFileCommand],
    ['Sarama', 'main.go', goFileCommand],
  ])('%s sends an order', { timeout: 600_000 }, async ([heading, name, commandOf], context) => {
    const before = await countOrders();
    await using directory = await mkdtempDisposable(join(commandOf === node ? here : tmpdir(), 'manual-'));
    const file = join(directory.path, name);
    await writeFile(file, secured(heading));
    const found = await commandOf(file).catch((thrown) => skipMissing(context, thrown));
    await using program = startLineProcess(found.command, found.parameters, found.environment);
    expect(await program.ended, program.stderr).toBe(0);
    expect(await countOrders()).toBe(before + 1);
  });

  it("Java's properties work for Kafka's tools", { timeout: 600_000 }, async (context) => {
    const start = await KafkaTools.prepare().catch((thrown) => skipMissing(context, thrown));
    await using tools = start(broker.bootstrap);
    const file = join(broker.directory, 'client.properties');
    await writeFile(file, secured('Java'));
    const before = await countOrders();
    const options = ['--topic', 'orders', '--command-config', file];
    const { code, output } = await tools.run('ConsoleProducer', options, 'two coffees\n');
    expect(code, output).toBe(0);
    expect(await countOrders()).toBe(before + 1);
  });
});

it('the Python program of docs/guides/schemas.md reads its order', { timeout: 600_000 }, async (context) => {
  const guide = await readPage('guides/schemas.md');
  const blockOf = (language: string): string => guide.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';
  const { command, environment } = await pythonCommand('', 'registry.txt').catch((thrown) =>
    skipMissing(context, thrown),
  );
  await using broker = await startBroker();
  await using directory = await makeTemporaryDirectory();
  const schema = join(directory.path, 'order.avsc');
  await writeFile(schema, blockOf('json'));
  const code = blockOf('python').replaceAll('localhost:9092', broker.bootstrap).replace('order.avsc', schema);
  await using program = startLineProcess(command, ['-c', code], environment);
  await program.until('the order', (lines) => lines.includes("{'item': 'coffee', 'count': 2}"), 120_000);
});

it('docs/guides/clients.md names the versions that are tested', async () => {
  const files = ['package.json', 'programs/go/go.mod', 'programs/python/newest.txt', 'src/clients.ts'];
  const texts = await Promise.all(files.map((file) => readFile(new URL(`../${file}`, import.meta.url), 'utf8')));
  const rows = [...page.matchAll(/^\| \[([^\]]+)\]\S+ +\| ([\d., ]+) \|$/gm)];
  expect(rows.map((row) => row[1])).toContain('franz-go');
  const versions = rows.flatMap(([, , text = '']) => text.trim().split(', '));
  expect(versions.filter((version) => !texts.join('\n').includes(version))).toEqual([]);
});
