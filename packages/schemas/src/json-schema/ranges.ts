import type { Roles } from '../base/incompatibility.ts';
import type { JsonKind, JsonNode } from './model.ts';

interface RangeProblem {
  readonly keyword: string;
  readonly message: (roles: Roles) => string;
}

const counts: readonly (readonly [
  JsonKind,
  'minLength' | 'minItems' | 'minProperties',
  'maxLength' | 'maxItems' | 'maxProperties',
])[] = [
  ['string', 'minLength', 'maxLength'],
  ['array', 'minItems', 'maxItems'],
  ['object', 'minProperties', 'maxProperties'],
];

/**
 * Finds a bound in the reader's schema that the writer's schema does not guarantee.
 *
 * @param isCovered - whether a schema of the writer passes the test
 */
export function findRangeProblem(
  reader: JsonNode,
  kinds: ReadonlySet<JsonKind>,
  isCovered: (test: (base: JsonNode) => boolean) => boolean,
): RangeProblem | undefined {
  const problem = (keyword: string, limit: number | bigint): RangeProblem => ({
    keyword,
    message: (roles) => `${keyword} is ${limit} in ${roles.reader}, and less strict in ${roles.writer}`,
  });
  for (const [kind, least, most] of counts) {
    if (!kinds.has(kind)) continue;
    const [from = 0, to] = [reader[least], reader[most]];
    if (from > 0 && !isCovered((base) => (base[least] ?? 0) >= from)) return problem(least, from);
    if (to !== undefined && !isCovered((base) => (base[most] ?? Number.POSITIVE_INFINITY) <= to))
      return problem(most, to);
  }
  if (!kinds.has('number') && !kinds.has('integer')) return undefined;
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum } = reader;
  const isAbove = (base: JsonNode, limit: number | bigint, isOpen: boolean): boolean =>
    (base.minimum !== undefined && (isOpen ? base.minimum > limit : base.minimum >= limit)) ||
    (base.exclusiveMinimum !== undefined && base.exclusiveMinimum >= limit);
  const isBelow = (base: JsonNode, limit: number | bigint, isOpen: boolean): boolean =>
    (base.maximum !== undefined && (isOpen ? base.maximum < limit : base.maximum <= limit)) ||
    (base.exclusiveMaximum !== undefined && base.exclusiveMaximum <= limit);
  if (minimum !== undefined && !isCovered((base) => isAbove(base, minimum, false))) return problem('minimum', minimum);
  if (maximum !== undefined && !isCovered((base) => isBelow(base, maximum, false))) return problem('maximum', maximum);
  if (exclusiveMinimum !== undefined && !isCovered((base) => isAbove(base, exclusiveMinimum, true)))
    return problem('exclusiveMinimum', exclusiveMinimum);
  if (exclusiveMaximum !== undefined && !isCovered((base) => isBelow(base, exclusiveMaximum, true)))
    return problem('exclusiveMaximum', exclusiveMaximum);
  return undefined;
}
