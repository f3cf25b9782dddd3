import { describeChoice, describeRange } from './rules.ts';

/** The parts of a zod schema that are read here. This package does not import zod. */
export interface Schema {
  readonly _zod: { readonly def: Definition };
}

interface Definition {
  readonly type: string;
  readonly format?: string;
  readonly error?: (issue: object) => unknown;
  readonly checks?: readonly { readonly _zod: { readonly def: Check } }[];
  readonly innerType?: Schema;
  readonly in?: Schema;
  readonly shape?: Readonly<Record<string, Schema>>;
  readonly catchall?: Schema;
  readonly element?: Schema;
  readonly valueType?: Schema;
  readonly options?: readonly Schema[];
  readonly entries?: Readonly<Record<string, unknown>>;
  readonly values?: readonly unknown[];
}

interface Check {
  readonly check?: string;
  readonly value?: number;
  readonly inclusive?: boolean;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** The definition inside `optional`, `_default` and `pipe`. */
export function definitionOf({ _zod: { def } }: Schema): Definition {
  const inner = def.innerType ?? def.in;
  return inner === undefined ? def : definitionOf(inner);
}

/** The words that complete "it must be". A message given to the schema replaces them. */
export function describeSchema(schema: Schema): string {
  const def = definitionOf(schema);
  const own = def.error?.({});
  if (typeof own === 'string') return own;
  const checks = def.checks?.map((check) => check._zod.def) ?? [];
  switch (def.type) {
    case 'number':
      return describeNumber(def.format === undefined ? 'a number' : 'an integer', checks);
    case 'string':
      return describeLength('string', 'characters', checks);
    case 'array':
      return describeLength('array', 'items', checks);
    case 'boolean':
      return 'true or false';
    case 'enum':
    case 'literal':
      return describeChoice(def.values ?? Object.values(def.entries ?? {}));
    case 'union':
      return [...new Set(def.options?.map(describeSchema))].join(', or ');
    case 'object':
    case 'record':
      return 'an object';
    default:
      return `a ${def.type}`;
  }
}

function describeNumber(kind: string, checks: readonly Check[]): string {
  const lower = checks.findLast(({ check }) => check === 'greater_than');
  const max = checks.findLast(({ check }) => check === 'less_than')?.value ?? Number.POSITIVE_INFINITY;
  if (lower?.inclusive === false) return `${kind} above ${lower.value}${describeRange(Number.NEGATIVE_INFINITY, max)}`;
  return `${kind}${describeRange(lower?.value ?? Number.NEGATIVE_INFINITY, max)}`;
}

function describeLength(type: 'string' | 'array', unit: string, checks: readonly Check[]): string {
  const min = checks.findLast(({ minimum }) => minimum !== undefined)?.minimum ?? 0;
  const max = checks.findLast(({ maximum }) => maximum !== undefined)?.maximum;
  const kind = type === 'array' ? 'an array' : 'a string';
  if (max !== undefined) return `${kind} of ${min} to ${max} ${unit}`;
  if (min > 1) return `${kind} of at least ${min} ${unit}`;
  return min === 1 ? `a non-empty ${type}` : kind;
}
