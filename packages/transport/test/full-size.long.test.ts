import { describe } from 'vitest';

process.env['TRANSPORT_FULL_SIZE'] = '1';

describe.each([
  '../src/wire/frame-reader.test.ts',
  './compliance.test.ts',
  './messenger.test.ts',
  './readme.test.ts',
  './simulated-peer.test.ts',
  './tls.test.ts',
  './tls-reload.test.ts',
])('%s', async (file) => {
  await import(file);
});
