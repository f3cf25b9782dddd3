import { apis } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { requireSuccess } from '../http/console-error.ts';
import type { Setting, SettingChanges } from '../schemas/settings.ts';

/** Kafka's codes for resources with settings. */
export const resourceTypes = { topic: 2, broker: 4, group: 32 } as const;

/** A topic, a broker or a group. An empty name of a broker stands for all brokers. */
export interface Resource {
  readonly type: keyof typeof resourceTypes;
  readonly name: string;
}

/** In the order of Kafka's codes (KIP-226, KIP-569). */
const sources: readonly Setting['source'][] = ['other', 'topic', 'broker', 'cluster', 'file', 'default'];
const types: readonly Setting['type'][] = [
  ...(['string', 'boolean', 'string', 'integer', 'integer', 'integer', 'number', 'list', 'string', 'secret'] as const),
];
/** Kafka's codes for changes (KIP-339). */
const operations = { set: 0, delete: 1 } as const;

/** Reads all settings of a resource, defaults included. @throws ConsoleError */
export async function readSettings(cluster: ClusterClient, resource: Resource): Promise<readonly Setting[]> {
  const { results } = await cluster.call(
    apis.describeConfigs,
    {
      resources: [{ ...toRequest(resource), configurationKeys: null }],
      includeDocumentation: true,
    },
    atBroker(resource),
  );
  const [result] = results;
  requireSuccess(
    result?.errorCode ?? 0,
    subjectOf(resource),
    rightOn(resource, 'DescribeConfigs'),
    result?.errorMessage,
  );
  return (result?.configs ?? [])
    .map(({ name, value, configSource, configType, readOnly: isReadOnly, documentation }) => ({
      name,
      value,
      isReadOnly,
      documentation: documentation ?? '',
      source: sources[configSource] ?? ('other' as const),
      type: types[configType] ?? ('string' as const),
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Sets or removes values. All changes are made, or none. @throws ConsoleError */
export async function changeSettings(
  cluster: ClusterClient,
  resource: Resource,
  changes: SettingChanges,
): Promise<void> {
  const configs = Object.entries(changes).map(([name, value]) => ({
    name,
    value,
    configOperation: value === null ? operations.delete : operations.set,
  }));
  const request = { resources: [{ ...toRequest(resource), configs }], validateOnly: false };
  const { responses } = await cluster.call(apis.incrementalAlterConfigs, request, atBroker(resource));
  for (const { errorCode, errorMessage } of responses)
    requireSuccess(errorCode, subjectOf(resource), rightOn(resource, 'AlterConfigs'), errorMessage);
}

function toRequest({ type, name }: Resource) {
  return { resourceType: resourceTypes[type], resourceName: name };
}

/** A broker knows its own settings only. */
function atBroker({ type, name }: Resource): { readonly brokerId?: number } {
  return type === 'broker' && name !== '' ? { brokerId: Number(name) } : {};
}

function subjectOf({ type, name }: Resource): string {
  return name === '' ? 'the brokers' : `${type} ${name}`;
}

function rightOn({ type }: Resource, right: string): string {
  return type === 'broker' ? `${right} on the cluster` : right;
}
