import type { Json } from '../base/json.ts';
import type { JsonNode } from './model.ts';
import { Pattern } from './pattern.ts';
import { keyOf } from './values.ts';

interface Pair {
  readonly one: JsonNode;
  readonly other: JsonNode;
  readonly parent: Pair | undefined;
}

/** Finds the schemas that differ in no keyword that validates. Most parts of a new version are of this kind. */
export class SameSchemas {
  readonly #known = new Map<JsonNode, Map<JsonNode, boolean>>();
  readonly #spend: (steps: number) => void;

  /** @param spend - is told of each pair of schemas that is examined */
  constructor(spend: (steps: number) => void) {
    this.#spend = spend;
  }

  has(one: JsonNode, other: JsonNode): boolean {
    // Pairs are assumed to be the same until one differs, because schemas can be recursive.
    const pairs: Pair[] = [{ one, other, parent: undefined }];
    const assumed: Pair[] = [];
    for (const pair of pairs) {
      const known = this.#resultsOf(pair).get(pair.other);
      if (known === true) continue;
      this.#spend(1);
      this.#resultsOf(pair).set(pair.other, true);
      assumed.push(pair);
      const visit = (a: JsonNode, b: JsonNode): void => void pairs.push({ one: a, other: b, parent: pair });
      if (known === undefined && hasSameKeywords(pair.one, pair.other, visit)) continue;
      for (const each of assumed) this.#resultsOf(each).delete(each.other);
      for (let at: Pair | undefined = pair; at !== undefined; at = at.parent) this.#resultsOf(at).set(at.other, false);
      return false;
    }
    return true;
  }

  #resultsOf({ one }: Pair): Map<JsonNode, boolean> {
    const results = this.#known.get(one) ?? new Map<JsonNode, boolean>();
    this.#known.set(one, results);
    return results;
  }
}

type Visit = (one: JsonNode, other: JsonNode) => void;

/** @param visit - receives the pairs of subschemas, which must be the same too */
function hasSameKeywords(one: JsonNode, other: JsonNode, visit: Visit): boolean {
  const keywords = Object.keys(one) as (keyof JsonNode)[];
  if (keywords.length !== Object.keys(other).length) return false;
  return keywords.every((keyword) =>
    keyword === 'enum'
      ? other.enum !== undefined && keyOf(one.enum as Json) === keyOf(other.enum)
      : isSamePart(one[keyword], other[keyword], visit),
  );
}

function isSamePart(one: unknown, other: unknown, visit: Visit): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  if (one instanceof Pattern) return one.source === (other as Pattern).source;
  if (one instanceof Set)
    return one.size === (other as typeof one).size && [...one].every((each) => (other as typeof one).has(each));
  if (one instanceof Map) {
    const map = other as typeof one;
    return one.size === map.size && [...one].every(([key, part]) => isSamePart(part, map.get(key), visit));
  }
  if (Array.isArray(one)) {
    const list = other as unknown[];
    return one.length === list.length && one.every((part, index) => isSamePart(part, list[index], visit));
  }
  // A schema, or the small object of a keyword, which is compared in the same way.
  visit(one as JsonNode, other as JsonNode);
  return true;
}
