import { isObject, type Json, setOwn } from '../base/json.ts';
import { formatTimestamp, parseTimestamp } from '../base/times.ts';
import type { Message } from './model.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Converts a well-known type to and from its JavaScript representation. */
interface Conversion {
  readonly from: (message: Fields) => unknown;
  readonly to: (value: unknown) => unknown;
}

const billion = 1_000_000_000n;

const timestamp: Conversion = {
  from: ({ seconds, nanos }) => formatTimestamp(BigInt(seconds as number) * billion + BigInt(nanos as number), 9, 'Z'),
  to: (value) => {
    const time = parseTimestamp(value, 9, 'Z');
    if (typeof time !== 'bigint') return time;
    const nanos = ((time % billion) + billion) % billion;
    return { seconds: (time - nanos) / billion, nanos };
  },
};

const wrapper: Conversion = { from: ({ value }) => value, to: (value) => ({ value }) };

const struct: Conversion = {
  from: ({ fields }) => fields,
  to: (value) => (isObject(value) ? { fields: value } : value),
};

const list: Conversion = {
  from: ({ values }) => values,
  to: (value) => (Array.isArray(value) ? { values: value } : value),
};

const anyValue: Conversion = {
  from: (message) => {
    const [kind = 'null_value'] = Object.keys(message);
    return kind === 'null_value' ? null : message[kind];
  },
  to: (value) => {
    const message: Record<string, unknown> = {};
    setOwn(message, kindOf(value as Json), value ?? 0);
    return message;
  },
};

function kindOf(value: Json): string {
  if (value === null || value === undefined) return 'null_value';
  if (Array.isArray(value)) return 'list_value';
  return typeof value === 'object' ? 'struct_value' : `${typeof value === 'boolean' ? 'bool' : typeof value}_value`;
}

const wrappers = ['Double', 'Float', 'Int64', 'UInt64', 'Int32', 'UInt32', 'Bool', 'String', 'Bytes'];
const conversions: ReadonlyMap<string, Conversion> = new Map([
  ['google.protobuf.Timestamp', timestamp],
  ['google.protobuf.Struct', struct],
  ['google.protobuf.ListValue', list],
  ['google.protobuf.Value', anyValue],
  ...wrappers.map((name): [string, Conversion] => [`google.protobuf.${name}Value`, wrapper]),
]);

export function fromMessage({ fullName }: Message, fields: Fields): unknown {
  const conversion = conversions.get(fullName);
  return conversion === undefined ? fields : conversion.from(fields);
}

export function toMessage({ fullName }: Message, value: unknown): unknown {
  const conversion = conversions.get(fullName);
  return conversion === undefined ? value : conversion.to(value);
}
