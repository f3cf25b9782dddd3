import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Cli, type CliOptions, freePort, makeDirectory, runCli, startCli } from './cli-process.ts';
import { binaryCommand, hasTerminals, needsTerminal, startTerminal } from './terminal.ts';
import { waitOptions } from './wait-options.ts';

const directory = makeDirectory();
const adminFile = join(directory.path, 'admin.txt');
const auditFile = join(directory.path, 'audit.log');
let broker: Cli;
let bootstrap = '';
/** The address of the listener with TLS. */
let secured = '';
const ca = join(directory.path, 'certs', 'authority.pem');

beforeAll(async () => {
  writeFileSync(adminFile, 'admin-secret\n');
  chmodSync(adminFile, 0o600);
  const admin = ['--admin-user', 'admin', '--admin-password-file', adminFile, '--admin-listen', 'none'];
  await runCli(['certs', 'create', '--dir', join(directory.path, 'certs'), '--broker', '1=127.0.0.1']);
  secured = `127.0.0.1:${await freePort()}`;
  const listeners = ['--listeners', `SASL_PLAINTEXT://127.0.0.1:0,SASL_SSL://${secured}`];
  const certificate = ['--ssl-keystore-location', join(directory.path, 'certs', 'broker-1', 'broker.pem')];
  const noDelays = ['--group-initial-rebalance-delay-ms', '0', '--offsets-topic-num-partitions', '1'];
  const audit = ['--audit-log-file', auditFile];
  const data = ['--data-dir', join(directory.path, 'data')];
  broker = startCli(['start', ...data, ...admin, ...listeners, ...certificate, ...audit, ...noDelays]);
  [, bootstrap = ''] = await broker.line(/ready kafka=(\S+)/);
});

afterAll(async () => {
  await broker[Symbol.asyncDispose]();
  directory[Symbol.dispose]();
});

/** Runs a command line as a user, and returns what it wrote. */
async function as(user: string, password: string, args: string, options: CliOptions = {}): Promise<string> {
  const login = { STREAMBUS_BOOTSTRAP: bootstrap, STREAMBUS_USER: user, STREAMBUS_PASSWORD: password };
  const { stdout, stderr } = await runCli(args.split(' '), { ...options, environment: login });
  return stdout + stderr;
}

const asAdmin = (args: string, options?: CliOptions): Promise<string> => as('admin', 'admin-secret', args, options);

it('adds a user, who can do what the ACLs allow, until the user is removed', async () => {
  expect(await asAdmin('users add bob,1,2', { input: 'first\n' })).toBe('added user bob,1,2\n');
  expect(await asAdmin('users add bob,1,2', { input: 'pass "word"' })).toBe('changed the password of bob,1,2\n');
  const asBob = (args: string, options?: CliOptions): Promise<string> => as('bob,1,2', 'pass "word"', args, options);
  await asAdmin('topics create orders secret');
  await asAdmin('acls add bob,1,2 --allow read,write --topic orders --group kitchen');
  expect(JSON.parse(await asAdmin('acls list bob,1,2 --json'))).toMatchObject([
    { resourceType: 'group', resourceName: 'kitchen', operation: 'read' },
    { resourceType: 'topic', resourceName: 'orders', operation: 'read' },
    { resourceType: 'topic', resourceName: 'orders', operation: 'write' },
  ]);
  expect(await asBob('produce orders', { input: 'two coffees\n' })).toBe('');
  expect(await asBob('consume orders --group kitchen --from-beginning --exit-on-end')).toBe('two coffees\n');
  expect(await asBob('topics list')).toMatch(/^TOPIC.*\norders +\d+ +\d+\n$/);
  expect(await asBob('produce secret', { input: 'x' })).toContain(
    'cannot produce to secret: TOPIC_AUTHORIZATION_FAILED: user bob,1,2 has no "write" permission on topic secret; ',
  );
  await asAdmin('acls add bob,1,2 --allow write --topic secret');
  const denials: readonly (readonly [string, string])[] = [
    ['consume secret', 'TOPIC_AUTHORIZATION_FAILED: user bob,1,2 has no "read" permission on topic secret; '],
    ['consume orders --group bar', 'GROUP_AUTHORIZATION_FAILED: user bob,1,2 has no "read" permission on group bar; '],
    ['users list', 'CLUSTER_AUTHORIZATION_FAILED: user bob,1,2 has no "describe" permission on the cluster; '],
    ['topics delete secret', 'TOPIC_AUTHORIZATION_FAILED: user bob,1,2 has no "delete" permission on topic secret; '],
    ['topics alter orders --partitions 9', 'has no "alter" permission on topic orders; '],
    ['topics alter orders --config retention.ms=1', 'has no "describeConfigs" permission on topic orders; '],
    ['topics create other', 'TOPIC_AUTHORIZATION_FAILED: user bob,1,2 has no "create" permission on topic other; '],
  ];
  for (const [args, message] of denials) expect(await asBob(args)).toContain(message);
  await asAdmin('acls add bob,1,2 --allow describe --topic seen');
  await asAdmin('topics create seen');
  expect(await asBob('produce seen', { input: 'x' })).toContain('has no "write" permission on topic seen; ');
  expect(await asAdmin('users remove bob,1,2')).toBe('removed user bob,1,2\n');
  expect(await asBob('topics list')).toContain(
    `${bootstrap} refused authentication as bob,1,2: wrong user or password (SCRAM-SHA-512, SCRAM-SHA-256)`,
  );
});

