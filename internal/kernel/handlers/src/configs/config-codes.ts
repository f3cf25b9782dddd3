import type { ConfigSource, ConfigType } from '@streambus/metadata';

/** Codes for the source of a setting (KIP-226). */
const sources: Readonly<Record<ConfigSource, number>> = {
  topic: 1,
  dynamicBroker: 2,
  dynamicCluster: 3,
  staticBroker: 4,
  default: 5,
};

/** Codes for the type of a setting (KIP-569). */
const types: Readonly<Record<ConfigType, number>> = { boolean: 1, string: 2, int: 3, long: 5, double: 6, list: 7 };

export function configSourceCode(source: ConfigSource): number {
  return sources[source];
}

export function configTypeCode(type: ConfigType): number {
  return types[type];
}

/** Codes for the types of resources with settings. */
export const resourceType = { topic: 2, broker: 4, brokerLogger: 8, clientMetrics: 16, group: 32 } as const;

/** For error messages. */
export const resourceTypes = '2 (topic), 4 (broker), 8 (loggers of a broker), 16 (client metrics) and 32 (group)';
