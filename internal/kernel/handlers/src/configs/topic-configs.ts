import { type DescribeConfigsRequest, delaysTopicName, isInternalTopic, schemasTopicName } from '@streambus/kafka';
import {
  type ConfigValues,
  type EffectiveConfig,
  MetadataError,
  refusedSettings,
  requireTopicName,
  topicNameProblem,
} from '@streambus/metadata';
import { configSourceCode, configTypeCode } from './config-codes.ts';
import {
  type AlterResource,
  type ConfigChanges,
  type ConfigServices,
  type DescribedConfig,
  type DescribeResource,
  described,
  refused,
  submitChange,
} from './config-resource.ts';
import { remoteSettingsAtRisk, requireNotCopied, withoutMarks } from './mirror-marks.ts';
import { requireQueueChange } from './queue-settings.ts';
import { requireRemoteChange } from './remote-storage.ts';
import { requireRoomForSchemas, schemasTopicError, storesSchemas } from './schemas-topic.ts';

const policyKey = 'cleanup.policy';

/** With the defaults of these settings, a topic that stores the brokers' state could lose or reject records. */
const keptKeys = [policyKey, 'max.message.bytes', 'min.insync.replicas', 'unclean.leader.election.enable'];

export const describeTopicConfigs: DescribeResource = ({ store, topicConfigs }, resource, request) => {
  const { resourceName: name, configurationKeys: keys } = resource;
  const topic = store.state.topics.get(name);
  const problem = topicNameProblem(name);
  if (problem !== undefined) return refused(resource, 'INVALID_TOPIC_EXCEPTION', problem);
  if (topic === undefined) return refused(resource, 'UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${name}`);
  // Old clients request all settings with an empty list.
  const wanted = keys === null || keys.length === 0 ? undefined : keys;
  const configs = topicConfigs.effective(store.state, topic.configs, wanted);
  return described(
    resource,
    configs.map((config) => topicConfig(config, request)),
  );
};

function topicConfig(config: EffectiveConfig, request: DescribeConfigsRequest): DescribedConfig {
  return {
    name: config.name,
    value: config.value,
    readOnly: false,
    isDefault: config.source !== 'topic',
    configSource: configSourceCode(config.source),
    isSensitive: false,
    synonyms: request.includeSynonyms
      ? config.synonyms.map(({ name, value, source }) => ({ name, value, source: configSourceCode(source) }))
      : [],
    configType: configTypeCode(config.type),
    documentation: request.includeDocumentation ? config.documentation : null,
  };
}

export const alterTopicConfigs: AlterResource = async (services, { resourceName: name }, wanted, validateOnly) => {
  if (name === '') throw new MetadataError('INVALID_REQUEST', 'there are no settings of all topics; name one');
  requireTopicName(name);
  if (storesSchemas(services.config, name)) {
    if (wanted.changes.some(endsCompaction)) throw schemasTopicError('INVALID_CONFIG');
    wanted.changes.forEach(requireRoomForSchemas);
  }
  const present = services.store.state.topics.get(name)?.configs;
  const changes = withoutMarks(keepInternalSettings(name, wanted, present), present ?? new Map());
  const command = { kind: 'configureTopic', name, ...changes } as const;
  // Validate the settings before checking that the topic exists.
  const refusal = refusedSettings(services.store.state, command);
  if (refusal !== undefined) throw new MetadataError(refusal.code, refusal.message);
  requireNotCopied(name, changes, present ?? new Map());
  requireRemoteChange(services, command);
  const converted = await requireQueueChange(services.store, command);
  if (converted !== undefined) await (await import('./queue-conversion.ts')).requireFewRecords(services, converted);
  await submitChange(services, command, validateOnly);
  if (validateOnly) return;
  const settings = remoteSettingsAtRisk(changes, present ?? new Map());
  if (settings.length > 0) {
    services.logger.warn(
      { code: 'SB_MIRRORED_SETTING', topic: name, settings, mirror: present?.get('mirror.name') },
      'the mirror undoes this change if the source topic has remote storage; change it in the source cluster',
    );
  }
  const set = changes.changes.flatMap((change) =>
    change.operation === 'set' ? [[change.key, change.value] as const] : [],
  );
  warnWithoutEffect(services, name, set);
};

/** Warns, once per setting, that a client has changed a setting that has no effect here. */
export function warnWithoutEffect(
  { topicConfigs, logger }: Pick<ConfigServices, 'topicConfigs' | 'logger'>,
  topic: string,
  set: Iterable<readonly [string, string]>,
): void {
  for (const key of topicConfigs.newWithoutEffect(set)) {
    logger.warn(
      { code: 'SB_SETTING_WITHOUT_EFFECT', topic, setting: key },
      `setting ${key} is stored and has no effect in StreamBus`,
    );
  }
}

/**
 * Protects the internal topics and `_schemas` from AlterConfigs, which resets every setting that it does not name. A
 * script that sets the retention of all topics would otherwise turn their compaction off.
 *
 * @param present - the topic's settings, or undefined if this broker does not know the topic yet
 * @throws MetadataError if the change would let retention delete pending delayed records
 */
function keepInternalSettings(
  name: string,
  wanted: ConfigChanges,
  present: ConfigValues = new Map([[policyKey, 'compact']]),
): ConfigChanges {
  if (!isInternalTopic(name) && name !== schemasTopicName) return wanted;
  if (name === delaysTopicName && wanted.changes.some(endsCompaction)) {
    const message = `${policyKey} of ${name} must stay compact, because retention would delete pending records and schedules`;
    throw new MetadataError('INVALID_CONFIG', message);
  }
  if (!wanted.replace) return wanted;
  const kept = keptKeys.flatMap((key) => {
    const value = present.get(key);
    if (value === undefined || wanted.changes.some((change) => change.key === key)) return [];
    return [{ operation: 'set', key, value } as const];
  });
  return { replace: true, changes: [...kept, ...wanted.changes] };
}

function endsCompaction(change: ConfigChanges['changes'][number]): boolean {
  if (change.key !== policyKey) return false;
  if (change.operation === 'delete') return true;
  return change.value.trim() !== (change.operation === 'subtract' ? 'delete' : 'compact');
}
