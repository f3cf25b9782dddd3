import {
  checkArgument,
  conforms,
  defineOptions,
  is,
  isObject,
  type OptionsReader,
  type Rule,
  toError,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidOptions, RaftNodeError } from '../errors/errors.ts';
import type { IndexValue } from './index-entry.ts';
import type { Rows, Stored } from './rows.ts';
import { indexesRule, rowFunctionRule, TableIndex, type TableIndexes } from './table-index.ts';
import { codecFormat, jsonFormat, type TableCodec, type TableSchema, type ValueFormat } from './value-format.ts';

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
   * return the row until it is deleted. To renew it, `set` a later time. A positive time before 1973 is refused as
   * seconds or a duration.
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
      name: z.custom<string>(
        (name) => name !== '' && conforms(name, keyRule),
        'a non-empty string without lone surrogates',
      ),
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
    for (const index of this.allIndexes) index.entryOf(key, this.decode(key, stored));
  }

  /** The path of a field of the row that the schema strips. */
  hiddenField(key: string, rows: Rows): string | undefined {
    return this.#format.hiddenField?.(() => rows.get(this.name, key));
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
  if (!Array.isArray(tables) || !Array.from(tables).every((each) => conforms(each, tableRule)))
    throw invalidOptions(`tables of ${what} must be an array of results of defineTable`);
  const names = tables.map(({ name }: DefinedTable) => name);
  const repeated = names.find((name, at) => names.indexOf(name) < at);
  if (repeated !== undefined) throw invalidOptions(`tables of ${what} has the name "${repeated}" twice`);
  const [isDuration, duration] = is.integer(0);
  if (!isDuration(expiryGraceMs)) throw invalidOptions(`expiryGraceMs of ${what} must be ${duration}`);
}
