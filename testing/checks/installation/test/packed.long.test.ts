import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { makeTemporaryDirectory, type TemporaryDirectory } from '@streambus-testing/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  hasConfluentKafka,
  install,
  packBroker,
  packLibraries,
  readmeExample,
  root,
  runIn,
  startClusterOf,
  startPythonClient,
} from '../src/index.ts';

const recordCount = 100_000;
const tools = join(root, 'node_modules', '.bin');

let temporary: TemporaryDirectory;
/** A user's project, in which the packed file is installed. */
let directory: string;

beforeAll(async () => {
  temporary = await makeTemporaryDirectory();
  directory = temporary.path;
  await packBroker(directory);
  const packed = await packLibraries(directory, ['@streambus/client']);
  await install(directory, ...packed, 'kafkajs@2', '@platformatic/kafka@2');
});

afterAll(() => temporary?.[Symbol.asyncDispose]());

const node = (...args: readonly string[]): Promise<string> => runIn({ directory }, process.execPath, ...args);

const command = (): string => join(directory, 'node_modules', '.bin', 'streambus');

/** A test as a user writes it, with all that `startBroker` offers. */
const test = `
  const broker = await startBroker({ storage: 'temp', adminPort: 0 });
  const producer = new Kafka({ brokers: [broker.bootstrap], logLevel: 1 }).producer();
  await producer.connect();
  await producer.send({ topic: 'orders', compression: 1, messages: [{ value: 'two coffees' }] });
  await producer.disconnect();
  const { host, port } = broker.adminAddress;
  const metrics = await (await fetch(\`http://\${host}:\${port}/metrics\`)).text();
  await broker.close();
  const refused = await startBroker({ config: { nodeId: -1 } }).catch((error) => error);
  if (!metrics.includes('streambus_') || !(refused instanceof ConfigError)) throw new Error(String(refused));`;

