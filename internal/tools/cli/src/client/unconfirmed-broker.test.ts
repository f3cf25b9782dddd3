import { type AddressInfo, createServer } from 'node:net';
import { apis, createFrameCutter, decodeRequestHeader, encodeResponse } from '@streambus/kafka';
import { expect, it, onTestFinished } from 'vitest';
import { Endpoint } from './endpoint.ts';
import { createTransport } from './transport.ts';

/** Broker 1 is the bootstrap address, and has lost the controller. Each broker names itself as the controller. */
async function start(second: { readonly isUnconfirmed?: boolean; readonly clusterId?: string }) {
  const brokers: { nodeId: number; host: string; port: number }[] = [];
  const apiKeys = [{ apiKey: apis.metadata.key, minVersion: 0, maxVersion: 9 }];
  for (const state of [{ isUnconfirmed: true }, second]) {
    const nodeId = brokers.length + 1;
    const metadata = { brokers, topics: [], clusterId: 'one', controllerId: nodeId, ...state };
    const server = createServer((socket) => {
      const cutter = createFrameCutter();
      socket.on('error', () => {});
      socket.on('data', (chunk: Buffer) => {
        for (const frame of cutter.push(chunk)) {
          const { apiKey, apiVersion, correlationId } = decodeRequestHeader(frame);
          const response =
            apiKey === apis.apiVersions.key
              ? encodeResponse(apis.apiVersions, apiVersion, correlationId, { errorCode: 0, apiKeys })
              : encodeResponse(apis.metadata, apiVersion, correlationId, metadata);
          socket.write(Buffer.concat(response));
        }
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => new Promise<void>((resolve) => server.close(() => resolve())));
    brokers.push({ nodeId, host: '127.0.0.1', port: (server.address() as AddressInfo).port });
  }
  const warnings: string[] = [];
  const connection = {
    clientId: 'test',
    bootstrapBrokers: [`127.0.0.1:${brokers[0]?.port}`],
    connectTimeout: 60_000,
    requestTimeout: 60_000,
    onUnconfirmed: (problem: string) => void warnings.push(problem),
  };
  return { connection, warnings };
}

it('moves to an advertised broker, except with requests for the unconfirmed one', async () => {
  const { connection, warnings } = await start({});
  const transport = createTransport(connection, 'cannot do it', { needsConfirmation: true });
  expect(await transport.call('any', apis.metadata, { topics: [] })).toMatchObject({ controllerId: 2 });
  expect(await transport.call({ broker: 1 }, apis.metadata, { topics: [] })).toMatchObject({ controllerId: 1 });
  expect(warnings).toEqual([]);
});

it.each([{ isUnconfirmed: true }, { clusterId: 'other' }])(
  'warns or refuses if the other broker has %j',
  async (second) => {
    const { connection, warnings } = await start(second);
    const transport = createTransport(connection, 'cannot do it');
    expect(await transport.call('any', apis.metadata, { topics: [] })).toMatchObject({ controllerId: 1 });
    expect(warnings).toEqual([expect.stringContaining('may be out of date')]);
    await expect(new Endpoint(connection, 'cannot do it', 0).connection()).rejects.toThrow('may be out of date');
  },
);
