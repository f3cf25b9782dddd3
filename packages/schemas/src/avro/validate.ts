import { enterRecord } from '../base/limits.ts';
import { withPlace } from '../base/place.ts';
import { refuseData } from '../base/schema-error.ts';
import { checkDecimalSize } from './decimal.ts';
import { AvroInput } from './input.ts';
import { logicalTypeOf } from './logical-types.ts';
import type { AvroType, PrimitiveKind, RecordType } from './model.ts';

/** Reads past one value. @throws SchemaError INVALID_DATA */
type Skip = (input: AvroInput) => unknown;

/** Creates a function that accepts the same records as the decoder, but builds no values. */
export function createValidator(type: AvroType): (bytes: Uint8Array) => void {
  const skip = skipperOf(type, new Map());
  return (bytes) => {
    const input = new AvroInput(bytes);
    withPlace(input.place, () => {
      skip(input);
      input.end();
    });
  };
}

const primitives: Readonly<Record<PrimitiveKind, Skip>> = {
  null: () => {},
  boolean: (input) => input.boolean(),
  int: (input) => input.int(),
  long: (input) => input.varint(),
  float: (input) => input.skip(4),
  double: (input) => input.skip(8),
  bytes: (input) => input.skip(input.size()),
  string: (input) => input.skipText(input.size()),
};

function skipperOf(type: AvroType, records: Map<RecordType, Skip>): Skip {
  if (logicalTypeOf(type)?.family === 'decimal')
    return (input) => checkDecimalSize(input.raw(type.kind === 'fixed' ? type.size : input.size()));
  switch (type.kind) {
    case 'record':
      return records.get(type) ?? recordSkipper(type, records);
    case 'union': {
      const branches = type.branches.map((branch) => skipperOf(branch, records));
      return (input) => {
        const index = Number(input.zigzag());
        (branches[index] ?? refuseData(`the union has no branch ${index}`))(input);
      };
    }
    case 'enum':
      return (input) => {
        const index = Number(input.zigzag());
        if (type.symbols[index] === undefined) refuseData(`${type.name} has no symbol ${index}`);
      };
    case 'fixed':
      return (input) => input.skip(type.size);
    case 'array': {
      const skip = skipperOf(type.items, records);
      const skipItem = (input: AvroInput, index: number): void => {
        try {
          skip(input);
        } catch (error) {
          input.place.unshift(index);
          throw error;
        }
      };
      return (input) => input.forEachElement(skipItem);
    }
    case 'map': {
      const skip = skipperOf(type.values, records);
      const skipEntry = (input: AvroInput): void => {
        const start = input.position;
        input.skipText(input.size());
        try {
          skip(input);
        } catch (error) {
          input.position = start;
          input.place.unshift(input.text(input.size()));
          throw error;
        }
      };
      return (input) => input.forEachElement(skipEntry);
    }
    default:
      return primitives[type.kind];
  }
}

function recordSkipper(type: RecordType, records: Map<RecordType, Skip>): Skip {
  // Created lazily, because the record type may be recursive.
  let fields: readonly Skip[] | undefined;
  const skip: Skip = (input) => {
    fields ??= type.fields.map((field) => skipperOf(field.type, records));
    enterRecord(input);
    let at = 0;
    // The path is collected only when an error passes.
    try {
      for (; at < fields.length; at++) {
        const start = input.position;
        (fields[at] as Skip)(input);
        input.countIfEmpty(start);
      }
    } catch (error) {
      input.place.unshift(type.fields[at]?.name ?? '');
      throw error;
    }
    input.depth--;
  };
  records.set(type, skip);
  return skip;
}
