import { requireDemotions } from '../brokers/demotions.ts';
import type { ConfigChange, MetadataCommand, SingleCommand } from '../commands/commands.ts';
import { intendedCommand } from '../commands/intended-command.ts';
import type { CommandAnswer, Refusal } from '../commands/results.ts';
import { isRefusalCode, MetadataError, quoted } from '../errors/errors.ts';
import { metadataLevel } from '../features/metadata-level.ts';
import { requireKnownResources, requireSecurity } from '../security/security-limits.ts';
import { requireResourceConfigs } from '../settings/apply-resources.ts';
import { changedConfigs, requireStorable, sortedConfigs, storesTextFromLevel } from '../settings/config-changes.ts';
import { type ConfigScope, parseConfigValue, requireDefinition } from '../settings/config-values.ts';
import { brokerConfigs } from '../settings/definitions.ts';
import { requireMatching, validateConfigs } from '../settings/effective-configs.ts';
import type { ConfigValues, MetadataState } from '../state/state.ts';
import { requireEnforceable } from '../topics/deletion-protection.ts';
import { requireKeyRateLimitLevel } from '../topics/key-rate-limit.ts';
import { provisionalKey } from '../topics/provisional-mark.ts';
import { topicNameProblem } from '../topics/topic-name.ts';
import { applyCommand } from './apply-command.ts';

/**
 * The reason why the settings of a command are invalid in this version, or undefined. Call it before proposing the
 * command: the state machine stores any text (see `docs/internals/decisions/0032`).
 */
export function refusedSettings(state: MetadataState, command: MetadataCommand): Refusal | undefined {
  if (command.kind !== 'batch') return refusalOf(state, command);
  const deleted = new Set<string>();
  for (const [commandIndex, one] of command.commands.entries()) {
    const refusal = refusalOf(state, one, deleted);
    if (refusal !== undefined) return { ...refusal, commandIndex };
    if (one.kind === 'deleteTopic') deleted.add(one.name);
  }
  return undefined;
}

/** The result that a command would get now, without proposing it (`validateOnly` in Kafka). */
export function tryCommand(state: MetadataState, command: MetadataCommand): CommandAnswer {
  // The store warns when the command is submitted.
  const intended = intendedCommand(command, () => {});
  const refusal = refusedSettings(state, intended);
  return refusal === undefined
    ? applyCommand(state, intended).answer
    : { status: 'refused', version: state.version, refusal };
}

/**
 * Validates the settings of a new topic.
 *
 * @throws MetadataError `INVALID_CONFIG`
 */
export function requireTopicSettings(state: MetadataState, settings: Readonly<Record<string, string>>): void {
  const configs = sortedConfigs(Object.entries(settings));
  validateConfigs('topic', configs);
  whileUpgrading(() => requireStorable(metadataLevel(state), 'topic', configs));
  whileUpgrading(() => requireEnforceable(metadataLevel(state), configs));
  whileUpgrading(() => requireKeyRateLimitLevel(metadataLevel(state), configs));
}

/** @param deleted - the topics that earlier commands of the batch delete */
function refusalOf(state: MetadataState, command: SingleCommand, deleted?: ReadonlySet<string>): Refusal | undefined {
  try {
    checkSettings(state, command);
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof MetadataError) || !isRefusalCode(thrown.code)) throw thrown;
    // An existing name is reported first. The command is not proposed, since another one may delete that topic meanwhile.
    if (command.kind === 'createTopic' && state.topics.has(command.name) && !deleted?.has(command.name))
      return { code: 'TOPIC_EXISTS', message: `topic ${command.name} exists` };
    return { code: thrown.code, message: thrown.message };
  }
}

function checkSettings(state: MetadataState, command: SingleCommand): void {
  const level = metadataLevel(state);
  switch (command.kind) {
    case 'createTopic': {
      // The state machine reports an invalid name.
      if (topicNameProblem(command.name) !== undefined) return;
      const { [provisionalKey]: _mark, ...settings } = command.configs ?? {};
      requireTopicSettings(state, settings);
      return;
    }
    case 'configureTopic': {
      const present = state.topics.get(command.name)?.configs ?? new Map();
      const configs = checkChanges(level, 'topic', present, command);
      requireMatching(configs);
      whileUpgrading(() => requireEnforceable(level, configs));
      whileUpgrading(() => requireKeyRateLimitLevel(level, configs));
      return;
    }
    case 'configureBroker': {
      const broker = command.brokerId === undefined ? undefined : state.brokers.get(command.brokerId);
      checkChanges(level, 'broker', broker?.configs ?? state.clusterConfigs, command);
      return;
    }
    case 'updateBroker':
      // Older versions would ignore the field.
      if (command.demotion !== undefined) requireDemotions(state);
      return;
    case 'configureResource':
      // Older versions cannot decode the command.
      requireResourceConfigs(level, command.resource);
      return;
    case 'changeAccessRules':
      requireSecurity(state);
      requireKnownResources(state, [...command.add, ...command.remove]);
      return;
    case 'changeScramCredentials':
    case 'configureClientQuotas':
    case 'createDelegationToken':
    case 'renewDelegationToken':
    case 'expireDelegationToken':
      requireSecurity(state);
  }
}

/**
 * @returns the settings after the changes. Unchanged settings are not validated, because earlier versions had other
 * rules.
 */
function checkChanges(
  level: number,
  scope: ConfigScope,
  present: ConfigValues,
  { changes, replace = false }: { readonly changes: readonly ConfigChange[]; readonly replace?: boolean },
): ConfigValues {
  for (const change of changes) checkChange(scope, change);
  const stored = changedConfigs(storesTextFromLevel, scope, present, changes, replace);
  for (const { key } of changes) {
    const value = stored.get(key);
    if (value !== undefined && !isForeign(scope, key)) parseConfigValue(scope, key, value);
  }
  whileUpgrading(() => changedConfigs(level, scope, present, changes, replace));
  return stored;
}

/** Brokers have settings that the metadata does not know. The broker that proposes them validates them. */
function isForeign(scope: ConfigScope, key: string): boolean {
  return scope === 'broker' && !brokerConfigs.has(key);
}

function checkChange(scope: ConfigScope, change: ConfigChange): void {
  const { operation, key } = change;
  // Unknown settings can be deleted: tools remove settings of other versions.
  if (operation === 'delete') return;
  if (isForeign(scope, key)) return;
  const { type } = requireDefinition(scope, key);
  if (operation === 'set') return;
  if (type !== 'list')
    throw new MetadataError('INVALID_CONFIG', `setting ${key} is a ${type}; ${operation} is allowed for lists only`);
  if (operation === 'append' && change.value.split(',').some((member) => member.trim() === ''))
    throw new MetadataError(
      'INVALID_CONFIG',
      `an empty member is to be appended to setting ${key}: ${quoted(change.value)}`,
    );
}

/** Explains a refusal of settings that this version supports and an older broker of the cluster does not. */
function whileUpgrading(check: () => void): void {
  try {
    check();
  } catch (thrown) {
    if (!(thrown instanceof MetadataError)) throw thrown;
    throw new MetadataError(
      thrown.code,
      `${thrown.message}. It will be allowed when every broker of the cluster runs this version, and a held upgrade is finalized with "streambus cluster upgrade finalize"`,
    );
  }
}
