import type {
  AlterConfigsRequest,
  AlterConfigsResponseInput,
  DescribeConfigsRequest,
  DescribeConfigsResponseInput,
} from '@streambus/kafka';
import { type ErrorName, errorCode } from '@streambus/kafka';
import {
  applyCommand,
  type ConfigChange,
  type ConfigType,
  MetadataError,
  type SingleCommand,
} from '@streambus/metadata';
import type { BrokerServices } from '../services/services.ts';
import { configTypeCode } from './config-codes.ts';

/** The services that read and change settings of any resource. */
export type ConfigServices = Pick<
  BrokerServices,
  | 'authorizer'
  | 'config'
  | 'clock'
  | 'logger'
  | 'logLevels'
  | 'store'
  | 'topicConfigs'
  | 'brokerConfigs'
  | 'partitions'
  | 'replicaPositions'
>;

/** A resource with settings, such as a topic or a broker. */
export type Resource = Pick<AlterConfigsRequest['resources'][number], 'resourceType' | 'resourceName'>;
export type ResourceToDescribe = DescribeConfigsRequest['resources'][number];

export type DescribedResource = DescribeConfigsResponseInput['results'][number];
export type DescribedConfig = DescribedResource['configs'][number];
export type AlteredResource = AlterConfigsResponseInput['responses'][number];

/** Describes the settings of one resource of one type. */
export type DescribeResource = (
  services: ConfigServices,
  resource: ResourceToDescribe,
  request: DescribeConfigsRequest,
) => DescribedResource;

export interface ConfigChanges {
  /** Whether other settings return to their defaults. */
  readonly replace: boolean;
  readonly changes: readonly ConfigChange[];
}

/**
 * Changes the settings of one resource of one type.
 *
 * @throws MetadataError for an invalid change
 */
export type AlterResource = (
  services: ConfigServices,
  resource: Resource,
  changes: ConfigChanges,
  validateOnly: boolean,
) => Promise<void>;

/** Whether a client requests the setting `name`. */
export function isWanted({ configurationKeys: keys }: ResourceToDescribe, name: string): boolean {
  // Old clients request all settings by an empty list.
  return keys === null || keys.length === 0 || keys.includes(name);
}

export function described(resource: Resource, configs: readonly DescribedConfig[]): DescribedResource {
  const { resourceType, resourceName } = resource;
  return { errorCode: errorCode('NONE'), errorMessage: '', resourceType, resourceName, configs };
}

/** A setting that can be changed and is not sensitive. */
export interface OwnSetting {
  readonly name: string;
  readonly type: ConfigType;
  readonly defaultValue: string;
  readonly documentation: string;
}

/** Kafka's code for a default value. */
export const defaultSource = 5;

/** @param own - the value that is set for the resource, with Kafka's code for its source; undefined if none is set */
export function describedSetting(
  { name, type, defaultValue, documentation }: OwnSetting,
  own: { readonly value: string; readonly source: number } | undefined,
  synonyms: DescribedConfig['synonyms'],
  request: DescribeConfigsRequest,
): DescribedConfig {
  return {
    name,
    value: own?.value ?? defaultValue,
    readOnly: false,
    isDefault: own === undefined,
    isSensitive: false,
    configSource: own?.source ?? defaultSource,
    synonyms: request.includeSynonyms ? synonyms : [],
    configType: configTypeCode(type),
    documentation: request.includeDocumentation ? documentation : null,
  };
}

export function refused(resource: Resource, error: ErrorName, errorMessage: string): DescribedResource {
  const { resourceType, resourceName } = resource;
  return { errorCode: errorCode(error), errorMessage, resourceType, resourceName, configs: [] };
}

/**
 * Proposes a change of settings to the cluster, or only checks it.
 *
 * @throws MetadataError if it is refused
 */
export async function submitChange(
  { store }: ConfigServices,
  command: SingleCommand,
  validateOnly: boolean,
): Promise<void> {
  const response = validateOnly ? applyCommand(store.state, command).answer : await store.submit(command);
  if (response.status !== 'applied') throw new MetadataError(response.refusal.code, response.refusal.message);
}

/** An error of the request itself. */
export function invalidRequest(message: string): MetadataError {
  return new MetadataError('INVALID_REQUEST', message);
}

/** A setting, or a value of one, that is not allowed. */
export function invalidConfig(message: string): MetadataError {
  return new MetadataError('INVALID_CONFIG', message);
}
