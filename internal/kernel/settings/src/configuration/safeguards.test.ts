import { expect, it } from 'vitest';
import { summarizeFile } from '../broker/file-summary.ts';
import { fileLayer } from '../files/file-layer.ts';
import { assignmentsLayer, environmentLayer } from './layers.ts';
import { findLostProtections, protectionsOf } from './protections.ts';
import { resolveConfig, settingsOf } from './resolve.ts';
import { safeguardedKeys } from './safeguards.ts';

const resolve = (lines: string, ...assignments: string[]) =>
  resolveConfig([fileLayer('server.properties', lines), assignmentsLayer(assignments)]);

const peers = 'peers=1@127.0.0.1:1,2@127.0.0.1:2,3@127.0.0.1:3';

it.each([
  ['log.retention.hour=-1', 'log.retention.ms=-1'],
  ['log.retention.hour=720', 'log.retention.ms=2592000000'],
  ['log.retention.hrs=720', 'log.retention.ms=2592000000'],
  ['log.retention.mins=43200', 'log.retention.ms=2592000000'],
  ['log.retention.days=30', 'log.retention.ms=2592000000'],
  ['log.retention.hour=forever', 'log.retention.ms=-1'],
  ['KAFKA_LOG_RETENTION_HOURS=-1', 'log.retention.ms=-1'],
  ['KAFKA_LOG_RETENTION_DAYS=30', 'log.retention.ms=2592000000'],
  ['export KAFKA_LOG_RETENTION_HOURS=-1\nexport OTHER=1', 'log.retention.ms=-1'],
  ['retention.days=30', 'log.retention.ms=2592000000'],
  ['retention.ms=-1', 'log.retention.ms=-1'],
  ['log.retenton.ms=-1\nlog.retention.hours=1', 'log.retention.ms=-1'],
  ['log.retention.hours=1\nlog.retention.hour=2', 'log.retention.ms=7200000'],
  ['log.retention.hour=1\nlog.retention.hours=1\nlog.retention.hour=2', 'log.retention.ms=7200000'],
  ['log.retention.hour=-1\nlog.retenton.ms=1', 'log.retention.ms=-1'],
  ['log.retention.bytes=1\nlog.retention.byte=2', 'log.retention.bytes=2'],
  ['log.cleanup.polcy=compact', 'log.cleanup.policy='],
  ['log.cleanup.policy=compact,delete\ncleanup.policy=compact', 'log.cleanup.policy=compact'],
  ['log.cleaner.delete.retenton.ms=99999999', 'log.cleaner.delete.retention.ms=99999999'],
  ['log.cleaner.min.compaction.lag.m=9\nlog.cleaner.max.compaction.lag.ms=5', 'log.cleaner.min.compaction.lag.ms=5'],
  ['offset.retention.minutes=99999', 'offsets.retention.minutes=99999'],
  ['backup.retention.days=30', 'backup.retention.ms=2592000000'],
  ['backup.locaton=file:/backups', 'backup.location=file:/backups'],
  ['remote.log.storage.system.enabled=TRUE\nbackup.locaton=file:/backups', 'remote.log.storage.system.enable=true'],
  ['delete.topic.enabled=false', 'delete.topic.enable=false'],
  [`min.insync.replica=2\ndefault.replication.facto=3\n${peers}`, 'min.insync.replicas=2'],
])('keeps data despite %j, with %s', (lines, setting) => {
  const { config, nearMisses } = resolve(lines);
  expect(settingsOf(config)).toContain(setting);
  expect(nearMisses[0]?.safeguard).toBe(setting);
});

it.each([
  ['log.retention.hour=1', ''],
  ['log.retention.byte=1', ''],
  ['log.retention.hour=-1', 'log.retention.hours=1'],
  ['log.retention.hour=-1', 'log.retention.minutes=1'],
  ['log.cleanup.polcy=compact,delete', ''],
  ['min.insync.replica=2\ndefault.replication.facto=3', ''],
  ['remote.log.storage.system.enabled=true', ''],
  ['backup.locaton=nowhere', ''],
  ['num.partition=3', ''],
])('reports %j before %j, and changes nothing', (line, rest) => {
  const { config, nearMisses } = resolve(`${line}\n${rest}`);
  expect(config).toEqual(resolve(rest).config);
  expect(nearMisses[0]?.safeguard).toBeNull();
});

it.each(['environment=test', 'audit.retention.ms=-1', ';log.retention.hours=-1', 'log.retention.hour='])(
  'does not take %s for a setting',
  (line) => expect(resolve(line)).toMatchObject({ config: resolve('').config, nearMisses: [] }),
);

it('lets the command line override a misspelled key', () => {
  expect(resolve('log.retention.hour=-1', 'log.retention.ms=5').config.logRetentionMs).toBe(5);
});

it.each(safeguardedKeys)('can pass the result of a misspelled, invalid %s to another process', (key) => {
  const { config, nearMisses } = resolve(`x${key}=?`);
  expect(nearMisses).toMatchObject([{ likelyKey: key }]);
  expect(resolve('', ...settingsOf(config)).config).toEqual(config);
});

