import { MetadataError, quoted } from '../errors/errors.ts';
import type { ConfigDefinition } from './config-definition.ts';
import { type BrokerConfigDefinition, brokerConfigs, topicConfigs } from './definitions.ts';

/** The parsed value of a setting. A long above 2^53-1 becomes 2^53-1. */
export type ConfigValue = boolean | number | string | readonly string[];

/** Whether a key is a topic setting or a broker setting. */
export type ConfigScope = 'topic' | 'broker';

/**
 * Validates and parses the value of a setting.
 *
 * @throws MetadataError `INVALID_CONFIG`; the message has the key, the value and the allowed values
 */
export function parseConfigValue(scope: ConfigScope, key: string, text: string): ConfigValue {
  if (scope === 'topic') return parseValue(requireDefinition(scope, key), text);
  const { definition, multiplier } = requireBrokerConfig(key);
  // The error names the key that the user wrote, not the topic setting.
  return scaled(parseValue({ ...definition, name: key }, text), multiplier);
}

/**
 * The definition of a setting.
 *
 * @throws MetadataError `INVALID_CONFIG` if the key is unknown
 */
export function requireDefinition(scope: ConfigScope, key: string): ConfigDefinition {
  if (scope === 'broker') return requireBrokerConfig(key).definition;
  const definition = topicConfigs.get(key);
  if (definition === undefined) throw unknownKey('topic', key, topicConfigs.keys());
  return definition;
}

function requireBrokerConfig(key: string): BrokerConfigDefinition {
  const definition = brokerConfigs.get(key);
  if (definition === undefined) throw unknownKey('broker', key, brokerConfigs.keys());
  return definition;
}

function unknownKey(scope: ConfigScope, key: string, allowed: Iterable<string>): MetadataError {
  const names = [...allowed].sort().join(', ');
  return new MetadataError('INVALID_CONFIG', `${scope} setting ${quoted(key)} is unknown; it must be one of ${names}`);
}

/** Converts the unit of a broker setting to that of the topic setting; -1 means no limit and stays. */
function scaled(value: ConfigValue, multiplier: number): ConfigValue {
  if (typeof value !== 'number' || value < 0) return value;
  return Math.min(value * multiplier, Number.MAX_SAFE_INTEGER);
}

/**
 * Parses a stored setting. Another version may have stored it, with another range.
 *
 * @returns undefined if this version does not know the setting or cannot parse the value
 */
export function storedValue(scope: ConfigScope, key: string, text: string): ConfigValue | undefined {
  const definition = scope === 'topic' ? topicConfigs.get(key) : brokerConfigs.get(key)?.definition;
  if (definition === undefined) return undefined;
  const { minimum: _, maximum: __, ...anyNumber } = definition;
  try {
    return scaled(parseValue(anyNumber, text), scope === 'topic' ? 1 : (brokerConfigs.get(key)?.multiplier ?? 1));
  } catch (thrown) {
    if (thrown instanceof MetadataError) return undefined;
    throw thrown;
  }
}

/** The value as Kafka shows it: `7` for ` 007 `. */
export function shownText(definition: ConfigDefinition, text: string): string {
  const value = storedValue('topic', definition.name, text);
  if (value === undefined) return text;
  switch (definition.type) {
    case 'int':
    case 'long':
      // Not String(value), which is at most 2^53-1.
      return String(BigInt(text.trim().replace('+', '')));
    case 'double':
      return Number.isInteger(value) ? `${String(value)}.0` : String(value);
    default:
      return String(value);
  }
}

function parseValue(definition: ConfigDefinition, text: string): ConfigValue {
  switch (definition.type) {
    case 'boolean':
      return parseBoolean(definition, text);
    case 'int':
    case 'long':
      return parseInteger(definition, text);
    case 'double':
      return parseDouble(definition, text);
    case 'string':
      return parseChoice(definition, text);
    case 'list':
      return parseList(definition, text);
  }
}

