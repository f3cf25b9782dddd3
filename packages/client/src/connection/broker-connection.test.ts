import { apis, decodeRequestHeader, encodeResponse, errorCodes } from '@streambus/kafka';
import { type Connection, type ConnectionHandlers, silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { readOptions } from '../support/options/check-options.ts';
import type { ClientSettings, LoginExchange } from '../support/options/connect-options.ts';
import { BrokerConnection } from './broker-connection.ts';

const requestTimeoutMs = 30_000;

/** Connects to a scripted broker, which leaves heartbeats for the test to respond to. */
async function connect({
  maxAuthenticateVersion = 2,
  maxVersionsVersion = 3,
  latencyMs = 0,
  sasl = undefined as ClientSettings['sasl'],
} = {}) {
  const clock = createManualClock();
  let handlers: ConnectionHandlers | undefined;
  const later = (callback: () => void) =>
    latencyMs > 0 ? clock.setTimer(latencyMs, callback) : queueMicrotask(callback);
  const reply = (chunks: readonly Uint8Array[]): void => void later(() => handlers?.onData(Buffer.concat(chunks)));
  const apiKeys = [
    { apiKey: apis.saslAuthenticate.key, minVersion: 0, maxVersion: maxAuthenticateVersion },
    { apiKey: apis.heartbeat.key, minVersion: 0, maxVersion: 4 },
    { apiKey: apis.shareAcknowledge.key, minVersion: 1, maxVersion: 1 },
  ];
  const authenticateVersions: number[] = [];
  const heartbeats: { readonly text: string; respond(throttleTimeMs: number): void }[] = [];
  const write = (chunks: readonly Uint8Array[]): boolean => {
    const frame = Buffer.concat(chunks).subarray(4);
    const { apiKey, apiVersion: version, correlationId: id } = decodeRequestHeader(frame);
    if (apiKey === apis.apiVersions.key && version > maxVersionsVersion) {
      const own = { apiKey, minVersion: 0, maxVersion: maxVersionsVersion };
      reply(encodeResponse(apis.apiVersions, 0, id, { errorCode: errorCodes.UNSUPPORTED_VERSION, apiKeys: [own] }));
    } else if (apiKey === apis.apiVersions.key)
      reply(encodeResponse(apis.apiVersions, version, id, { errorCode: 0, apiKeys }));
    if (apiKey === apis.saslHandshake.key)
      reply(encodeResponse(apis.saslHandshake, version, id, { errorCode: 0, mechanisms: ['PLAIN'] }));
    if (apiKey === apis.saslAuthenticate.key) {
      authenticateVersions.push(version);
      const body = { errorCode: 0, errorMessage: null, authBytes: new Uint8Array() };
      reply(encodeResponse(apis.saslAuthenticate, version, id, body));
    }
    if (apiKey === apis.heartbeat.key) {
      const respond = (throttleTimeMs: number): void =>
        reply(encodeResponse(apis.heartbeat, version, id, { errorCode: 0, throttleTimeMs }));
      heartbeats.push({ text: frame.toString(), respond });
    }
    return true;
  };
  const start = (given: ConnectionHandlers): void => {
    handlers = given;
  };
  const socket = { start, write, destroy: () => {} } as unknown as Connection;
  const settings = readOptions({ connectTimeoutMs: requestTimeoutMs, requestTimeoutMs, sasl });
  const ports = { clock, random: createSeededRandom(1), logger: silentLogger, dial: async () => socket };
  const opening = BrokerConnection.open({ host: '127.0.0.1', port: 1 }, settings, ports);
  const connection = await (latencyMs > 0 ? clock.until(opening) : opening);
  const beat = (groupId: string) => connection.call(apis.heartbeat, { groupId, generationId: 1, memberId: 'm' });
  return { clock, connection, authenticateVersions, heartbeats, beat, reply };
}

it.each([0, 1, 2])('authenticates with version %i if that is the broker’s newest', async (maxAuthenticateVersion) => {
  const sasl = { mechanism: 'PLAIN', username: 'alice', password: 'secret' } as const;
  const { authenticateVersions } = await connect({ maxAuthenticateVersion, sasl });
  expect(authenticateVersions).toEqual([maxAuthenticateVersion]);
});

it('authenticates if each round trip is shorter than requestTimeoutMs', async () => {
  const sasl = {
    mechanism: 'CUSTOM',
    authenticate: async ({ send }: LoginExchange) => void (await send(Buffer.of(1))),
  };
  const { connection } = await connect({ latencyMs: requestTimeoutMs - 1, sasl });
  expect(connection.isClosed).toBe(false);
});

it('learns the versions of a broker that has only an old ApiVersions', async () => {
  const { connection } = await connect({ maxVersionsVersion: 2 });
  expect(connection.versionOf(apis.heartbeat)).toBe(4);
});

it('does not take a timeout of the first request for missing authentication', async () => {
  const { clock, beat } = await connect();
  const results = Promise.allSettled([beat('first')]);
  await clock.advance(requestTimeoutMs);
  expect(await results).toMatchObject([{ reason: { code: 'CLIENT_UNREACHABLE' } }]);
});

it('does not time out an acknowledgement while an earlier response is arriving', async () => {
  const { clock, connection, reply } = await connect();
  const request = { groupId: 'workers', memberId: 'm', shareSessionEpoch: 1, topics: [] };
  const results = Promise.allSettled([connection.call(apis.shareAcknowledge, request)]);
  // The length prefix of a frame of 1 MiB.
  reply([Uint8Array.of(0, 16, 0, 0)]);
  for (let parts = 0; parts < 3; parts++) {
    reply([new Uint8Array(100)]);
    await clock.advance(0);
    await clock.advance(requestTimeoutMs - 1);
  }
  expect(connection.isClosed).toBe(false);
  await clock.advance(1);
  expect(await results).toMatchObject([{ reason: { code: 'CLIENT_UNREACHABLE' } }]);
});

it('sends nothing while it is throttled, and then the requests in their order', async () => {
  const { clock, connection, heartbeats, beat } = await connect();
  const first = beat('first');
  heartbeats[0]?.respond(5000);
  await first;
  const later = Promise.allSettled([beat('second'), beat('third')]);
  await clock.advance(4999);
  expect(heartbeats).toHaveLength(1);
  await clock.advance(1);
  expect(heartbeats.map(({ text }) => /first|second|third/.exec(text)?.[0])).toEqual(['first', 'second', 'third']);
  connection.close();
  await later;
});

it('counts the timeout of a request that is under way from the end of the throttle', async () => {
  const { clock, connection, heartbeats, beat } = await connect();
  const results = Promise.allSettled([beat('first'), beat('second')]);
  heartbeats[0]?.respond(90_000);
  await clock.advance(0);
  await clock.advance(90_000 + requestTimeoutMs - 1);
  expect(connection.isClosed).toBe(false);
  await clock.advance(1);
  expect(await results).toMatchObject([{ status: 'fulfilled' }, { reason: { code: 'CLIENT_UNREACHABLE' } }]);
});

it('fails throttled requests at once when the connection closes', async () => {
  const { connection, heartbeats, beat } = await connect();
  const first = beat('first');
  heartbeats[0]?.respond(90_000);
  await first;
  const second = beat('second');
  connection.close();
  await expect(second).rejects.toMatchObject({ code: 'CLIENT_UNREACHABLE' });
});
