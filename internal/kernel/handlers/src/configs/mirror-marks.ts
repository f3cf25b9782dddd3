import { copiedPartsOf } from '@streambus/broker-api';
import { type ConfigValues, MetadataError, topicConfigs } from '@streambus/metadata';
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
  const kept = new Set([...marks, ...own.map(({ key }) => key)]);
  const removed = [...present.keys()].filter((key) => !kept.has(key));
  return { replace: false, changes: [...removed.map((key) => ({ operation: 'delete', key }) as const), ...own] };
}

/** The settings that the target of a mirror keeps for itself. */
const ownSetting = /^(remote|local|(leader|follower)\.replication\.throttled)\./;

/** @throws MetadataError if a mirror that copies the topic's settings would undo a change */
export function requireNotCopied(name: string, { changes }: ConfigChanges, present: ConfigValues): void {
  const mirror = present.get('mirror.name');
  if (!mirror || !copiedPartsOf(present).parts.includes('settings')) return;
  for (const change of changes) {
    const value = change.operation === 'delete' ? undefined : change.value;
    if (ownSetting.test(change.key) || (change.operation !== 'subtract' && value === present.get(change.key))) continue;
    const message = `setting ${change.key} of ${name} is read-only while the mirror ${mirror} copies it; change it in the source cluster, or after "streambus mirror stop"`;
    throw new MetadataError('INVALID_CONFIG', message);
  }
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
