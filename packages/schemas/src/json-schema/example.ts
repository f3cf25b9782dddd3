import { ExampleBudget } from '../base/example-budget.ts';
import { type Json, setOwn } from '../base/json.ts';
import { deeper } from '../base/limits.ts';
import { conjunctionOf } from './conjunction.ts';
import type { JsonKind, JsonNode } from './model.ts';

/**
 * Creates a value with all properties that a schema describes. It is valid for most schemas, but patterns and
 * conditions are ignored, because they cannot be solved in general.
 */
export function createJsonExample(node: JsonNode): unknown {
  return createValue(node, new ExampleBudget(), new Set());
}

function createValue(node: JsonNode, budget: ExampleBudget, open: ReadonlySet<JsonNode>): unknown {
  budget.spend();
  deeper(open.size);
  const bases = basesOf(node);
  const within = new Set([...open, node]);
  const allowed = bases.find((base) => base.enum !== undefined)?.enum;
  if (allowed !== undefined) return allowed[0];
  const kind = chooseKind(bases);
  if (kind === 'object') return createObject(bases, budget, within);
  if (kind === 'array') return createList(bases, budget, within);
  if (kind === 'string') return ' '.repeat(Math.min(100, most(bases, 'minLength')));
  if (kind === 'integer' || kind === 'number') return createNumber(bases, kind);
  return kind === 'boolean' ? false : null;
}

/** The schema with its `allOf`, and with the first option of each choice. */
function basesOf(node: JsonNode): readonly JsonNode[] {
  const { bases, choices } = conjunctionOf(node);
  const chosen = choices.flatMap(({ options }) => options.slice(0, 1)).filter((option) => !bases.includes(option));
  return [...bases, ...chosen.flatMap((option) => conjunctionOf(option).bases)];
}

function chooseKind(bases: readonly JsonNode[]): JsonKind {
  const types = bases.find((base) => base.types !== undefined)?.types;
  const kinds = types === undefined ? [] : [...types];
  // A non-null value makes a more useful example.
  const kind = kinds.find((each) => each !== 'null') ?? kinds[0];
  if (kind !== undefined) return kind;
  return bases.some((base) => base.items !== undefined || base.prefixItems !== undefined) ? 'array' : 'object';
}

function createObject(bases: readonly JsonNode[], budget: ExampleBudget, open: ReadonlySet<JsonNode>): object {
  const object: Record<string, unknown> = {};
  const required = new Set(bases.flatMap((base) => [...(base.required ?? [])]));
  for (const { properties } of bases) {
    for (const [name, node] of properties ?? []) {
      const isRepeating = open.has(node) || node.allOf?.some((part) => open.has(part)) === true;
      if (node.never === true || Object.hasOwn(object, name) || (isRepeating && !required.has(name))) continue;
      setOwn(object, name, isRepeating ? null : createValue(node, budget, open));
    }
  }
  for (const name of required) if (!Object.hasOwn(object, name)) setOwn(object, name, null);
  return object;
}

function createList(
  bases: readonly JsonNode[],
  budget: ExampleBudget,
  open: ReadonlySet<JsonNode>,
): readonly unknown[] {
  const first = bases.find((base) => base.prefixItems !== undefined)?.prefixItems ?? [];
  const items = bases.find((base) => base.items !== undefined)?.items;
  const length = Math.min(100, Math.max(most(bases, 'minItems'), first.length, items === undefined ? 0 : 1));
  const nodes = Array.from({ length }, (_, index) => first[index] ?? items ?? {});
  return nodes.filter((node) => !open.has(node) && node.never !== true).map((node) => createValue(node, budget, open));
}

function createNumber(bases: readonly JsonNode[], kind: 'integer' | 'number'): Json {
  let least = 0;
  for (const { minimum, exclusiveMinimum } of bases) {
    if (minimum !== undefined) least = Math.max(least, Number(minimum));
    if (exclusiveMinimum !== undefined) least = Math.max(least, Number(exclusiveMinimum) + 1);
  }
  const highest = Math.min(...bases.map(({ maximum }) => Number(maximum ?? Number.POSITIVE_INFINITY)));
  const value = Math.min(kind === 'integer' ? Math.ceil(least) : least, highest);
  const step = Number(bases.find(({ multipleOf }) => multipleOf !== undefined)?.multipleOf ?? 0);
  return step === 0 ? value : Math.ceil(value / step) * step;
}

function most(bases: readonly JsonNode[], keyword: 'minLength' | 'minItems'): number {
  return Math.max(0, ...bases.map((base) => base[keyword] ?? 0));
}