describe('the packed file, installed by npm into an empty directory', () => {
  it('brings the command', async () => {
    expect(await runIn({ directory }, command(), '--version')).toMatch(/^\d+\.\d+\.\d+\n$/);
    expect(await runIn({ directory }, command(), 'config')).toContain('kafka.listen');
  });

  it('runs `streambus dev`, and with it the example of the README', async () => {
    const child = spawn(
      process.execPath,
      [
        join(directory, 'node_modules/streambus/bin/streambus.js'),
        'dev',
        '--kafka-listen',
        '127.0.0.1:0',
        '--admin-listen',
        'none',
      ],
      { cwd: directory, stdio: ['ignore', 'pipe', 'ignore'] },
    );
    try {
      const [line] = await once(child.stdout.setEncoding('utf8'), 'data');
      const bootstrap = /kafka=(\S+)/.exec(line)?.[1] ?? '';
      const example = readmeExample('README.md', 'js', 'kitchen').replace('localhost:9092', bootstrap);
      // It would read forever.
      const ending = example.replace('console.log(', '((line) => process.stdout.write(line, () => process.exit()))(');
      await writeFile(join(directory, 'example.mjs'), ending);
      expect(await node('example.mjs')).toContain('orders[0]@0: two coffees');
      child.kill('SIGTERM');
      expect(await once(child, 'exit')).toEqual([0, null]);
    } finally {
      child.kill('SIGKILL');
    }
  });

  it('runs the examples of a test, in both READMEs', async () => {
    const short = readmeExample('README.md', 'js', 'startBroker()');
    await writeFile(join(directory, 'short.mjs'), short);
    await node('short.mjs');
    await writeFile(join(directory, 'long.mts'), readmeExample('apps/broker/README.md', 'ts', 'startBroker()'));
    await node('long.mts');
  });

  it('can be required, and in Jest as well', async () => {
    const required = `const { ConfigError, startBroker, startCluster } = require('streambus');\nconst { Kafka } = require('kafkajs');`;
    await writeFile(join(directory, 'required.cjs'), `${required}\n(async () => {${test}\n})();`);
    await node('required.cjs');
    const cluster =
      'const cluster = await startCluster({ brokers: 1 }); await cluster.restart(1); await cluster.close();';
    const jestTest = (name: string, code: string): string => `test('${name}', async () => {${code}\n}, 120_000);\n`;
    await writeFile(
      join(directory, 'user.test.js'),
      `${required}\n${jestTest('a broker', test)}${jestTest('a cluster', cluster)}`,
    );
    const jest = createRequire(import.meta.url).resolve('jest/bin/jest');
    expect(await node(jest, '--rootDir', directory, '--watchman=false')).toContain('2 passed');
  });

  it('has an entry for tests, which is the same library', async () => {
    const check = `const broker = await testing.startBroker();
      await broker.close();
      if (testing.startCluster !== library.startCluster) throw new Error('another library');`;
    await writeFile(
      join(directory, 'entry.mjs'),
      `import * as library from 'streambus';\nimport * as testing from 'streambus/testing';\n${check}`,
    );
    await node('entry.mjs');
    await writeFile(
      join(directory, 'entry.cjs'),
      `const library = require('streambus');\nconst testing = require('streambus/testing');\n(async () => {${check}})();`,
    );
    await node('entry.cjs');
  });

  it('has types for import and for require', async () => {
    const options = {
      module: 'nodenext',
      target: 'es2024',
      lib: ['es2024', 'esnext.disposable'],
      types: [],
      strict: true,
    };
    const files = ['imported.mts', 'required.cts', 'testing.mts', 'testing.cts'];
    await writeFile(
      join(directory, 'imported.mts'),
      `import { type StartBrokerOptions, startBroker } from 'streambus';
       const options: StartBrokerOptions = { port: 0, config: { numPartitions: 6 } };
       export const bootstrap: string = (await startBroker(options)).bootstrap;`,
    );
    await writeFile(
      join(directory, 'required.cts'),
      `import streambus = require('streambus');
       // @ts-expect-error a port is a number
       export const broker: Promise<streambus.RunningBroker> = streambus.startBroker({ port: '0' });`,
    );
    await writeFile(
      join(directory, 'testing.mts'),
      `import { ConfigError } from 'streambus';
       import { type RunningCluster, ConfigError as Same, startCluster } from 'streambus/testing';
       export const error: Same = new ConfigError({ code: 'CONFIG_BAD_VALUE', message: '' });
       export const crash = (cluster: RunningCluster): Promise<void> => cluster.kill(2);
       // @ts-expect-error the number of brokers is a number
       export const cluster = startCluster({ brokers: '3' });`,
    );
    await writeFile(
      join(directory, 'testing.cts'),
      `import testing = require('streambus/testing');
       export const broker: Promise<testing.RunningBroker> = testing.startBroker({ port: 0 });`,
    );
    const config = { compilerOptions: { ...options, noEmit: true }, files };
    await writeFile(join(directory, 'tsconfig.json'), JSON.stringify(config));
    await runIn({ directory }, join(tools, 'tsc'), '-p', directory);
  });

  // The job that the product is for, with the newest librdkafka.
  it.skipIf(!hasConfluentKafka)(
    `keeps ${recordCount} records of an idempotent producer once while a leader is killed and its data deleted${hasConfluentKafka ? '' : ' (needs python3 with confluent-kafka)'}`,
    async () => {
      const data = join(directory, 'data');
      await using cluster = await startClusterOf(directory)({ storage: { dir: data } });
      const streambus = (...args: readonly string[]): Promise<string> =>
        runIn({ directory }, command(), ...args, '--bootstrap', cluster.bootstrap);
      await streambus(
        'topics',
        'create',
        'orders',
        '--partitions',
        '6',
        '--replicas',
        '3',
        '--config',
        'min.insync.replicas=2',
      );
      await using producer = startPythonClient('produce', cluster.bootstrap, 'orders', String(recordCount));
      await producer.line((line) => Number(line) >= recordCount / 5);
      const leader = Number(
        JSON.parse(await streambus('topics', 'describe', 'orders', '--json'))[0].partitions[0].leader,
      );
      await cluster.kill(leader);
      await rm(join(data, `broker-${leader}`), { recursive: true });
      await streambus('cluster', 'add', String(leader));
      await cluster.restart(leader, { onNewDisk: true });
      expect(await producer.result).toBe(String(recordCount));
      await using consumer = startPythonClient('consume', cluster.bootstrap, 'orders');
      expect(await consumer.result).toBe(`${recordCount} ${recordCount}`);
    },
  );
});
