import { KafkaJSNonRetriableError } from '../errors/errors.ts';

const shownCharacters = 200;

/** Formats a value for an error message, truncated if it is long. */
export function shown(value: unknown): string {
  const text = typeof value === 'string' ? JSON.stringify(value) : (JSON.stringify(value) ?? String(value));
  return text.length <= shownCharacters ? text : `${text.slice(0, shownCharacters)}…`;
}

/** Returns its argument. @throws KafkaJSNonRetriableError if it is not an array */
export function checkList<T>(list: readonly T[], what: string, mayBeEmpty = true): readonly T[] {
  if (!Array.isArray(list)) throw new KafkaJSNonRetriableError(`Invalid ${what}: ${shown(list)}; it must be an array`);
  if (list.length === 0 && !mayBeEmpty) throw new KafkaJSNonRetriableError(`Invalid ${what}: the array is empty`);
  return list;
}

/** @throws KafkaJSNonRetriableError */
export function checkText(text: unknown, what: string): void {
  if (typeof text !== 'string' || text === '')
    throw new KafkaJSNonRetriableError(`Invalid ${what}: ${shown(text)}; it must be a non-empty string`);
}

/** Checks that topic names are non-empty strings without duplicates. @throws KafkaJSNonRetriableError */
export function checkTopics(names: readonly unknown[]): void {
  for (const name of names) checkText(name, 'topic');
  if (new Set(names).size < names.length)
    throw new KafkaJSNonRetriableError('Invalid topics array, it cannot have multiple entries for the same topic');
}

/** @param allowed - a kafkajs enum @throws KafkaJSNonRetriableError */
export function checkMember(value: unknown, allowed: object, what: string): void {
  if (Object.values(allowed).includes(value)) return;
  const names = Object.entries(allowed).map(([name, code]) => `${code} (${name})`);
  throw new KafkaJSNonRetriableError(`Invalid ${what}: ${shown(value)}; allowed: ${names.join(', ')}`);
}
