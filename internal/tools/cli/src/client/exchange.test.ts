import { apis } from '@streambus/kafka';
import { type Connection, createConnectionPair, type Network } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { exchange } from './exchange.ts';

/** As real connections do: what has arrived is overwritten after the call. */
function borrowing(connection: Connection): Connection {
  return Object.assign(Object.create(connection), {
    localAddress: connection.localAddress,
    remoteAddress: connection.remoteAddress,
    start: (handlers: Parameters<Connection['start']>[0]) =>
      connection.start({
        ...handlers,
        onData(chunk) {
          const borrowed = Buffer.from(chunk);
          handlers.onData(borrowed);
          borrowed.fill(0);
        },
      }),
    write: (...call: Parameters<Connection['write']>) => connection.write(...call),
    destroy: () => connection.destroy(),
    end: () => connection.end(),
  }) as Connection;
}

it.each([
  ['HTTP/1.1 400 Bad Request\r\n\r\n', 'speaks HTTP'],
  ['\x15\x03\x03\x00\x02\x02\x46', 'expects TLS'],
])('says what is at an address that responds with %j', async (response, expected) => {
  const { client, server } = createConnectionPair({ host: '10.0.0.1', port: 1 }, { host: '10.0.0.2', port: 2 });
  server.start({ onData: () => void server.write([Buffer.from(response, 'latin1')]), onClose() {} });
  const network = { connect: async () => borrowing(client) } as unknown as Network;
  const connection = { clientId: 'test', requestTimeout: 60_000, connectTimeout: 60_000 } as never;
  const request = { api: apis.apiVersions, version: 0, request: {} } as never;
  await expect(exchange(network, '10.0.0.2:2', connection, request)).rejects.toThrow(expected);
});
