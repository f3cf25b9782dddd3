import { writeFile } from 'node:fs/promises';
import { apis } from '@streambus/kafka';
import { expect } from 'vitest';
import { awkwardTopic, oddName, pick } from './awkward-state.ts';
import { type Installation, requestJson, type Trip, type Trips } from './installation.ts';
import {
  append,
  commit,
  createTopic,
  partitionCount,
  readAcls,
  readOffsets,
  readQuotas,
  readSettings,
  readTopic,
  resourceTypes,
} from './protocol.ts';

type Fields = Readonly<Record<string, string>>;

/** Writes the options as `--name=value`, because a value may begin with a dash. */
function toOptions(options: Readonly<Record<string, unknown>>): readonly string[] {
  const given = Object.entries(options).filter(([, value]) => value !== null && value !== undefined);
  return given.map(([name, value]) => `--${name.replace(/_|(?=[A-Z])/g, '-').toLowerCase()}=${value}`);
}

function toConfigOptions(configs: Fields): readonly string[] {
  return Object.entries(configs).map(([key, value]) => `--config=${key}=${value}`);
}

/** Changes take effect a moment after their response. */
async function expectCopied<State>({ source, target }: Trip, read: (at: Installation) => Promise<State>) {
  const original = await read(source);
  expect(Object.keys(original as object)).not.toEqual([]);
  await expect.poll(() => read(target), { timeout: 10_000 }).toEqual(original);
}

async function fillAcls({ source, name, random }: Trip): Promise<void> {
  const { topic, group, transactionalId } = resourceTypes;
  const creations = [topic, group, transactionalId].map((resourceType) => ({
    resourceType,
    resourceName: resourceType === topic ? pick(random, ['-dash', '--json', 'a.b_c', '007']) : oddName(random),
    resourcePatternType: pick(random, [3, 4]),
    principal: `User:${oddName(random)}${name}${oddName(random)}`,
    host: pick(random, ['*', '192.0.2.1', '2001:db8:0:0:0:0:0:1']),
    operation: pick(random, [2, 8]),
    permissionType: pick(random, [2, 3]),
  }));
  const { results } = await source.client.call(apis.createAcls, 3, { creations });
  expect(results).toMatchObject(creations.map(() => ({ errorCode: 0 })));
}

async function fillQuotas({ source, name, random }: Trip): Promise<void> {
  const named = (entityType: string) => ({ entityType, entityName: `${oddName(random)}${name}${oddName(random)}` });
  const entities = [
    [named('user'), named('client-id')],
    [named('user'), { entityType: 'client-id', entityName: null }],
    [named('client-id')],
  ];
  const entries = entities.map((entity) => ({
    entity,
    ops: [
      { key: 'producer_byte_rate', value: 1 + random.uint32() * 1000, remove: false },
      { key: 'request_percentage', value: (1 + random.below(999)) / 7, remove: false },
    ],
  }));
  const response = await source.client.call(apis.alterClientQuotas, 1, { entries, validateOnly: false });
  expect(response.entries).toMatchObject(entries.map(() => ({ errorCode: 0 })));
}

function fillSettings({ source, name, random }: Trip): Promise<void> {
  return createTopic(source, name, {
    'cleanup.policy': pick(random, ['compact,delete', 'delete, compact']),
    'retention.ms': pick(random, ['-1', '9223372036854775807', '9007199254740993']),
    'min.cleanable.dirty.ratio': pick(random, ['0.10', '1e-3']),
    'leader.replication.throttled.replicas': pick(random, ['', '*', '0:1,1:1']),
  });
}

/** Sets a limit that no other trip reaches. A double cannot hold its value. @returns its name */
async function fillClusterSetting({ source, random }: Trip): Promise<string> {
  const config = { name: 'log.retention.bytes', configOperation: 0, value: `${2n ** 62n + BigInt(random.uint32())}` };
  const resources = [{ resourceType: resourceTypes.broker, resourceName: '', configs: [config] }];
  const { responses } = await source.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
  expect(responses).toMatchObject([{ errorCode: 0 }]);
  await expect.poll(() => readClusterSetting(source, config.name), { timeout: 60_000 }).toEqual([config.value]);
  return config.name;
}

