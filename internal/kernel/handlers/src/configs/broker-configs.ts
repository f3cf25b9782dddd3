import { nearMissesKey } from '@streambus/broker-api';
import type { DescribeConfigsRequest } from '@streambus/kafka';
import {
  backupIdentitySetting,
  brokerConfigs,
  type ConfigChange,
  MetadataError,
  type MetadataState,
  parseConfigValue,
} from '@streambus/metadata';
import type { BrokerConfigEntry } from '@streambus/settings';
import { factsOfKey, isConfigKey, isOfType, parseSetting, typeWithoutEffect, whyFixed } from '@streambus/settings';
import { configSourceCode, configTypeCode } from './config-codes.ts';
import {
  type AlterResource,
  type ConfigChanges,
  type ConfigServices,
  type DescribedConfig,
  type DescribeResource,
  described,
  invalidConfig,
  invalidRequest,
  isWanted,
  refused,
  submitChange,
} from './config-resource.ts';
import { requireRemoteDefaults } from './remote-storage.ts';

/** Describes the settings of this broker, or with an empty name those of all brokers. */
export const describeBrokerConfigs: DescribeResource = ({ config, brokerConfigs: own, store }, resource, request) => {
  const { resourceName: name } = resource;
  if (name !== '' && brokerIdOf(name) !== config.nodeId)
    return refused(resource, 'INVALID_REQUEST', `broker ${name} must be queried directly; this is ${config.nodeId}`);
  // Tools that reconcile settings would delete any setting that they do not know.
  const configs = own.effective(store.state, name === '').filter((each) => each.name !== backupIdentitySetting);
  if (name !== '' && resource.configurationKeys?.includes(nearMissesKey)) {
    const values = [{ name: nearMissesKey, value: JSON.stringify(own.nearMisses), source: 'staticBroker' }] as const;
    configs.push({
      name: nearMissesKey,
      values,
      type: 'string',
      documentation: '',
      isDynamic: false,
      isImplied: false,
    });
  }
  return described(
    resource,
    configs.filter((each) => isWanted(resource, each.name)).map((each) => brokerConfig(each, request)),
  );
};

function brokerConfig(config: BrokerConfigEntry, request: DescribeConfigsRequest): DescribedConfig {
  const { name, values, type, documentation, isDynamic, isImplied } = config;
  const [first] = values;
  // The value of an unknown setting may be a password.
  const isSecret = type === undefined;
  const shown = (value: string | undefined): string | null => (isSecret ? null : (value ?? null));
  return {
    name,
    value: shown(first?.value),
    readOnly: !isDynamic,
    isDefault: isImplied || first === undefined || first.source === 'default',
    configSource: configSourceCode(first?.source ?? 'default'),
    isSensitive: isSecret,
    synonyms: request.includeSynonyms
      ? values.map((each) => ({ name: each.name, value: shown(each.value), source: configSourceCode(each.source) }))
      : [],
    configType: type === undefined ? 0 : configTypeCode(type),
    documentation: request.includeDocumentation && documentation !== '' ? documentation : null,
  };
}

/** Changes settings of one broker, or of all brokers. */
export const alterBrokerConfigs: AlterResource = async (services, { resourceName: name }, changes, validateOnly) => {
  const brokerId = name === '' ? undefined : brokerIdOf(name);
  if (name !== '' && (brokerId === undefined || !services.store.state.brokers.has(brokerId)))
    throw invalidRequest(`there is no broker ${name}`);
  for (const change of changes.changes) requireAllowed(services, change, brokerId === undefined);
  requireCapacity(services.store.state, brokerId, changes);
  const addressee = brokerId === undefined ? {} : { brokerId };
  const identity = services.store.state.clusterConfigs.get(backupIdentitySetting);
  // Replacing all cluster settings must keep the setting that the brokers maintain themselves.
  const kept: ConfigChange[] =
    changes.replace === true && brokerId === undefined && identity !== undefined
      ? [{ operation: 'set', key: backupIdentitySetting, value: identity }]
      : [];
  const command = {
    kind: 'configureBroker',
    ...addressee,
    ...changes,
    changes: [...kept, ...changes.changes],
  } as const;
  requireRemoteDefaults(services, command);
  await submitChange(services, command, validateOnly);
  if (!validateOnly) warnWithoutEffect(services, changes.changes);
};

