import {
  apiByKey,
  apis,
  decodeResponse,
  decodeResponseHeader,
  encodeRequest,
  firstPrivateApiKey,
  isServed,
} from '@streambus/kafka';
import { connectClient, errorName, given, servedVersions, useBroker, zeroId } from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { describe, expect, it } from 'vitest';

const software = { clientSoftwareName: 'a-client', clientSoftwareVersion: '1.0' };

/** The header of a request as an old client writes it, with an unknown version. */
function unknownVersion(version: number, body: Uint8Array): Buffer {
  const header = Buffer.alloc(4 + 8 + 2);
  header.writeInt32BE(8 + 2 + body.length, 0);
  header.writeInt16BE(18, 4);
  header.writeInt16BE(version, 6);
  header.writeInt32BE(77_777, 8);
  header.writeInt16BE(-1, 12);
  return Buffer.concat([header, body]);
}

describe('ApiVersions', () => {
  const test = useBroker();

  it.each(servedVersions(apis.apiVersions))('v%i lists what is served', async (version) => {
    const response = await test.client.call(apis.apiVersions, version, software);
    expect(response.errorCode).toBe(0);
    const rows = new Map(response.apiKeys.map((row) => [row.apiKey, [row.minVersion, row.maxVersion]]));
    expect(Object.fromEntries(rows)).toEqual({
      0: [0, 13],
      1: [4, 18],
      2: [0, 11],
      3: [0, 13],
      8: [0, 10],
      9: [0, 10],
      10: [0, 6],
      11: [0, 9],
      12: [0, 4],
      13: [0, 5],
      14: [0, 5],
      15: [0, 6],
      16: [0, 5],
      17: [0, 1],
      18: [0, 5],
      19: [0, 7],
      20: [0, 6],
      21: [0, 2],
      22: [0, 5],
      23: [0, 4],
      24: [0, 5],
      25: [0, 4],
      26: [0, 5],
      27: [0, 2],
      28: [0, 6],
      29: [1, 3],
      30: [1, 3],
      31: [1, 3],
      32: [0, 4],
      33: [0, 2],
      34: [0, 2],
      35: [0, 5],
      36: [0, 2],
      37: [0, 3],
      38: [1, 3],
      39: [1, 2],
      40: [1, 2],
      41: [1, 3],
      42: [0, 3],
      43: [0, 2],
      44: [0, 1],
      45: [0, 1],
      46: [0, 0],
      47: [0, 0],
      48: [0, 1],
      49: [0, 1],
      50: [0, 0],
      51: [0, 0],
      55: [0, 2],
      57: [0, 2],
      60: [0, 2],
      61: [0, 0],
      64: [0, 0],
      65: [0, 0],
      66: [0, 2],
      68: [0, 1],
      69: [0, 1],
      74: [0, 1],
      75: [0, 0],
      76: [1, 1],
      77: [1, 1],
      78: [1, 2],
      79: [1, 2],
      80: [0, 1],
      81: [0, 0],
      88: [0, 1],
      89: [0, 1],
      90: [0, 1],
      91: [0, 0],
      92: [0, 0],
      93: [0, 0],
    });
  });

  it('lists the APIs of client telemetry while there is a subscription to client metrics', async () => {
    const listed = async (): Promise<boolean> => {
      const { apiKeys } = await test.client.call(apis.apiVersions, 4, software);
      return apiKeys.some(({ apiKey }) => apiKey === apis.pushTelemetry.key);
    };
    const alter = async (configOperation: number): Promise<void> => {
      const configs = [{ name: 'metrics', configOperation, value: '*' }];
      const resources = [{ resourceType: 16, resourceName: 'all', configs }];
      await test.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    };
    expect(await listed()).toBe(false);
    await alter(0);
    expect(await listed()).toBe(true);
    await alter(1);
    expect(await listed()).toBe(false);
    await using always = await startBroker({ config: { clientTelemetryAnnounce: true } });
    await using client = await connectClient(always.bootstrap);
    const { apiKeys } = await client.call(apis.apiVersions, 4, software);
    expect(apiKeys.map(({ apiKey }) => apiKey)).toContain(apis.getTelemetrySubscriptions.key);
  });

  it('remembers what a client calls itself, so that subscriptions can tell clients apart by it', async () => {
    const match = {
      name: 'match',
      configOperation: 0,
      value: 'client_software_name=a-.*,client_software_version=1\\..*',
    };
    const configs = [match, { name: 'metrics', configOperation: 0, value: 'some.' }];
    const resources = [{ resourceType: 16, resourceName: 'matching', configs }];
    await test.client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    const wantedOf = async (clientSoftwareName: string): Promise<readonly string[]> => {
      await using client = await connectClient(test.broker.bootstrap);
      await client.call(apis.apiVersions, 3, { ...software, clientSoftwareName });
      const asked = await client.call(apis.getTelemetrySubscriptions, 0, { clientInstanceId: zeroId });
      return asked.requestedMetrics;
    };
    expect(await wantedOf('a-client')).toEqual(['some.']);
    expect(await wantedOf('b-client')).toEqual([]);
    const removed = configs.map((config) => ({ ...config, configOperation: 1 }));
    await test.client.call(apis.incrementalAlterConfigs, 1, {
      resources: [{ resourceType: 16, resourceName: 'matching', configs: removed }],
      validateOnly: false,
    });
  });

  it('names the features in force, and leaves out those that may be off for clients of version 3', async () => {
    const { finalizedFeatures, finalizedFeaturesEpoch, supportedFeatures } = await test.client.call(
      apis.apiVersions,
      4,
      software,
    );
    expect(finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])).toEqual([
      ['eligible.leader.replicas.version', 1],
      ['group.version', 1],
      ['metadata.version', 33],
      ['share.version', 2],
      ['streams.version', 1],
      ['transaction.version', 2],
    ]);
    expect(finalizedFeaturesEpoch).toBeGreaterThan(0);
    expect(supportedFeatures.map(({ name }) => name)).toEqual([
      'eligible.leader.replicas.version',
      'group.version',
      'metadata.version',
      'share.version',
      'streams.version',
      'transaction.version',
    ]);
    const older = await test.client.call(apis.apiVersions, 3, software);
    expect(older.supportedFeatures.map(({ name }) => name)).toEqual(['metadata.version']);
  });

  it.each([6, 99, 32_767])('v%i, which is unknown, gets a v0 response with the row of ApiVersions', async (version) => {
    const client = await test.connect();
    client.write(unknownVersion(version, Buffer.from([0, 2, 0x61, 2, 0x31, 0])));
    const frame = await client.nextFrame();
    const { correlationId, bodyStart } = decodeResponseHeader(apis.apiVersions, 0, frame);
    expect(correlationId).toBe(77_777);
    const response = decodeResponse(apis.apiVersions, 0, frame, bodyStart);
    expect(errorName(response.errorCode)).toBe('UNSUPPORTED_VERSION');
    expect(response.apiKeys).toEqual([expect.objectContaining({ apiKey: 18, minVersion: 0, maxVersion: 5 })]);
    // The same connection goes on with a version that is known.
    expect((await client.call(apis.apiVersions, 3, software)).errorCode).toBe(0);
  });

  it.each(['', ' ', '-a', 'a-', 'a b', 'ä', 'a/b'])('refuses a client that calls itself %j', async (name) => {
    for (const version of servedVersions(apis.apiVersions, 3)) {
      for (const body of [
        { ...software, clientSoftwareName: name },
        { ...software, clientSoftwareVersion: name },
      ]) {
        const response = await test.client.call(apis.apiVersions, version, body);
        expect(errorName(response.errorCode)).toBe('INVALID_REQUEST');
      }
    }
  });

  it('a version of another API that is not served ends the connection, and no other', async () => {
    for (const [api, version] of [
      [apis.produce, 2],
      [apis.fetch, 3],
    ] as const) {
      const client = await test.connect();
      const body = {
        acks: 1,
        timeoutMs: 1,
        topicData: [],
        maxWaitMs: 0,
        minBytes: 0,
        topics: [],
        forgottenTopicsData: [],
      };
      client.write(Buffer.concat(encodeRequest(api, version, { correlationId: 1, clientId: null }, body)));
      await client.ended;
    }
    expect((await test.client.call(apis.apiVersions, 0, software)).errorCode).toBe(0);
  });

  it('whatever is listed has a schema, and is served but for old formats of Produce', async () => {
    const { apiKeys } = await test.client.call(apis.apiVersions, 4, software);
    for (const { apiKey, minVersion, maxVersion } of apiKeys) {
      if (apiKey >= firstPrivateApiKey) continue;
      const api = given(apiByKey(apiKey));
      const refused = [];
      for (let version = minVersion; version <= maxVersion; version++)
        if (!isServed(api, version)) refused.push(version);
      expect(refused).toEqual(apiKey === 0 ? [0, 1, 2] : []);
    }
  });
});
