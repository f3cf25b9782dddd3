import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { inventory } from '@streambus/service/inventory';
import {
  freePort,
  hasSeaweedFs,
  makeTemporaryDirectory,
  type S3Server,
  startBrokerProcess,
  startSeaweedFs,
} from '@streambus-testing/harness';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type Items, kinds, tickMs } from './inventory/kinds.ts';
import { Page } from './inventory/manual.ts';
import { brokerIds, Site } from './inventory/site.ts';
import { Terminal } from './inventory/terminal.ts';

vi.setConfig({ testTimeout: 900_000 });

type State = Readonly<Record<string, Items>>;

const waiting = { timeout: 60_000, interval: 2000 };
const namesOf = (copy: 'mirror' | 'backup', isCopied: boolean): readonly string[] =>
  inventory.filter((kind) => (kind[copy] === 'copied') === isCopied).map(({ name }) => name);
const [mirrored, restored] = [namesOf('mirror', true), namesOf('backup', true)];

it('can write and read every kind of the inventory', () => {
  expect(Object.keys(kinds).sort()).toEqual(inventory.map(({ name }) => name).sort());
});

describe.skipIf(!hasSeaweedFs())('an operator who follows the manual (needs weed)', () => {
  const standbyGuide = new Page('guides/set-up-a-standby.md');
  const failover = new Page('guides/fail-over.md');
  // backup-manual.long.test.ts runs the drill at the end of this page.
  const restore = new Page('guides/restore.md');
  const resources = new AsyncDisposableStack();
  let directory: string;
  let store: S3Server;
  let otherCluster: string;
  let terminal: Terminal;
  let primary: Site;
  let standby: Site;
  let hasFailed = false;

  async function startSite(name: string): Promise<Site> {
    const site = resources.use(await Site.create(name, directory, store));
    await site.start();
    copyFileSync(site.authorityFile, join(terminal.directory, `${name}-ca.pem`));
    return site;
  }

  async function fill(site: Site, round: number): Promise<void> {
    for (const kind of Object.values(kinds)) await kind.fill(site, round, { otherCluster });
  }

  beforeAll(async () => {
    directory = resources.use(await makeTemporaryDirectory()).path;
    store = resources.use(await startSeaweedFs('backups', freePort));
    otherCluster = resources.use(await startBrokerProcess({ dataDir: join(directory, 'other') })).bootstrap;
    terminal = new Terminal(directory, store.environment);
    primary = await startSite('primary');
    standby = await startSite('standby');
    terminal.names = { ...primary.addressesIn('10.0.0.'), ...standby.addressesIn('10.1.0.') };
    terminal.sites = { 'primary.properties': primary, 'standby.properties': standby };
  }, 900_000);

  beforeEach(({ onTestFailed, skip }) => {
    skip(hasFailed, 'it builds on a step that has failed');
    terminal.transcript = '';
    onTestFailed(() => {
      hasFailed = true;
      console.log(terminal.transcript);
    });
  });

  afterAll(() => resources.disposeAsync());

  it('sets up a standby, which has every kind and follows its changes', async () => {
    await fill(primary, 1);
    await terminal.run(standbyGuide.block('1. Create'));
    await terminal.run(standbyGuide.block('credentials'));
    terminal.distribute('mirrors', standby);
    await terminal.run(standbyGuide.block('3. Create'));
    await terminal.insist(standbyGuide.block('Check it'));
    await fill(primary, 2);
    await terminal.insist(standbyGuide.block('Check it'));
    for (const _broker of brokerIds)
      expect(await terminal.run(standbyGuide.block('Check it'))).toMatch(
        /^mirror spare is complete until \S+\nspare: active, from \S+\nTOPIC /,
      );
    await expectState(standby, await read(primary, mirrored));
    const local = namesOf('mirror', false);
    const [own, theirs] = [await read(standby, local), await read(primary, local)];
    expect(local.filter((kind) => isDeepStrictEqual(own[kind], theirs[kind]))).toEqual([]);
    expect(standbyGuide.unusedCommands).toEqual([]);
  });

  it('fails over after the loss of the primary', async () => {
    const copied = await read(primary, mirrored);
    // The pause stands for the last moments of the primary, which are never copied.
    await standby.run('mirror pause spare');
    await fill(primary, 3);
    await primary.kill();
    expect(await terminal.run(failover.block('is lost'))).toContain('with a loss');
    await expectState(standby, copied);
    await fill(standby, 4);
    await expectEachRunOnce(standby);
  });

  it('fails back, and is told what only the primary had', async () => {
    await primary.start();
    await terminal.run(failover.block('credentials'));
    terminal.distribute('mirrors', primary);
    const { code, output } = await terminal.try(failover.block('never copied'));
    expect(code, output).toBe(1);
    expect(output).toMatch(/orders-0: offsets \d+/);
    expect(readFileSync(join(terminal.directory, 'uncopied/orders.ndjson'), 'utf8')).toMatch(/"value":"[a-z]+3"/);
    expect(refusedIn(output)).toEqual(['_schemas', 'clicks', 'mails', 'prices']);
    for (const topic of ['clicks', 'mails', 'prices'])
      await terminal.run(failover.block('never copied', 1), { 'delete clicks': `delete ${topic}` });
    await terminal.run(failover.block('never copied', 2));
    const advice = await terminal.run(failover.block('follow'));
    await terminal.insist(failover.block('follow', 1));
    const stopped = await terminal.insist(failover.block('Move the applications'));
    expect(stopped).toContain('all records were copied');
    await expectState(primary, await read(standby, mirrored), `${advice}${stopped}`);
    await expectEachRunOnce(primary);
  });

  it('restores the standby, and fails over to it without a loss', async () => {
    await fill(primary, 5);
    await terminal.run(failover.block('Restore the standby'));
    await terminal.insist(standbyGuide.block('Check it'));
    expect(await terminal.insist(failover.block('still runs'))).toContain('all records were copied');
    await expectState(standby, await read(primary, mirrored));
    await expectEachRunOnce(standby);
    expect(failover.unusedCommands).toEqual([]);
    await standby.kill();
  });

  // ecosystem/test/move-from-kafka.long.test.ts runs the page with Apache Kafka, and its rollbacks.
  it('migrates to a new cluster', async () => {
    const guide = new Page('guides/move-from-kafka.md');
    await using target = await startSite('target');
    terminal.names = { 'kafka-1:9092': primary.address(1) };
    terminal.sites = { 'old.properties': primary, 'admin.properties': target };
    await terminal.run(guide.block('Copy everything'));
    await terminal.insist(guide.block('Copy everything', 1));
    expect(await terminal.run(guide.block('Move one application'))).toContain('all records were copied');
    expect(await terminal.insist(guide.block('Finish'))).toContain('all records were copied');
    await expectState(target, await read(primary, mirrored));
    await expectEachRunOnce(target);
  });

  it('restores a topic into the running cluster, and verifies the backup', async () => {
    terminal.names = { 's3://backups/main': `'${primary.backupLocation}'`, '127.0.0.1:9092': primary.address(1) };
    terminal.sites = { 'admin.properties': primary };
    // The guide's times are in the past of all uploads, and an idle broker uploads only once a minute.
    const until = await untilComplete(() => terminal.run(restore.block('Verify')));
    await terminal.run(restore.block('running cluster'), { '2h': until });
    const valuesOf = async (topic: string): Promise<readonly string[]> => {
      const found: string[] = [];
      for await (const { partition, key, value } of primary.client.read(topic, { until: 'end' }))
        found.push(`${partition} ${key} ${value}`);
      return found.sort();
    };
    const values = await valuesOf('orders');
    expect(values).toContainEqual(expect.stringMatching(/ paid1$/));
    expect(await valuesOf('orders-restored')).toEqual(values);
    terminal.sites = {};
    const names = { '2026-03-31T08:00Z': until, '/var/lib/streambus': join(directory, 'earlier') };
    expect(await terminal.run(restore.block('Point-in-time'), names)).toContain('complete until');
  });

  it('restores the cluster from its backup after the loss of all disks', async () => {
    const saved = await read(primary, restored);
    await untilComplete(() => primary.run('backup status'));
    await primary.kill();
    primary.emptyDisks();
    const names = { '/var/lib/streambus': primary.dataDirectory(1) };
    expect(await terminal.run(restore.block('production cluster'), names)).toContain('complete until');
    await primary.start([1]);
    for (const id of [2, 3]) primary.configure(id, { peers: undefined, join: primary.address(1, 9093) });
    await primary.start([2, 3]);
    terminal.sites = { 'admin.properties': primary };
    await terminal.run(restore.block('production cluster', 1));
    await expectState(primary, saved);
  });
});

