import { isUint8Array } from '@streambus/runtime';
import { readInt16, readInt32, readInt64 } from '../bytes/integers.ts';
import { defaultOf, fixedBytes, isInline, minimumItemBytes, taggedFields } from '../schema/field.ts';
import type { ArrayField, Field, Fields, PrimitiveType } from '../schema/schema.ts';
import { inVersions } from '../schema/version-range.ts';
import * as failures from './failures.ts';
import { cursor, readText, readUvarint } from './fast-read.ts';
import { elementsPerStep, quoted, Source } from './source.ts';
import { readUuid } from './uuid.ts';

/**
 * Decodes one message from `at` to the end of `bytes`. If `exact` is false, bytes may follow it.
 *
 * @throws only KafkaError
 */
export type Decode = (bytes: Buffer, at: number, maxElements: number, exact: boolean) => Record<string, unknown>;

/** Decodes in steps. The caller decides when to continue after each one. */
export type DecodeInSteps = (...parameters: Parameters<Decode>) => Generator<void, Record<string, unknown>>;

// Integers are read from the bytes, because a DataView costs more than decoding a small message.
const helpers = { ...failures, cursor, readInt16, readInt32, readInt64, readText, readUvarint, readUuid };

/**
 * Generates the decoder of a message version: one bounds check per group of fixed-size fields, and every length and
 * count is compared with the remaining bytes before memory is allocated.
 */
export function compileDecode(what: string, fields: Fields, version: number, flexible: boolean): Decode {
  return build(what, new DecoderSource(version, flexible, false), fields);
}

/** Generates the decoder as a generator function that yields after every thousand list elements. */
export function compileDecodeInSteps(what: string, fields: Fields, version: number, flexible: boolean): DecodeInSteps {
  return build(what, new DecoderSource(version, flexible, true), fields);
}

function build<Built>(what: string, decoder: DecoderSource, fields: Fields): Built {
  const { source, inSteps } = decoder;
  source.line('let end = b.length, left = maxElements, n = 0, step = 0;');
  const value = decoder.struct(fields);
  source.line(`if (exact && p !== end) trailingBytes(${quoted(what)}, end - p);`);
  source.line(`return ${value};`);
  const names = Object.keys(helpers);
  const keyword = inSteps ? 'function*' : 'function';
  const create = new Function(...names, `return ${keyword} decode(b, p, maxElements, exact) {\n${source}\n}`);
  return create(...Object.values(helpers));
}

class DecoderSource {
  readonly #source = new Source();
  readonly #version: number;
  readonly #flexible: boolean;
  readonly inSteps: boolean;

  constructor(version: number, flexible: boolean, inSteps: boolean) {
    this.#version = version;
    this.#flexible = flexible;
    this.inSteps = inSteps;
  }

  get source(): Source {
    return this.#source;
  }

  /** Generates the code for a struct. @returns the expression that creates it */
  struct(fields: Fields): string {
    const values = new Map<string, string>();
    const inline = Object.entries(fields).filter(([, field]) => isInline(field, this.#version));
    for (let index = 0; index < inline.length;) {
      const run = fixedRun(inline, index);
      if (run.length > 0) {
        this.#fixedRun(run, values);
        index += run.length;
      } else {
        const [name, field] = inline[index] ?? ['', { type: 'int8', versions: '0+' }];
        values.set(name, this.#field(name, field));
        index++;
      }
    }
    if (this.#flexible) this.#tagged(fields, values);
    const members = Object.entries(fields).map(
      ([name, field]) => `${name}: ${values.get(name) ?? literal(defaultOf(field))}`,
    );
    return `{ ${members.join(', ')} }`;
  }

  #fixedRun(run: readonly FixedEntry[], values: Map<string, string>): void {
    const total = run.reduce((sum, [, type]) => sum + fixedBytes[type], 0);
    this.#need(run[0]?.[0] ?? 'struct', `${total}`);
    let offset = 0;
    for (const [name, type] of run) {
      values.set(name, this.#fixed(type, `p + ${offset}`));
      offset += fixedBytes[type];
    }
    this.#source.line(`p += ${total};`);
  }

  /** Generates the code for a fixed-size value at `place`, whose bounds are checked. @returns its variable */
  #fixed(type: PrimitiveType, place: string): string {
    const value = this.#source.name('v');
    this.#source.line(`const ${value} = ${fixedExpression(type, place)};`);
    return value;
  }

  #field(name: string, field: Field): string {
    const nullable = inVersions(field.nullable, this.#version);
    if (field.type === 'struct') return nullable ? this.#nullableStruct(name, field) : this.struct(field.fields);
    if (field.type === 'array') return this.#array(name, field, nullable);
    if (fixedBytes[field.type] === 0) return this.#sized(name, field.type, nullable);
    this.#need(name, `${fixedBytes[field.type]}`);
    return this.#item(name, field.type);
  }

  /** A nullable struct starts with a byte: 1, or for null -1. In a tagged field it is 0 for null. */
  #nullableStruct(name: string, field: Extract<Field, { type: 'struct' }>): string {
    const value = this.#source.name('v');
    this.#need(name, '1');
    this.#source.line(`let ${value} = null;`);
    this.#source.line(isInline(field, this.#version) ? 'if (b[p++] < 128) {' : 'if (b[p++] === 1) {');
    this.#source.line(`${value} = ${this.struct(field.fields)}; }`);
    return value;
  }

  #sized(name: string, type: PrimitiveType, nullable: boolean): string {
    const value = this.#source.name('v');
    this.#length(name, type, nullable);
    this.#source.line(`let ${value} = null;`);
    this.#source.line('if (n >= 0) {');
    if (type === 'string') {
      this.#source.line(`if (n > maxStringBytes) malformed(${quoted(name)}, n, 'at most 32767 bytes');`);
    }
    this.#need(name, 'n');
    if (type === 'string') {
      this.#source.line(`if ((left -= elementsOfString(n)) < 0) tooManyElements(${quoted(name)}, maxElements);`);
      if (this.inSteps) this.#source.line('step += elementsOfString(n);');
    }
    this.#source.line(type === 'string' ? `${value} = readText(b, p, n);` : `${value} = b.subarray(p, p + n);`);
    this.#source.line('p += n; }');
    return value;
  }

