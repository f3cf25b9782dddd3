import { idFromOutside } from '@streambus/metadata';
import { type Connection, type Network, NetworkError, silentLogger } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { given, runAgainst } from '@streambus-testing/broker';
import type { RunningBroker } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runBroker } from '../src/broker/start.ts';
import { waitOptions } from './wait-options.ts';

const host = '127.0.0.1';
/** Loopback addresses that no other test has. */
const subnet = `127.${3 + ((process.pid >>> 8) % 250)}.${process.pid & 0xff}`;
const ids = [0, 1, 2];
const linksOfZero: Connection[] = [];
let isZeroCutOff = false;
let brokers: readonly RunningBroker[] = [];

beforeAll(async () => {
  const peers = ids.map((id) => ({ id: idFromOutside(id), address: { host: `${subnet}.${245 + id}`, port: 9093 } }));
  const real = createNodeNetwork();
  const start = (id: number): Promise<RunningBroker> => {
    const connect: Network['connect'] = async (address, options) => {
      const isOfZero = id === 0 || address.host === peers[0]?.address.host;
      if (isOfZero && isZeroCutOff) throw new NetworkError('NETWORK_TIMEOUT', 'the link is cut', { retriable: true });
      const connection = await real.connect(address, options);
      if (isOfZero) linksOfZero.push(connection);
      return connection;
    };
    const listeners = { kafkaListen: { host, port: 0 }, adminListen: { host, port: 0 } };
    const config = makeBrokerConfig({
      nodeId: idFromOutside(id),
      peers,
      ...listeners,
      adminLogin: 'remote',
      dataDir: '/data',
    });
    const disk = createMemoryDisk({ directories: ['/data'] });
    return runBroker(config, { logger: silentLogger, disk, network: { ...real, connect } });
  };
  brokers = await Promise.all(ids.map(start));
  expect(await run('topics create orders --partitions 3 --replicas 3')).toMatchObject({ code: 0 });
});
afterAll(() => Promise.all(brokers.map((broker) => broker.close())));

const through = (...some: number[]) => runAgainst(() => some.map((id) => given(brokers[id]).bootstrap).join());
const run = through(...ids);
const failure = (text: string) => ({ code: 1, stderr: expect.stringContaining(text) });
const check = () => expect.poll(() => run('cluster status --check'), waitOptions);

async function get(id: number, path: string): Promise<readonly [number, string]> {
  const response = await fetch(`http://${host}:${brokers[id]?.adminAddress?.port}${path}`);
  return [response.status, await response.text()];
}

it('an operator demotes and resumes a broker, which everything names meanwhile', async () => {
  await check().toMatchObject({ code: 0 });
  expect((await run('cluster demote 0')).stdout).toContain('broker 0 is demoted; it leads no partitions');
  await check().toMatchObject(
    failure('broker 0 is demoted by an operator; 3 partitions with a replica that is not in sync'),
  );
  expect(await run('cluster status')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^0 +active .* demoted$/m),
  });
  await expect.poll(() => get(0, '/health/ready'), waitOptions).toEqual([200, expect.stringContaining('0 is demoted')]);
  expect(await get(1, '/health/cluster')).toEqual([503, expect.stringContaining('broker 0 is demoted')]);
  expect(await get(1, '/api/v1/cluster')).toEqual([200, expect.stringContaining('broker 0 is demoted')]);
  expect((await get(1, '/metrics'))[1]).toContain('streambus_cluster_demoted_broker{broker="0",symptom="operator"');
  expect(await run('cluster demote 1')).toMatchObject(failure('while broker 0 is demoted'));
  expect(await run('cluster demote 9')).toMatchObject(failure('broker 9 is not registered'));
  await expect.poll(() => run('cluster transfer-leader 0'), waitOptions).toMatchObject(failure('cluster resume 0'));
  expect(await run('cluster resume 0')).toMatchObject({ code: 0 });
  await check().toMatchObject({ code: 0 });
});

it('the status names an isolated broker, also when it is the only address given', async () => {
  isZeroCutOff = true;
  for (const link of linksOfZero) link.destroy();
  await check().toMatchObject(failure('broker 0 is fenced; broker 0 is isolated'));
  const stdout = expect.stringMatching(/controller=[12].*broker 0 is isolated/s);
  await expect
    .poll(() => through(0)('cluster status'), waitOptions)
    .toEqual({ ...failure('from another broker'), stdout });
  expect(await run('cluster status')).toMatchObject({ code: 0, stdout });
  await expect.poll(() => run('cluster demote 1'), waitOptions).toMatchObject(failure('while broker 0 is down'));
  expect(await through(1)('cluster demote 0')).toMatchObject(failure('broker 0 is down'));
  expect(await get(0, '/health/cluster')).toEqual([503, expect.stringContaining('broker 0 is isolated')]);
  expect(await through(1)('topics create fresh --replicas 1')).toMatchObject({ code: 0 });
  await expect
    .poll(() => through(0)('topics list'), waitOptions)
    .toEqual({ code: 0, stdout: expect.stringContaining('fresh'), stderr: '' });
  expect(await through(1)('topics delete fresh --yes')).toMatchObject({ code: 0 });
  expect(await get(1, '/health/cluster')).toEqual([503, expect.stringContaining('broker 0 is fenced')]);
  expect((await get(0, '/metrics'))[1]).toContain('\nstreambus_isolated 1');
  isZeroCutOff = false;
  await check().toMatchObject({ code: 0 });
});
