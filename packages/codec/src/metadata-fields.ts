import {
  type BrokerEndpoint,
  type BrokerStatus,
  type ConfiguredKind,
  type ConfigValues,
  type Demotion,
  type LostRecords,
  type ResourceConfigs,
  type SupportedFeature,
  sortedMapOf,
} from '@streambus/metadata';
import { count, type EnumTable, enumTable, int32 } from './fields.ts';
import type { metadata as wire } from './generated/metadata.js';

/** The numbers of `BrokerStatus`. */
export const brokerStatuses: EnumTable<BrokerStatus> = enumTable('status of a broker', [
  'fenced',
  'active',
  'draining',
]);

/** The numbers of `LostRecords`. */
export const lostRecords: EnumTable<LostRecords> = enumTable('loss of a replica', ['tail', 'everything']);

const kinds: readonly ConfiguredKind[] = ['group', 'clientMetrics', 'mirror'];

/** The numbers of `ConfiguredKind`. */
export const configuredKinds: EnumTable<ConfiguredKind> = enumTable('kind of what has settings', kinds);

export function resourceConfigsToWire(configs: ResourceConfigs): wire.ConfiguredResource.$Properties[] {
  return kinds.flatMap((kind) =>
    Array.from(configs[kind], ([name, values]) => ({
      resource: configuredKinds.encode(kind),
      name,
      configs: configsToWire(values),
    })),
  );
}

export function resourceConfigsFromWire(resources: readonly wire.ConfiguredResource.$Properties[]): ResourceConfigs {
  const configsOf = (kind: ConfiguredKind): ResourceConfigs[ConfiguredKind] =>
    sortedMapOf(
      resources
        .filter(({ resource }) => configuredKinds.decode(resource ?? 0) === kind)
        .map(({ name, configs }) => [name ?? '', configsFromWire(configs ?? [])]),
    );
  return { group: configsOf('group'), clientMetrics: configsOf('clientMetrics'), mirror: configsOf('mirror') };
}

export function endpointToWire({ listener, host, port }: BrokerEndpoint): wire.Endpoint.$Properties {
  return { listener, host, port: int32(port, 'port') };
}

export function endpointFromWire(endpoint: wire.Endpoint.$Properties): BrokerEndpoint {
  return { listener: endpoint.listener ?? '', host: endpoint.host ?? '', port: endpoint.port ?? 0 };
}

const stages = enumTable('stage of a demotion', ['demoted', 'recovering']);
const symptoms = enumTable('symptom', ['disk', 'process', 'network', 'link', 'operator']);

export function demotionToWire({ stage, symptom, peerId, sinceMs }: Demotion): wire.Demotion.$Properties {
  return {
    stage: stages.encode(stage),
    symptom: symptoms.encode(symptom),
    peerId: peerId === undefined ? null : int32(peerId, 'peer id'),
    sinceMs: count(sinceMs, 'time of a demotion'),
  };
}

export function demotionFromWire({ stage, symptom, peerId, sinceMs }: wire.Demotion.$Properties): Demotion {
  return {
    stage: stages.decode(stage ?? 0),
    symptom: symptoms.decode(symptom ?? 0),
    ...given('peerId', peerId),
    sinceMs: sinceMs ?? 0,
  };
}

export function featureToWire({ name, minLevel, maxLevel }: SupportedFeature): wire.SupportedFeature.$Properties {
  return { name, minLevel: int32(minLevel, 'minLevel'), maxLevel: int32(maxLevel, 'maxLevel') };
}

export function featureFromWire(feature: wire.SupportedFeature.$Properties): SupportedFeature {
  return { name: feature.name ?? '', minLevel: feature.minLevel ?? 0, maxLevel: feature.maxLevel ?? 0 };
}

export function configsToWire(configs: ConfigValues): wire.ConfigEntry.$Properties[] {
  return Array.from(configs, ([key, value]) => ({ key, value }));
}

export function configsFromWire(entries: readonly wire.ConfigEntry.$Properties[]): ConfigValues {
  return new Map(entries.map(({ key, value }) => [key ?? '', value ?? '']));
}

/** Returns an object with the field if it has a value, and an empty one otherwise. */
export function given<Name extends string, Value>(
  name: Name,
  value: Value | null | undefined,
): { readonly [Key in Name]?: Value } {
  return value === null || value === undefined ? {} : ({ [name]: value } as { readonly [Key in Name]: Value });
}