it('adds, lists and removes quotas', async () => {
  await asAdmin('quotas add carol --producer-byte-rate 1048576 --request-percentage 12.5');
  await asAdmin('quotas add --user-defaults --client-id etl --consumer-byte-rate 5000000');
  expect(JSON.parse(await asAdmin('quotas list --json'))).toEqual([
    { user: 'carol', values: { producer_byte_rate: 1_048_576, request_percentage: 12.5 } },
    { user: null, clientId: 'etl', values: { consumer_byte_rate: 5_000_000 } },
  ]);
  expect(await asAdmin('quotas remove carol')).toBe('removed producer_byte_rate, request_percentage\n');
  expect(await asAdmin('quotas remove --user-defaults --client-id etl')).toBe('removed consumer_byte_rate\n');
  expect(await asAdmin('quotas list')).toBe('there are no quotas\n');
});

it('refuses what would have no effect', async () => {
  const messages = await Promise.all(
    [
      'users list admn',
      'acls add carol --allow write --group kitchen',
      'acls add carol --allow wirte --topic orders',
      'acls remove',
      'quotas add --ip 10.0.0.7 --consumer-byte-rate 10',
    ].map((args) => asAdmin(args)),
  );
  expect(messages).toEqual([
    'streambus: there is no user admn; did you mean admin?\n',
    'streambus: write is not an operation on a group; allowed: all, read, describe, delete, describeConfigs, alterConfigs\n',
    expect.stringContaining('did you mean write?'),
    'streambus: this would remove every ACL; name a user or a resource\n',
    'streambus: --consumer-byte-rate is not for IP addresses; allowed: --connection-creation-rate\n',
  ]);
});

it('says what is missing where authentication or TLS is', async () => {
  const run = async (args: string, environment: Readonly<Record<string, string>> = {}): Promise<string> =>
    (await runCli(`${args} --bootstrap ${bootstrap}`.split(' '), { environment })).stderr;
  const prefix = 'streambus: cannot list topics: ';
  expect(await run('topics list')).toBe(
    `${prefix}${bootstrap} requires authentication: name a user with --user NAME\n`,
  );
  expect(await run('topics list --user admin --tls-ca system', { STREAMBUS_PASSWORD: 'admin-secret' })).toBe(
    `${prefix}${bootstrap} does not use TLS: omit --tls-ca\n`,
  );
  expect(await run('topics list --user admin')).toContain('the password of admin is missing');
});

it('stays on the listener that it was given', async () => {
  const login = `--bootstrap ${secured} --tls-ca ${ca}`;
  const { brokers } = JSON.parse(await asAdmin(`cluster status --json ${login}`));
  expect(brokers).toMatchObject([{ address: secured }]);
  expect(JSON.parse(await asAdmin(`cluster settings --json ${login}`))).toEqual([]);
  expect(await asAdmin(`topics list --bootstrap ${secured}`)).toBe(
    `streambus: cannot list topics: ${secured} expects TLS: pass its CA certificate with --tls-ca FILE\n`,
  );
});

it.runIf(hasTerminals)(`asks for passwords on a terminal, which does not show them ${needsTerminal}`, async () => {
  const answers = {
    'password of admin: ': 'admin-secret',
    'new password of dora: ': 'dora-secret',
    'the same again: ': 'dora-secret',
  };
  await using terminal = startTerminal(`${binaryCommand} users add dora --user admin --bootstrap ${bootstrap}`);
  for (const [prompt, answer] of Object.entries(answers)) {
    await terminal.shows(new RegExp(prompt));
    terminal.type(`${answer}\r`);
  }
  expect(await terminal.ended).toBe(0);
  expect(terminal.output().split('\r\n')).toEqual([...Object.keys(answers), 'added user dora', '']);
  expect(await as('dora', 'dora-secret', 'topics list --json')).toBe('[]\n');
});

