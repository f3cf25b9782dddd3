import {
  apiList,
  encodeRequest,
  encodeResponse,
  KafkaError,
  readCommonRequestHeader,
  readCorrelationId,
  rewriteRequestHeader,
  rewriteResponseHeader,
  versionsOf,
} from '@streambus/kafka';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { messageArbitrary } from './message-arbitrary.ts';

const int32 = fc.integer();
const clientId = fc.option(fc.string({ unit: 'grapheme', maxLength: 40 }));
const anyVersion = fc
  .constantFrom(...apiList)
  .chain((api) =>
    fc.tuple(fc.constant(api), fc.integer({ min: versionsOf(api).minVersion, max: versionsOf(api).maxVersion })),
  );

const whole = (chunks: readonly Uint8Array[]): Buffer => Buffer.concat(chunks);
const withoutLength = (chunks: readonly Uint8Array[]): Uint8Array => whole(chunks).subarray(4);

describe('rewriting headers', () => {
  it('gives the request that the other ids would have given, for every API and version', async () => {
    const cases = anyVersion.chain(([api, version]) =>
      fc.tuple(fc.constant(api), fc.constant(version), messageArbitrary(api.request, version)),
    );
    await fc.assert(
      fc.property(cases, int32, int32, clientId, clientId, ([api, version, body], before, after, oldId, newId) => {
        const request = (correlationId: number, id: string | null): Uint8Array[] =>
          encodeRequest(api, version, { correlationId, clientId: id }, body as never);
        const frame = withoutLength(request(before, oldId));
        expect(readCommonRequestHeader(frame)).toEqual({
          apiKey: api.key,
          apiVersion: version,
          correlationId: before,
          clientId: oldId,
        });
        const rewritten = rewriteRequestHeader(frame, { correlationId: after, clientId: newId });
        expect(whole(rewritten).equals(whole(request(after, newId)))).toBe(true);
        expect(whole(rewriteRequestHeader(frame, {})).equals(whole(request(before, oldId)))).toBe(true);
      }),
      { numRuns: 300 },
    );
  });

  it('gives the response that the other correlation id would have given', async () => {
    const cases = anyVersion.chain(([api, version]) =>
      fc.tuple(fc.constant(api), fc.constant(version), messageArbitrary(api.response, version)),
    );
    await fc.assert(
      fc.property(cases, int32, int32, ([api, version, body], before, after) => {
        const frame = withoutLength(encodeResponse(api, version, before, body as never));
        expect(readCorrelationId(frame)).toBe(before);
        const expected = encodeResponse(api, version, after, body as never);
        expect(whole(rewriteResponseHeader(frame, after)).equals(whole(expected))).toBe(true);
      }),
      { numRuns: 300 },
    );
  });

  it('knows the one request without a client id', () => {
    const frame = Buffer.from('00070000' + '00000005' + '0001', 'hex');
    expect(readCommonRequestHeader(frame)).toEqual({ apiKey: 7, apiVersion: 0, correlationId: 5, clientId: null });
    const rewritten = whole(rewriteRequestHeader(frame, { correlationId: 6, clientId: 'proxy' }));
    expect(rewritten.toString('hex')).toBe(`0000000a${'00070000'}${'00000006'}0001`);
  });

  it('refuses what is cut short, and ids that do not fit', () => {
    const codeOf = (run: () => unknown): unknown => {
      try {
        return run();
      } catch (thrown) {
        return thrown instanceof KafkaError ? thrown.code : thrown;
      }
    };
    const frame = Buffer.from('03e70063' + '00000007' + '00026d65', 'hex');
    for (let end = 0; end < frame.length; end++) {
      expect(codeOf(() => readCommonRequestHeader(frame.subarray(0, end)))).toBe('KAFKA_TRUNCATED');
    }
    expect(codeOf(() => readCorrelationId(new Uint8Array(3)))).toBe('KAFKA_TRUNCATED');
    expect(codeOf(() => rewriteResponseHeader(frame, 2 ** 31))).toBe('KAFKA_INVALID_VALUE');
    expect(codeOf(() => rewriteRequestHeader(frame, { clientId: 'x'.repeat(40_000) }))).toBe('KAFKA_INVALID_VALUE');
    frame.writeInt16BE(-2, 8);
    expect(codeOf(() => readCommonRequestHeader(frame))).toBe('KAFKA_MALFORMED');
  });
});
