import { once } from 'node:events';
import { chmod, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { given, runCommand, useDirectory } from '@streambus-testing/broker';
import { type RunningBroker, runBroker } from 'streambus/internal';
import { afterAll, beforeAll, expect, it } from 'vitest';

const logger = createRecordingLogger();
let broker: RunningBroker | undefined;
const directory = useDirectory();

beforeAll(async () => {
  const adminPasswordFile = join(directory, 'password');
  await writeFile(adminPasswordFile, 'secret');
  await chmod(adminPasswordFile, 0o600);
  const config = makeBrokerConfig({
    storage: 'memory',
    adminListen: undefined,
    connectionFailedAuthenticationDelayMs: 1,
    listeners: [{ name: 'SASL_PLAINTEXT', host: '127.0.0.1', port: 0 }],
    adminUser: 'admin',
    adminPasswordFile,
  });
  broker = await runBroker(config, { logger });
});
afterAll(async () => {
  await broker?.close();
});

const ask = async (user: string, method: string, path: string, body?: object): Promise<unknown> => {
  const login = `${user}:${user === 'admin' ? 'secret' : 'password'}`;
  const response = await fetch(`${given(broker).registryUrl}${path}`, {
    method,
    headers: {
      'content-type': 'application/json',
      authorization: `Basic ${Buffer.from(login).toString('base64')}`,
    },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  return response.json();
};

const cli = async (command: string, input?: string): Promise<string> => {
  const environment = {
    STREAMBUS_BOOTSTRAP: given(broker).bootstrap,
    STREAMBUS_USER: 'admin',
    STREAMBUS_PASSWORD: 'secret',
  };
  const { code, stdout, stderr } = await runCommand(command.split(' '), {
    environment,
    ...(input !== undefined && { input }),
  });
  expect({ code, stderr }).toMatchObject({ code: 0 });
  return stdout;
};

it('knows the users of the cluster', async () => {
  const statusOf = async (login?: string): Promise<number> => {
    const headers = login === undefined ? {} : { authorization: `Basic ${Buffer.from(login).toString('base64')}` };
    return (await fetch(`${given(broker).registryUrl}/`, { headers })).status;
  };
  expect(await statusOf('admin:secret')).toBe(200);
  for (const login of ['admin:wrong', 'nobody:secret', undefined]) expect(await statusOf(login), login).toBe(401);
  expect(logger.lines.map(({ message }) => message).join()).toContain('authentication failed: ');
});

it('lets users do with subjects what ACLs say', async () => {
  await cli('users add billing', 'password');
  const schema = { schema: '"string"' };
  for (const subject of ['orders-value', 'other-value'])
    expect(await ask('admin', 'POST', `/subjects/${subject}/versions`, schema)).toMatchObject({ id: 1 });
  expect(await ask('billing', 'GET', '/subjects')).toEqual([]);
  expect(await ask('billing', 'GET', '/subjects/orders-value/versions/1')).toMatchObject({ error_code: 40301 });

  await cli('acls add billing --allow read --subject orders- --prefixed');
  expect(await ask('billing', 'GET', '/subjects')).toEqual(['orders-value']);
  expect(await ask('billing', 'GET', '/subjects/orders-value/versions/1')).toMatchObject({ id: 1 });
  expect(await ask('billing', 'POST', '/subjects/orders-value/versions', schema)).toMatchObject({ error_code: 40301 });
  expect(await ask('billing', 'PUT', '/config', { compatibility: 'NONE' })).toMatchObject({ error_code: 40301 });

  await cli('acls add billing --allow alterConfigs --registry');
  expect(await ask('billing', 'PUT', '/config', { compatibility: 'NONE' })).toEqual({ compatibility: 'NONE' });
  expect(await cli('acls list billing')).toMatch(/subject +prefixed +orders- /);
  expect(await cli('acls remove billing')).toMatch(/registry +literal +schema-registry/);
  expect(await ask('billing', 'GET', '/subjects')).toEqual([]);
});

it('ends an upload of a user that is removed', async () => {
  await cli('users add leaver', 'password');
  // The password is then cached, so that the upload is authenticated at once.
  await ask('leaver', 'GET', '/subjects');
  const headers = { expect: '100-continue', 'content-length': 2 };
  const upload = request(`${given(broker).registryUrl}/config`, { method: 'PUT', auth: 'leaver:password', headers });
  await once(upload, 'continue');
  const [[error]] = await Promise.all([once(upload, 'error'), cli('users remove leaver')]);
  expect(error).toMatchObject({ code: 'ECONNRESET' });
  expect(await ask('leaver', 'GET', '/subjects')).toMatchObject({ error_code: 401 });
});
