import type { Incompatibility, Roles } from '../base/incompatibility.ts';
import { deeper, maxComparisons, refuseComparison } from '../base/limits.ts';
import { type Conjunction, conjunctionOf, everyBase } from './conjunction.ts';
import type { JsonNode } from './model.ts';
import { SameSchemas } from './same-schemas.ts';

export const anything: JsonNode = {};
/** A validation step is cheaper than a comparison step by about this factor. */
export const valueStepsPerStep = 20;

export interface UnmatchedChoice {
  readonly options: readonly JsonNode[];
  readonly writer: Conjunction;
}

/** What the comparisons of all keywords share: the problems found so far, the step limit, and the recursion. */
export abstract class Comparison {
  readonly problems: Incompatibility[] = [];
  /** The problems that say only that no option of a union fits, with what `explainProblems` needs to say more. */
  readonly unmatched: WeakMap<Incompatibility, UnmatchedChoice> = new WeakMap();
  readonly roles: Roles;
  /** See `CompatibilityOptions.strict`. */
  readonly isStrict: boolean;
  readonly same: SameSchemas = new SameSchemas((steps) => this.spend(steps / valueStepsPerStep));
  readonly #maxSteps: number;
  #steps = 0;
  /** The options that are being examined, also by outer calls of {@link isCovered}, because all are on the stack. */
  #optionDepth = 0;

  constructor(roles: Roles, maxSteps: number = maxComparisons, isStrict = false) {
    this.isStrict = isStrict;
    this.roles = roles;
    this.#maxSteps = maxSteps;
  }

  /** Whether every value that is valid under the writer's schema is also valid under the reader's. */
  abstract canRead(reader: JsonNode, writer: JsonNode, path: string, depth: number): boolean;

  /** Whether all values of a conjunction are valid under a schema. */
  abstract fits(writer: Conjunction, reader: JsonNode, path: string, depth: number): boolean;

  /** Charges work that grows faster than the schema size. @throws SchemaError SCHEMA_TOO_COMPLEX at the limit */
  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > this.#maxSteps) refuseComparison(this.#maxSteps);
  }

  /** Whether a keyword is satisfied by one of the writer's schemas, or by each option of a choice. */
  isCovered(writer: Conjunction, test: (base: JsonNode) => boolean): boolean {
    const start = this.problems.length;
    // References can lead to one option on exponentially many paths, or in a cycle.
    const known = new Map<JsonNode, boolean>();
    const coversOption = (option: JsonNode): boolean => {
      if (!known.has(option)) {
        known.set(option, false);
        this.spend(1 / valueStepsPerStep);
        this.#optionDepth = deeper(this.#optionDepth);
        known.set(option, covers(conjunctionOf(option)));
        this.#optionDepth--;
      }
      return known.get(option) === true;
    };
    const covers = ({ bases, choices }: Conjunction): boolean =>
      bases.some(test) || choices.some(({ options }) => options.every(coversOption));
    const isCovered = covers(writer);
    // Failed attempts do not count if another one succeeded, so discard their problems.
    if (isCovered) this.problems.length = start;
    return isCovered;
  }

  /** Reports an unreadable part, also when the result was memoized and so added no problem. */
  readPart(writer: Conjunction, test: (base: JsonNode) => boolean, path: string): void {
    const start = this.problems.length;
    if (this.isCovered(writer, test) || this.problems.length > start) return;
    this.report('schema', path, `${this.roles.reader} does not allow all that ${this.roles.writer} allows`);
  }

  partsOf(writer: Conjunction): ReadonlySet<JsonNode> {
    const parts = everyBase(writer);
    this.spend(parts.size);
    return parts;
  }

  report(code: string, path: string, message: string): false {
    this.problems.push({ code, path, message });
    return false;
  }
}
