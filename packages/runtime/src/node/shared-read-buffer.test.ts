import { expect, it } from 'vitest';
import type { Connection } from '../ports/network.ts';
import { createNodeNetwork } from './node-network.ts';

/** Collects what a connection receives, as the views that it was lent and as copies. */
function receive(connection: Connection, expectedBytes: number) {
  const lent: Uint8Array[] = [];
  const copies: Uint8Array[] = [];
  const ended = Promise.withResolvers<void>();
  let received = 0;
  connection.start({
    borrowsData: true,
    onData(chunk) {
      lent.push(chunk);
      copies.push(new Uint8Array(chunk));
      received += chunk.length;
      // Reading goes on after a pause within the callback.
      connection.pause();
      setImmediate(() => connection.resume());
      if (received === expectedBytes) connection.write([Uint8Array.of(1)]);
    },
    onEnd: () => connection.end(),
    onClose: () => ended.resolve(),
  });
  return { lent, copies, ended: ended.promise };
}

it('accepted and outgoing connections read into one buffer', async () => {
  const network = createNodeNetwork();
  const sent = Uint8Array.from({ length: 1_000_000 }, (_, index) => index % 251);
  const accepted = Promise.withResolvers<ReturnType<typeof receive>>();
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, (connection) =>
    accepted.resolve(receive(connection, sent.length)),
  );
  const client = await network.connect(listener.address, { timeoutMs: 10_000 });
  const response = receive(client, 0);
  client.write([sent]);
  const server = await accepted.promise;
  await expect.poll(() => response.copies).toEqual([Uint8Array.of(1)]);
  client.end();
  await Promise.all([server.ended, response.ended]);
  await listener.close();
  expect(Buffer.compare(Buffer.concat(server.copies), sent)).toBe(0);
  expect(new Set([...server.lent, ...response.lent].map(({ buffer }) => buffer)).size).toBe(1);
});

it('reads into the memory that the receiver names, and into the shared buffer afterwards', async () => {
  const network = createNodeNetwork();
  const own = new Uint8Array(1_000_000);
  const [begin, all, last] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
    Promise.withResolvers<Uint8Array>(),
  ];
  let received = 0;
  const listener = await network.listen({ host: '127.0.0.1', port: 0 }, (connection) =>
    connection.start({
      borrowsData: true,
      nextMemory: () => (received < own.length ? own.subarray(received) : undefined),
      onData(chunk) {
        if (received === own.length) last.resolve(chunk);
        // The first bytes come before anything was named.
        else if (received === 0) own.set(chunk);
        else expect([chunk.buffer, chunk.byteOffset]).toEqual([own.buffer, received]);
        if (received < own.length) received += chunk.length;
        begin.resolve();
        if (received === own.length) all.resolve();
      },
      onClose() {},
    }),
  );
  const sent = Uint8Array.from(own, (_, index) => index % 251);
  const client = await network.connect(listener.address, { timeoutMs: 10_000 });
  client.start({ onData() {}, onClose() {} });
  client.write([sent.subarray(0, 10)]);
  await begin.promise;
  client.write([sent.subarray(10)]);
  await all.promise;
  client.write([Uint8Array.of(1)]);
  expect((await last.promise).buffer).not.toBe(own.buffer);
  expect(Buffer.compare(own, sent)).toBe(0);
  client.end();
  await listener.close();
});
