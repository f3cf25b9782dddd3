import { once } from 'node:events';
import { request } from 'node:http';
import { apiRoutes } from '@streambus/console';
import { useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';
import { callApi } from './console-client.ts';

const { access, cluster } = apiRoutes;
const test = useBroker({
  config: {
    adminListen: { host: '127.0.0.1', port: 0 },
    authorizerClassName: 'StandardAuthorizer',
    superUsers: 'User:ANONYMOUS;User:leaver',
  },
});

describe('access in the console', () => {
  it('has users, whose password is changed, and that are removed', async () => {
    const names = { user: 'zoë/1' };
    for (const password of ['first', 'second']) {
      await callApi(test.broker, access.setPassword, { names, body: { password } });
    }
    const { users } = await callApi(test.broker, access.users);
    expect(users).toEqual([{ user: 'zoë/1', mechanisms: ['SCRAM-SHA-256', 'SCRAM-SHA-512'] }]);
    await callApi(test.broker, access.removeUser, { names });
    expect(await callApi(test.broker, access.users)).toEqual({ users: [] });
    const again = callApi(test.broker, access.removeUser, { names });
    await expect(again).rejects.toMatchObject({ status: 404, message: 'there is no user zoë/1' });
  });

  it('has rules, of which one is removed by all of its fields', async () => {
    const rule = { principal: 'User:alice', operation: 'read', resourceType: 'topic', resourceName: 'orders' } as const;
    const whole = { ...rule, permission: 'allow', pattern: 'literal', host: '*' };
    await callApi(test.broker, access.addRule, { body: rule });
    await callApi(test.broker, access.addRule, { body: { ...rule, pattern: 'prefixed' } });
    const query = { principal: 'User:alice' };
    expect((await callApi(test.broker, access.rules, { query })).rules).toEqual([
      whole,
      { ...whole, pattern: 'prefixed' },
    ]);
    await callApi(test.broker, access.removeRule, { query: { ...rule, pattern: 'prefixed' } });
    expect((await callApi(test.broker, access.rules, { query })).rules).toEqual([whole]);
    const incomplete = callApi(test.broker, access.removeRule, { query: query as typeof rule });
    await expect(incomplete).rejects.toMatchObject({ status: 400, message: expect.stringContaining('operation') });
  });

  it('refuses an ACL that no topic can match', async () => {
    const body = { principal: 'User:bob', operation: 'read', resourceType: 'topic', resourceName: 'pay*' } as const;
    const added = callApi(test.broker, access.addRule, { body });
    await expect(added).rejects.toMatchObject({ status: 400, message: expect.stringContaining('no topic can match') });
  });

  it('has quotas, of which each value can be set and removed', async () => {
    const entity = { user: 'alice', clientId: null };
    const set = (values: Record<string, number | null>): Promise<void> =>
      callApi(test.broker, access.changeQuotas, { body: { ...entity, values } });
    await set({ producer_byte_rate: 1000, consumer_byte_rate: 2000 });
    await set({ producer_byte_rate: null });
    const { quotas } = await callApi(test.broker, access.quotas);
    expect(quotas).toEqual([{ ...entity, values: { consumer_byte_rate: 2000 } }]);
    await expect(set({ speed: 1 })).rejects.toMatchObject({ status: 400, message: expect.stringContaining('speed') });
  });

  it('tells which listeners clients can use', async () => {
    const { host, port } = test.broker.kafkaAddress;
    expect((await callApi(test.broker, cluster.listeners)).listeners).toEqual([
      { name: 'PLAINTEXT', protocol: 'PLAINTEXT', host, port, mechanisms: [], clientCertificate: 'none' },
    ]);
  });
});

it('a user that removes itself gets the response, and loses its session and its other requests', async () => {
  const login = { user: 'leaver', password: 'secret' };
  await callApi(test.broker, access.setPassword, { names: login, body: { password: login.password } });
  const api = `http://127.0.0.1:${test.broker.adminAddress?.port}/api/v1`;
  const json = { 'content-type': 'application/json' };
  const session = await fetch(`${api}/session`, { method: 'POST', headers: json, body: JSON.stringify(login) });
  const headers = { ...json, cookie: session.headers.get('set-cookie')?.split(';')[0] ?? '' };
  const upload = request(`${api}/users/leaver`, {
    method: 'PUT',
    headers: { ...headers, expect: '100-continue', 'content-length': 20 },
  });
  await once(upload, 'continue');
  const [[error], removal] = await Promise.all([
    once(upload, 'error'),
    fetch(`${api}/users/leaver`, { method: 'DELETE', headers }),
  ]);
  expect([error.code, removal.status]).toEqual(['ECONNRESET', 204]);
  expect(await (await fetch(`${api}/session`, { headers })).json()).toMatchObject({ user: 'User:ANONYMOUS' });
});
