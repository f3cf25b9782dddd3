import type { Incompatibility } from '../base/incompatibility.ts';
import { SchemaError } from '../base/schema-error.ts';
import { JsonComparison } from './compare.ts';
import type { UnmatchedChoice } from './comparison.ts';
import { type Conjunction, conjunctionOf, everyBase, typesOf } from './conjunction.ts';
import { allows, type JsonNode } from './model.ts';
import { outlinesOfAll } from './outlines.ts';

/** Explanations take further comparisons. Beyond these limits, a problem keeps its general message. */
const maxExplanations = 20;
const maxStepsPerExplanation = 10_000;

/**
 * Adds to each problem of a union why its closest option does not fit. This happens after the comparison, because
 * that discards most of the problems that it meets.
 */
export function explainProblems(finished: JsonComparison): Incompatibility[] {
  let left = maxExplanations;
  const findCause = (comparison: JsonComparison, problem: Incompatibility): Incompatibility | undefined => {
    const choice = comparison.unmatched.get(problem);
    if (choice === undefined || left-- <= 0) return undefined;
    // The finished comparison remembers its results, but not their reasons.
    const again = new JsonComparison(comparison.roles, maxStepsPerExplanation, comparison.isStrict);
    try {
      const closest = findClosest(again, choice);
      if (closest !== undefined) again.fits(choice.writer, closest, problem.path, 0);
    } catch (thrown) {
      if (thrown instanceof SchemaError) return undefined;
      throw thrown;
    }
    const [cause] = again.problems;
    return cause && (findCause(again, cause) ?? cause);
  };
  return finished.problems.map((problem) => {
    const cause = findCause(finished, problem);
    if (cause === undefined || (cause.message === problem.message && cause.path === problem.path)) return problem;
    const place = cause.path === problem.path ? '' : ` at ${cause.path}`;
    return { ...problem, message: `${problem.message}; the closest one differs${place}: ${cause.message}` };
  });
}

/** The option that shares a type with the writer, and the most tags and property names. */
function findClosest(comparison: JsonComparison, { options, writer }: UnmatchedChoice): JsonNode | undefined {
  const written = traitsOf(writer);
  const kinds = [...typesOf(writer.bases)];
  const scores = options.map((option) => {
    const conjunction = conjunctionOf(option);
    const own = traitsOf(conjunction);
    comparison.spend(own.size / 20);
    const types = typesOf(conjunction.bases);
    const sharesType = kinds.some((kind) => allows(types, kind) || (kind === 'number' && types.has('integer')));
    const shared = [...own].filter((trait) => written.has(trait)).length;
    return Number(sharesType) + shared / (1 + own.size + written.size - shared);
  });
  return options[scores.indexOf(scores.reduce((best, score) => Math.max(best, score), 0))];
}

function traitsOf(conjunction: Conjunction): ReadonlySet<string> {
  const names = [...everyBase(conjunction)].flatMap(({ properties }) => [...(properties?.keys() ?? [])]);
  const tags = outlinesOfAll(conjunction).flatMap((outline) => Array.from(outline.tags, (tag) => tag.join('=')));
  return new Set([...names, ...tags]);
}
