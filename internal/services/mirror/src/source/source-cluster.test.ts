import { configSources } from '@streambus/client/admin';
import type { ClusterLink } from '@streambus/client/parts';
import { expect, it } from 'vitest';
import { SourceCluster } from './source-cluster.ts';

async function settingsWith(value: string, configSource: number) {
  const configs = ['delete.retention.ms', 'retention.ms'].map((name) => ({ name, value, configSource }));
  const response = { results: [{ resourceName: 'table', errorCode: 0, errorMessage: null, configs }] };
  const link = { reserveConnection: () => undefined, call: async () => response } as unknown as ClusterLink;
  return (await new SourceCluster(link).settingsOf(['table'])).settings.get('table');
}

it("reads Redpanda's unlimited tombstone retention as the largest value", async () => {
  const expected = new Map([
    ['delete.retention.ms', '9223372036854775807'],
    ['retention.ms', '-1'],
  ]);
  expect((await settingsWith('-1', configSources.default))?.effective).toEqual(expected);
  expect((await settingsWith('-1', configSources.topic))?.configured).toEqual(expected);
});

it('keeps a tombstone retention of 0', async () => {
  expect((await settingsWith('0', configSources.topic))?.own.get('delete.retention.ms')).toBe('0');
});

function sourceWith(metadata: object): SourceCluster {
  const view = { apply: () => {}, topic: () => undefined, brokers: new Map() };
  const link = { reserveConnection: () => undefined, view, refresh: async () => {}, call: async () => metadata };
  return new SourceCluster(link as unknown as ClusterLink);
}

it('does not take the empty metadata of a starting broker for a cluster without topics', async () => {
  await expect(sourceWith({ brokers: [], topics: [] }).refresh()).rejects.toMatchObject({ retriable: true });
});

it('omits a topic whose name is internal only in this cluster', async () => {
  const topics = ['_audit', '__streambus_delays'].map((name) => ({
    name,
    errorCode: 0,
    isInternal: false,
    partitions: [],
  }));
  const source = sourceWith({ brokers: [{ nodeId: 1 }], topics });
  await source.refresh();
  expect([...source.topics.keys()]).toEqual(['_audit']);
  expect([...source.unreadable.keys()]).toEqual(['__streambus_delays']);
});
