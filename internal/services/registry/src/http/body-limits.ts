import { type Clock, createTurns } from '@streambus/runtime';
import { longCharacters } from '../base/long-text.ts';
import { refuse } from '../base/registry-error.ts';
import { type ExtrasSize, measureExtras } from '../state/extras.ts';

/** Enough for the most references, metadata and rules that a schema may have. */
const maxBodyValues = 65_536;
const maxDepth = 64;
const newExtrasLimit: ExtrasSize = { values: 5000, characters: 1_048_576 };
/** Schemas from other registries can be larger. The size of a record limits its characters. */
export const importedExtrasLimit: ExtrasSize = { values: maxBodyValues, characters: Number.POSITIVE_INFINITY };

/**
 * Refuses JSON before it is parsed, because parsing millions of values blocks the event loop for a second.
 * @throws RegistryError TOO_LARGE
 */
export async function checkBodySize(clock: Clock, text: string, largestStored: ExtrasSize): Promise<void> {
  // A body has both metadata and rules.
  const maxValues = maxBodyValues + 2 * (lookupLimit(largestStored).values - newExtrasLimit.values);
  const turns = createTurns(clock, 2, 1);
  const scanner = new JsonScanner(text, maxValues);
  while (scanner.scan(longCharacters)) if (turns.isOver()) await turns.next();
}

class JsonScanner {
  readonly #text: string;
  readonly #maxValues: number;
  #at = 0;
  #values = 0;
  #depth = 0;
  #isInString = false;

  constructor(text: string, maxValues: number) {
    this.#text = text;
    this.#maxValues = maxValues;
  }

  /** @returns whether text is left */
  scan(characters: number): boolean {
    const text = this.#text;
    for (const end = Math.min(text.length, this.#at + characters); this.#at < end; this.#at++) {
      const character = text[this.#at];
      if (character === '"') this.#isInString = !this.#isInString;
      else if (!this.#isInString) this.#count(character);
      else if (character === '\\') this.#at++;
    }
    return this.#at < text.length;
  }

  #count(character: string | undefined): void {
    const opens = character === '{' || character === '[';
    if (character === '}' || character === ']') this.#depth--;
    if (opens && ++this.#depth > maxDepth) refuse('TOO_LARGE', `the body is nested more than ${maxDepth} levels deep`);
    if ((opens || character === ',') && ++this.#values > this.#maxValues)
      refuse('TOO_LARGE', `the body has more than ${this.#maxValues} JSON values`);
  }
}

/**
 * The limit for the metadata or rules by which a request may name a stored version. Earlier releases, imports, mirrors
 * and merged settings store larger ones than a client may add, and the defaults in a response can double a rule set.
 */
export function lookupLimit(largestStored: ExtrasSize): ExtrasSize {
  return {
    values: Math.max(newExtrasLimit.values, 2 * largestStored.values),
    characters: Math.max(newExtrasLimit.characters, 2 * largestStored.characters),
  };
}

/**
 * Bounds metadata or a rule set, which are merged, compared and serialized on the event loop.
 * @throws RegistryError TOO_LARGE
 */
export function checkExtrasSize(extras: unknown, name: string, limit: ExtrasSize = newExtrasLimit): void {
  const { values, characters } = measureExtras(extras, limit.values);
  if (values > limit.values) refuse('TOO_LARGE', `the ${name} has more than ${limit.values} JSON values`);
  if (characters > limit.characters) refuse('TOO_LARGE', `the ${name} has more than ${limit.characters} characters`);
}
