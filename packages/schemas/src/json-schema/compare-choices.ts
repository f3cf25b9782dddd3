import { deeper } from '../base/limits.ts';
import type { Comparison } from './comparison.ts';
import { type Choice, type Conjunction, conjunctionOf, split } from './conjunction.ts';
import { areDisjoint } from './disjoint.ts';
import type { JsonNode } from './model.ts';
import { OptionIndex } from './option-index.ts';
import { type Outline, outlinesOf, outlinesOfAll } from './outlines.ts';

/** Compares the `anyOf` and `oneOf` of a reader with a writer. */
export class ChoiceComparison {
  readonly #comparison: Comparison;
  readonly #indexes = new Map<Iterable<JsonNode>, OptionIndex>();
  /** The last match in each array of options. New versions usually keep the order, so the next search starts there. */
  readonly #lastMatches = new Map<readonly JsonNode[], JsonNode>();
  /** The options of each `oneOf` that the writer does not have, by the writer's outermost `oneOf`. */
  readonly #addedOptions = new Map<readonly JsonNode[], Map<JsonNode['oneOf'], ReadonlySet<JsonNode>>>();

  constructor(comparison: Comparison) {
    this.#comparison = comparison;
  }

  readChoice(choice: Choice, writer: Conjunction, path: string, depth: number): boolean {
    const comparison = this.#comparison;
    const start = comparison.problems.length;
    if (writer.choices.some((written) => this.#isSameChoice(choice, written))) return true;
    const options = split(writer);
    // A value that matches several schemas of an anyOf is invalid under a oneOf.
    const mayOverlap = choice.isExclusive && options !== undefined && !options.isExclusive && options.parts.length > 1;
    const parts = mayOverlap ? [] : (options?.parts ?? []);
    // If one option accepts all values, it also accepts the values of each part. Parts are faster to compare, so try
    // the whole conjunction only when splitting does not help.
    if (parts.length < 2 || choice.options.length === 1) {
      if (this.#readOption(choice, writer, path, depth)) return true;
    }
    if (parts.length > 0) {
      comparison.problems.length = start;
      const wrong = parts.filter((part) => !this.readChoice(choice, part, path, deeper(depth)));
      if (wrong.length === 0) return true;
    }
    if (comparison.problems.length > start) return false;
    const keyword = choice.isExclusive ? 'oneOf' : 'anyOf';
    const message = `no schema of ${keyword} in ${comparison.roles.reader} allows all that ${comparison.roles.writer} allows`;
    const problem = { code: keyword, path, message };
    comparison.problems.push(problem);
    comparison.unmatched.set(problem, { options: choice.options, writer });
    return false;
  }

  #isSameChoice({ options, isExclusive }: Choice, written: Choice): boolean {
    const comparison = this.#comparison;
    if ((isExclusive && !written.isExclusive) || options.length !== written.options.length) return false;
    return options.every((option, index) => comparison.same.has(option, written.options[index] as JsonNode));
  }

  /**
   * Whether the values of one option also match a new option of a `oneOf`, which makes them invalid. Unless the
   * comparison is strict, only an option that contains the other is found: like Confluent's registry, that allows
   * adding an open object to others.
   */
  #overlaps(matched: JsonNode, { options }: Choice, writer: Conjunction, path: string, depth: number): boolean {
    const comparison = this.#comparison;
    const start = comparison.problems.length;
    const added = this.#addedOptionsOf(options, writer);
    // If the match is a new option, the values may also match the old option that they were written with.
    const candidates = added.has(matched) ? options : added;
    if (comparison.isStrict) {
      const mayMatch = (option: JsonNode): boolean => option !== matched && !areDisjoint(writer, conjunctionOf(option));
      if (![...candidates].some(mayMatch)) return false;
      const { reader, writer: other } = comparison.roles;
      comparison.report(
        'oneOf',
        path,
        `a value of ${other} may fit several schemas of oneOf in ${reader}, which makes it invalid`,
      );
      return true;
    }
    const overlaps = this.#related(candidates, outlinesOf(matched)).some(
      (option) =>
        option !== matched &&
        !option.never &&
        (comparison.fits(writer, option, '', deeper(depth)) ||
          (added.has(option) && comparison.canRead(matched, option, '', depth))),
    );
    comparison.problems.length = start;
    return overlaps;
  }

  /** The second copy of an option counts as added. */
  #addedOptionsOf(options: readonly JsonNode[], writer: Conjunction): ReadonlySet<JsonNode> {
    // Through references, one `oneOf` of the reader can replace different schemas of the writer.
    const written = writer.bases.find(({ oneOf }) => oneOf !== undefined)?.oneOf;
    const byWriter = this.#addedOptions.get(options) ?? new Map<JsonNode['oneOf'], ReadonlySet<JsonNode>>();
    const known = byWriter.get(written);
    if (known !== undefined) return known;
    const old = writer.bases.flatMap(({ oneOf = [] }) => oneOf);
    const matched = new Set<JsonNode>();
    const added = new Set<JsonNode>();
    for (const option of options) {
      const isSame = (other: JsonNode): boolean => !matched.has(other) && this.#comparison.same.has(option, other);
      const match = this.#related(old, outlinesOf(option)).find(isSame);
      if (match === undefined) added.add(option);
      else matched.add(match);
    }
    this.#addedOptions.set(options, byWriter.set(written, added));
    return added;
  }

  /** Whether a single option accepts all values of a conjunction. */
  #readOption(choice: Choice, writer: Conjunction, path: string, depth: number): boolean {
    const comparison = this.#comparison;
    const start = comparison.problems.length;
    const outlines = choice.options.length > 1 ? outlinesOfAll(writer) : [];
    comparison.spend(outlines.length);
    const options = this.#related(choice.options, outlines);
    const first = options.indexOf(this.#lastMatches.get(choice.options) as JsonNode) + 1;
    for (const option of [...options.slice(first), ...options.slice(0, first)]) {
      const canRead =
        writer.bases.some((base) => comparison.same.has(option, base)) ||
        comparison.fits(writer, option, path, deeper(depth));
      // If only one option comes into question, its problems say what has changed.
      if (canRead || options.length > 1) comparison.problems.length = start;
      if (!canRead) continue;
      this.#lastMatches.set(choice.options, option);
      return !choice.isExclusive || !this.#overlaps(option, choice, writer, path, depth);
    }
    return false;
  }

  #related(options: Iterable<JsonNode>, outlines: readonly Outline[]): readonly JsonNode[] {
    const index = this.#indexes.get(options) ?? new OptionIndex([...options], (steps) => this.#comparison.spend(steps));
    this.#indexes.set(options, index);
    return index.relatedTo(outlines);
  }
}