/** @throws MetadataError for a setting that cannot be changed; any setting may be deleted */
function requireAllowed({ brokerConfigs: own }: ConfigServices, change: ConfigChange, isForAll: boolean): void {
  const { key, operation } = change;
  // Defaults of topic settings are checked with the command, whatever Kafka's rules for them are.
  if (operation === 'delete') return;
  if (key === backupIdentitySetting)
    throw invalidRequest(`setting ${key} is maintained by the brokers; it can only be deleted`);
  const isKnownToMetadata = brokerConfigs.has(key);
  if (!isKnownToMetadata && own.isDynamic(key) === false) {
    const reason = whyFixed(key, isForAll);
    const isOwn = isConfigKey(key) && typeWithoutEffect(key) === undefined;
    if (isOwn)
      throw invalidRequest(`setting ${key} cannot be changed while brokers run; start them with another value`);
    if (reason !== undefined) throw invalidRequest(`setting ${key} ${reason}`);
  }
  if (operation !== 'set') {
    if (isKnownToMetadata) return;
    throw invalidConfig(`setting ${key} is not a list; ${operation} applies only to lists`);
  }
  const { value } = change;
  const problem = isKnownToMetadata ? problemOf(key, value) : ownProblemOf(key, value);
  if (problem !== undefined) throw invalidRequest(problem);
}

/**
 * Limit on the settings of one broker, or of all brokers. Unknown names are stored too, and every metadata replica
 * holds them in memory.
 */
const maxSettings = 1000;
/** Maximum length of an unknown setting's name and value, in characters. */
const maxUnknownLength = 10_000;

/** @throws MetadataError if the metadata would have too many settings */
function requireCapacity(
  { brokers, clusterConfigs }: MetadataState,
  brokerId: number | undefined,
  { changes, replace }: ConfigChanges,
): void {
  const configs = brokerId === undefined ? clusterConfigs : (brokers.get(brokerId)?.configs ?? clusterConfigs);
  const present = replace ? [] : configs.keys();
  const set = changes.filter(({ operation }) => operation !== 'delete').map(({ key }) => key);
  if (set.length > 0 && new Set([...present, ...set]).size > maxSettings)
    throw invalidRequest(`more than ${maxSettings} settings would be set; delete unused ones first`);
}

function problemOf(key: string, value: string): string | undefined {
  try {
    parseConfigValue('broker', key, value);
    return undefined;
  } catch (thrown) {
    if (thrown instanceof MetadataError) return thrown.message;
    throw thrown;
  }
}

function ownProblemOf(key: string, value: string): string | undefined {
  const shown = JSON.stringify(value.slice(0, 100));
  if (isConfigKey(key))
    return parseSetting(key, value) === undefined
      ? `setting ${key} cannot be ${shown}; allowed: ${factsOfKey(key).allowed}`
      : undefined;
  if (key.length + value.length > maxUnknownLength)
    return `setting ${key.slice(0, 100)} has ${key.length + value.length} characters; at most ${maxUnknownLength} are kept`;
  const type = typeWithoutEffect(key);
  if (type === undefined || (isOfType(type, value) && !(countsThreads(key) && Number(value) < 1))) return undefined;
  return `setting ${key} cannot be ${shown}; allowed: ${type}${countsThreads(key) ? ' from 1 on' : ''}`;
}

function countsThreads(key: string): boolean {
  return /threads|fetchers/.test(key);
}

/** Warns once for each setting that a client has set and that has no effect. */
function warnWithoutEffect({ brokerConfigs: own, logger }: ConfigServices, changes: readonly ConfigChange[]): void {
  const set = changes.filter(({ operation }) => operation !== 'delete').map(({ key }) => key);
  for (const key of own.newWithoutEffect(set)) {
    if (isConfigKey(key.replace(/^listener\.name\.[^.]+\./, '')))
      logger.warn(
        { code: 'SB_STATIC_SETTING', setting: key },
        `setting ${key} is stored and has no effect: start the broker with it`,
      );
    else
      logger.warn(
        { code: 'SB_SETTING_WITHOUT_EFFECT', setting: key },
        `setting ${key} of brokers is stored and has no effect in StreamBus`,
      );
  }
}

function brokerIdOf(name: string): number | undefined {
  return /^\d{1,10}$/.test(name) ? Number(name) : undefined;
}
