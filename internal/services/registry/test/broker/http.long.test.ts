import { request as httpRequest, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { apis } from '@streambus/kafka';
import { useBroker } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it } from 'vitest';

describe('the schema registry on the listener for Kafka clients', () => {
  const test = useBroker();

  it('serves HTTP at the address that the broker names, beside Kafka’s protocol', async () => {
    const { registryUrl, bootstrap } = test.broker;
    expect(registryUrl).toBe(`http://${bootstrap}`);
    const response = await fetch(`${registryUrl}/`);
    expect([response.status, await response.json()]).toEqual([200, {}]);
    const { brokers } = await test.client.call(apis.metadata, 9, { topics: [] });
    expect(brokers).toHaveLength(1);
  });

  it('refuses unknown routes in the form that serializers read', async () => {
    const response = await fetch(`${test.broker.registryUrl}/no/such/route`);
    expect([response.status, await response.json()]).toMatchObject([404, { error_code: 404 }]);
    expect(response.headers.get('content-type')).toBe('application/vnd.schemaregistry.v1+json');
  });

  it('serves several requests of one connection, whose bytes arrive one by one', async () => {
    const { host, port } = test.broker.kafkaAddress;
    const socket = connect(port, host).setNoDelay(true);
    let text = '';
    socket.setEncoding('utf8').on('data', (chunk) => {
      text += chunk;
    });
    const one = 'GET / HTTP/1.1\r\nHost: registry\r\n\r\n';
    socket.write(`${one}GE`);
    await expect.poll(() => text.match(/HTTP\/1.1 200/g)).toHaveLength(1);
    for (const letter of one.slice(2)) socket.write(letter);
    await expect.poll(() => text.match(/HTTP\/1.1 200/g)).toHaveLength(2);
    socket.destroy();
  });

  it('handles pipelined requests one after the other', async () => {
    const { host, port } = test.broker.kafkaAddress;
    const body = '{"mode":"READONLY"}';
    const socket = connect(port, host).setEncoding('utf8');
    socket.write(
      `PUT /mode/pipelined HTTP/1.1\r\nHost: registry\r\nContent-Length: ${body.length}\r\n\r\n${body}` +
        'GET /mode/pipelined HTTP/1.1\r\nHost: registry\r\nConnection: close\r\n\r\n',
    );
    expect((await socket.toArray()).join('').match(/{.*?}/g)).toEqual([body, body]);
  });

  it.for(['a b', 'a/b', 'a%2Fb', '100%', 'a+b', 'a?b=1&c#d', 'Zoë', '注文', '__proto__', "a'b;\\"])(
    'has subjects of any name: %s',
    async (name) => {
      const headers = { 'content-type': 'application/json' };
      const ask = async (method: string, path: string, body?: string): Promise<unknown> =>
        (await fetch(`${test.broker.registryUrl}${path}`, { method, headers, ...(body && { body }) })).json();
      const subject = encodeURIComponent(name);
      expect(await ask('POST', `/subjects/${subject}/versions`, '{"schema": "\\"int\\""}')).toMatchObject({
        version: 1,
      });
      expect(await ask('GET', `/subjects/${subject}/versions/latest`)).toMatchObject({ subject: name });
      expect(await ask('GET', `/subjects?${new URLSearchParams({ subjectPrefix: name })}`)).toEqual([name]);
      await ask('PUT', `/config/${subject}`, '{"compatibility": "FULL"}');
      expect(await ask('GET', `/config/${subject}`)).toEqual({ compatibilityLevel: 'FULL' });
      expect([await ask('DELETE', `/subjects/${subject}`), await ask('GET', '/subjects')]).toEqual([[1], []]);
    },
  );

  it('refuses pages in a browser, which could reach a broker for development', async () => {
    const headers = { origin: 'http://page.example', 'content-type': 'text/plain' };
    const response = await fetch(`${test.broker.registryUrl}/config`, { method: 'PUT', headers, body: '{}' });
    expect([response.status, await response.json()]).toMatchObject([403, { error_code: 403 }]);
  });

  it('refuses a body that is too long', async () => {
    const { host, port } = test.broker.kafkaAddress;
    const status = await new Promise<number | undefined>((resolve, reject) => {
      const request = httpRequest({ host, port, method: 'POST', path: '/subjects/a/versions' }, (response) => {
        response.resume();
        resolve(response.statusCode);
        request.destroy();
      });
      request.on('error', reject);
      request.write(Buffer.alloc(9 * 1024 * 1024, ' '));
    });
    expect(status).toBe(413);
  });
});

describe('the HTTP of the registry', () => {
  const test = useBroker({ config: { schemaRegistryAllowedHosts: 'schemas.example' } });

  const send = (method: string, path: string, host = 'localhost'): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      const options = { ...test.broker.kafkaAddress, method, path, headers: { host }, agent: false };
      httpRequest(options, (response) => resolve(response.resume()))
        .on('error', reject)
        .end();
    });

  it.for([
    ['page.example', 403],
    ['127.0.0.1.page.example:9092', 403],
    ['localhost.page.example', 403],
    ['page.example:99999', 403],
    ['Schemas.example.:9092', 200],
    ['kafka:9092', 200],
    ['kafka.default.svc.cluster.local', 200],
    ['10.0.0.1:9092', 200],
    ['[::ffff:10.0.0.1]:9092', 200],
  ] as const)('responds to the host %s with %i', async ([host, status]) => {
    expect((await send('GET', '/subjects', host)).statusCode).toBe(status);
  });

  it('serves HEAD with the length of GET, and lists the methods of a path with 405', async () => {
    expect(await send('HEAD', '/subjects')).toMatchObject({ statusCode: 200, headers: { 'content-length': '2' } });
    expect(await send('DELETE', '/subjects')).toMatchObject({ statusCode: 405, headers: { allow: 'GET, HEAD' } });
  });

  it('does not resolve dot segments, which are names of subjects', async () => {
    expect((await send('GET', '/subjects/../subjects')).statusCode).toBe(404);
  });

  it.for(['%2E%2E', '%2e', 'a\\b'])('passes the subject %s to its route', async (subject) => {
    expect((await send('GET', `/config/${subject}?defaultToGlobal=true`)).statusCode).toBe(200);
  });

  it('takes path and host from a target in absolute form', async () => {
    expect((await send('GET', 'http://localhost/subjects?deleted=true', 'page.example')).statusCode).toBe(200);
    expect((await send('GET', 'http://page.example/subjects')).statusCode).toBe(403);
  });
});

it('closes idle HTTP connections when the broker stops', async () => {
  const broker = await startBroker();
  expect((await fetch(`${broker.registryUrl}/`)).status).toBe(200);
  await broker.close();
  await expect(fetch(`${broker.registryUrl}/`)).rejects.toThrow();
});

it('is off with schema.registry=false', async () => {
  await using broker = await startBroker({ config: { schemaRegistry: false } });
  expect(broker.registryUrl).toBeUndefined();
  await expect(fetch(`http://${broker.bootstrap}/`)).rejects.toThrow();
});
