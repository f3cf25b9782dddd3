import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { apis } from '@streambus/kafka';
import { connectClient } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';
import { type Cli, makeDirectory, runCli, startCli } from './cli-process.ts';

/** A loopback address that no other process's test has, so that a row of ports is free. */
const host = `127.${4 + ((process.pid >>> 8) % 250)}.${process.pid & 0xff}.1`;

describe('dev --brokers 3', () => {
  it('runs three brokers with one log, whose lines say whose they are, and ends them all on SIGINT', async () => {
    using directory = makeDirectory();
    const data = join(directory.path, 'data');
    await using cli = startCli([
      ...['dev', '--brokers', '3', '--data-dir', data],
      ...['--kafka-listen', `${host}:9092`, '--admin-listen', `${host}:9644`, '--log-level', 'info'],
    ]);
    const line = /^streambus ready kafka=(\S+) data=\S+ brokers=3 in \d+ ms console=(\S+)\n/;
    const [, bootstrap = '', url] = await cli.line(line);
    expect(url).toBe(`http://${host}:9644/`);
    expect(bootstrap).toBe(`${host}:9092,${host}:9093,${host}:9094`);
    for (const address of bootstrap.split(',')) {
      await using client = await connectClient(address);
      const { brokers } = await client.call(apis.metadata, 9, { topics: [] });
      expect(brokers.map(({ nodeId, port }) => [nodeId, port])).toEqual([
        [1, 9092],
        [2, 9093],
        [3, 9094],
      ]);
    }
    cli.process.kill('SIGINT');
    const { code, stderr, stdout } = await cli.ended;
    expect([code, stdout.trimEnd().split('\n').length]).toEqual([0, 1]);
    for (const id of [1, 2, 3]) expect(stderr).toContain(`broker-${id} | ended with 0\n`);
  });

  it('keeps its data apart from that of one broker, and says so', async () => {
    using directory = makeDirectory();
    const data = join(directory.path, 'data');
    const start = (port: number, ...more: readonly string[]): Cli =>
      startCli(['dev', '--data-dir', data, '--kafka-listen', `${host}:${port}`, '--admin-listen', 'none', ...more]);
    const runWith = async (topic: string, port: number, ...more: readonly string[]): Promise<string> => {
      await using cli = start(port, ...more);
      await cli.line(/^streambus ready/);
      await runCli(['produce', topic, '--bootstrap', `${host}:${port}`], { input: 'x\n' });
      cli.process.kill('SIGINT');
      return (await cli.ended).stderr;
    };
    expect(await runWith('alone', 9192)).toBe('');
    expect(await runWith('shared', 9292, '--brokers', '3')).toBe(
      `streambus: using the data of 3 brokers in ${data}/broker-*; topic alone is in the data of one broker in ${data}, which "streambus dev" uses\n`,
    );
    // On other ports, which a new cluster would take for another one.
    expect(await runWith('shared', 9392, '--brokers', '3')).toContain('topic alone is in the data of one broker');
    expect(await runWith('alone', 9192)).toBe(
      `streambus: using the data of one broker in ${data}; topic shared is in the data of 3 brokers in ${data}/broker-*, which "streambus dev --brokers 3" uses\n`,
    );
    const other = await start(9192, '--brokers', '4').ended;
    expect([other.code, other.stderr]).toEqual([
      1,
      expect.stringContaining(`${data} has the data of 3 brokers; start with --brokers 3, or with another --data-dir`),
    ]);
  });

  it('starts no broker when another process has a port of one, and names the port', async () => {
    using directory = makeDirectory();
    const data = join(directory.path, 'data');
    const taken = createServer().listen(9493, host);
    await once(taken, 'listening');
    const { code, stderr } = await runCli([
      ...['dev', '--brokers', '3', '--data-dir', data],
      ...['--kafka-listen', `${host}:9492`, '--admin-listen', 'none'],
    ]);
    taken.close();
    expect(code).toBe(1);
    expect(stderr).toContain(
      `streambus: broker 2 cannot start: kafka.listen is ${host}:9493, and process ${process.pid} (`,
    );
    expect(stderr).toContain(`or choose another port, such as --kafka-listen ${host}:9592\n`);
    expect(existsSync(data)).toBe(false);
  });

  it('refuses what it cannot do, in one line', async () => {
    const { code, stderr } = await runCli(['dev', '--brokers', '10']);
    expect([code, stderr]).toEqual([2, expect.stringContaining('an integer from 1 to 9')]);
    const memory = await runCli(['dev', '--brokers', '3', '--storage', 'memory']);
    expect([memory.code, memory.stderr]).toEqual([2, 'streambus: --brokers needs storage=disk\n']);
  });
});
