import type { ConsumedRecord, RecordContent, RecordHeader } from './record.ts';

/** The text format of Kafka's console tools, for reading and writing records. */
export interface TextNotation {
  /** Separates the parts of a line. */
  readonly separator: string;
  /** Ends the headers of a line that is read. */
  readonly headersEnd: string;
  /** The parts of a line before its value, in this order; the last three are only written. */
  readonly parts: ReadonlySet<TextPart>;
  /** Between two headers, and between the name and the value of one. */
  readonly headerSeparator: string;
  readonly headerKeySeparator: string;
  /** Represents a missing key, value, headers, or value of a header. */
  readonly nullText: string | undefined;
  /** Whether lines without all parts are accepted. */
  readonly isLenient: boolean;
}

export type TextPart = 'headers' | 'key' | 'value' | 'timestamp' | 'partition' | 'offset';

/** Each line is a value. */
export const valuesOnly: TextNotation = {
  separator: '\t',
  headersEnd: '\t',
  parts: new Set(['value']),
  headerSeparator: ',',
  headerKeySeparator: ':',
  nullText: undefined,
  isLenient: false,
};

/** Kafka's consumer prints this for a missing part. */
const noHeaders = 'NO_HEADERS';

/**
 * @returns a function that parses a line. It throws an Error whose message the caller appends to the name of the line.
 */
export function createTextReader(notation: TextNotation): (line: Buffer) => RecordContent {
  const { separator, headersEnd, parts, nullText, isLenient } = notation;
  const nothing = nullText === undefined ? undefined : Buffer.from(nullText);
  const orNull = (bytes: Buffer): Buffer | null => (nothing?.equals(bytes) === true ? null : bytes);
  return (line) => {
    let rest = line;
    const take = (what: string, end: string): Buffer | undefined => {
      const at = rest.indexOf(end);
      if (at < 0 && isLenient) return undefined;
      if (at < 0) throw new Error(`has no ${what} ${JSON.stringify(end)}`);
      const part = rest.subarray(0, at);
      rest = rest.subarray(at + Buffer.byteLength(end));
      return part;
    };
    const headers = parts.has('headers') ? take('headers delimiter', headersEnd) : undefined;
    const key = parts.has('key') ? take('key separator', separator) : undefined;
    return {
      headers: headers === undefined || orNull(headers) === null ? [] : readHeaders(headers, notation, orNull),
      key: key === undefined ? null : orNull(key),
      value: orNull(rest),
    };
  };
}

function readHeaders(
  bytes: Buffer,
  { headerSeparator, headerKeySeparator, isLenient }: TextNotation,
  orNull: (bytes: Buffer) => Buffer | null,
): readonly RecordHeader[] {
  const text = bytes.toString('latin1');
  if (text === noHeaders) return [];
  const latin1 = (of: string): string => Buffer.from(of).toString('latin1');
  const headers = text.split(latin1(headerSeparator));
  // A separator may follow the last header.
  if (headers.length > 1 && headers.at(-1) === '') headers.pop();
  return headers.map((header) => {
    const at = header.indexOf(latin1(headerKeySeparator));
    if (at < 0 && isLenient) return [Buffer.from(header, 'latin1'), null];
    if (at < 0) {
      const shown = JSON.stringify(Buffer.from(header, 'latin1').toString());
      throw new Error(`has ${shown} among its headers; allowed: NAME${headerKeySeparator}VALUE`);
    }
    const value = Buffer.from(header.slice(at + latin1(headerKeySeparator).length), 'latin1');
    return [Buffer.from(header.slice(0, at), 'latin1'), orNull(value)];
  });
}

/** @returns the line of a record, with its end */
export function createTextWriter(notation: TextNotation, lineEnd: string): (record: ConsumedRecord) => Buffer {
  const { separator, parts, headerSeparator, headerKeySeparator, nullText = '' } = notation;
  const nothing = Buffer.from(nullText);
  const writeHeaders = (headers: readonly RecordHeader[]): Buffer[] => {
    if (headers.length === 0) return [Buffer.from(noHeaders)];
    return headers.flatMap(([name, value], index) => [
      Buffer.from(index === 0 ? '' : headerSeparator),
      ...[name, Buffer.from(headerKeySeparator), value ?? nothing],
    ]);
  };
  const writers: readonly (readonly [TextPart, (record: ConsumedRecord) => readonly Buffer[]])[] = [
    [
      'timestamp',
      (record) => [Buffer.from(`${record.isAppendTime ? 'LogAppendTime' : 'CreateTime'}:${record.timestamp}`)],
    ],
    ['partition', ({ partition }) => [Buffer.from(`Partition:${partition}`)]],
    ['offset', ({ offset }) => [Buffer.from(`Offset:${offset}`)]],
    ['headers', ({ headers }) => writeHeaders(headers)],
    ['key', ({ key }) => [key ?? nothing]],
    ['value', ({ value }) => [value ?? nothing]],
  ];
  const wanted = writers.filter(([part]) => parts.has(part)).map(([, write]) => write);
  const [between, end] = [Buffer.from(separator), Buffer.from(lineEnd)];
  return (record) =>
    Buffer.concat([
      ...wanted.flatMap((write, index) => (index === 0 ? write(record) : [between, ...write(record)])),
      end,
    ]);
}
