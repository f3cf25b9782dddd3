import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { LocalContainers } from '../src/index.ts';

it('three brokers start with the server.properties that they had in Apache Kafka', async () => {
  await using temporary = await makeTemporaryDirectory();
  const directory = temporary.path;
  const hosts = ['kafka-1', 'kafka-2', 'kafka-3'];
  const containers = await LocalContainers.create(
    directory,
    hosts.flatMap((host) => [9092, 9093].map((port) => `${host}:${port}`)),
  );
  const start = async (host: string) => {
    const id = host.slice(-1);
    const home = join(directory, host);
    await mkdir(home);
    const lines = [
      '# Größe der Segmente',
      'process.roles=broker,controller',
      `node.id=${id}`,
      'controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,\\',
      '    3@kafka-3:9093',
      'listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093',
      'controller.listener.names=CONTROLLER',
      `advertised.listeners=PLAINTEXT://${host}:9092`,
      'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
      `log.dirs=${home}/data`,
      'num.io.threads=8',
      'offsets.topic.replication.factor=3',
    ];
    // As an old editor on Windows saves it.
    await writeFile(join(home, 'server.properties'), lines.join('\r\n'), 'latin1');
    await containers.translateFiles(home, host);
    return containers.start({
      host,
      command: ['streambus', 'start', '--config', host, '--admin-listen', 'none'],
      mounts: {},
    });
  };
  await using first = await start('kafka-1');
  await using second = await start('kafka-2');
  await using third = await start('kafka-3');
  for (const each of [first, second, third]) await each.line(/^streambus ready .*/m);
  await first.line(/"num\.io\.threads":"not needed"/);
  const options = ['--bootstrap', containers.addressOf('kafka-1:9092')];
  const status = containers.start({
    host: 'laptop',
    command: ['streambus', 'cluster', 'status', ...options],
    mounts: {},
  });
  const { output } = await status.ended;
  for (const host of hosts) expect(output).toContain(containers.addressOf(`${host}:9092`));
});

it('a data directory of Apache Kafka stays as it is', async () => {
  await using temporary = await makeTemporaryDirectory();
  const containers = await LocalContainers.create(temporary.path, []);
  await writeFile(join(temporary.path, 'meta.properties'), 'version=0\nbroker.id=0\n');
  await writeFile(join(temporary.path, 'server.properties'), `broker.id=0\nlog.dirs=${temporary.path}\n`);
  const command = ['streambus', 'start', '--config', 'server.properties', '--kafka-listen', '127.0.0.1:0'];
  const { code, output } = await containers.start({ host: 'kafka', command, mounts: {} }).ended;
  expect(code).toBe(2);
  expect(output).toContain('which has data of Apache Kafka that StreamBus cannot read; allowed: another directory');
});
