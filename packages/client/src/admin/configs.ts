import type { ClusterLink } from '../cluster/cluster-link.ts';
import {
  alterConfigs,
  type ConfigType,
  configSources,
  describeConfig,
  requireKnownResets,
} from './operations/configs.ts';
import { throwIfAny } from './operations/results.ts';
import { type TopicRef, topicName } from './topic-name.ts';
import { withRetries } from './with-retries.ts';

/** A resource that has settings. The broker `'all'` has the settings that were changed for the whole cluster. */
export type ConfigResource =
  { readonly topic: TopicRef } | { readonly broker: number | 'all' } | { readonly group: string };

export type ConfigChanges = Readonly<Record<string, string | number | boolean | undefined>>;

export interface ConfigValue {
  /** Null for secrets. */
  readonly value: string | null;
  /** Whether it was set for this resource. */
  readonly isSet: boolean;
  readonly isReadOnly: boolean;
}

export async function readConfig(
  link: ClusterLink,
  resource: ConfigResource,
): Promise<ReadonlyMap<string, ConfigValue>> {
  const { type, name, ownSource, label } = resolve(resource);
  const what = `read the settings of ${label}`;
  const configs = await withRetries(link, what, (transport) => describeConfig(transport, type, name));
  return new Map(
    configs.map((config) => [
      config.name,
      { value: config.value, isSet: config.configSource === ownSource, isReadOnly: config.readOnly },
    ]),
  );
}

export async function changeConfig(link: ClusterLink, resource: ConfigResource, changes: ConfigChanges): Promise<void> {
  const { type, name, label } = resolve(resource);
  const entries = toEntries(changes);
  await withRetries(link, `change the settings of ${label}`, async (transport) => {
    await requireKnownResets(transport, type, name, entries);
    throwIfAny(await alterConfigs(transport, type, [name], entries));
  });
}

/** Converts values to their string form in the protocol, or to null if they are unset. */
export function toEntries(changes: ConfigChanges): readonly (readonly [string, string | null])[] {
  return Object.entries(changes).map(([key, value]) => [key, value === undefined ? null : String(value)]);
}

function resolve(resource: ConfigResource): { type: ConfigType; name: string; ownSource: number; label: string } {
  if ('topic' in resource && resource.topic !== undefined) {
    const name = topicName(resource.topic);
    return { type: 'topic', name, ownSource: configSources.topic, label: `the topic ${name}` };
  }
  if ('group' in resource && resource.group !== undefined) {
    const name = resource.group;
    return { type: 'group', name, ownSource: configSources.group, label: `the group ${name}` };
  }
  const { broker } = resource as { readonly broker: number | 'all' };
  if (broker === 'all') return { type: 'broker', name: '', ownSource: configSources.cluster, label: 'the brokers' };
  return { type: 'broker', name: String(broker), ownSource: configSources.broker, label: `broker ${broker}` };
}
