import { isDate, isUint8Array } from '@streambus/runtime';
import { checkBase64, restoreObject } from '../base/base64.ts';
import { exactDigitsOf, isObject, nonFinite, show } from '../base/json.ts';
import { refuseData } from '../base/schema-error.ts';
import { logicalTypeOf, type ValueKind } from './logical-types.ts';
import { type AvroType, simpleName, typeName, type UnionType } from './model.ts';

const kinds: Readonly<Record<Exclude<AvroType['kind'], 'union'>, ValueKind>> = {
  null: 'null',
  boolean: 'boolean',
  int: 'number',
  long: 'number',
  float: 'number',
  double: 'number',
  string: 'string',
  enum: 'string',
  bytes: 'bytes',
  fixed: 'bytes',
  array: 'list',
  map: 'object',
  record: 'object',
};

function kindOfType(type: AvroType): ValueKind {
  return type.kind === 'union' ? 'null' : (logicalTypeOf(type)?.shows ?? kinds[type.kind]);
}

/**
 * Whether the values of a union are wrapped in their type name, as in Avro's JSON encoding: `{"com.acme.Card":
 * {...}}`. They are only if several branches look alike in JavaScript, such as two records. Null is never wrapped.
 */
export function isTagged({ branches }: UnionType): boolean {
  return new Set(branches.map(kindOfType)).size < branches.length;
}

/** A value of a union with the index of its branch. */
export class ChosenBranch {
  readonly index: number;
  readonly value: unknown;

  constructor(index: number, value: unknown) {
    this.index = index;
    this.value = value;
  }
}

/** Finds the branch for a value. @throws SchemaError INVALID_DATA */
export function createBranchFinder(union: UnionType): (value: unknown) => ChosenBranch {
  const find = createSearch(union);
  return (value) => (value instanceof ChosenBranch ? value : find(value));
}

function suggestBranch(value: unknown, names: readonly string[]): string | undefined {
  const own = ArrayBuffer.isView(value) ? 'bytes' : typeof value;
  return names.includes(own) ? own : names.find((name) => name !== 'null');
}

function createSearch(union: UnionType): (value: unknown) => ChosenBranch {
  const { branches } = union;
  const names = branches.map(typeName);
  const nullIndex = names.indexOf('null');
  if (isTagged(union)) {
    return (given) => {
      const value = restoreObject(given);
      if (value === null || value === undefined)
        return { index: nullIndex >= 0 ? nullIndex : refuseBranch(value, names), value: null };
      const [key, ...others] = isObject(value) ? Object.keys(value) : [];
      const index = key === undefined || others.length > 0 ? -1 : indexOfName(names, key);
      if (index >= 0) return { index, value: (value as Record<string, unknown>)[key as string] };
      return refuseData(
        `${show(value)} has to name its type: { ${JSON.stringify(suggestBranch(given, names))}: value }. The union has ${names.join(', ')}`,
      );
    };
  }
  const byKind = new Map(branches.map((branch, index) => [kindOfType(branch), index]));
  // A logical type also accepts inputs that differ from its decoded form, such as a Date for a timestamp.
  const flexible = branches.findIndex((branch) => logicalTypeOf(branch) !== undefined);
  return (given) => {
    const value = byKind.has('object') && !byKind.has('bytes') ? restoreObject(given) : given;
    const kind = nonFinite.has(value) && !byKind.has('string') ? 'number' : kindOfValue(value);
    const index = (kind === undefined ? undefined : byKind.get(kind)) ?? flexible;
    return { index: index >= 0 ? index : refuseBranch(value, names), value };
  };
}

/** A name without its namespace is enough if only one branch has it. */
export function indexOfName(names: readonly string[], key: string): number {
  if (names.includes(key)) return names.indexOf(key);
  const [only, other] = names.filter((name) => simpleName(name) === key);
  return only === undefined || other !== undefined ? -1 : names.indexOf(only);
}

function refuseBranch(value: unknown, names: readonly string[]): never {
  checkBase64(value);
  return refuseData(`${show(value)} fits none of ${names.join(', ')}`);
}

function kindOfValue(value: unknown): ValueKind | undefined {
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value)) return 'list';
  if (isUint8Array(value)) return 'bytes';
  if (isDate(value)) return undefined;
  const kind = typeof value;
  if (kind === 'bigint' || exactDigitsOf(value) !== undefined) return 'number';
  return kind === 'boolean' || kind === 'number' || kind === 'string' || kind === 'object' ? kind : undefined;
}
