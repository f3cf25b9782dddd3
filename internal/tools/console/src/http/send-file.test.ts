import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { getRequestListener } from '@hono/node-server';
import { Hono } from 'hono';
import { expect, it } from 'vitest';
import type { ConsoleEnvironment } from './environment.ts';
import { sendFile } from './send-file.ts';

it('closes the connection when a file cannot be completed', async () => {
  async function* parts(): AsyncGenerator<string, void> {
    yield 'one\n';
    yield '';
    yield 'two\n';
    throw new Error('the leader has died');
  }
  const app = new Hono<ConsoleEnvironment>();
  app.get('/', (context) => sendFile(context, parts(), { name: 'a.csv', contentType: 'text/csv' }));
  const server = createServer(getRequestListener(app.fetch, { overrideGlobalObjects: false }));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    expect(response.status).toBe(200);
    const received: string[] = [];
    const read = async (): Promise<void> => {
      for await (const part of response.body ?? []) received.push(Buffer.from(part).toString());
    };
    await expect(read()).rejects.toThrow();
    expect(received.join('')).toBe('one\ntwo\n');
  } finally {
    server.close();
  }
});
