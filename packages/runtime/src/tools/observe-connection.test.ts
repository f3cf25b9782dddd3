import { expect, it } from 'vitest';
import type { SendablePiece } from '../ports/file-range.ts';
import { createConnectionPair } from './connection-pair.ts';
import { observeConnection } from './observe-connection.ts';

it('an observer sees what passes before its user does, and the connection works as before', async () => {
  const pair = createConnectionPair({ host: '10.0.0.1', port: 1 }, { host: '10.0.0.2', port: 2 });
  const seen: string[] = [];
  const read = (chunks: readonly SendablePiece[]): string => Buffer.concat(chunks as Uint8Array[]).toString();
  const client = observeConnection(pair.client, {
    onData: (chunk) => seen.push(`arrives ${read([chunk])}`),
    onWrite: (chunks) => seen.push(`leaves ${read(chunks)}`),
    onClose: () => seen.push('closes'),
  });
  const closed = new Promise<void>((resolve) => {
    client.start({
      onData: (chunk) => seen.push(`read ${read([chunk])}`),
      onClose: () => {
        seen.push('closed');
        resolve();
      },
    });
  });
  pair.server.start({
    onData(chunk) {
      pair.server.write([Buffer.from(`response to ${read([chunk])}`)]);
      pair.server.end();
    },
    onClose() {},
  });
  const sent = new Promise<void>((resolve) => client.write([Buffer.from('hello')], resolve));
  await Promise.all([sent, closed]);
  expect(seen).toEqual(['leaves hello', 'arrives response to hello', 'read response to hello', 'closes', 'closed']);
  expect(client.remoteAddress).toEqual({ host: '10.0.0.2', port: 2 });
});
