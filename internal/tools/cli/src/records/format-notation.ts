import { InvalidArgumentError } from 'commander';
import type { ConsumedRecord } from './record.ts';

type Part = (record: ConsumedRecord) => Buffer;

const text =
  (read: (record: ConsumedRecord) => number | bigint | string): Part =>
  (record) =>
    Buffer.from(String(read(record)));

const nothing = Buffer.alloc(0);
const lengthOf = (bytes: Buffer | null): number => bytes?.length ?? -1;

/** The placeholders of kcat, and `%v`, which other tools have for the value. */
const placeholders: Readonly<Record<string, Part>> = {
  k: ({ key }) => key ?? nothing,
  K: text(({ key }) => lengthOf(key)),
  s: ({ value }) => value ?? nothing,
  v: ({ value }) => value ?? nothing,
  S: text(({ value }) => lengthOf(value)),
  R: ({ value }) => {
    const length = Buffer.alloc(4);
    length.writeInt32BE(lengthOf(value));
    return length;
  },
  T: text(({ timestamp }) => timestamp),
  h: ({ headers }) =>
    Buffer.concat(
      headers.flatMap(([name, value], index) => [
        ...[Buffer.from(index === 0 ? '' : ','), name, Buffer.from('='), value ?? Buffer.from('NULL')],
      ]),
    ),
  t: text(({ topic }) => topic),
  p: text(({ partition }) => partition),
  o: text(({ offset }) => offset),
  '%': () => Buffer.from('%'),
};

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '\\': '\\' };

/** Reads `--format`, such as `%k %o %v\n`. */
export function formatOption(format: string): (record: ConsumedRecord) => Buffer {
  const parts = Array.from(
    format.matchAll(/%(.?)|\\x([0-9a-f]{2})|\\([nrt\\])|[^%\\]+|\\/gisu),
    ([whole, placeholder, hex, letter]): Part => {
      if (placeholder !== undefined)
        return Object.hasOwn(placeholders, placeholder) ? partOf(placeholder) : refuse(whole);
      const bytes = hex === undefined ? Buffer.from(escapes[letter ?? ''] ?? whole) : Buffer.from(hex, 'hex');
      return () => bytes;
    },
  );
  return (record) => Buffer.concat(parts.map((part) => part(record)));
}

function partOf(placeholder: string): Part {
  return placeholders[placeholder] ?? refuse(`%${placeholder}`);
}

function refuse(found: string): never {
  const names = Object.keys(placeholders).map((name) => `%${name}`);
  throw new InvalidArgumentError(
    `It has ${JSON.stringify(found)}. Allowed: ${names.join(' ')}, and \\n \\r \\t \\xHH.`,
  );
}