async function read(site: Site, names: readonly string[]): Promise<State> {
  const state: Record<string, Items> = {};
  for (const name of names) state[name] = (await kinds[name]?.read(site)) ?? {};
  return state;
}

/** Compares every item of a cluster with those of its original. @param output - an item that it names may differ */
async function expectState(site: Site, expected: State, output = ''): Promise<void> {
  const words = new Set(output.split(/[^\w-]+/));
  for (const [kind, items] of Object.entries(expected)) {
    expect(items, `the original has no ${kind}`).not.toEqual({});
    // Only an item that the original lacks is excused: the commands have claimed that the copy is complete.
    const isCompared = ([name]: [string, unknown]): boolean => name in items || !words.has(name);
    const found = async (): Promise<Items> =>
      Object.fromEntries(Object.entries((await kinds[kind]?.read(site)) ?? {}).filter(isCompared));
    await expect.poll(found, { ...waiting, message: `${kind} of ${site.name}` }).toEqual(items);
  }
}

/** Repeats a command until it reports that the backup has everything from before this call. @returns that time */
async function untilComplete(command: () => Promise<string>): Promise<string> {
  const nowMs = Date.now();
  let completeMs = 0;
  const readTime = async (): Promise<number> => {
    completeMs = Date.parse(/complete until (\S+Z)/.exec(await command())?.[1] ?? '');
    return completeMs;
  };
  await expect.poll(readTime, { timeout: 180_000, interval: 5000 }).toBeGreaterThan(nowMs);
  return new Date(completeMs).toISOString();
}

/** The topics that a failback cannot truncate. */
function refusedIn(output: string): readonly string[] {
  return Array.from(output.matchAll(/(\S+) has [a-z ]+, so it cannot be truncated/g), ([, topic = '']) => topic).sort();
}

/** Waits for the next run of the schedule `tick`, and checks that none is missing or repeated. */
async function expectEachRunOnce(site: Site): Promise<void> {
  const sinceMs = Date.now();
  const times: number[] = [];
  for await (const record of site.client.read('reports')) {
    times.push(Number(record.header('streambus.deliver-at')));
    if ((times.at(-1) ?? 0) > sinceMs) break;
  }
  const [firstMs = 0] = times;
  expect(times).toEqual(times.map((_, index) => firstMs + index * tickMs));
}
