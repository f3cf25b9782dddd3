import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { runCommand } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { makeDirectory } from './cli-process.ts';

/** Starts a broker on a directory, with this password in `admin.password.file`. */
async function start(path: string, password: string, adminPasswordReset = false) {
  const adminPasswordFile = join(path, 'admin.password');
  writeFileSync(adminPasswordFile, password, { mode: 0o600 });
  const listeners = [{ name: 'SASL_PLAINTEXT', host: '127.0.0.1', port: 0 }];
  const logger = createRecordingLogger();
  const config = { listeners, adminUser: 'admin', adminPasswordFile, adminPasswordReset, superUsers: 'User:deputy' };
  const broker = await startBroker({ storage: { dir: join(path, 'data') }, logger, config });
  const login = ['--user', 'admin', '--password-file', adminPasswordFile, '--bootstrap', broker.bootstrap];
  return {
    run: (line: string) => runCommand([...line.split(' '), ...login], { input: 'secret' }),
    warnings: () => logger.lines.map(({ message }) => message).filter((message) => message.includes('admin.password')),
    [Symbol.asyncDispose]: () => broker.close(),
  };
}

it('a changed admin.password.file is ignored with a warning, until admin.password.reset applies it', async () => {
  using directory = makeDirectory();
  for (const [password, resets, code, warnings] of [
    ['forgotten', false, 0, []],
    ['new', false, 1, [expect.stringContaining('is ignored: admin has another password')]],
    ['new', true, 0, [expect.stringContaining('remove admin.password.reset')]],
    ['new', false, 0, []],
  ] as const) {
    await using broker = await start(directory.path, password, resets);
    expect([(await broker.run('users list')).code, broker.warnings()]).toEqual([code, warnings]);
  }
});

it('removing the last super user warns, and only admin.password.reset brings it back', async () => {
  using directory = makeDirectory();
  const warning = expect.stringContaining('without admin no super user has a password');
  {
    await using broker = await start(directory.path, 'password');
    for (const user of ['billing', 'deputy']) await broker.run(`users add ${user}`);
    expect(await broker.run('users remove deputy')).toMatchObject({ code: 0, stderr: '' });
    expect(await broker.run('users remove admin --strict')).toMatchObject({ code: 2, stderr: warning });
    expect(await broker.run('users remove admin')).toMatchObject({ code: 0, stderr: warning });
  }
  {
    await using broker = await start(directory.path, 'password');
    expect(broker.warnings()).toEqual([expect.stringContaining('the cluster has users, but not admin')]);
    expect((await broker.run('users list')).code).toBe(1);
  }
  await using broker = await start(directory.path, 'password', true);
  expect((await broker.run('users list')).stdout).toMatch(/admin.*billing/s);
});

it('refuses admin.password.reset without a user to reset', async () => {
  const config = { adminUser: 'admin', adminPasswordReset: true };
  await expect(startBroker({ config })).rejects.toThrow('only together with admin.user and admin.password.file');
});
