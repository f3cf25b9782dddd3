import { createRecordingLogger } from '@streambus/runtime/testing';
import { Hono } from 'hono';
import { expect, it } from 'vitest';
import type { ConsoleApp } from './environment.ts';
import { respondWithError } from './respond-with-error.ts';

it('logs an unexpected error, but no request that the browser has aborted', async () => {
  const logger = createRecordingLogger();
  const app: ConsoleApp = new Hono();
  app.onError((thrown, context) => respondWithError(context, thrown, logger));
  app.get('/records', ({ req }) => {
    req.raw.signal.throwIfAborted();
    throw new Error('broken');
  });

  const leaving = new AbortController();
  const request = new Request('http://localhost/records', { signal: leaving.signal });
  leaving.abort();
  await app.request(request);
  expect(logger.lines).toEqual([]);

  expect((await app.request('/records')).status).toBe(500);
  expect(logger.lines).toMatchObject([{ level: 'error', fields: { path: '/records' } }]);
});
