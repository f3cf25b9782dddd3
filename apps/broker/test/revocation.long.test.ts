import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { exchangeClientMessages, type SaslMechanism, scramMechanisms } from '@streambus/security';
import { connectClient, type ProtocolClient, runCommand } from '@streambus-testing/broker';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { type Cli, makeDirectory, startCli } from './cli-process.ts';
import { hostOf } from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

const mechanisms = ['PLAIN', ...scramMechanisms] as const;
const directory = makeDirectory();
const bootstrap = `${hostOf(1)}:9092`;
let machine: Cli | undefined;
let addresses: readonly string[] = [];

const connectAs = (username: string) =>
  connect(bootstrap, { sasl: { mechanism: 'SCRAM-SHA-512', username, password: 'old' } });

async function run(user: string, command: string, input = ''): Promise<void> {
  const environment = { STREAMBUS_BOOTSTRAP: bootstrap, STREAMBUS_USER: user, STREAMBUS_PASSWORD: 'old' };
  expect(await runCommand(command.split(' '), { environment, input })).toMatchObject({ code: 0, stderr: '' });
}

beforeAll(async () => {
  writeFileSync(join(directory.path, 'password'), 'old', { mode: 0o600 });
  machine = startCli(
    [
      ...['start', '--processes', '3', '--data-dir', './data', '--admin-listen', '127.0.0.1:0'],
      ...['--listeners', `SASL_PLAINTEXT://${bootstrap}`, '--peer-listen', `${hostOf(1)}:9093`],
      ...['--sasl-enabled-mechanisms', mechanisms.join()],
      ...['--admin-user', 'root', '--admin-password-file', 'password', '--super-users', 'User:ann'],
    ],
    { cwd: directory.path },
  );
  await machine.line(/^streambus ready/m);
  await using cluster = connectAs('root');
  addresses = (await cluster.admin.brokers()).map(({ host, port }) => `${host}:${port}`);
  expect(addresses).toHaveLength(3);
});
afterAll(async () => {
  await machine?.[Symbol.asyncDispose]();
  directory[Symbol.dispose]();
});

async function authenticate(
  address: string,
  mechanism: SaslMechanism,
  user: string,
  password: string,
): Promise<ProtocolClient> {
  const client = await connectClient(address);
  onTestFinished(async () => client[Symbol.asyncDispose]());
  await client.call(apis.saslHandshake, 1, { mechanism });
  await exchangeClientMessages(mechanism, { user, password }, 'nonce', async (authBytes) => {
    const response = await client.call(apis.saslAuthenticate, 2, { authBytes });
    expect(response.errorCode).toBe(0);
    return response.authBytes;
  });
  return client;
}

/** Opens a connection for each broker and mechanism. Returns a function that counts those that still work. */
async function connectEverywhere(user: string, password = 'old'): Promise<() => Promise<number>> {
  const clients = await Promise.all(
    addresses.flatMap((address) =>
      mechanisms.map((mechanism) => vi.waitFor(() => authenticate(address, mechanism, user, password), waitOptions)),
    ),
  );
  return async () => {
    const results = await Promise.allSettled(clients.map((client) => client.call(apis.metadata, 9, { topics: [] })));
    return results.filter(({ status }) => status === 'fulfilled').length;
  };
}

const changes: Readonly<Record<string, (by: string) => Promise<void>>> = {
  async 'users remove'(by) {
    await run(by, 'users remove ann');
    await run('root', 'users add ann', 'new');
  },
  'users add --disconnect': (by) => run(by, 'users add ann --disconnect', 'new'),
  async deleteUser(by) {
    await using cluster = connectAs(by);
    await cluster.admin.deleteUser('ann');
    await run('root', 'users add ann', 'new');
  },
  async 'setPassword with disconnect'(by) {
    await using cluster = connectAs(by);
    await cluster.admin.setPassword('ann', 'new', { disconnect: true });
  },
};

it.each(Object.entries(changes).flatMap(([name, change]) => ['root', 'ann'].map((by) => ({ name, by, change }))))(
  '$name by $by closes the connections of ann in all processes',
  async ({ by, change }) => {
    await run('root', 'users add ann', 'old');
    const [ann, root] = [await connectEverywhere('ann'), await connectEverywhere('root')];
    await change(by);
    // A broker that knows the new password has applied the change.
    const successor = await connectEverywhere('ann', 'new');
    expect([await ann(), await root(), await successor()]).toEqual([0, 9, 9]);
  },
);

it('a new password alone closes no connection', async () => {
  await run('root', 'users add ann', 'old');
  const ann = await connectEverywhere('ann');
  await run('root', 'users add ann', 'new');
  await connectEverywhere('ann', 'new');
  expect(await ann()).toBe(9);
});
