import { createNodeNetwork } from '@streambus/runtime/node';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type RunningBroker, runBroker } from '../src/broker/start.ts';
import { type Cli, makeDirectory, startCli } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

/** Loopback addresses that no other test uses. */
const network = `127.${103 + ((process.pid >>> 8) % 100)}.${process.pid & 0xff}`;
const peer = (id: number, port = 9093) => `${id}@${network}.${id}:${port}`;

describe('a broker that waits for others says for whom and why, and stops at once', () => {
  let directory: ReturnType<typeof makeDirectory>;
  beforeAll(async () => {
    directory = makeDirectory();
  });
  afterAll(() => directory[Symbol.dispose]());

  function start(id: number, ...args: readonly string[]): Cli {
    const listeners = ['--kafka-listen', `${network}.${id}:9092`, '--admin-listen', `${network}.${id}:9644`];
    return startCli([
      'start',
      '--node-id',
      `${id}`,
      '--data-dir',
      `${directory.path}/${args.join('')}${id}`,
      ...listeners,
      ...args,
    ]);
  }

  /** What it says, in the log and to those who ask for its health; then it is told to stop. */
  async function reasonsOf(id: number, broker: Cli, reason: string, signal: 'SIGTERM' | 'SIGINT'): Promise<void> {
    await vi.waitFor(() => expect(broker.stderr()).toContain(reason), waitOptions);
    const response = await fetch(`http://${network}.${id}:9644/health/ready`);
    expect([response.status, await response.text()]).toEqual([503, expect.stringContaining(reason)]);
    broker.process.kill(signal);
    const { code, stderr } = await broker.ended;
    expect([code, stderr]).toEqual([0, expect.stringContaining('shut down during startup')]);
    expect(stderr.split(reason)).toHaveLength(2);
  }

  it('one that is not running', async () => {
    await using broker = start(1, '--peers', [peer(1), peer(2)].join());
    const reason = `waits for 2 of 2 voters: broker 2 at ${network}.2:9093 is not running`;
    await reasonsOf(1, broker, reason, 'SIGTERM');
  });

  it('one that it is to join, and that is not there', async () => {
    await using broker = start(1, '--join', `${network}.2:9093`);
    const reason = `waits to join a cluster: ${network}.2:9093 does not respond`;
    await reasonsOf(1, broker, reason, 'SIGTERM');
  });

  it('one that was given other peers, and another one that has the Kafka port in place of the peer port', async () => {
    await using one = start(1, '--peers', [peer(1), peer(2)].join());
    await using two = start(2, '--peers', [peer(1, 9092), peer(2)].join());
    await Promise.all([
      reasonsOf(1, one, `waits for 2 of 2 voters: broker 2 at ${network}.2:9093 belongs to another cluster`, 'SIGINT'),
      vi.waitFor(() => expect(two.stderr()).toContain(`broker 1 at ${network}.1:9092`), waitOptions),
    ]);
    two.process.kill('SIGTERM');
    expect(await two.ended).toMatchObject({ code: 0 });
  });
});

it('a broker that has lost its majority does not transfer leadership when it stops', async () => {
  const logger = createRecordingLogger();
  const peers = [1, 2].map((id) => ({ id, address: { host: `${network}.2${id}`, port: 9093 } }));
  const kafkaListen = { host: '127.0.0.1', port: 0 };
  const [one, two] = (await Promise.all(
    [1, 2].map((nodeId) =>
      runBroker(makeBrokerConfig({ nodeId, storage: 'memory', adminListen: undefined, kafkaListen, peers }), {
        logger,
      }),
    ),
  )) as [RunningBroker, RunningBroker];
  await two.close();
  await vi.waitFor(() => expect(JSON.stringify(logger.lines)).toContain('waits for 2 of 2 voters'), waitOptions);
  const told = logger.lines.length;
  await one.close();
  expect(logger.lines.slice(told).map(({ message }) => message)).not.toContainEqual(expect.stringMatching(/could not/));
});

it('brokers named by host find themselves and each other when a name appears late, is resolved slowly, and moves', async () => {
  const logger = createRecordingLogger();
  const slow = Promise.withResolvers<readonly string[]>();
  const unknown = () => Promise.reject(Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' }));
  const start = (id: number) => {
    /** What becomes of the first lookups of each name by this broker. */
    const lookups = new Map([
      [`broker-${id}`, [unknown, unknown]],
      [`broker-${3 - id}`, [unknown, () => slow.promise]],
    ]);
    const resolve = (host: string): Promise<readonly string[]> =>
      lookups.get(host)?.shift()?.() ?? Promise.resolve([`${network}.1${host.slice(-1)}`]);
    const config = makeBrokerConfig({
      nodeId: id,
      storage: 'memory',
      adminListen: undefined,
      listenInsecure: true,
      kafkaListen: { host: '127.0.0.1', port: 0 },
      peers: [1, 2].map((peerId) => ({ id: peerId, address: { host: `broker-${peerId}`, port: 9093 } })),
    });
    return runBroker(config, { logger, network: createNodeNetwork({ resolve }) });
  };
  const starting = Promise.all([1, 2].map(start));
  // Longer than an attempt to connect.
  await vi.waitFor(() => expect(JSON.stringify(logger.lines)).toContain('has not been resolved within'), waitOptions);
  // Where nobody is by now.
  slow.resolve([`${network}.99`]);
  for (const broker of await starting) await broker.close();
  expect(logger.lines.map(({ message }) => message)).toContainEqual(
    expect.stringMatching(/^waits to listen on broker-1:9093: .*set peer.listen to .* 0.0.0.0:9093$/),
  );
});
