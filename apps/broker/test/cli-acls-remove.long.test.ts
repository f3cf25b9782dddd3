import { spawnSync } from 'node:child_process';
import { isWindows } from '@streambus/runtime';
import { runCommand, startTcpProxy, useBroker } from '@streambus-testing/broker';
import { beforeEach, expect, it } from 'vitest';

const test = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', superUsers: 'User:ANONYMOUS' } });
const { run } = test;

const list = async (): Promise<unknown> => JSON.parse((await run('acls list --json')).stdout);
const removeAll = () => run('acls remove --allow read,write --deny read --yes');

beforeEach(async () => {
  await removeAll();
  for (const user of ['ann', 'bob'])
    await run(`acls add ${user} --deny read --allow write --topic pay --host 10.0.0.7`);
});

it.each(['--deny read', '--host 10.0.0.7'])(
  'removes the denials of several users by %s only with --yes',
  async (filter) => {
    const stderr = expect.stringMatching(/User:bob.*denials of 2 users.*add --yes/s);
    expect(await run(`acls remove ${filter}`)).toMatchObject({ code: 2, stderr });
    expect(await list()).toHaveLength(4);
    expect(await run(`acls remove ${filter} --yes`)).toMatchObject({ code: 0 });
    expect(await list()).not.toContainEqual(expect.objectContaining({ permission: 'deny' }));
  },
);

it('removes grants, and the denials of one user, without --yes, and keeps stdout for the result', async () => {
  for (const [filter, count] of [
    ['--allow write', 2],
    ['ann', 1],
    ['--deny read', 1],
  ] as const)
    expect(JSON.parse((await run(`acls remove ${filter} --json`)).stdout)).toHaveLength(count);
  expect(await list()).toEqual([]);
});

it('shows with --dry-run what it would remove', async () => {
  const planned = await run('acls remove --deny read --dry-run --json');
  expect(await list()).toHaveLength(4);
  expect(planned).toEqual({ ...(await run('acls remove --deny read --topic pay --json')), code: 0, stderr: '' });
});

it.skipIf(isWindows)('prints commands with which bash restores the ACLs, denials first', async () => {
  for (const args of [
    ['*', '--topic', '*'],
    ["CN=O'Neil, O=$HOME", '--group', 'a "b" \\ ä', '--prefixed'],
    ['User:User:ann', '--group=-V', '--group', "line\n1'\u001bä"],
    ['Group:ops', '--as-is', '--group', 'etl-*', '--cluster', '--registry', '--user-principal', 'Group:dev'],
  ])
    expect(await run(['acls', 'add', ...args, '--allow', 'read'])).toMatchObject({ code: 0 });
  const before = await list();
  const [, ...commands] = (await removeAll()).stderr.trimEnd().split('\n');
  expect(await list()).toEqual([]);
  expect(commands.findLastIndex((command) => command.includes('--deny'))).toBe(1);
  for (const command of commands) {
    const { stdout } = spawnSync('bash', ['-c', `printf '%s\\0' ${command}`], { encoding: 'utf8' });
    const args = stdout.split('\0').slice(1, -1);
    expect(args).toContain(test.broker.bootstrap);
    expect(await run(args)).toMatchObject({ code: 0, stderr: '' });
  }
  expect(await list()).toEqual(before);
});

it('warns if it removes the denials of several users, or of all, although no user is named', async () => {
  const warned = (count: string) => ({
    code: 0,
    stderr: expect.stringMatching(`of ${count} users.*SB_ACL_DENIALS_REMOVED`),
  });
  expect(await run('acls remove --deny read --topic pay')).toMatchObject(warned('2'));
  await run('acls add * --deny read --topic pay --topic tax');
  expect((await run('acls remove * --topic tax')).stderr).toMatch(/^to undo/);
  expect(await run('acls remove --deny read')).toMatchObject(warned('all'));
});

it.each([
  ['fails', 1, false],
  ['is repeated at another address', 0, true],
])('prints how to undo a removal whose response is lost, and that %s', async (_, code, hasOtherAddress) => {
  const { bootstrap } = test.broker;
  let responsesWithAcls = 0;
  using proxy = await startTcpProxy(test.broker.kafkaAddress.port, {
    onResponse(bytes, client) {
      // The first such response is the listing.
      if (bytes.includes('User:ann') && ++responsesWithAcls === 2) client.end();
    },
  });
  const addresses = `127.0.0.1:${proxy.port}${hasOtherAddress ? `,${bootstrap}` : ''}`;
  const stderr = expect.stringMatching(/to undo this.*User:ann --deny read.*User:ann --allow write/s);
  expect(await runCommand(['acls', 'remove', 'ann', '--bootstrap', addresses])).toMatchObject({ code, stderr });
  expect(await list()).toHaveLength(2);
});

it.each(['acls export', 'acls list --json'])('is undone by an import of "%s"', async (command) => {
  await run('acls add Zoë --allow read --subject pay- --prefixed');
  await run('acls add Group:ops --allow read --topic pay* --as-is');
  const before = await list();
  const { stdout: saved } = await run(command);
  await removeAll();
  const empty = await list();
  expect(await run('acls import - --dry-run', saved)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('would add: 6;'),
  });
  expect(await run('acls import -', `${saved}{}`)).toMatchObject({ code: 2 });
  expect(await run('acls import - --strict', saved)).toMatchObject({ code: 2 });
  expect(await list()).toEqual(empty);
  expect(await run('acls import -', saved)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('SB_ACL_FILE_WITHOUT_EFFECT'),
  });
  expect(await list()).toEqual(before);
  await run('acls add eve --allow read --topic pay');
  expect(JSON.parse((await run('acls import - --json', saved)).stdout)).toMatchObject({ added: [], others: 1 });
});
