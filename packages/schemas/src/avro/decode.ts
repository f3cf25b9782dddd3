import { defaultRoles } from '../base/incompatibility.ts';
import { own, setOwn } from '../base/json.ts';
import { enterRecord } from '../base/limits.ts';
import { withPlace } from '../base/place.ts';
import { refuseData } from '../base/schema-error.ts';
import { Comparison, fieldsByName, findWriterField, namesMatch } from './compare.ts';
import { encodeDefault } from './defaults.ts';
import { AvroInput } from './input.ts';
import { chooseFormat } from './logical-types.ts';
import {
  type AvroType,
  type EnumType,
  type Field,
  isNamed,
  type RecordType,
  typeName,
  type UnionType,
} from './model.ts';
import { isTagged } from './unions.ts';

/** Reads one value. @throws SchemaError INVALID_DATA */
type Decode = (input: AvroInput) => unknown;

/** Creates a function that decodes records of the writer's type into values of the reader's type. */
export function createDecoder(writer: AvroType, reader: AvroType): (bytes: Uint8Array) => unknown {
  const decode = new DecoderFactory().decoderOf(writer, reader);
  return (bytes) => {
    const input = new AvroInput(bytes);
    return withPlace(input.place, () => {
      const value = decode(input);
      input.end();
      return value;
    });
  };
}

class DecoderFactory {
  readonly #records = new Map<RecordType, Map<RecordType, Decode>>();
  readonly #comparison = new Comparison(defaultRoles);

  decoderOf(writer: AvroType, reader: AvroType): Decode {
    if (writer.kind === 'union') {
      // Branch decoders are created lazily, because an unreadable branch is harmless until a record uses it.
      const decoders: Decode[] = [];
      return (input) => {
        const index = Number(input.zigzag());
        const branch = writer.branches[index] ?? refuseData(`the union has no branch ${index}`);
        decoders[index] ??= this.decoderOf(branch, reader);
        return decoders[index](input);
      };
    }
    if (reader.kind === 'union') return this.#unionDecoder(writer, reader);
    const decode = this.#plainDecoder(writer, reader);
    const format = chooseFormat(writer, reader);
    return format === undefined ? decode : (input) => format(decode(input));
  }

  #unionDecoder(writer: AvroType, reader: UnionType): Decode {
    const branch = this.#findBranch(writer, reader);
    if (branch === undefined) return unreadable(writer, reader);
    const decode = this.decoderOf(writer, branch);
    if (branch.kind === 'null' || !isTagged(reader)) return decode;
    const name = typeName(branch);
    return (input) => ({ [name]: decode(input) });
  }

  /** Prefers the writer's own type, then a branch with the same full name, then any branch that can read it. */
  #findBranch(writer: AvroType, union: UnionType): AvroType | undefined {
    const sameName = (branch: AvroType): boolean =>
      branch.kind === writer.kind && typeName(branch) === typeName(writer);
    const sameKind = (branch: AvroType): boolean => branch.kind === writer.kind;
    if (union.branches.includes(writer)) return writer;
    const candidates = this.#comparison.candidates(union, writer);
    const readable = candidates.filter((branch) => this.#comparison.canRead(branch, writer));
    // A branch that lacks some values of the writer, such as a new enum symbol, still reads the others.
    const partial = candidates.filter(
      (branch) => sameKind(branch) && (!isNamed(branch) || (isNamed(writer) && namesMatch(branch, writer))),
    );
    const usable = readable.length > 0 ? readable : partial;
    return usable.find(sameName) ?? usable.find(sameKind) ?? usable[0];
  }

  #plainDecoder(writer: Exclude<AvroType, UnionType>, reader: Exclude<AvroType, UnionType>): Decode {
    if (isNamed(writer) && isNamed(reader) && !namesMatch(reader, writer)) return unreadable(writer, reader);
    if (writer.kind === 'record' && reader.kind === 'record') return this.#recordDecoder(writer, reader);
    if (writer.kind === 'enum' && reader.kind === 'enum') return enumDecoder(writer, reader);
    if (writer.kind === 'array' && reader.kind === 'array')
      return listDecoder(this.decoderOf(writer.items, reader.items));
    if (writer.kind === 'map' && reader.kind === 'map') return mapDecoder(this.decoderOf(writer.values, reader.values));
    if (writer.kind === 'fixed' && reader.kind === 'fixed' && writer.size === reader.size)
      return (input) => input.copy(writer.size);
    const decode =
      own(primitives, `${writer.kind} ${reader.kind}`) ??
      (writer.kind === reader.kind ? own(primitives, writer.kind) : undefined);
    return decode ?? unreadable(writer, reader);
  }

  #recordDecoder(writer: RecordType, reader: RecordType): Decode {
    let known = this.#records.get(writer);
    if (known === undefined) {
      known = new Map();
      this.#records.set(writer, known);
    }
    const existing = known.get(reader);
    if (existing !== undefined) return existing;
    // The plan is created lazily, because the record type may be recursive.
    let plan: RecordPlan | undefined;
    const decode: Decode = (input) => {
      plan ??= this.#planRecord(writer, reader);
      enterRecord(input);
      const record = runPlan(input, plan, reader);
      input.depth--;
      return record;
    };
    known.set(reader, decode);
    return decode;
  }

  #planRecord(writer: RecordType, reader: RecordType): RecordPlan {
    const written = fieldsByName(writer);
    const readers = new Map<Field, { index: number; decode: Decode }[]>();
    const missing: RecordPlan['missing'][number][] = [];
    for (const [index, field] of reader.fields.entries()) {
      const source = findWriterField(written, field);
      if (source === undefined) missing.push({ index, name: field.name, create: this.#defaultOf(field) });
      else {
        const target = { index, decode: this.decoderOf(source.type, field.type) };
        readers.set(source, [...(readers.get(source) ?? []), target]);
      }
    }
    const steps = writer.fields.map((field) => {
      const targets = readers.get(field) ?? [{ index: -1, decode: this.decoderOf(field.type, field.type) }];
      return { name: field.name, targets };
    });
    return { steps, missing };
  }

  #defaultOf(field: Field): Decode {
    const bytes = encodeDefault(field);
    if (bytes === undefined)
      return () => refuseData('the record does not have the field, and the reader has no default for it');
    const decode = this.decoderOf(field.type, field.type);
    return (input) => input.readDefault(bytes, decode);
  }
}

