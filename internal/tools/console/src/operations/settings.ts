import { alterConfigs, describeConfig, requireKnownResets, throwIfAny } from '@streambus/client/admin';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { failAs } from '../http/console-error.ts';
import type { Setting, SettingChanges } from '../schemas/settings.ts';

/** A topic, a broker or a group. An empty name of a broker stands for all brokers. */
export interface Resource {
  readonly type: 'topic' | 'broker' | 'group';
  readonly name: string;
}

/** In the order of Kafka's codes (KIP-226, KIP-569). */
const sources: readonly Setting['source'][] = ['other', 'topic', 'broker', 'cluster', 'file', 'default'];
const types: readonly Setting['type'][] = [
  ...(['string', 'boolean', 'string', 'integer', 'integer', 'integer', 'number', 'list', 'string', 'secret'] as const),
];

/** Reads all settings of a resource, defaults included. @throws ConsoleError */
export async function readSettings(cluster: ClusterClient, resource: Resource): Promise<readonly Setting[]> {
  const configs = await describeConfig(cluster, resource.type, resource.name, { includeDocumentation: true }).catch(
    failAs(subjectOf(resource), permissionOn(resource, 'DescribeConfigs')),
  );
  return configs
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
  const entries = Object.entries(changes);
  await requireKnownResets(cluster, resource.type, resource.name, entries)
    .then(() => alterConfigs(cluster, resource.type, [resource.name], entries))
    .then(throwIfAny)
    .catch(failAs(subjectOf(resource), permissionOn(resource, 'AlterConfigs')));
}

function subjectOf({ type, name }: Resource): string {
  return name === '' ? 'the brokers' : `${type} ${name}`;
}

function permissionOn({ type }: Resource, permission: string): string {
  return type === 'broker' ? `${permission} on the cluster` : permission;
}
