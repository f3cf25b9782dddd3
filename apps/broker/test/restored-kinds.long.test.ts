import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { inventory } from '@streambus/service/inventory';
import { runCommand, useDirectory } from '@streambus-testing/broker';
import { type StartBrokerOptions, startBroker } from 'streambus';
import { beforeAll, expect, it, vi } from 'vitest';

const directory = useDirectory();
const backup = join(directory, 'backup');
const from = ['--from', `file:${backup}`];

async function start(options: StartBrokerOptions = {}) {
  const broker = await startBroker({ ...options, config: { offsetsTopicNumPartitions: 1, ...options.config } });
  const cluster = connect(broker.bootstrap);
  return {
    cluster,
    bootstrap: broker.bootstrap,
    run: (...words: readonly string[]) => runCommand([...words, '--bootstrap', broker.bootstrap]),
    register: (schema: string) =>
      fetch(`${broker.registryUrl}/subjects/orders-value/versions`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ schema }),
      }).then((response) => response.json()),
    async [Symbol.asyncDispose]() {
      await cluster.close();
      await broker.close();
    },
  };
}

beforeAll(async () => {
  mkdirSync(backup);
  await using source = await start({ config: { backupLocation: `file:${backup}` } });
  const { cluster } = source;
  expect(await source.register('"int"')).toMatchObject({ id: 1 });
  await cluster.admin.createTopic('orders', { config: { 'streambus.delay.enable': 'true' } });
  await cluster.send('orders', { value: Buffer.of(0, 0, 0, 0, 1, 84) });
  await cluster.send('orders', { value: 'later', delayMs: 3_600_000 });
  await vi.waitUntil(async () => (await source.run('delayed', 'list', 'orders')).stdout.includes('later'), 60_000);
  const schedule = ['schedules', 'create', 'nightly', '--topic', 'orders', '--cron', '0 3 1 1 *'];
  expect(await source.run(...schedule)).toMatchObject({ code: 0, stderr: '' });
  await cluster.admin.setGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 1 }]);
  await cluster.admin.configure({ group: 'billing' }, { 'consumer.session.timeout.ms': '50000' });
});

it.skipIf(process.platform === 'win32')('keeps the files and directories of a backup private', () => {
  const paths = readdirSync(backup, { recursive: true }).map((name) => join(backup, String(name)));
  expect(new Set(paths.map((path) => (statSync(path).mode & 0o777).toString(8)))).toEqual(new Set(['600', '700']));
});

it('names each kind that the copy of a topic lacks, and refuses schema ids with another meaning', async () => {
  await using target = await start();
  const settings = join(directory, 'client.properties');
  writeFileSync(settings, `bootstrap.servers=${target.bootstrap}\n`);
  const copy = (name: string, ...more: readonly string[]) =>
    runCommand(['restore', ...from, '--command-config', settings, '--topic', 'orders', '--as', name, ...more]);
  const first = await copy('first', '--json');
  expect(first).toMatchObject({ code: 0, stderr: '' });
  const { kinds } = JSON.parse(first.stdout) as {
    kinds: { kind: string; items: string[] }[];
  };
  expect(kinds.map(({ kind }) => kind)).toEqual(inventory.map(({ name }) => name));
  expect(Object.fromEntries(kinds.flatMap(({ kind, items }) => (items.length > 0 ? [[kind, items]] : [])))).toEqual({
    'group-settings': ['consumer.session.timeout.ms=50000 of billing'],
    schedule: ['nightly'],
    delayed: ['1 of orders-0'],
    schemas: ['id 1 in orders'],
  });

  expect(await target.register('"string"')).toMatchObject({ id: 1 });
  expect(await copy('second')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('the schema ids 1 in orders mean other schemas in the target cluster'),
  });
  expect((await target.cluster.admin.topics()).map(({ name }) => name)).not.toContain('second');
});

it('restores every kind into a data directory, whose backup in the same location needs no --cluster', async () => {
  const dir = join(directory, 'restored');
  const { kinds, clusterId } = JSON.parse((await runCommand(['restore', ...from, '--data-dir', dir, '--json'])).stdout);
  expect(kinds).toMatchObject(inventory.map((kind) => ({ state: kind.backup === 'copied' ? 'restored' : 'local' })));
  {
    await using restored = await start({ storage: { dir }, config: { backupLocation: `file:${backup}` } });
    const copy = await restored.run('restore', ...from, '--cluster', clusterId, '--topic', 'orders', '--as', 'again');
    expect(copy.stdout.split('\n')).toEqual([
      expect.stringMatching(/^copied 1 records of orders to again, complete until \S+$/),
      expect.stringMatching(/^ {2}- schedules are not copied: nightly; /),
      expect.stringMatching(/^ {2}- delayed records are not copied: 1 of orders-0; /),
      '',
    ]);
  }
  const verified = await runCommand(['backup', 'verify', ...from]);
  expect(verified).toMatchObject({ code: 0, stdout: expect.not.stringContaining(clusterId) });
});