it.each(['', '# a comment', 'authorizer.class.name=', '{}', '\0\0'])('takes %j for an empty file', (content) => {
  expect(resolve(content).emptyFile).toBe('server.properties');
});

it('finds the security features that are off, unless a setting says so', () => {
  const earlier = protectionsOf(resolve('listeners=SASL_SSL://127.0.0.1:1\nssl.keystore.location=a.pem').config);
  expect(findLostProtections(earlier, resolve('')).map(({ name }) => name)).toEqual([
    'ACLs',
    'client authentication',
    'client TLS',
  ]);
  for (const name of ['none', 'StandardAuthorizer'])
    expect(findLostProtections(['ACLs'], resolve('', `authorizer.class.name=${name}`))).toEqual([]);
});

/** Resolves the lines `after` as a start does that follows one with the lines `before`. */
function restart(before: string, after: string, environment: Readonly<Record<string, string>> = {}) {
  const last = resolve(before);
  const layers = [fileLayer('server.properties', after), environmentLayer(environment)];
  const effective = resolveConfig(layers, undefined, summarizeFile(last).settings);
  return { ...effective, lost: findLostProtections(protectionsOf(last.config), effective).map(({ name }) => name) };
}

const acls = 'authorizer.class.name=StandardAuthorizer';
const stores = 'ssl.keystore.location=a.pem\nssl.truststore.location=b.pem';
const tls = `listeners=SSL://127.0.0.1:1\n${stores}`;
const mutualTls = `${tls}\nssl.client.auth=required`;

it.each([
  ['authorizer.class.name=', 'ACLs', acls],
  ['authorizer.class=StandardAuthorizer', 'ACLs', acls],
  [`kafka.${acls}`, 'ACLs', acls],
  ['export KAFKA_AUTHORIZER_CLASS_NAME=StandardAuthorizer\nexport OTHER=1', 'ACLs', acls],
  [`ssl.client.authentication=required\n${tls}`, 'client authentication', mutualTls],
  [`listener.name.ssl.ssl.client.auth=\n${tls}`, 'client authentication', mutualTls],
  ['listeners=\nlistener.security.protocol.map=SSL:SSL', 'client TLS', tls],
  ['audit.log.file=', 'the audit log', 'audit.log.file=audit.log'],
  ...['security.inter.broker.protocol', 'inter.broker.listener.name', 'controller.listener.names'].map((name) => [
    `${name}=`,
    'peer TLS',
    `peer.tls=required\n${peers}\n${stores}`,
  ]),
])('finds that %j turns off %s', (after, name, before) => {
  expect(restart(before, `node.id=1\n${after}`).lost).toContain(name);
  expect(restart('node.id=1', `node.id=1\n${after}`).lost).toEqual([]);
});

it.each([
  'log.retention.hours=',
  'log.retention.ms=\nlog.retention.hours=168',
  'log.retention.hour=1',
  'log.retention=-1',
  'kafka.log.retention.hours=-1',
])('keeps the retention of the last start despite %j, and records it again', (lines) => {
  const effective = restart('log.retention.ms=-1', `node.id=1\n${lines}`);
  expect(effective.config.logRetentionMs).toBe(-1);
  expect(summarizeFile(effective).settings).toEqual({ 'log.retention.ms': '-1' });
});

it.each([
  'node.id=1',
  'node.id=1\nbroker.rack=\nssl.key.password=\nenvironment=test\nnum.partition=3',
  'node.id=1\n;log.retention.ms=-1',
  'log.retention.hours=\nlog.retention.ms=5',
  'audit.retention.ms=-1\nlog.retention.hours=1',
  'authorizer.class=x\nauthorizer.class.name=none',
])('lets %j turn off ACLs and shorten retention', (lines) => {
  expect(restart(`${acls}\nlog.retention.ms=-1`, lines)).toMatchObject({ config: resolve(lines).config, lost: [] });
});

it('doubts a blank variable, unless the file has the setting', () => {
  const blank = { STREAMBUS_AUTHORIZER_CLASS_NAME: '', STREAMBUS_LOG_RETENTION_MS: '' };
  const after = (lines: string) => restart(`${acls}\nlog.retention.ms=-1`, lines, blank);
  expect(after('node.id=1')).toMatchObject({ config: { logRetentionMs: -1 }, lost: ['ACLs'] });
  expect(after('authorizer.class.name=none\nlog.retention.ms=5')).toMatchObject({
    config: { logRetentionMs: 5 },
    lost: [],
  });
});

it('restores the safeguards of an emptied file, and only names its backup', () => {
  const { config, lostSettings } = restart(
    'delete.topic.enable=false\nupgrade.auto.finalize=false\nbackup.location=file:/backups',
    '',
  );
  expect(config).toMatchObject({ deleteTopicEnable: false, upgradeAutoFinalize: false, backupLocation: undefined });
  expect(lostSettings.at(-1)).toMatchObject({ key: 'backup.location', isRestored: false });
});
