import { isPlainObject, mapValues } from '../base/json.ts';
import { SchemaError } from '../base/schema-error.ts';
import { createEncoder } from './encode.ts';
import { logicalTypeOf } from './logical-types.ts';
import {
  type AvroType,
  type FixedType,
  type PrimitiveType,
  type RecordType,
  typeName,
  type UnionType,
} from './model.ts';
import { ChosenBranch, indexOfName, isTagged } from './unions.ts';

const fieldTypesOf = perType(({ fields }: RecordType) => new Map(fields.map(({ name, type }) => [name, type])));
const encoderOf = perType(createEncoder);
const namingOf = perType((union: UnionType) => ({ names: union.branches.map(typeName), tagged: isTagged(union) }));

function perType<Type extends AvroType, Result>(create: (type: Type) => Result): (type: Type) => Result {
  const known = new WeakMap<Type, Result>();
  return (type) => {
    if (!known.has(type)) known.set(type, create(type));
    return known.get(type) as Result;
  };
}

/**
 * Converts the parts of a value that are in Avro's JSON encoding: unions that name their type, and bytes as a string of
 * code points. Everything else is left for the encoder to accept or reject.
 */
export function fromStandardJson(type: AvroType, value: unknown): unknown {
  switch (type.kind) {
    case 'union':
      return fromUnion(type, value);
    case 'array':
      return Array.isArray(value) ? value.map((item) => fromStandardJson(type.items, item)) : value;
    case 'map':
      return isPlainObject(value) ? mapValues(value, (item) => fromStandardJson(type.values, item)) : value;
    case 'record': {
      if (!isPlainObject(value)) return value;
      const types = fieldTypesOf(type);
      return mapValues(value, (item, name) =>
        types.has(name) ? fromStandardJson(types.get(name) as AvroType, item) : item,
      );
    }
    case 'bytes':
    case 'fixed':
      return isByteString(type, value) ? Buffer.from(value, 'latin1') : value;
    default:
      return value;
  }
}

function isByteString(type: PrimitiveType | FixedType, value: unknown): value is string {
  // "12" is both a number and two bytes, so a decimal is always written as a number.
  if (typeof value !== 'string' || logicalTypeOf(type)?.family === 'decimal') return false;
  return (type.kind !== 'fixed' || value.length === type.size) && !/[\u0100-\uffff]/.test(value);
}

function fromUnion(union: UnionType, value: unknown): unknown {
  const { branches } = union;
  const { names, tagged } = namingOf(union);
  const kinds = Array.isArray(value) ? ['array'] : ['record', 'map'];
  const unnamed = tagged ? undefined : branches.find(({ kind }) => kinds.includes(kind));
  const [only, other] = isPlainObject(value) ? Object.entries(value) : [];
  const index = only === undefined || other !== undefined ? -1 : indexOfName(names, only[0]);
  // An object with one key may also be the union's record or map itself.
  if (only === undefined || index < 0 || (unnamed !== undefined && isValueOf(unnamed, only[0], value)))
    return unnamed === undefined ? value : fromStandardJson(unnamed, value);
  const converted = fromStandardJson(branches[index] as AvroType, only[1]);
  return tagged ? mapValues(value as object, () => converted) : new ChosenBranch(index, converted);
}

function isValueOf(type: AvroType, key: string, value: unknown): boolean {
  if (type.kind === 'record' && !fieldTypesOf(type).has(key)) return false;
  try {
    encoderOf(type)(value);
    return true;
  } catch (error) {
    if (error instanceof SchemaError) return false;
    throw error;
  }
}
