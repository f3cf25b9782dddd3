import { brokerConfigs, topicConfigDefinitions } from '@streambus/metadata';
import { configKeys, factsOfKey, groupSettingNames, liveKeys } from '@streambus/settings';
import type { Option } from 'commander';
import { operationNames } from '../client/access-rules.ts';
import { lineProperties } from '../options/text-options.ts';

/** Things of the cluster that have names. */
export type NamedThing = 'topic' | 'queue' | 'partition' | 'group' | 'broker' | 'user';

/** The values that an option or argument can have. */
export type AllowedValues =
  | { readonly kind: 'words'; readonly words: readonly string[]; readonly isList?: boolean }
  /** `KEY=VALUE`, with the values that are known for a key. */
  | { readonly kind: 'pairs'; readonly keys: ReadonlyMap<string, readonly string[]> }
  | { readonly kind: 'names'; readonly of: NamedThing; readonly isList?: boolean }
  | { readonly kind: 'files' }
  | { readonly kind: 'folders' }
  | { readonly kind: 'anything' };

const anything: AllowedValues = { kind: 'anything' };

/** Allowed values by their placeholder in the help text, such as `<TOPIC>`. */
const byPlaceholder: Readonly<Record<string, AllowedValues>> = {
  TOPIC: { kind: 'names', of: 'topic', isList: true },
  'TOPIC[:PARTITION,...]': { kind: 'names', of: 'topic' },
  PARTITION: { kind: 'names', of: 'partition' },
  QUEUE: { kind: 'names', of: 'queue' },
  GROUP: { kind: 'names', of: 'group' },
  USER: { kind: 'names', of: 'user' },
  FILE: { kind: 'files' },
  DIR: { kind: 'folders' },
};

/** The values of an argument. @param path - of the command, such as `cluster drain` */
export function valuesOfArgument(path: string, name: string): AllowedValues {
  if (name === 'ID' && path.startsWith('cluster ')) return { kind: 'names', of: 'broker' };
  const values = byPlaceholder[name] ?? anything;
  return values.kind === 'names' ? { kind: 'names', of: values.of } : values;
}

/** The values of an option. @param path - of its command */
export function valuesOfOption(path: string, option: Option): AllowedValues {
  if (option.argChoices !== undefined) return { kind: 'words', words: option.argChoices };
  const placeholder = /[<[](.*)[\]>]$/.exec(option.flags)?.[1] ?? '';
  const flag = option.attributeName();
  if (path.startsWith('cluster ') && /^ID\b/.test(placeholder)) {
    return { kind: 'names', of: 'broker', isList: placeholder !== 'ID' };
  }
  if (path.startsWith('acls ') && placeholder === 'OPERATIONS') {
    return { kind: 'words', words: operationNames, isList: true };
  }
  if (flag === 'property') {
    const isSwitch = (name: string): boolean => /^(parse|print)\.|^ignore\./.test(name);
    const names = lineProperties[path] ?? [];
    return { kind: 'pairs', keys: new Map(names.map((name) => [name, isSwitch(name) ? ['true', 'false'] : []])) };
  }
  const settings = settingsOf(path, flag);
  if (settings === undefined) return wordsIn(placeholder);
  return flag === 'unset' ? { kind: 'words', words: [...settings.keys()] } : { kind: 'pairs', keys: settings };
}

/** The settings that an option changes. */
function settingsOf(path: string, flag: string): ReadonlyMap<string, readonly string[]> | undefined {
  if (flag !== 'config' && flag !== 'set' && flag !== 'unset') return undefined;
  if (path.startsWith('topics ')) {
    return new Map(topicConfigDefinitions.map(({ name, validValues = [] }) => [name, validValues]));
  }
  if (path === 'groups alter') return new Map(groupSettingNames.map((name) => [name, []]));
  if (path === 'cluster settings') {
    const defaults = Array.from(
      brokerConfigs,
      ([name, { definition }]) => [name, definition.validValues ?? []] as const,
    );
    return new Map([...defaults, ...liveKeys.map((key) => [key, keyValues(key)] as const)]);
  }
  if (path.includes(' ') || flag !== 'set') return undefined;
  return new Map(configKeys.map((key) => [key, keyValues(key)]));
}

function keyValues(key: (typeof configKeys)[number]): readonly string[] {
  const values = wordsIn(factsOfKey(key).placeholder);
  return values.kind === 'words' ? values.words : [];
}

/**
 * The values in a placeholder such as `disk|memory`. A single word in upper case stands for something else: `FILE|none` is a file,
 * `PEM|JKS` are two values.
 */
function wordsIn(placeholder: string): AllowedValues {
  const parts = placeholder.split('|');
  const first = byPlaceholder[parts[0] ?? ''];
  if (first !== undefined) return first;
  if (parts.length === 1) return anything;
  const isName = (part: string): boolean => /^[A-Z]+$/.test(part);
  const words = parts.filter((part) => /^[\w.-]+$/.test(part) && (!isName(part) || parts.filter(isName).length > 1));
  return { kind: 'words', words };
}
