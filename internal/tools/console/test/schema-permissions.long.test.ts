import { apiRoutes } from '@streambus/console';
import type { AccessRule } from '@streambus/console/schemas';
import { useCluster } from '@streambus-testing/broker';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { callApi, waiting } from './console-client.ts';

const { access, records, subjects, topics } = apiRoutes;
const listen = { host: '127.0.0.1', port: 0 };
const loginOf = (user: string) => ({ authorization: `Basic ${Buffer.from(`${user}:secret`).toString('base64')}` });
const headers = loginOf('alice');
const schemaOf = (name: string): string =>
  JSON.stringify({ type: 'record', name, fields: [{ name: 'sum', type: 'int' }] });

describe('permissions on schemas, at each of three brokers', () => {
  const cluster = useCluster(3, {
    adminListen: listen,
    listeners: [
      { name: 'LOGIN', ...listen },
      { name: 'PLAIN', ...listen },
    ],
    listenerSecurityProtocolMap: { PLAIN: 'PLAINTEXT', LOGIN: 'SASL_PLAINTEXT' },
    superUsers: 'User:ANONYMOUS;User:admin',
    connectionFailedAuthenticationDelayMs: 0,
  });

  async function register(
    id: number,
    user: string,
    subject: string,
    schema: string,
    references: object[] = [],
  ): Promise<unknown> {
    const response = await fetch(`${cluster.broker(id).registryUrl}/subjects/${subject}/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...loginOf(user) },
      body: JSON.stringify({ schema, references }),
    });
    return response.json();
  }

  async function allow(resourceType: AccessRule['resourceType'], resourceName: string, operation: 'read' | 'write') {
    const body = { principal: 'User:alice', resourceType, resourceName, operation } as const;
    await callApi(cluster.broker(1), access.addRule, { body });
    for (const id of cluster.ids) {
      await vi.waitFor(async () => {
        const { rules } = await callApi(cluster.broker(id), access.rules);
        expect(rules).toContainEqual(expect.objectContaining(body));
      }, waiting);
    }
    return body;
  }

  beforeAll(async () => {
    const broker = cluster.broker(1);
    for (const user of ['admin', 'alice']) {
      await callApi(broker, access.setPassword, { names: { user }, body: { password: 'secret' } });
    }
    for (const name of ['orders', 'salaries']) {
      const registering = () => register(1, 'admin', `${name}-value`, schemaOf(name));
      await vi.waitFor(async () => expect(await registering()).toMatchObject({ version: 1 }), waiting);
      await callApi(broker, topics.create, { body: { name, partitions: 1 } });
      const value = { subject: `${name}-value`, json: '{"sum": 7}' };
      // The leader may not know the new topic yet.
      await vi.waitFor(() => callApi(broker, records.produce, { names: { topic: name }, body: { value } }), waiting);
      await allow('topic', name, 'read');
      await allow('topic', name, 'write');
    }
  });

  it('decide what a user of the console sees, and which records it can write', async () => {
    for (const id of cluster.ids) {
      const list = vi.waitFor(() => callApi(cluster.broker(id), subjects.list, { headers }), waiting);
      expect(await list).toEqual({ subjects: [], total: 0, next: null, isRestricted: true });
    }
    await allow('subject', 'orders-value', 'read');
    for (const id of cluster.ids) {
      const broker = cluster.broker(id);
      const page = await callApi(broker, subjects.list, { headers });
      expect(page).toMatchObject({ subjects: [{ name: 'orders-value', version: 1 }], total: 1, isRestricted: false });
      const [names, hidden] = [{ subject: 'orders-value' }, { subject: 'salaries-value' }];
      expect(await callApi(broker, subjects.describe, { names, headers })).toMatchObject({ versions: [1] });
      for (const refused of [
        () => callApi(broker, subjects.describe, { names: hidden, headers }),
        () => callApi(broker, subjects.version, { names: { ...hidden, version: 'latest' }, headers }),
        () => callApi(broker, subjects.changes, { names: hidden, query: { from: 1, to: 1 }, headers }),
      ]) {
        await expect(refused()).rejects.toMatchObject({
          status: 403,
          message: expect.stringContaining('salaries-value'),
        });
      }

      const produce = (topic: string) =>
        callApi(broker, records.produce, {
          names: { topic },
          headers,
          body: { value: { subject: `${topic}-value`, json: '{"sum": 8}' } },
        });
      expect(await produce('orders')).toMatchObject({ partition: 0 });
      await expect(produce('salaries')).rejects.toMatchObject({ status: 403 });
      const valuesOf = async (topic: string) =>
        (await callApi(broker, records.search, { names: { topic }, body: {}, headers })).records.map(
          ({ value }) => value,
        );
      expect(await valuesOf('orders')).toContainEqual(expect.objectContaining({ decoded: '{"sum":8}' }));
      // Its bytes are those of the topic, which alice may read.
      expect(await valuesOf('salaries')).toEqual([{ size: 6, text: expect.any(String), isCut: false }]);
    }
  });

  it('apply to the schemas that a readable one refers to', async () => {
    const broker = cluster.broker(1);
    const [subject, topic] = ['payments-value', 'payments'];
    const references = [{ name: 'salaries', subject: 'salaries-value', version: 1 }];
    await register(1, 'admin', subject, '{"type":"array","items":"salaries"}', references);
    await callApi(broker, topics.create, { body: { name: topic, partitions: 1 } });
    const production = { names: { topic }, body: { value: { subject, json: '[{"sum": 7}]' } } };
    await vi.waitFor(() => callApi(broker, records.produce, production), waiting);
    await allow('topic', topic, 'read');
    await allow('topic', topic, 'write');
    await allow('subject', subject, 'read');

    const version = await callApi(broker, subjects.version, { names: { subject, version: 'latest' }, headers });
    expect(version).toMatchObject({ references, example: null });
    const found = await callApi(broker, records.search, { names: { topic }, body: {}, headers });
    expect(found.records.map(({ value }) => value)).toEqual([{ size: 8, text: expect.any(String), isCut: false }]);
    for (const refused of [
      () => callApi(broker, subjects.changes, { names: { subject }, query: { from: 1, to: 1 }, headers }),
      () => callApi(broker, records.produce, { ...production, headers }),
    ])
      await expect(refused()).rejects.toMatchObject({
        status: 403,
        message: expect.stringContaining('salaries-value'),
      });
  });

  it('hide the other subjects of the schema of a record', async () => {
    const broker = cluster.broker(1);
    const [subject, topic] = ['refunds-value', 'refunds'];
    for (const name of ['takeover-value', subject]) await register(1, 'admin', name, schemaOf('Sum'));
    await callApi(broker, topics.create, { body: { name: topic, partitions: 1 } });
    const production = { names: { topic }, body: { value: { subject, json: '{"sum": 7}' } } };
    await vi.waitFor(() => callApi(broker, records.produce, production), waiting);
    await allow('topic', topic, 'read');
    await allow('subject', subject, 'read');

    const found = await callApi(broker, records.search, { names: { topic }, body: {}, headers });
    expect(found.records[0]?.value?.schema?.subject).toBe(subject);
  });

  it('decide who registers a schema, also with a broker that does not lead', async () => {
    await allow('subject', 'bonuses', 'read');
    const refusal = { error_code: 40301, message: 'the client has no WRITE permission on subject "bonuses"' };
    for (const id of cluster.ids) expect(await register(id, 'alice', 'bonuses', '"int"')).toEqual(refusal);
    const rule = await allow('subject', 'bonuses', 'write');
    for (const id of cluster.ids) {
      expect(await register(id, 'alice', 'bonuses', '"int"')).toMatchObject({ version: 1 });
      expect(await register(id, 'alice', 'salaries-value', '"int"')).toMatchObject({ error_code: 40301 });
    }
    const query = { ...rule, permission: 'allow', pattern: 'literal', host: '*' } as const;
    await callApi(cluster.broker(1), access.removeRule, { query });
    for (const id of cluster.ids) {
      await vi.waitFor(async () => expect(await register(id, 'alice', 'bonuses', '"int"')).toEqual(refusal), waiting);
    }
  });
});
