import { checkFields, type Rule, showValue } from '@streambus/runtime';
import { KafkaError } from '../errors/kafka-error.ts';

/** Maximum length of a string in bytes, because the original length field is an int16. */
export const maxStringBytes = 32_767;

/** Throws because the bytes end inside `what`. */
export function truncated(what: string, needed: number, left: number): never {
  throw new KafkaError('KAFKA_TRUNCATED', `${what} needs ${needed} bytes; ${left} are left`);
}

/** Throws because of an invalid length or count. */
export function malformed(what: string, value: number, allowed: string): never {
  throw new KafkaError('KAFKA_MALFORMED', `${what} is ${value}; ${allowed}`);
}

/** A string of more than 255 bytes counts as one array element for each 128 bytes, because it is copied to the heap. */
export function elementsOfString(bytes: number): number {
  return bytes > 255 ? bytes >> 7 : 0;
}

/** Throws because the message has too many array elements. */
export function tooManyElements(what: string, maxElements: number): never {
  throw new KafkaError(
    'KAFKA_TOO_MANY_ELEMENTS',
    `${what} exceeds the limit of ${maxElements} array elements in one message, where long strings count as several`,
  );
}

/** Throws because a value cannot be encoded in its field. */
export function invalidValue(what: string, value: unknown, allowed: string): never {
  const shown = typeof value === 'string' ? JSON.stringify(value.slice(0, 100)) : String(value);
  throw new KafkaError('KAFKA_INVALID_VALUE', `${what} is ${shown}; it must be ${allowed}`);
}

/** Throws because bytes follow the end of the message. */
export function trailingBytes(what: string, left: number): never {
  throw new KafkaError('KAFKA_TRAILING_BYTES', `${left} bytes follow the end of ${what}; there must be none`);
}

/** @throws KafkaError `KAFKA_INVALID_VALUE` */
export function checkValue(what: string, value: unknown, [test, allowed]: Rule): void {
  if (!test(value)) throw invalid(`${what} is ${showValue(value)}; it must be ${allowed}`);
}

/** @throws KafkaError `KAFKA_INVALID_VALUE` */
export function checkOptions<Options extends object>(
  what: string,
  options: Options,
  rules: { readonly [Name in keyof Options]-?: Rule },
): void {
  checkFields(what, options, rules, undefined, invalid);
}

function invalid(message: string): KafkaError {
  return new KafkaError('KAFKA_INVALID_VALUE', message);
}
