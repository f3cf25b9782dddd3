import { createServer } from 'node:net';
import { manageMirrors } from '@streambus/broker-api';
import {
  type Api,
  apiByKey,
  apis,
  createFrameCutter,
  decodeRequestHeader,
  encodeResponse,
  errorCodes,
  manageQueue,
  queueActions,
  type ResponseInputOf,
} from '@streambus/kafka';
import { expect, it } from 'vitest';
import { UnknownRequestError } from './endpoint.ts';
import { createTransport } from './transport.ts';

const tlsHandshake = 0x16;

/**
 * A broker without topics that supports Metadata up to version 7, and whose coordinator is not ready at first. It does not
 * respond to mirror requests, and its first request for a queue times out.
 */
async function startOldBroker({ requestTimeout = 60_000, closesOnMirrorRequest = false } = {}) {
  const requests: string[] = [];
  const apiKeys = [
    { apiKey: apis.metadata.key, minVersion: 0, maxVersion: 7 },
    { apiKey: apis.offsetFetch.key, minVersion: 8, maxVersion: 8 },
    { apiKey: apis.findCoordinator.key, minVersion: 0, maxVersion: 3 },
  ];
  const fetchErrors = [errorCodes.NOT_COORDINATOR, errorCodes.COORDINATOR_LOAD_IN_PROGRESS];
  const queueErrors = [errorCodes.REQUEST_TIMED_OUT];
  const server = createServer((socket) => {
    const cutter = createFrameCutter();
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) => {
      // After a closed connection, the command checks whether the broker expects TLS.
      if (chunk[0] === tlsHandshake) return void socket.destroy();
      for (const frame of cutter.push(chunk)) {
        if (Buffer.from(frame).readInt16BE(0) === manageMirrors.key) {
          if (closesOnMirrorRequest) socket.destroy();
          return;
        }
        if (Buffer.from(frame).readInt16BE(0) === manageQueue.key) {
          const response = { errorCode: queueErrors.shift() ?? 0, counts: [], jobs: [] };
          const [version, id] = [Buffer.from(frame).readInt16BE(2), Buffer.from(frame).readInt32BE(4)];
          socket.write(Buffer.concat(encodeResponse(manageQueue, version, id, response)));
          return;
        }
        const { apiKey, apiVersion, correlationId } = decodeRequestHeader(frame);
        requests.push(`${apiByKey(apiKey)?.name} ${apiVersion}`);
        const respond = <A extends Api>(api: A, response: ResponseInputOf<A>) =>
          socket.write(Buffer.concat(encodeResponse(api, apiVersion, correlationId, response)));
        const self = { nodeId: 1, host: '127.0.0.1', port: socket.localPort ?? 0 };
        if (apiKey === apis.apiVersions.key) respond(apis.apiVersions, { errorCode: 0, apiKeys });
        else if (apiKey === apis.findCoordinator.key) respond(apis.findCoordinator, { errorCode: 0, ...self });
        else if (apiKey === apis.metadata.key) respond(apis.metadata, { brokers: [self], topics: [] });
        else
          respond(apis.offsetFetch, {
            groups: [{ groupId: 'billing', topics: [], errorCode: fetchErrors.shift() ?? 0 }],
          });
      }
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const bootstrapBrokers = [`127.0.0.1:${(server.address() as { port: number }).port}`];
  const connection = { clientId: 'test', bootstrapBrokers, connectTimeout: 60_000, requestTimeout };
  return {
    requests,
    connection,
    transport: createTransport(connection, 'cannot do it', { returnsErrorsOf: manageQueue }),
    [Symbol.asyncDispose]: () => new Promise<void>((resolve) => server.close(() => resolve())),
  };
}

it('sends consecutive requests over the first connection, in negotiated versions', async () => {
  await using broker = await startOldBroker();
  await broker.transport.call('any', apis.metadata, { topics: [] });
  await broker.transport.call('any', apis.metadata, { topics: [] }, { maxVersion: 4 });
  await expect(broker.transport.call('any', apis.describeGroups, { groups: [] })).rejects.toThrow(
    /^cannot do it: \S+ does not support DescribeGroups/,
  );
  expect(broker.requests).toEqual(['ApiVersions 3', 'Metadata 1', 'Metadata 7', 'Metadata 4']);
});

it('does not let another broker respond for one that is not running', async () => {
  await using broker = await startOldBroker();
  await expect(broker.transport.call({ broker: 2 }, apis.metadata, { topics: [] })).rejects.toThrow(
    'cannot do it: broker 2 is not running',
  );
});

const mirrorRequest = { action: 0, name: '', settings: [], topics: [] };

it('advises an upgrade when a running broker closes the connection at a StreamBus request', async () => {
  await using broker = await startOldBroker({ closesOnMirrorRequest: true });
  await expect(broker.transport.call('any', manageMirrors, mirrorRequest)).rejects.toThrow(
    'does not know this request',
  );
});

it('concludes that a request is unknown only if every broker has shown it', async () => {
  await using old = await startOldBroker({ closesOnMirrorRequest: true });
  await using silent = await startOldBroker({ requestTimeout: 500 });
  await expect(old.transport.call('any', manageMirrors, mirrorRequest)).rejects.toBeInstanceOf(UnknownRequestError);

  const bootstrapBrokers = [old, silent].flatMap(({ connection }) => connection.bootstrapBrokers);
  const both = createTransport({ ...silent.connection, bootstrapBrokers }, 'cannot do it');
  const call = both.call('any', manageMirrors, mirrorRequest);
  await expect(call).rejects.toThrow('did not respond within 0.5 s');
  await expect(call).rejects.not.toBeInstanceOf(UnknownRequestError);
});

it('reports a timeout of a StreamBus request as a timeout', async () => {
  await using broker = await startOldBroker({ requestTimeout: 500 });
  await expect(broker.transport.call('any', manageMirrors, mirrorRequest)).rejects.toThrow(
    'did not respond within 0.5 s',
  );
});

it('retries a group whose coordinator is moving or loading', async () => {
  await using broker = await startOldBroker();
  const request = { groups: [{ groupId: 'billing', topics: null }] };
  const response = await broker.transport.call({ coordinator: 'group', key: 'billing' }, apis.offsetFetch, request);
  expect(response).toMatchObject({ groups: [{ errorCode: 0 }] });
  expect(broker.requests.filter((name) => name.startsWith('FindCoordinator'))).toHaveLength(2);
});

it.each([
  [false, 'REQUEST_TIMED_OUT'],
  [undefined, 'NONE'],
] as const)('repeats a request that has timed out unless isRepeatable is false: %s', async (isRepeatable, error) => {
  await using broker = await startOldBroker();
  const request = { action: queueActions.indexOf('delete'), topic: 'mails', partition: 0 };
  const response = await broker.transport.call('any', manageQueue, request, { isRepeatable });
  expect(response).toMatchObject({ errorCode: errorCodes[error] });
});
