import { createConnectionPair } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { Hono } from 'hono';
import { expect, it } from 'vitest';
import { ConnectionStream } from './connection-stream.ts';
import { type AdminEnvironment, createHttpServer } from './http-server.ts';

it('a response may take longer than a client may be silent', async () => {
  const clock = createManualClock();
  const begun = Promise.withResolvers<void>();
  const work = Promise.withResolvers<void>();
  const app = new Hono<AdminEnvironment>().get('/slow', async (context) => {
    begun.resolve();
    await work.promise;
    return context.text('done');
  });
  const { client, server } = createConnectionPair({ host: '127.0.0.1', port: 1 }, { host: '127.0.0.1', port: 2 });
  let received = '';
  let isClosed = false;
  client.start({
    onData: (chunk) => {
      received += Buffer.from(chunk).toString();
    },
    onClose: () => {
      isClosed = true;
    },
  });
  createHttpServer(app).serve(new ConnectionStream(server, clock));
  client.write([Buffer.from('GET /slow HTTP/1.1\r\nHost: localhost\r\n\r\n')]);
  await begun.promise;
  await clock.advance(60_000);
  work.resolve();
  await expect.poll(() => received.endsWith('done') || isClosed).toBe(true);
  expect(received).toMatch(/^HTTP\/1\.1 200 OK\r\n/);
  // No request is in progress now.
  await clock.advance(10_000);
  await expect.poll(() => isClosed).toBe(true);
});
