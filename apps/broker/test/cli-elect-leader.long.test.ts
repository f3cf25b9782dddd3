import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Ended, runCli } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

let cluster: RunningCluster;
beforeAll(async () => {
  // On a busy machine a broker can be demoted, and then gets no partitions of a new topic with one replica.
  const config = { adminListen: { host: '127.0.0.1', port: 0 }, brokerDemotionMode: 'off' } as const;
  cluster = await startCluster({ brokers: 3, config, onLine: (id, line) => void noteAdmin(id, line) });
});
afterAll(() => cluster?.close());

const admins = new Map<number, string>();

function noteAdmin(id: number, line: string): void {
  const address = /^streambus ready .* admin=(\S+)/.exec(line)?.[1];
  if (address !== undefined) admins.set(id, address);
}

function adminOf(id: number): string {
  return admins.get(id) ?? 'unknown';
}

function run(args: readonly string[], input = ''): Promise<Ended> {
  return runCli([...args, '--bootstrap', cluster.bootstrap], { input });
}

async function done(args: readonly string[], input = ''): Promise<string> {
  const { code, stdout, stderr } = await run(args, input);
  expect(code, stderr).toBe(0);
  return stdout;
}

interface Partition {
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
}

async function partitionOf(topic: string): Promise<Partition> {
  const [{ partitions }] = JSON.parse(await done(['topics', 'describe', topic, '--json']));
  return partitions[0];
}

const electLeader = ['cluster', 'elect-leader'];

it('shows what each replica of a partition without a leader has, and elects the one that is named or has most', async () => {
  await done(['topics', 'create', 'orders', '--partitions', '1', '--replicas', '2']);
  await done(['produce', 'orders'], 'one\ntwo\n');
  const { replicas } = await partitionOf('orders');
  const [complete = 0, behind = 0] = replicas;
  await cluster.kill(behind);
  await done(['produce', 'orders'], 'three\n');
  await vi.waitUntil(async () => (await partitionOf('orders')).inSyncReplicas.length === 1, waitOptions);
  await cluster.kill(complete);
  await cluster.restart(behind);

  const status = await vi.waitUntil(async () => {
    const text = await done(['cluster', 'status']);
    return text.includes(' 1 offline') && text;
  }, waitOptions);
  expect(status).toContain('streambus cluster elect-leader --unclean --dry-run');

  const health = (path: string): Promise<Response> => fetch(`http://${adminOf(behind)}/health/${path}`);
  const ready = await health('ready');
  const warning = expect.stringContaining('1 partition without a leader, neither readable nor writable (orders-0)');
  expect([ready.status, await ready.json()]).toEqual([
    200,
    expect.objectContaining({ warnings: expect.arrayContaining([warning]) }),
  ]);
  expect((await health('cluster')).status).toBe(503);

  const plan = await done([...electLeader, '--unclean', '--dry-run']);
  const rows = plan.split('\n').map((line) => line.split(/ {2,}/));
  expect(rows).toContainEqual(['orders-0', `${complete}`, 'fenced', 'all acknowledged', '?', '?']);
  expect(rows).toContainEqual([
    ...['orders-0', `${behind}`, 'active', 'may lack some', '0', '2'],
    'would lead; loses the acknowledged records that only unreachable replicas have',
  ]);
  expect(plan).toContain(`broker ${complete} has every acknowledged record of 1 partition: start it`);

  const unasked = await run([...electLeader, '--unclean']);
  expect([unasked.code, unasked.stderr]).toEqual([2, expect.stringContaining('add --yes to confirm')]);
  const dead = await run([...electLeader, '--unclean', 'orders-0', '--replica', `${complete}`, '--yes']);
  expect([dead.code, dead.stderr]).toEqual([1, expect.stringContaining('no replica can lead')]);
  expect((await partitionOf('orders')).leader).toBe(-1);

  expect(await done([...electLeader, '--unclean', 'orders-0', '--yes'])).toBe('orders-0 has a leader\n');
  expect((await partitionOf('orders')).leader).toBe(behind);
  expect(await done(['consume', 'orders', '--from-beginning', '--exit-on-end'])).toBe('one\ntwo\n');
  expect(await done([...electLeader, '--unclean', '--yes'])).toBe('every partition has a leader\n');
  await cluster.restart(complete);
  await vi.waitUntil(async () => (await partitionOf('orders')).inSyncReplicas.length === 2, waitOptions);
});

it('gives partitions back to their preferred leaders', async () => {
  await done(['topics', 'create', 'clicks', '--partitions', '1', '--replicas', '3']);
  expect(await done([...electLeader, 'clicks'])).toBe('0 partitions back at the preferred leader\n');
  const unknown = await run([...electLeader, 'nowhere-1']);
  expect([unknown.code, unknown.stderr]).toEqual([
    1,
    'streambus: there is no topic or partition nowhere-1; allowed: TOPIC or TOPIC-PARTITION\n',
  ]);
  const mixed = await run([...electLeader, '--yes']);
  expect([mixed.code, mixed.stderr]).toEqual([2, expect.stringContaining('--yes needs --unclean')]);
});

