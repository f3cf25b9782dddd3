import { invalid } from './check.ts';

/**
 * Merges options over defaults. Unlike a spread, it keeps the default of an option that is undefined or null.
 *
 * @throws KafkaJSNonRetriableError if an option with a numeric default is not a number
 */
export function withDefaults<Defaults extends object, Options extends object>(
  defaults: Defaults,
  options: Options | undefined,
): Defaults & Options {
  const given = Object.entries(options ?? {})
    .map(([name, value]) => [name, typeof Reflect.get(defaults, name) === 'number' ? toNumber(name, value) : value])
    .filter(([, value]) => value !== undefined && value !== null);
  return { ...defaults, ...Object.fromEntries(given) } as Defaults & Options;
}

/** kafkajs tolerates what environment variables yield: numeric strings, and NaN or an empty string for an unset one. */
export function toNumber(name: string, value: unknown): number | undefined {
  if (value === undefined || value === null || value === '' || Number.isNaN(value)) return undefined;
  const number = Number(value);
  if (Number.isNaN(number)) throw invalid(name, value, 'a number');
  return number;
}

/** Converts an integer in a string. Other values, such as NaN, stay invalid instead of selecting a default. */
export function fromString<Value extends number | undefined>(value: Value): Value | number {
  return typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : value;
}