async function readClusterSetting(at: Installation, key: string): Promise<readonly unknown[]> {
  return [(await readSettings(at, resourceTypes.broker, ''))[key]];
}

/** Offsets, ACLs, quotas, settings, schedules and schemas. */
export const adminTrips: Trips = {
  async 'groups describe → groups reset --from-file'({ source, name, random, file }) {
    const group = `${name} ${oddName(random)}`;
    const content = awkwardTopic(random);
    await createTopic(source, name);
    await append(source, name, content);
    const unread = random.below(partitionCount);
    const saved = content.map(({ length }, partition) => (partition === unread ? null : random.below(length + 1)));
    await commit(source, group, name, saved);
    await writeFile(file, (await source.run(['groups', 'describe', group, '--json'])).stdout);
    const ends = content.map(({ length }) => length);
    await commit(source, group, name, ends);
    await source.run(['groups', 'reset', group, '--from-file', file, '--yes']);
    expect(await readOffsets(source, group, name)).toEqual(saved);
  },

  async 'groups describe → groups reset --from-file, which names the partitions that the file lacks'(trip) {
    const { source, name, random, file } = trip;
    await createTopic(source, name);
    await commit(source, name, name, [0]);
    await writeFile(file, (await source.run(['groups', 'describe', name, '--json'])).stdout);
    await append(source, name, awkwardTopic(random));
    await commit(source, name, name, [1, 2]);
    const { stderr } = await source.run(['groups', 'reset', name, '--from-file', file, '--yes']);
    expect(await readOffsets(source, name, name)).toEqual([0, 2, null]);
    expect(stderr).toContain(`${name}-1`);
  },

  async 'acls export → acls import'(trip) {
    await fillAcls(trip);
    const acls = await trip.source.list<Fields>('acls', 'export');
    const own = acls.filter(({ principal = '' }) => principal.includes(trip.name));
    await trip.target.run(['acls', 'import', '-'], JSON.stringify(own));
    await expectCopied(trip, (at) => readAcls(at, trip.name));
  },

  async 'acls list → acls add'(trip) {
    await fillAcls(trip);
    for (const acl of await trip.source.list<Fields>('acls', 'list')) {
      const { principal = '', permission = '', operation, resourceType = '', resourceName, pattern, host } = acl;
      if (!principal.includes(trip.name)) continue;
      const options = toOptions({ [permission]: operation, [resourceType]: resourceName, host });
      const prefixed = pattern === 'prefixed' ? ['--prefixed'] : [];
      await trip.target.run(['acls', 'add', ...options, ...prefixed, '--', principal]);
    }
    await expectCopied(trip, (at) => readAcls(at, trip.name));
  },

  async 'GET /access-rules → POST /access-rules'(trip) {
    await fillAcls(trip);
    const { rules }: { rules: Fields[] } = await (await trip.source.request('GET', '/access-rules')).json();
    for (const rule of rules.filter(({ principal }) => principal?.includes(trip.name)))
      await trip.target.request('POST', '/access-rules', rule);
    await expectCopied(trip, (at) => readAcls(at, trip.name));
  },

  async 'quotas list → quotas add'(trip) {
    type Quota = { user?: string; clientId?: string | null; values: Fields };
    await fillQuotas(trip);
    for (const { user, clientId, values } of await trip.source.list<Quota>('quotas', 'list')) {
      if (!`${user}${clientId}`.includes(trip.name)) continue;
      const entity = [...(clientId === null ? ['--client-defaults'] : []), ...(user === undefined ? [] : ['--', user])];
      await trip.target.run(['quotas', 'add', ...toOptions({ clientId, ...values }), ...entity]);
    }
    await expectCopied(trip, (at) => readQuotas(at, trip.name));
  },

  async 'GET /quotas → PATCH /quotas'(trip) {
    await fillQuotas(trip);
    const { quotas }: { quotas: object[] } = await (await trip.source.request('GET', '/quotas')).json();
    for (const quota of quotas.filter((each) => JSON.stringify(each).includes(trip.name)))
      await trip.target.request('PATCH', '/quotas', quota);
    await expectCopied(trip, (at) => readQuotas(at, trip.name));
  },

  async 'topics describe → topics create'(trip) {
    const { source, target, name } = trip;
    await fillSettings(trip);
    for (const { configs } of await source.list<{ configs: Fields }>('topics', 'describe', name))
      await target.run(['topics', 'create', name, ...toConfigOptions(configs)]);
    await expectCopied(trip, (at) => readSettings(at, resourceTypes.topic, name));
  },

  async 'GET /topics/:topic/settings → PATCH /topics/:topic/settings'(trip) {
    const path = `/topics/${trip.name}/settings`;
    await Promise.all([fillSettings(trip), createTopic(trip.target, trip.name, {})]);
    const { settings }: { settings: Fields[] } = await (await trip.source.request('GET', path)).json();
    const own = settings.filter(({ source }) => source === 'topic').map(({ name, value }) => [name, value]);
    await trip.target.request('PATCH', path, Object.fromEntries(own));
    await expectCopied(trip, (at) => readSettings(at, resourceTypes.topic, trip.name));
  },

  async 'cluster settings → cluster settings --set'(trip) {
    const key = await fillClusterSetting(trip);
    for (const setting of await trip.source.list<Fields>('cluster', 'settings'))
      await trip.target.run(['cluster', 'settings', `--set=${setting['key']}=${setting['value']}`]);
    await expectCopied(trip, (at) => readClusterSetting(at, key));
  },

  async 'GET /cluster/settings → PATCH /cluster/settings'(trip) {
    const key = await fillClusterSetting(trip);
    const { settings }: { settings: Fields[] } = await (await trip.source.request('GET', '/cluster/settings')).json();
    const own = settings.filter(({ source }) => source === 'cluster').map(({ name, value }) => [name, value]);
    await trip.target.request('PATCH', '/cluster/settings', Object.fromEntries(own));
    await expectCopied(trip, (at) => readClusterSetting(at, key));
  },

  // Kafka has no request for schedules, so the records that they send are compared.
  async 'schedules list → schedules create'(trip) {
    const { source, target, name: topic, random } = trip;
    await Promise.all([createTopic(source, topic), createTopic(target, topic)]);
    const name = `${topic} ${oddName(random)}`;
    const record = { key: oddName(random), value: pick(random, ['', oddName(random)]), partition: random.below(3) };
    const times = { cron: `${random.below(60)} 3 29 2 *`, timeZone: pick(random, ['UTC', 'Asia/Kathmandu']) };
    await source.run(['schedules', 'create', name, ...toOptions({ topic, ...record, ...times })]);
    const list = async (at: Installation) =>
      (await at.list<Fields>('schedules', 'list')).filter((each) => each['topic'] === topic);
    const listed = await list(source);
    for (const { name: listedName = '', cron, timeZone, key, value, partition } of listed) {
      const options = toOptions({ topic, cron, timeZone, key, value, partition });
      await target.run(['schedules', 'create', listedName, ...options]);
    }
    expect(await list(target)).toEqual(listed);
    const sent = async (at: Installation) =>
      (await readTopic(at, topic)).flatMap((records, index) => records.map(({ key, value }) => [index, key, value]));
    await Promise.all([source, target].map((at) => at.run(['schedules', 'run', name])));
    await expect.poll(() => sent(source), { timeout: 60_000 }).toHaveLength(1);
    await expectCopied(trip, sent);
  },

  async 'schemas show → schemas register'(trip) {
    const { source, target, name, random, file } = trip;
    const subject = `${name} ${oddName(random)}`;
    const versions = ({ registryUrl }: Installation) =>
      `${registryUrl}/subjects/${encodeURIComponent(subject)}/versions`;
    const fields = [
      `{"name":"text","type":"string","default":${JSON.stringify(oddName(random))}}`,
      '{"name":"large","type":"long","default":9007199254740993}',
    ];
    await requestJson('POST', versions(source), { schema: `{"type":"record","name":"R","fields":[${fields}]}` });
    await writeFile(`${file}.avsc`, (await source.run(['schemas', 'show', subject])).stdout);
    await target.run(['schemas', 'register', subject, `${file}.avsc`]);
    await expectCopied(trip, async (at) => [(await (await requestJson('GET', `${versions(at)}/1`)).json()).schema]);
  },
};