it('writes the audit log to a file of its own, which only its user can read', async () => {
  await asAdmin('topics create audited');
  const lines = () =>
    readFileSync(auditFile, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  const created = {
    level: 'info',
    log: 'audit',
    msg: 'create topic',
    user: 'User:admin',
    topic: 'audited',
    result: 'NONE',
  };
  await vi.waitFor(() => expect(lines()).toContainEqual(expect.objectContaining(created)), waitOptions);
  expect(broker.stderr()).not.toContain('"log":"audit"');
  expect(statSync(auditFile).mode & 0o777).toBe(0o600);
  const options = [
    '--data-dir',
    join(directory.path, 'other'),
    '--kafka-listen',
    '127.0.0.1:0',
    '--admin-listen',
    'none',
  ];
  const { code, stderr } = await runCli([
    'start',
    ...options,
    '--audit-log-file',
    join(directory.path, 'none', 'audit.log'),
  ]);
  expect([code, stderr]).toEqual([
    2,
    expect.stringMatching(/^streambus: audit\.log\.file is .*, which cannot be written: ENOENT/),
  ]);
});

it('changes both credentials of its own user, and removes that user last', async () => {
  await asAdmin('users add erin', { input: 'old' });
  await asAdmin('users add frank', { input: 'other' });
  await asAdmin('acls add erin --allow all --cluster');
  expect(await as('erin', 'old', 'users add erin', { input: 'new' })).toBe('changed the password of erin\n');
  for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512']) {
    const file = join(directory.path, `${mechanism}.properties`);
    const jaas = 'sasl.jaas.config=ScramLoginModule required username="erin" password="new";';
    writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=${mechanism}\n${jaas}\n`);
    expect(await as('erin', 'new', `users list erin --command-config ${file}`)).toMatch(/^USER.*\nerin /);
  }
  expect(await as('erin', 'new', 'users remove erin frank')).toBe('removed user frank\nremoved user erin\n');
});

it('lists groups without a refusal in the audit log', async () => {
  await asAdmin('users add grace', { input: 'secret' });
  expect(await as('grace', 'secret', 'groups list --json')).toBe('[]\n');
  await as('grace', 'secret', 'topics describe hidden-from-grace');
  await vi.waitUntil(() => readFileSync(auditFile, 'utf8').includes('hidden-from-grace'), { timeout: 20_000 });
  expect(readFileSync(auditFile, 'utf8')).not.toContain('__consumer_offsets');
});

it('says that a password for one mechanism may leave the old one valid for the other', async () => {
  await asAdmin('users add heidi --mechanism SCRAM-SHA-256', { input: 'old' });
  const changed = await asAdmin('users add heidi --mechanism SCRAM-SHA-512', { input: 'new' });
  const file = join(directory.path, 'heidi.properties');
  const jaas = 'sasl.jaas.config=ScramLoginModule required username="heidi" password="old";';
  writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\n${jaas}\n`);
  expect(await as('heidi', 'old', `groups list --json --command-config ${file}`)).toBe('[]\n');
  expect(changed).toMatch(
    /^changed the SCRAM-SHA-512 password of heidi\n.*SCRAM-SHA-256 may still accept the old password/,
  );
});

it('names the permission that is missing to pause a queue', async () => {
  await asAdmin('topics create reports --config streambus.queue.enable=true');
  await asAdmin('users add ops', { input: 'secret\n' });
  await asAdmin('acls add ops --allow alterConfigs --topic reports');
  expect(await as('ops', 'secret', 'queues pause reports')).toContain('has no "describe" permission on topic reports');
  await asAdmin('users add viewer', { input: 'secret\n' });
  await asAdmin('acls add viewer --allow describe --topic reports');
  expect(await as('viewer', 'secret', 'queues pause reports')).toContain('has no "alterConfigs" permission');
});

it('denies the first job for a deleted queue that the user may not create', async () => {
  await asAdmin('topics create mails --config streambus.queue.enable=true');
  await asAdmin('users add shop', { input: 'secret\n' });
  await asAdmin('acls add shop --allow write --topic mails');
  const sasl = { mechanism: 'SCRAM-SHA-256', username: 'shop', password: 'secret' } as const;
  // Shorter than the time for which a producer waits for a missing topic.
  await using cluster = connect(bootstrap, { sasl, timeoutMs: 9000 });
  const mails = cluster.queue('mails');
  await mails.add(1);
  await asAdmin('topics delete mails --yes');
  await expect(mails.add(2)).rejects.toMatchObject({ code: 'CLIENT_DENIED' });
  await asAdmin('topics create mails --config streambus.queue.enable=true');
  expect(await mails.add(3)).toMatchObject({ added: true });
});

it('removes ACLs of all users on all resources only with a confirmation under --strict', async () => {
  const hosts = '--host * --host 10.0.0.7 --host 10.1.0.0/16 --host fe80::1%eth0';
  await asAdmin(`acls add ivan --deny read --topic . --prefixed ${hosts}`);
  const refusals = await Promise.all(
    ['--host *', '--deny read', '--prefixed'].map((each) => asAdmin(`acls remove ${each} --strict`)),
  );
  for (const refusal of refusals) expect(refusal).toMatch(/User:ivan.*add --yes to confirm/s);
  const remove = async (args: string): Promise<unknown> =>
    JSON.parse((await asAdmin(`acls remove ${args} --json`)).replace(/^to undo this.*/ms, ''));
  expect(await remove('--host 10.0.0.7')).toHaveLength(1);
  expect(await remove('--deny read --yes')).toHaveLength(3);
});
