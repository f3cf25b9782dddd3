import { isDeepStrictEqual } from 'node:util';
import {
  assertJsonValue,
  checkArgument,
  checkResult,
  defineOptions,
  is,
  isObject,
  type OptionsReader,
  type Rule,
  toError,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidOptions, RaftNodeError } from '../errors/errors.ts';
import { asBuffer } from './fields.ts';
import type { IndexValue } from './index-entry.ts';
import type { Stored } from './rows.ts';
import { indexesRule, rowFunctionRule, TableIndex, type TableIndexes } from './table-index.ts';

/** Converts the values of a table to bytes and back, synchronously. Replicas store the bytes and never call it. */
export interface TableCodec<Value, Input = Value> {
  encode(value: Input): Uint8Array;
  /** @param bytes - a copy, which may be kept */
  decode(bytes: Uint8Array): Value;
}

/** A synchronous schema of any library that follows https://standardschema.dev, such as zod, valibot or arktype. */
export interface TableSchema<Value, Input = Value> {
  readonly '~standard': {
    readonly validate: (value: unknown) => TableSchemaResult<Value> | Promise<TableSchemaResult<Value>>;
    readonly types?: { readonly input: Input; readonly output: Value } | undefined;
  };
}

export type TableSchemaResult<Value> =
  | { readonly value: Value; readonly issues?: undefined }
  | {
      readonly issues: readonly {
        readonly message: string;
        readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
      }[];
    };

export interface TableOptions<Value, Input = Value> {
  /** Identifies the table's rows in the store. Definitions with the same name share them. */
  readonly name: string;
  /**
   * Checks values when they are written and when they are read. `set` stores its output as JSON, and reads return its
   * output for that, so a default also fills in a field that older rows lack. A value is refused if the two outputs
   * differ, as after a transformation that can be applied only once.
   */
  readonly schema?: TableSchema<Value, Input> | undefined;
  /** Replaces JSON, for values such as bytes, dates and bigints. A table has a schema or a codec, not both. */
  readonly codec?: TableCodec<Value, Input> | undefined;
}

/**
 * Adds functions of a row's value, which must depend on nothing else. They take effect on nodes that have the table in
 * their option `tables`. `set` refuses a value for which one of them throws.
 */
export interface IndexedTableOptions<Value, Input = Value, Indexes = TableIndexes<Value>>
  extends TableOptions<Value, Input> {
  /** For lookups with `list`. Each node builds them from its rows, so adding or changing one needs no migration. */
  readonly indexes?: (Indexes & TableIndexes<Value>) | undefined;
  /**
   * The Unix time in milliseconds after which the leader deletes the row, or `undefined` or `null` to keep it. Reads
   * return the row until it is deleted. To renew it, `set` a later time.
   */
  readonly expiresAt?: ((row: Value) => number | undefined | null) | undefined;
}

/** A sorted map from strings to values, in any store. Reads return `Value`, and writes take `Input`. */
export interface Table<Value, Input = Value, Indexes = Readonly<Record<string, IndexValue>>> {
  readonly name: string;
  /** For type inference only. It is absent at run time. */
  readonly types?: (input: Input) => Value;
  /** For type inference only, too: the type of each index's values. */
  readonly indexTypes?: Indexes;
}

/** A lone surrogate would not survive UTF-8. */
export const keyRule: Rule = [
  (value) => typeof value === 'string' && value.isWellFormed(),
  'a string without lone surrogates',
];

const schemaRule: Rule = [
  (value) => {
    const standard: unknown = (isObject(value) || typeof value === 'function') && Reflect.get(value, '~standard');
    return isObject(standard) && typeof Reflect.get(standard, 'validate') === 'function';
  },
  'a Standard Schema, such as one of zod, valibot or arktype',
];