function parseBoolean(definition: ConfigDefinition, text: string): boolean {
  const { validValues = booleans } = definition;
  const lower = text.trim().toLowerCase();
  if (!validValues.includes(lower)) throw invalidValue(definition, text);
  return lower === 'true';
}

const booleans = ['true', 'false'];
const largestLong = 2n ** 63n - 1n;

function parseInteger(definition: ConfigDefinition, text: string): number {
  const trimmed = text.trim();
  if (!/^[+-]?\d{1,20}$/.test(trimmed)) throw invalidValue(definition, text);
  const value = BigInt(trimmed.replace('+', ''));
  const minimum = BigInt(definition.minimum ?? -largestLong - 1n);
  const maximum = BigInt(definition.maximum ?? largestLong);
  const isAllowed = (value >= minimum && value <= maximum) || String(value) === definition.specialValue;
  if (!isAllowed) throw invalidValue(definition, text);
  return Number(value > BigInt(Number.MAX_SAFE_INTEGER) ? Number.MAX_SAFE_INTEGER : value);
}

function parseDouble(definition: ConfigDefinition, text: string): number {
  const trimmed = text.trim();
  const value = Number(trimmed);
  const isNumber = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(trimmed) && Number.isFinite(value);
  if (!isNumber || value < Number(definition.minimum ?? -Infinity) || value > Number(definition.maximum ?? Infinity)) {
    throw invalidValue(definition, text);
  }
  return value;
}

function parseChoice(definition: ConfigDefinition, text: string): string {
  const trimmed = text.trim();
  if (definition.validValues !== undefined && !definition.validValues.includes(trimmed)) {
    throw invalidValue(definition, text);
  }
  return trimmed;
}

/** As in Kafka, a list can be empty; an empty element is an error, but a duplicate is not. */
function parseList(definition: ConfigDefinition, text: string): readonly string[] {
  const { validValues, members: allowed, specialValue } = definition;
  const trimmed = text.trim();
  if (trimmed === '') return [];
  if (trimmed === specialValue) return [trimmed];
  const named = trimmed.split(',').map((member) => member.trim());
  const members = validValues === undefined ? named : [...new Set(named)];
  const isValid = members.every(
    (member) => validValues?.includes(member) ?? allowed?.pattern.test(member) ?? member !== '',
  );
  if (!isValid) throw invalidValue(definition, text);
  return members;
}

function rangeText({ type, minimum, maximum, specialValue }: ConfigDefinition): string {
  const largest = maximum ?? (type === 'long' ? String(largestLong) : undefined);
  const exception = specialValue === undefined ? '' : `, or ${specialValue}`;
  if (minimum === undefined) return `${maximum === undefined ? '' : ` up to ${maximum}`}${exception}`;
  return `${largest === undefined ? ` of at least ${minimum}` : ` from ${minimum} to ${largest}`}${exception}`;
}

/** The allowed values of a setting, as text for messages and documentation. */
export function allowedValues(definition: ConfigDefinition): string {
  const { type, validValues, members, specialValue } = definition;
  switch (type) {
    case 'boolean':
      return (validValues ?? booleans).join(' or ');
    case 'int':
    case 'long':
      return `an integer${rangeText(definition)}`;
    case 'double':
      return `a number${rangeText(definition)}`;
    case 'string':
      return validValues === undefined ? 'any string' : `one of ${validValues.join(', ')}`;
    case 'list': {
      const list = `a comma-separated list of ${validValues?.join(', ') ?? members?.description ?? 'words'}`;
      return specialValue === undefined ? list : `${list}; or ${specialValue}`;
    }
  }
}

function invalidValue(definition: ConfigDefinition, text: string): MetadataError {
  return new MetadataError(
    'INVALID_CONFIG',
    `setting ${definition.name} is ${quoted(text)}; it must be ${allowedValues(definition)}`,
  );
}
