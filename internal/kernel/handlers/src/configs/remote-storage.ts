import {
  applyCommand,
  type CommandOf,
  type ConfigValues,
  effectiveTopicConfig,
  hasRemoteStorage,
  metadataLevel,
  remoteStorageFromLevel,
} from '@streambus/metadata';
import type { BrokerServices } from '../services/services.ts';
import { invalidConfig } from './config-resource.ts';

type Services = Pick<BrokerServices, 'config' | 'store' | 'topicConfigs'>;

const keys = [
  ...['cleanup.policy', 'local.retention.bytes', 'local.retention.ms', 'remote.log.copy.disable'],
  ...['remote.log.delete.on.disable', 'remote.storage.enable', 'retention.bytes', 'retention.ms'],
];

/** Validates a change of a topic's settings: {@link requireRemoteSettings}. */
export function requireRemoteChange(services: Services, command: CommandOf<'configureTopic'>): void {
  const { state } = services.store;
  const before = state.topics.get(command.name)?.configs;
  if (before === undefined) return;
  const after = applyCommand(state, command).state.topics.get(command.name)?.configs;
  if (after !== undefined) requireRemoteSettings(services, after, before);
}

/**
 * Refuses a broker default that would make a topic with remote storage compacted. @throws MetadataError
 * `INVALID_CONFIG`
 */
export function requireRemoteDefaults({ store }: Pick<Services, 'store'>, command: CommandOf<'configureBroker'>): void {
  if (!command.changes.some(({ key, operation }) => key === 'log.cleanup.policy' && operation !== 'delete')) return;
  const after = applyCommand(store.state, command).state;
  const layers = command.brokerId === undefined ? {} : { brokerId: command.brokerId };
  for (const { name, configs } of after.topics.values()) {
    if (!hasRemoteStorage(configs)) continue;
    const policy = effectiveTopicConfig(after, configs, 'cleanup.policy', layers);
    if (!Array.isArray(policy) || !policy.includes('compact')) continue;
    throw invalidConfig(
      `log.cleanup.policy=${policy.join()} would apply to topic ${name}, which has remote.storage.enable=true and cannot be compacted; set cleanup.policy=delete on that topic first`,
    );
  }
}

/**
 * Validates the settings for the remote storage together with the defaults of this broker, as Kafka does.
 *
 * @param before - the settings of an existing topic
 * @throws MetadataError `INVALID_CONFIG`
 */
export function requireRemoteSettings(services: Services, configs: ConfigValues, before?: ConfigValues): void {
  const wasEnabled = before !== undefined && valuesOf(services, before).get('remote.storage.enable') === 'true';
  const values = valuesOf(services, configs);
  if (values.get('remote.storage.enable') !== 'true') {
    if (!wasEnabled || values.get('remote.log.delete.on.disable') === 'true') return;
    throw invalidConfig(
      'remote.storage.enable becomes false, and old records are in the remote storage only; allowed: remote.log.delete.on.disable=true, which deletes them, or remote.storage.enable=true with remote.log.copy.disable=true, which keeps them',
    );
  }
  if (!wasEnabled) requireStorage(services);
  const policy = values.get('cleanup.policy') ?? '';
  if (policy !== '' && policy !== 'delete') {
    throw invalidConfig(`cleanup.policy is ${policy}; with remote.storage.enable=true, it must be delete`);
  }
  for (const what of ['ms', 'bytes']) requireWithin(values, what);
}

function requireStorage({ config, store }: Services): void {
  if (!config.remoteLogStorageSystemEnable) {
    throw invalidConfig(
      'remote.storage.enable is true; it must be false, because the brokers run without remote.log.storage.system.enable=true',
    );
  }
  if (metadataLevel(store.state) >= remoteStorageFromLevel) return;
  throw invalidConfig(
    'remote.storage.enable is true; this will be allowed when every broker of the cluster runs this version',
  );
}

/** Local retention must not exceed total retention. -1 means no limit, and -2 means the same as the total. */
function requireWithin(values: ReadonlyMap<string, string>, what: string): void {
  const [whole, local] = [Number(values.get(`retention.${what}`)), Number(values.get(`local.retention.${what}`))];
  if (local === -2) return;
  if (values.get('remote.log.copy.disable') === 'true' && local !== whole) {
    throw invalidConfig(
      `local.retention.${what} is ${local}; with remote.log.copy.disable=true, it must be -2 or ${whole}, as in retention.${what}`,
    );
  }
  if (whole < 0 || (local >= 0 && local <= whole)) return;
  throw invalidConfig(
    `local.retention.${what} is ${local}; it must be at most retention.${what}, which is ${whole}, or -2`,
  );
}

function valuesOf({ store, topicConfigs }: Services, configs: ConfigValues): ReadonlyMap<string, string> {
  return new Map(topicConfigs.effective(store.state, configs, keys).map(({ name, value }) => [name, value]));
}
