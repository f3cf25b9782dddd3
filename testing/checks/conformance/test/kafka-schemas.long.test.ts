import {
  type Api,
  apiList,
  consumerProtocolAssignment,
  consumerProtocolSubscription,
  versionsOf,
} from '@streambus/kafka';
import { skipMissing } from '@streambus-testing/harness';
import { beforeEach, describe, expect, it } from 'vitest';
import { compareMessage } from '../src/compare-schema.ts';
import { type Definitions, fetchDefinitions } from '../src/kafka-definitions.ts';

describe("Kafka's message definitions", () => {
  const named = apiList.map((api): [string, Api] => [api.name, api]);
  let latest: Definitions;
  let releases: readonly Definitions[];

  beforeEach(async (context) => {
    latest = await fetchDefinitions('4.4.0').catch((thrown: unknown) => skipMissing(context, thrown));
    // Kafka 4 has dropped old versions of messages, which older clients still send.
    releases = [await fetchDefinitions('3.9.2'), latest];
  });

  it.each(named)('%s: key and versions', (name, api) => {
    for (const side of ['Request', 'Response']) {
      const published = releases.flatMap((find) => find(name + side) ?? []);
      const versions = published.flatMap(({ validVersions }) => validVersions.split('-').map(Number));
      const { minVersion, maxVersion } = versionsOf(api);
      expect([minVersion, maxVersion]).toEqual([Math.min(...versions), Math.max(...versions)]);
      for (const { apiKey } of published) expect(apiKey).toBe(api.key);
    }
  });

  it.each(named)('%s: every field of request and response', (name, api) => {
    const sides = [
      [`${name}Request`, api.request],
      [`${name}Response`, api.response],
    ] as const;
    const differences = releases.flatMap((find) =>
      sides.flatMap(([message, fields]) => {
        const published = find(message);
        return published === undefined ? [] : compareMessage(message, fields, api.flexible, published);
      }),
    );
    expect(differences).toEqual([]);
  });

  it.each([consumerProtocolSubscription, consumerProtocolAssignment])('$name: every field', (schema) => {
    const published = latest(schema.name);
    expect(published?.validVersions).toBe(schema.versions);
    expect(published && compareMessage(schema.name, schema.fields, schema.flexible, published)).toEqual([]);
  });

  it('a planted difference of each kind is found', () => {
    const published = latest('HeartbeatResponse') ?? expect.fail('no definition');
    const [throttle, error] = published.fields;
    const planted = {
      ...published,
      flexibleVersions: '3+',
      fields: [
        { name: 'New', type: 'string', versions: '4+', nullableVersions: '4+', tag: 2, taggedVersions: '4+' },
        ...(error === undefined ? [] : [{ ...error, type: 'int32', default: '5' }]),
        ...(throttle === undefined ? [] : [throttle]),
      ],
    };
    const { response = {}, flexible = '' } = apiList.find(({ name }) => name === 'Heartbeat') ?? {};
    expect(compareMessage('Heartbeat', response, flexible, planted)).toEqual([
      'published is Heartbeat.errorCode: int32, default 5 (version 0, 1, 2, 3, 4)',
      'ours is Heartbeat.errorCode: int16 (version 0, 1, 2, 3, 4)',
      'Heartbeat: published is flexible: true (version 3)',
      'published is Heartbeat.new: string, nullable, tag 2 (version 4)',
    ]);
    expect(
      compareMessage('Heartbeat', response, flexible, { ...published, fields: [...published.fields].reverse() }),
    ).toEqual(['published has another place for Heartbeat.errorCode: int16 (version 1, 2, 3, 4)']);
  });
});
