import { createServer, type Server, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { createCa } from '@streambus/certificates';
import { expect, it } from 'vitest';
import { requireBroker } from './first-contact.ts';
import { openBroker } from './open-broker.ts';
import { RegistryClient } from './schemas/registry-client.ts';

type Backend = (socket: Socket) => void;

const onRequest =
  (respond: Backend): Backend =>
  (socket) =>
    socket.on('error', () => {}).once('data', () => respond(socket));
const serve = (respond: Backend) => balance(onRequest(respond));

/** Listens on a free port, and passes connections to the backends in turn. */
async function balance(...backends: readonly Backend[]): Promise<{ readonly address: string } & AsyncDisposable> {
  let accepted = 0;
  const server: Server = createServer((socket) => backends[accepted++ % backends.length]?.(socket));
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

const { certificate: cert, privateKey: key } = createCa({
  name: 'broker',
  validity: { notBefore: new Date(0), notAfter: new Date(1) },
});
const tls = { rejectUnauthorized: false };
const securedTo = (address: string) => ({ ...connectionTo(address), connectTimeout: 60_000, security: { tls } });
const afterTls =
  (respond: Backend): Backend =>
  (socket) =>
    onRequest(respond)(new TLSSocket(socket, { isServer: true, cert, key }));
const closing = onRequest((socket) => socket.end());

it.concurrent.for<readonly [string, Backend]>([
  ['closes during the TLS handshake', closing],
  ['resets during the TLS handshake', onRequest((socket) => socket.resetAndDestroy())],
  ['is silent during the TLS handshake', onRequest(() => {})],
  ['closes after the TLS handshake', afterTls((socket) => socket.end())],
  ['is silent after the TLS handshake', afterTls(() => {})],
  ['closes after its first response', afterTls((socket) => socket.end(apiVersions))],
])('reaches another broker behind a load balancer if one %s', async ([, stopping], { expect }) => {
  await using server = await balance(stopping, afterTls(asBroker));
  const connection = securedTo(server.address);
  expect(await requireBroker(connection, 'cannot do it')).toEqual(connection);
});

it('retries the later connections of a command too, but not a probe', async () => {
  await using server = await balance(closing, afterTls(asBroker));
  const connection = securedTo(server.address);
  (await openBroker(server.address, connection)).close();
  await expect(openBroker(server.address, { ...connection, contactTimeout: 60_000 })).rejects.toThrow('handshake');
});

it('retries a request to a registry that closes during the TLS handshake, even a deletion', async () => {
  await using server = await balance(
    closing,
    afterTls((socket) => socket.end('HTTP/1.0 200 OK\r\n\r\n[1]')),
  );
  const registry = new RegistryClient({ urls: [`https://${server.address}`], tls });
  expect(await registry.ask('DELETE', '/subjects/a').finally(() => registry.close())).toEqual([1]);
});

it('says that a listener does not use TLS if it closes during every handshake', async () => {
  await using server = await balance(closing);
  await expect(requireBroker(securedTo(server.address), 'cannot do it')).rejects.toMatchObject({
    code: 'CLI_FAILED',
    message: `cannot do it: ${server.address} does not use TLS: omit --tls-ca`,
  });
});