it('names a setting that was changed while brokers ran, where it comes from, and how to remove it', async () => {
  const settings = ['cluster', 'settings'];
  expect(await done(settings)).toBe('there are no dynamic settings\n');
  const table = await done([...settings, '--set', 'log.retention.ms=60000']);
  expect(table).toMatch(/^log\.retention\.ms +60000 +all$/m);
  expect(await done([...settings, '--set', 'log.retention.ms=70000', '--broker', '2'])).toMatch(/70000 +2$/m);
  const ownRetention = ['config', '--node-id', '2', '--log-retention-ms', '80000', '--json'];
  const { stdout } = await runCli([...ownRetention, '--bootstrap', cluster.bootstrapOf(2)]);
  expect(JSON.parse(stdout)['log.retention.ms']).toEqual({
    value: '70000',
    source: 'changed',
    from: 'changed for broker 2 while they ran, and not 80000 (flag --log-retention-ms)',
  });
  const refused = await run([...settings, '--set', 'log.retention.ms=soon']);
  expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining('log.retention.ms')]);
  await done([...settings, '--unset', 'log.retention.ms', '--broker', '2']);
  expect(await done([...settings, '--unset', 'log.retention.ms'])).toBe('there are no dynamic settings\n');
});

it('changes how much brokers log: one of them, or all, by the last part of a name', async () => {
  const loggers = ['cluster', 'loggers'];
  const one = await done([...loggers, '--set', 'KafkaApis=debug', '--broker', '2']);
  expect(one).toMatch(/^kafka\.server\.KafkaApis +DEBUG +2$/m);
  const all = await done([...loggers, '--set', 'root=ERROR']);
  expect(all.match(/^root +ERROR +[123]$/gm)).toHaveLength(3);
  expect(all).toMatch(/^kafka\.server\.KafkaApis +DEBUG +2$/m);
  const refused = await run([...loggers, '--set', 'NoSuchLogger=INFO']);
  expect([refused.code, refused.stderr]).toEqual([2, expect.stringContaining('unknown logger NoSuchLogger')]);
  await done([...loggers, '--set', 'root=INFO', '--unset', 'KafkaApis']);
});

it('subscribes to metrics of clients, and ends that', async () => {
  const metrics = ['cluster', 'client-metrics'];
  const table = await done([...metrics, 'billing', '--metrics', '*', '--interval', '5000', '--match', 'client_id=b.*']);
  expect(table).toMatch(/^billing +\* +5000 +client_id=b\.\*$/m);
  const nameless = await run([...metrics, '--metrics', '*']);
  expect([nameless.code, nameless.stderr]).toEqual([2, 'streambus: the name of the subscription is missing\n']);
  expect(await done([...metrics, 'billing', '--delete'])).toBe('there are no client metrics subscriptions\n');
});

it('sends nothing to another partition than the one that is named', async () => {
  await done(['topics', 'create', 'one', '--partitions', '1']);
  const message = 'streambus: --partition is 5, and one has 1; allowed: 0 to 0\n';
  expect(await run(['produce', 'one', '--partition', '5'], 'lost\n')).toEqual({ code: 1, stdout: '', stderr: message });
  expect(await run(['consume', 'one', '--partition', '5'])).toEqual({ code: 1, stdout: '', stderr: message });
});

it('says which brokers to start while there are too few for a controller', async () => {
  await done(['topics', 'create', 'held', '--partitions', '3', '--replicas', '1']);
  // Between two kills, the remaining majority could fence the first broker.
  cluster.pause(2);
  await cluster.kill(3);
  await cluster.kill(2);
  const reason = /no controller is elected.*; the cluster waits for 2 of 3 voters: .*broker 3 at \S+ is not running/;
  const status = await run(['cluster', 'status']);
  expect([status.code, status.stderr]).toEqual([1, expect.stringMatching(reason)]);
  expect(status.stderr).toContain('streambus cluster recover');
  expect(status.stdout).toMatch(/controller=none\n.*^1 +active .*^2 +unreachable .*^3 +unreachable /ms);
  expect(JSON.parse((await run(['cluster', 'status', '--json'])).stdout)).toMatchObject({
    controller: -1,
    waitsFor: expect.stringContaining('broker 2 at '),
  });

  expect(await done(['topics', 'list'])).toMatch(/^held +3 +1$/m);
  const described = await run(['topics', 'describe', 'held']);
  expect([described.code, described.stderr]).toEqual([0, expect.stringContaining('no response from broker 2, 3')]);
  const rows = described.stdout.split('\n').map((line) => line.split(/ {2,}/));
  const offsets = rows.flatMap(([, leader, , , start]) => (leader === undefined ? [] : [[leader, start]]));
  expect(offsets).toEqual(
    expect.arrayContaining([
      ['1', '0'],
      ['2', '?'],
      ['3', '?'],
    ]),
  );

  for (const args of [
    ['topics', 'create', 'new'],
    ['topics', 'alter', 'held', '--partitions', '4'],
    ['cluster', 'settings'],
    [...electLeader, '--unclean', '--dry-run'],
  ]) {
    const { code, stderr } = await run(args);
    expect([code, stderr]).toEqual([1, expect.stringMatching(reason)]);
  }
  const consumed = await run(['consume', 'held', '--from-beginning', '--exit-on-end']);
  expect(consumed.stderr).toMatch(/the leader of a partition does not respond .*; the cluster waits for 2 of 3 voters/);
  await Promise.all([cluster.restart(2), cluster.restart(3)]);
});
