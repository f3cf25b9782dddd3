import { describe } from 'vitest';

process.env['TEST_FULL'] = 'true';

describe.each([
  '../src/wire/frame-reader.test.ts',
  './compliance.test.ts',
  './messenger.test.ts',
  './parity.test.ts',
  './readme.test.ts',
  './simulated-peer.test.ts',
  './tls.test.ts',
  './tls-reload.test.ts',
])('%s', async (file) => {
  await import(file);
});
