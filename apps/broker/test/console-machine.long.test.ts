import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { makeDirectory } from './cli-process.ts';
import { ask, hostOf, startMachine } from './machine-processes.ts';
import { waitOptions } from './wait-options.ts';

it('the console of a machine with several processes is served by one that is ready', async () => {
  using directory = makeDirectory();
  await using machine = await startMachine(5, join(directory.path, 'data'), 2, ['--admin-login', 'remote']);
  await ask(machine.bootstrap, 'topics', 'create', 'orders');
  const base = `http://${hostOf(5)}:9644`;
  const get = async (path: string, headers: Record<string, string> = {}): Promise<[number, string]> => {
    const response = await fetch(`${base}${path}`, { headers });
    return [response.status, await response.text()];
  };
  const [status, page] = await get('/', { accept: 'text/html' });
  expect([status, page]).toEqual([200, expect.stringContaining('<title>StreamBus</title>')]);
  const [, script = ''] = /src="\.(\/assets\/[^"]+)"/.exec(page) ?? [];
  expect(await get(script)).toMatchObject([200, expect.stringContaining('api/v1')]);
  expect(await get('/')).toMatchObject([200, expect.stringContaining('/health/live')]);
  const listTopics = async (): Promise<readonly string[]> => {
    const [, text] = await get('/api/v1/topics');
    return JSON.parse(text).topics.map(({ name }: { name: string }) => name);
  };
  expect(await listTopics()).toEqual(['orders']);
  // Clients are told the address of the machine, not that of a process.
  expect(JSON.parse((await get('/api/v1/listeners'))[1])).toMatchObject({
    listeners: [{ host: hostOf(5), port: 9092 }],
  });
  const created = await fetch(`${base}/api/v1/topics`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'payments' }),
  });
  expect(created.status).toBe(200);
  expect((await get('/api/v1/topics', { 'sec-fetch-site': 'cross-site' }))[0]).toBe(403);
  expect((await get('/api/v1/topics', { 'x-forwarded-for': '203.0.113.7' }))[0]).toBe(401);

  await machine.kill(5);
  await vi.waitFor(async () => expect(await listTopics()).toEqual(['orders', 'payments']), waitOptions);
});
