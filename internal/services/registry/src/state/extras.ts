import { isJsonObject } from '@streambus/runtime';
import { stableText } from '../base/json.ts';
import { type Metadata, type Rule, type RuleSet, ruleKinds } from './model.ts';

/*
 * Metadata and rules are stored as they were sent. Confluent's registry reads them into classes that fill in defaults
 * and sort sets, and its clients rely on that.
 */

/** The serializers for Python and Node skip a rule without a `mode`, and drop the result of one without a `kind`. */
export function withRuleDefaults(ruleSet: RuleSet): RuleSet {
  return mapRules(ruleSet, withDefaults);
}

export interface ExtrasSize {
  readonly values: number;
  readonly characters: number;
}

/** Measures metadata or a rule set. It stops counting above `maxValues`. */
export function measureExtras(extras: unknown, maxValues: number = Number.POSITIVE_INFINITY): ExtrasSize {
  const open = [extras];
  let [values, characters] = [0, 0];
  for (const value of open) {
    if (typeof value === 'string') characters += value.length;
    const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
    values += keys.length;
    if (values > maxValues) break;
    for (const key of keys) {
      if (!Array.isArray(value)) characters += key.length;
      open.push((value as Record<string, unknown>)[key]);
    }
  }
  return { values, characters };
}

/** A request is compared with many versions, and its metadata and rules may be large. Neither is ever changed. */
const identities = new WeakMap<Metadata | RuleSet, string>();

function identify(extras: Metadata | RuleSet | undefined, describe: () => unknown): string {
  const identity = (extras && identities.get(extras)) ?? stableText(describe());
  if (extras !== undefined) identities.set(extras, identity);
  return identity;
}

/** Equal for rule sets that differ only in defaults, empty values and the order of tags. */
export function rulesIdentity(ruleSet: RuleSet | undefined): string {
  return identify(ruleSet, () => mapRules(ruleSet ?? {}, canonicalRule));
}

/**
 * Confluent's registry writes the number of a version into this property. Java's deserializers select migration rules
 * by it, so no other version may get it.
 */
export const versionProperty = 'confluent:version';

/** @returns undefined if nothing else is left */
export function withoutVersionProperty(metadata: Metadata | undefined): Metadata | undefined {
  if (metadata?.properties?.[versionProperty] === undefined) return metadata;
  const { [versionProperty]: _version, ...properties } = metadata.properties;
  const parts = Object.entries({ ...metadata, properties }).filter(([, part]) => part !== null && !isEmpty(part));
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}

/** Equal for metadata that differs only in the order of its sets and in {@link versionProperty}. */
export function metadataIdentity(stored: Metadata | undefined): string {
  return identify(stored, () => {
    const metadata = withoutVersionProperty(stored) ?? {};
    const tags = Object.entries(metadata.tags ?? {}).map(([path, names]) => [path, sortSet(names)]);
    return [Object.fromEntries(tags), metadata.properties ?? {}, sortSet(metadata.sensitive ?? [])];
  });
}

function mapRules(ruleSet: RuleSet, map: (rule: Rule) => object): RuleSet {
  const lists = ruleKinds.flatMap((kind) => (Array.isArray(ruleSet[kind]) ? [[kind, ruleSet[kind].map(map)]] : []));
  return { ...ruleSet, ...Object.fromEntries(lists) };
}

function withDefaults(rule: Rule): Rule {
  return { ...rule, kind: rule['kind'] ?? 'TRANSFORM', mode: rule['mode'] ?? 'WRITEREAD' };
}

function canonicalRule(rule: Rule): object {
  const entries = Object.entries({ ...withDefaults(rule), tags: sortSet(rule['tags']) });
  return Object.fromEntries(entries.filter(([, value]) => !isEmpty(value)));
}

function isEmpty(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return isJsonObject(value) ? Object.keys(value).length === 0 : value === false || value === '';
}

function sortSet(values: unknown): unknown {
  return Array.isArray(values) ? [...new Set(values)].sort() : values;
}