interface RecordPlan {
  /** For each writer field, the reader fields that receive its value. Index -1 means read and discard. */
  readonly steps: readonly {
    readonly name: string;
    readonly targets: readonly { readonly index: number; readonly decode: Decode }[];
  }[];
  readonly missing: readonly { readonly index: number; readonly name: string; readonly create: Decode }[];
}

function runPlan(input: AvroInput, { steps, missing }: RecordPlan, reader: RecordType): unknown {
  const values = new Array<unknown>(reader.fields.length);
  for (const { name, targets } of steps) {
    input.place.push(name);
    const start = input.position;
    for (const { index, decode } of targets) {
      input.position = start;
      const value = decode(input);
      if (index >= 0) values[index] = value;
    }
    input.countIfEmpty(start);
    input.place.pop();
  }
  for (const { index, name, create } of missing) {
    input.place.push(name);
    values[index] = create(input);
    input.place.pop();
  }
  const record: Record<string, unknown> = {};
  for (const [index, { name }] of reader.fields.entries()) setOwn(record, name, values[index]);
  return record;
}

function enumDecoder(writer: EnumType, reader: EnumType): Decode {
  const known = new Set(reader.symbols);
  return (input) => {
    const index = Number(input.zigzag());
    const symbol = writer.symbols[index] ?? refuseData(`${writer.name} has no symbol ${index}`);
    if (known.has(symbol)) return symbol;
    return reader.default ?? refuseData(`${reader.name} does not have the symbol ${symbol}, and no default`);
  };
}

const readBytes = (input: AvroInput): Uint8Array => input.copy(input.size());
const readText = (input: AvroInput): string => input.text(input.size());
const readFloat = (input: AvroInput): number => Math.fround(Number(input.zigzag()));

/** Keyed by "writerKind readerKind" for promotions, and by a single kind when both are the same. */
const primitives: Readonly<Record<string, Decode>> = {
  null: () => null,
  boolean: (input) => input.boolean(),
  int: (input) => input.int(),
  long: (input) => input.zigzag(),
  float: (input) => input.float(),
  double: (input) => input.double(),
  bytes: readBytes,
  string: readText,
  'int long': (input) => input.zigzag(),
  'int float': readFloat,
  'long float': readFloat,
  'int double': (input) => Number(input.zigzag()),
  'long double': (input) => Number(input.zigzag()),
  'float double': (input) => input.float(),
  'string bytes': readBytes,
  'bytes string': readText,
};

function listDecoder(decode: Decode): Decode {
  return (input) => {
    const list: unknown[] = [];
    input.forEachElement(() => {
      input.place.push(list.length);
      list.push(decode(input));
      input.place.pop();
    });
    return list;
  };
}

function mapDecoder(decode: Decode): Decode {
  return (input) => {
    const map: Record<string, unknown> = {};
    input.forEachElement(() => {
      const key = readText(input);
      input.place.push(key);
      setOwn(map, key, decode(input));
      input.place.pop();
    });
    return map;
  };
}

function unreadable(writer: AvroType, reader: AvroType): Decode {
  return () => refuseData(`a value of the type ${typeName(writer)} cannot be read as ${typeName(reader)}`);
}