const readOptions: OptionsReader<IndexedTableOptions<unknown>> = defineOptions(
  'defineTable',
  () =>
    z.strictObject({
      name: z.custom<string>((name) => name !== '' && keyRule[0](name), 'a non-empty string without lone surrogates'),
      schema: z.optional(z.custom<TableSchema<unknown>>(...schemaRule)),
      codec: z.optional(z.custom<TableCodec<unknown>>(...is.withMethods('a codec', 'encode', 'decode'))),
      indexes: z.optional(z.custom<TableIndexes<unknown>>(...indexesRule)),
      expiresAt: z.optional(z.custom<(row: unknown) => number>(...rowFunctionRule)),
    }),
  invalidOptions,
);

/**
 * Describes a table. Nothing has to be created: a table exists while it has rows. Without a codec its
 * values are JSON, and a value that JSON would alter, such as a Date, a Map or NaN, is refused. As in any JSON, a
 * property that is `undefined` is omitted, and -0 becomes 0.
 *
 * @throws RaftNodeError `RAFT_NODE_OPTIONS_INVALID`
 */
export function defineTable<Value = unknown, Input = Value, Indexes extends TableIndexes<never> = TableIndexes<Value>>(
  options: IndexedTableOptions<Value, Input, Indexes>,
): Table<Value, Input, { readonly [Name in keyof Indexes]: NonNullable<ReturnType<Indexes[Name]>> }> {
  const { name, schema, codec, ...functions } = readOptions(options as TableOptions<unknown>);
  if (schema !== undefined && codec !== undefined) {
    throw invalidOptions(`table "${name}" has a schema and a codec; it must have at most one of them`);
  }
  return new DefinedTable(name, codec === undefined ? jsonFormat(schema) : codecFormat(codec), functions);
}

interface ValueFormat {
  encode(value: unknown): Stored;
  decode(stored: Stored): unknown;
}

/** A bundler may give each part of an application its own copy of this package, while they share one store. */
const tableBrand = Symbol.for('@streambus/raft-node/Table');

export class DefinedTable {
  static {
    Object.defineProperty(DefinedTable.prototype, tableBrand, { value: true });
  }

  readonly name: string;
  readonly indexes: ReadonlyMap<string, TableIndex>;
  readonly expiry: TableIndex | undefined;
  /** {@link indexes} and {@link expiry}. */
  readonly allIndexes: readonly TableIndex[];
  readonly #format: ValueFormat;

  constructor(
    name: string,
    format: ValueFormat,
    { indexes = {}, expiresAt }: Pick<IndexedTableOptions<unknown>, 'indexes' | 'expiresAt'>,
  ) {
    this.name = name;
    this.#format = format;
    this.indexes = new Map(
      Object.entries(indexes).map(([index, select]) => [index, new TableIndex(name, index, select)]),
    );
    this.expiry = expiresAt && new TableIndex(name, undefined, expiresAt);
    this.allIndexes = [...this.indexes.values(), ...(this.expiry === undefined ? [] : [this.expiry])];
  }

  /** @throws RaftNodeError `RAFT_NODE_VALUE_INVALID` */
  encode(key: string, value: unknown): Stored {
    try {
      return this.#format.encode(value);
    } catch (cause) {
      throw this.#invalid('set', key, cause);
    }
  }

  /** @throws RaftNodeError `RAFT_NODE_VALUE_INVALID` */
  decode<Value>(key: string, stored: Stored): Value {
    try {
      return this.#format.decode(stored) as Value;
    } catch (cause) {
      throw this.#invalid('read', key, cause);
    }
  }

  /** One row that cannot be indexed would fail all lookups. @throws RaftNodeError `RAFT_NODE_VALUE_INVALID` */
  checkIndexable(key: string, stored: Stored): void {
    if (this.allIndexes.length === 0) return;
    const row = this.decode(key, stored);
    for (const index of this.allIndexes) index.entryOf(key, row);
  }

  #invalid(action: string, key: string, cause: unknown): RaftNodeError {
    const message = `cannot ${action} key ${JSON.stringify(key)} of table "${this.name}": ${toError(cause).message}`;
    return new RaftNodeError('RAFT_NODE_VALUE_INVALID', message, { cause });
  }
}

const tableRule: Rule = [(value) => isObject(value) && tableBrand in value, 'a table of defineTable'];

/** @throws TypeError */
export function definitionOf(table: Table<unknown, never>): DefinedTable {
  checkArgument('table', table, tableRule);
  return table as DefinedTable;
}

