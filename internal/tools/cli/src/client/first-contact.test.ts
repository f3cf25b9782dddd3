import { createServer, type Server, type Socket } from 'node:net';
import { expect, it } from 'vitest';
import { requireBroker } from './first-contact.ts';

/** Something that listens on a free port, and does one thing to each connection. */
async function serve(respond: (socket: Socket) => void): Promise<{ readonly address: string } & AsyncDisposable> {
  const server: Server = createServer((socket) => {
    socket.on('error', () => {}).once('data', () => respond(socket));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  const close = (): Promise<void> => new Promise((resolve) => server.close(() => resolve()));
  return { address: `127.0.0.1:${port}`, [Symbol.asyncDispose]: close };
}

const connectionTo = (...bootstrapBrokers: string[]) => ({
  clientId: 'test',
  bootstrapBrokers,
  connectTimeout: 5000,
  requestTimeout: 5000,
});

const contact = (...addresses: string[]): Promise<unknown> =>
  requireBroker(connectionTo(...addresses), 'cannot do it').then(
    () => 'a broker',
    (error: Error) => error.message,
  );

/** Responses to ApiVersions 3 and Metadata 1, without APIs, brokers and topics. */
const apiVersions = Buffer.from([0, 0, 0, 12, 0, 0, 0, 1, 0, 0, 1, 0, 0, 0, 0, 0]);
const metadata = Buffer.from([0, 0, 0, 16, 0, 0, 0, 2, ...Array(12).fill(0)]);

const asBroker = (socket: Socket): void => {
  socket.write(apiVersions);
  socket.once('data', () => socket.end(metadata));
};

it.each([
  ['HTTP/1.1 400 Bad Request\r\n\r\n', 'speaks HTTP (admin.listen does; clients connect to kafka.listen)'],
  ['SBTP\u0002\u0000\u0000', 'is for other brokers (peer.listen; clients connect to kafka.listen)'],
  ['220 mail.example ESMTP\r\n', 'does not speak the Kafka protocol'],
  ['', 'closed the connection without a response (it may expect TLS, or be another kind of server)'],
])('names what responds with %j', async (response, found) => {
  await using server = await serve((socket) => socket.end(Buffer.from(response, 'latin1')));
  expect(await contact(server.address)).toBe(
    `cannot do it: no Kafka broker responds: ${server.address} ${found}; start one with "streambus dev", or name another with --bootstrap`,
  );
});

it('is content with one broker among several addresses, and tells of each where there is none', async () => {
  await using mail = await serve((socket) => socket.end('220 mail.example ESMTP\r\n'));
  await using broker = await serve(asBroker);
  // Closed last, or one of the others could get its port.
  const closed = await serve(() => {});
  await closed[Symbol.asyncDispose]();
  expect(await contact(closed.address, mail.address, broker.address)).toBe('a broker');
  expect(await contact(closed.address, mail.address)).toContain(
    `${closed.address} cannot be reached (connect ECONNREFUSED ${closed.address}); ${mail.address} does not speak`,
  );
});

it.each([
  [
    'that expects TLS',
    'expects TLS: pass its CA certificate with --tls-ca FILE',
    '\u0015\u0003\u0001\u0000\u0002\u0002\u0046',
  ],
  ['that requires a login', 'requires authentication: name a user with --user NAME', apiVersions],
])('does not advise to start a broker beside one %s', async (_case, found, response) => {
  await using server = await serve((socket) => {
    socket.write(response as Buffer, 'latin1');
    socket.once('data', () => socket.end());
    if (response !== apiVersions) socket.end();
  });
  expect(await contact(server.address)).toBe(`cannot do it: ${server.address} ${found}`);
});