  #array(name: string, field: ArrayField, nullable: boolean): string {
    const { items } = field;
    const value = this.#source.name('v');
    const count = this.#source.name('n');
    const index = this.#source.name('i');
    this.#length(name, 'array', nullable);
    this.#source.line(`let ${value} = null;`);
    this.#source.line(`if (n >= 0) { const ${count} = n;`);
    this.#need(name, `${count} * ${minimumItemBytes(items, this.#version, this.#flexible)}`);
    this.#source.line(`if ((left -= ${count}) < 0) tooManyElements(${quoted(name)}, maxElements);`);
    this.#source.line(`${value} = new Array(${count});`);
    this.#source.line(`for (let ${index} = 0; ${index} < ${count}; ${index}++) {`);
    if (this.inSteps) this.#source.line(`if (++step > ${elementsPerStep}) { step = 0; yield; }`);
    const item = typeof items === 'string' ? this.#item(name, items) : this.struct(items);
    this.#source.line(`${value}[${index}] = ${item}; } }`);
    return value;
  }

  /** Generates the code for one value. The bounds of a fixed-size value are already checked. */
  #item(name: string, type: PrimitiveType): string {
    if (fixedBytes[type] === 0) return this.#sized(name, type, false);
    const value = this.#fixed(type, 'p');
    this.#source.line(`p += ${fixedBytes[type]};`);
    return value;
  }

  /** Generates the code that reads a length or count into `n`; -1 for null. */
  #length(name: string, type: PrimitiveType | 'array', nullable: boolean): void {
    if (this.#flexible) {
      this.#uvarint(name, 'n');
      this.#source.line('n -= 1;');
    } else {
      const bytes = type === 'string' ? 2 : 4;
      this.#need(name, `${bytes}`);
      this.#source.line(`n = readInt${bytes * 8}(b, p); p += ${bytes};`);
    }
    const least = nullable ? -1 : 0;
    this.#source.line(
      `if (n < ${least}) malformed(${quoted(name)}, n, 'its length or count must be at least ${least}');`,
    );
  }

  #uvarint(name: string, variable: string): void {
    this.#need(name, '1');
    this.#source.line(`${variable} = b[p++];`);
    this.#source.line(`if (${variable} > 127) { ${variable} = readUvarint(b, p - 1, end);`);
    this.#source.line(`if (${variable} < 0) truncated(${quoted(name)}, 1, 0);`);
    this.#source.line('p = cursor.at; }');
  }

  #tagged(fields: Fields, values: Map<string, string>): void {
    const known = taggedFields(fields, this.#version);
    const [count, tag, outerEnd] = [this.#source.name('c'), this.#source.name('t'), this.#source.name('e')];
    for (const [name, field] of known) {
      const value = this.#source.name('v');
      this.#source.line(`let ${value} = ${literal(defaultOf(field))};`);
      values.set(name, value);
    }
    this.#source.line(`let ${count} = 0, ${tag} = 0;`);
    this.#uvarint('tags', count);
    this.#source.line(`for (; ${count} > 0; ${count}--) {`);
    this.#uvarint('tag', tag);
    this.#uvarint('taggedSize', 'n');
    this.#need('taggedSize', 'n');
    this.#source.line(`const ${outerEnd} = end; end = p + n;`);
    for (const [name, field] of known) {
      this.#source.line(`if (${tag} === ${field.tag}) {`);
      this.#source.line(`${values.get(name)} = ${this.#field(name, field)};`);
      this.#source.line(`if (p !== end) malformed(${quoted(name)}, end - p, 'its size must be what its value takes');`);
      this.#source.line('} else');
    }
    this.#source.line(`p = end; end = ${outerEnd}; }`);
  }

  #need(name: string, bytes: string): void {
    this.#source.line(`if (end - p < ${bytes}) truncated(${quoted(name)}, ${bytes}, end - p);`);
  }
}

type FixedEntry = readonly [name: string, type: PrimitiveType];

/** The fixed-size fields from `index` on. */
function fixedRun(fields: readonly (readonly [string, Field])[], index: number): FixedEntry[] {
  const run: FixedEntry[] = [];
  for (const [name, field] of fields.slice(index)) {
    if (field.type === 'array' || field.type === 'struct' || fixedBytes[field.type] === 0) break;
    run.push([name, field.type]);
  }
  return run;
}

function fixedExpression(type: PrimitiveType, place: string): string {
  switch (type) {
    case 'boolean':
      return `b[${place}] !== 0`;
    case 'uuid':
      return `readUuid(b, ${place})`;
    case 'uint16':
      return `readInt16(b, ${place}) & 0xffff`;
    case 'float64':
      return `new DataView(b.buffer, b.byteOffset).getFloat64(${place})`;
    case 'int8':
      return `(b[${place}] << 24) >> 24`;
    default:
      return `readInt${fixedBytes[type] * 8}(b, ${place})`;
  }
}

/** Source text for a default value, which creates a new object for each message. */
function literal(value: unknown): string {
  return isUint8Array(value) ? 'b.subarray(0, 0)' : JSON.stringify(value);
}
