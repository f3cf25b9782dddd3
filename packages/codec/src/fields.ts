import { CodecError } from './errors.ts';

/** Checks a number for a 64-bit field. @throws CodecError `CODEC_NOT_ENCODABLE` */
export function count(value: number, what: string): number {
  if (Number.isSafeInteger(value) && value >= 0) return value;
  throw new CodecError('CODEC_NOT_ENCODABLE', `${what} is ${value}; it must be an integer from 0 to 2^53-1`);
}

/** Checks a number for a 32-bit field. @throws CodecError `CODEC_NOT_ENCODABLE` */
export function int32(value: number, what: string): number {
  if ((value | 0) === value) return value;
  throw new CodecError('CODEC_NOT_ENCODABLE', `${what} is ${value}; it must be an integer from -2^31 to 2^31-1`);
}

/** JavaScript callers pass the name of a constant too, which protobufjs would write as 0. @throws CodecError */
export function constant(constants: Readonly<Record<string, number>>, value: number | string): number {
  if (typeof value !== 'string') return value;
  const number = constants[value] ?? Number(value);
  if (Number.isInteger(number)) return number;
  throw new CodecError('CODEC_NOT_ENCODABLE', `"${value}" is not one of ${Object.keys(constants).join(', ')}`);
}

/** Omits empty data. protobufjs would read a string as base64. @throws CodecError `CODEC_NOT_ENCODABLE` */
export function dataOrNull(data: Uint8Array, what: string): Uint8Array | null {
  if (data.length === 0) return null;
  if (typeof data !== 'string') return data;
  throw new CodecError('CODEC_NOT_ENCODABLE', `${what} is a string; it must be a Uint8Array`);
}

/** Checks numbers for a repeated 32-bit field. @throws CodecError `CODEC_NOT_ENCODABLE` */
export function int32s(values: readonly number[], what: string): number[] {
  return values.map((value) => int32(value, what));
}

/** Checks that a required field is present. @throws CodecError `CODEC_VALUE_INVALID` */
export function present<Value>(value: Value | null | undefined, what: string): Value {
  if (value !== null && value !== undefined) return value;
  throw new CodecError('CODEC_VALUE_INVALID', `${what} is missing`);
}

/** Converts between the members of an enum and their encoded numbers. */
export interface EnumTable<Member extends string> {
  /** @throws CodecError `CODEC_NOT_ENCODABLE` */
  encode(member: Member): number;
  /** @throws CodecError `CODEC_VALUE_INVALID` */
  decode(value: number): Member;
}

/** Creates an {@link EnumTable}. The members are in the order of their numbers, from 0. */
export function enumTable<Member extends string>(what: string, members: readonly Member[]): EnumTable<Member> {
  return {
    encode(member) {
      const value = members.indexOf(member);
      if (value >= 0) return value;
      throw new CodecError(
        'CODEC_NOT_ENCODABLE',
        `${what} is ${JSON.stringify(member)}; it must be one of ${members.join(', ')}`,
      );
    },
    decode(value) {
      const member = members[value];
      if (member !== undefined) return member;
      throw new CodecError('CODEC_VALUE_INVALID', `${what} is ${value}; it must be 0 to ${members.length - 1}`);
    },
  };
}

/** A set of valid numbers. */
export type NumberTable<Member extends number> = ReadonlyMap<number, Member>;

/** Creates a {@link NumberTable} from an object such as `MessageType`. */
export function numberTable<Member extends number>(members: Readonly<Record<string, Member>>): NumberTable<Member> {
  return new Map(Object.values(members).map((member) => [member, member]));
}

/** Checks that a decoded number is in the set. @throws CodecError `CODEC_VALUE_INVALID` */
export function numberAmong<Member extends number>(what: string, members: NumberTable<Member>, value: number): Member {
  const member = members.get(value);
  if (member !== undefined) return member;
  throw new CodecError(
    'CODEC_VALUE_INVALID',
    `${what} is ${value}; it must be one of ${[...members.keys()].join(', ')}`,
  );
}