/** Checks the options of a store for indexes and expiry. @throws RaftNodeError `RAFT_NODE_OPTIONS_INVALID` */
export function checkTableSettings(what: string, tables: unknown = [], expiryGraceMs: unknown = 0): void {
  if (!Array.isArray(tables) || !Array.from(tables).every(tableRule[0]))
    throw invalidOptions(`tables of ${what} must be an array of results of defineTable`);
  const names = tables.map(({ name }: DefinedTable) => name);
  const repeated = names.find((name, at) => names.indexOf(name) < at);
  if (repeated !== undefined) throw invalidOptions(`tables of ${what} has the name "${repeated}" twice`);
  const [isDuration, duration] = is.integer(0);
  if (!isDuration(expiryGraceMs)) throw invalidOptions(`expiryGraceMs of ${what} must be ${duration}`);
}

/** Reads return undefined for an absent row, so no row may have that value. */
const presentRule: Rule = [(value) => value !== undefined, 'a value, synchronously'];

function codecFormat(codec: TableCodec<unknown>): ValueFormat {
  return {
    encode: (value) => asBuffer(checkResult('codec.encode', codec.encode(value), is.bytes)).toString('latin1'),
    decode(stored) {
      // Not from Node's pool, so that a codec can use the whole `buffer` of the bytes.
      const bytes = Buffer.alloc(stored.length, stored, 'latin1');
      return checkResult('codec.decode', codec.decode(bytes), presentRule);
    },
  };
}

/** ASCII is the same in UTF-8 and Latin-1, so most JSON needs no conversion. */
const nonAscii = /[\u0080-\uffff]/;

function jsonFormat(schema: TableSchema<unknown> | undefined): ValueFormat {
  return {
    encode(value) {
      const json = schema === undefined ? toJson(value) : outputToJson(schema, value);
      return nonAscii.test(json) ? Buffer.from(json).toString('latin1') : json;
    },
    decode(stored) {
      const value: unknown = JSON.parse(nonAscii.test(stored) ? Buffer.from(stored, 'latin1').toString() : stored);
      return schema === undefined ? value : validated(schema, value);
    },
  };
}

function toJson(value: unknown): string {
  assertJsonValue(value);
  return JSON.stringify(value);
}

/**
 * The schema's output is stored, which fixes defaults such as a random id, and drops the fields that it strips. Reads
 * apply the schema again, so it must leave its own output unchanged.
 */
function outputToJson(schema: TableSchema<unknown>, value: unknown): string {
  const output = validated(schema, value);
  let cause: unknown;
  try {
    const json = JSON.stringify(output);
    if (isSameValue(validated(schema, JSON.parse(json)), output)) return json;
  } catch (thrown) {
    cause = thrown;
  }
  assertJsonValue(output);
  throw new TypeError('the schema changes or refuses its own output; convert values with a codec instead', { cause });
}

/** Deep equality, except for what any JSON loses: undefined properties and the sign of zero. */
function isSameValue(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at]));
  if (!isPlain(one) || !isPlain(other)) return isDeepStrictEqual(one, other);
  return Reflect.ownKeys({ ...one, ...other }).every((key) => isSameValue(one[key], other[key]));
}

function isPlain(value: unknown): value is Readonly<Record<PropertyKey, unknown>> {
  if (!isObject(value)) return false;
  const prototype: object | null = Object.getPrototypeOf(value);
  // An object of another realm, as under Jest, has another `Object.prototype`.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

const validationRule: Rule = [isObject, 'its result synchronously'];

function validated(schema: TableSchema<unknown>, value: unknown): unknown {
  const returned = schema['~standard'].validate(value);
  const result = checkResult('the schema', returned, validationRule) as TableSchemaResult<unknown>;
  if (result.issues === undefined) return checkResult('the schema', result.value, presentRule);
  const problems = result.issues.map(({ message, path = [] }) => {
    const names = path.map((part) => String(typeof part === 'object' ? part.key : part));
    return `${['value', ...names].join('.')}: ${message}`;
  });
  throw new TypeError(problems.join('; '));
}
