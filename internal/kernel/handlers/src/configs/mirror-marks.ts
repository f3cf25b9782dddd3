import { copiedPartsOf } from '@streambus/broker-api';
import { type ConfigValues, MetadataError, topicConfigs } from '@streambus/metadata';
import { protectionKey } from '@streambus/metadata/internal';
import type { ConfigChanges } from './config-resource.ts';

const marks = [...topicConfigs.keys()].filter((key) => key === 'mirror.name' || key.startsWith('streambus.mirror.'));

/**
 * Filters changes of a topic's settings so that its mirror settings stay untouched. Tools write back all settings that
 * they have read, and older tools replace all settings.
 *
 * @throws MetadataError if a client tries to change the mirror settings
 */
export function withoutMarks({ replace, changes }: ConfigChanges, present: ConfigValues): ConfigChanges {
  for (const change of changes) {
    if (!marks.includes(change.key)) continue;
    const value = change.operation === 'delete' ? undefined : change.value;
    requireUnmarked(change.key, value, present.get(change.key));
  }
  const own = changes.filter(({ key }) => !marks.includes(key));
  if (!replace || !marks.some((key) => present.has(key))) return { replace, changes: own };
  // This broker's metadata may lag, so writing the mirror settings back could undo the mirror's later changes.
  const kept = new Set([...marks, protectionKey, ...own.map(({ key }) => key)]);
  const removed = [...present.keys()].filter((key) => !kept.has(key));
  return { replace: false, changes: [...removed.map((key) => ({ operation: 'delete', key }) as const), ...own] };
}

/** The settings that the target of a mirror keeps for itself. */
const ownSetting = /^((leader|follower)\.replication\.throttled\.|remote\.log\.delete\.on\.disable$)/;
const remoteSetting = /^(remote|local)\./;

/** @throws MetadataError if a mirror that copies the topic's settings would undo a change */
export function requireNotCopied(name: string, changes: ConfigChanges, present: ConfigValues): void {
  const key = changedWhileCopied(changes, present, 'settings').find((changed) => !remoteSetting.test(changed));
  if (key === undefined) return;
  const message = `setting ${key} of ${name} is read-only while the mirror ${present.get('mirror.name')} copies it; change it in the source cluster, or after "streambus mirror stop"`;
  throw new MetadataError('INVALID_CONFIG', message);
}

/**
 * The changed settings of remote storage that a mirror with `--all` undoes if the source topic has remote storage. This
 * broker does not know whether it has, and otherwise the change lasts, so it must not be refused.
 */
export function remoteSettingsAtRisk(changes: ConfigChanges, present: ConfigValues): readonly string[] {
  return changedWhileCopied(changes, present, 'all').filter((key) => remoteSetting.test(key));
}

/** The settings that get another value while a mirror copies this part of the topic. */
function changedWhileCopied({ changes }: ConfigChanges, present: ConfigValues, part: string): readonly string[] {
  if (!present.get('mirror.name') || !copiedPartsOf(present).parts.includes(part)) return [];
  return changes.flatMap((change) => {
    const value = change.operation === 'delete' ? undefined : change.value;
    const isSame = change.operation !== 'subtract' && value === present.get(change.key);
    return isSame || change.key === protectionKey || ownSetting.test(change.key) ? [] : [change.key];
  });
}

/** Removes the mirror settings from those of a new topic. @throws MetadataError if one has a value */
export function unmarked(settings: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  for (const [key, value] of Object.entries(settings)) if (marks.includes(key)) requireUnmarked(key, value, undefined);
  return Object.fromEntries(Object.entries(settings).filter(([key]) => !marks.includes(key)));
}

function requireUnmarked(key: string, value: string | undefined, present: string | undefined): void {
  // No value, an empty value and the default mirror state all count as unset.
  const isDefault = value === undefined || value === '' || value === 'following';
  if (value === present || (isDefault && present === undefined)) return;
  throw new MetadataError('INVALID_CONFIG', `setting ${key} can only be changed by "streambus mirror"`);
}
