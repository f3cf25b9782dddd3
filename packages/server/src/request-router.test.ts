import { apis, decodeRequestHeader, decodeResponse, encodeRequest, encodeResponse } from '@streambus/kafka';
import { inMemory } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { Handler, RequestContext } from './handler.ts';
import { RequestRouter } from './request-router.ts';
import { createServerMetrics } from './server-metrics.ts';

function response(topics: number) {
  return {
    brokers: [],
    clusterId: 'c',
    controllerId: 1,
    topics: Array.from({ length: topics }, (_, index) => ({
      errorCode: index === topics - 1 ? 3 : 0,
      name: `topic-${index}`,
      partitions: [],
    })),
  };
}

it('encodes a long response to a short request in many turns of the event loop', async () => {
  const clock = createManualClock({ msPerLook: 1 });
  const long = response(100_000);
  const handler = { api: apis.metadata, handle: () => long } as unknown as Handler;
  const metrics = createServerMetrics();
  const router = new RequestRouter([handler], (api) => metrics.request(api), clock);
  const frame = Buffer.concat(encodeRequest(apis.metadata, 9, { correlationId: 7, clientId: 'c' }, { topics: null }));
  const header = decodeRequestHeader(frame.subarray(4));
  const before = clock.turn;
  const encoded = await clock.until(
    Promise.resolve(router.dispatch(frame.subarray(4), header, {} as RequestContext, () => {})),
  );
  expect(clock.turn - before).toBeGreaterThan(10);
  expect(encoded.errorCode).toBe(3);
  expect(Buffer.concat(inMemory(encoded.chunks)).equals(Buffer.concat(encodeResponse(apis.metadata, 9, 7, long)))).toBe(
    true,
  );
});

it.each([
  ['responds to ApiVersions with the APIs of its handlers', [], [3, 18]],
  [
    'leaves ApiVersions to a handler for it',
    [{ api: apis.apiVersions, handle: () => ({ errorCode: 0, apiKeys: [] }) }],
    [],
  ],
])('%s', async (_what, more, keys) => {
  const metrics = createServerMetrics();
  const handlers = [{ api: apis.metadata, handle: () => response(1) }, ...more];
  const router = new RequestRouter(handlers, (api) => metrics.request(api), createManualClock());
  const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
  const frame = Buffer.concat(
    encodeRequest(apis.apiVersions, 3, { correlationId: 7, clientId: 'c' }, software),
  ).subarray(4);
  const encoded = await router.dispatch(frame, decodeRequestHeader(frame), {} as RequestContext, () => {});
  const { apiKeys } = decodeResponse(apis.apiVersions, 3, Buffer.concat(inMemory(encoded.chunks)), 8);
  expect(apiKeys.map(({ apiKey }) => apiKey)).toEqual(keys);
});

it('refuses two APIs with the same key, and names both', () => {
  const metrics = createServerMetrics();
  const handlers = [apis.metadata, { ...apis.metadata, name: 'Census' }].map((api) => ({
    api,
    handle: () => response(1),
  }));
  expect(() => new RequestRouter(handlers, (api) => metrics.request(api), createManualClock())).toThrow(
    'Metadata and Census both use it',
  );
});
