import { type CompatibilityLevel, SchemaError, type SchemaReference, type VersionProblem } from '@streambus/schemas';
import { RegistryError, refuse } from '../base/registry-error.ts';
import type { Context } from '../state/context.ts';
import { metadataIdentity, rulesIdentity, versionProperty } from '../state/extras.ts';
import type { Metadata, RuleSet, SchemaContent, StoredSchema, Version, VersionReference } from '../state/model.ts';
import type { RegistryState } from '../state/state.ts';
import { contextOf, subjectInContext } from '../state/subject-name.ts';
import { WorkInterruptedError } from './schema-pool.ts';
import type { SchemaTools } from './schema-tools.ts';
import type { SchemaForms, SchemaSource } from './schema-work.ts';

/** The scope in which subject names and ids are looked up. */
export interface Scope {
  readonly state: RegistryState;
  readonly context: string;
  /** The subject that the request is about. Subjects take turns in the child processes. */
  readonly subject: string;
}

/** A schema that a client has sent, with the forms by which it is compared. */
export interface GivenSchema {
  readonly content: SchemaContent;
  readonly forms: SchemaForms;
  /** The word sum of the text in `content`. */
  readonly wordSum: number;
}

type Identities = Pick<SchemaForms, 'identity' | 'normalizedIdentity' | 'resolvedIdentity'>;

/** Finds schemas in the state by their content. */
export class Catalog {
  readonly #tools: SchemaTools;
  readonly #identities = new WeakMap<StoredSchema, Identities>();

  constructor(tools: SchemaTools) {
    this.#tools = tools;
  }

  /**
   * @param visit - is called with the subject of each direct and indirect reference, and may throw
   * @throws RegistryError INVALID_SCHEMA if a reference cannot be resolved
   */
  sourceOf(
    scope: Omit<Scope, 'subject'>,
    { type, text, references }: SchemaContent,
    visit?: (subject: string) => void,
  ): SchemaSource {
    return { type, text, references: collectReferences(scope, references, visit) };
  }

  /**
   * @param mayBeNew - whether to look for a `fault` and for `warnings`
   * @param authorize - is called with each referenced subject, because errors and warnings quote its schema
   * @throws RegistryError INVALID_SCHEMA
   */
  async read(
    scope: Scope,
    content: SchemaContent,
    isNormalized: boolean,
    mayBeNew: boolean,
    authorize?: (subject: string) => void,
  ): Promise<GivenSchema> {
    const source = this.sourceOf(scope, content, authorize);
    const forms = await refuseInvalid(this.#tools.read(scope.subject, source, mayBeNew));
    const given = { content: { ...content, text: forms.text }, forms, wordSum: forms.wordSum };
    return isNormalized ? normalize(given) : given;
  }

  check(
    scope: Scope,
    level: CompatibilityLevel,
    next: SchemaContent,
    earlier: readonly Version[],
  ): Promise<readonly VersionProblem[]> {
    const sources = earlier.map(({ schema }) => this.sourceOf(scope, schema));
    return refuseInvalid(this.#tools.check(scope.subject, level, this.sourceOf(scope, next), sources));
  }

  guidOf({ subject }: Scope, content: SchemaContent): Promise<string> {
    return this.#tools.guidOf(subject, content);
  }

  /** @param authorize - is called with each other subject whose schema becomes part of the result, and may throw */
  format(
    scope: Scope,
    schema: SchemaContent,
    format: string | undefined,
    authorize: (subject: string) => void,
  ): Promise<string> {
    if (format !== 'resolved' && format !== 'serialized') return Promise.resolve(schema.text);
    const isInlined = format === 'resolved' && schema.type === 'AVRO';
    const references = collectReferences(scope, schema.references, isInlined ? authorize : undefined);
    return refuseInvalid(
      this.#tools.format(scope.subject, { type: schema.type, text: schema.text, references }, format),
    );
  }

  /**
   * The versions of a subject that have the schema, the latest first. Metadata and rules count if the client sent them.
   *
   * @param hasOtherWords - whether `given.forms` are not those of its text, so that all versions are candidates
   */
  async findVersions(
    scope: Scope,
    subject: string,
    given: GivenSchema,
    isNormalized: boolean,
    hasOtherWords = false,
  ): Promise<readonly Version[]> {
    const context = await this.#indexed(scope);
    const candidates = new Set<StoredSchema>();
    // The normal form of a .proto file lacks the extensions that cannot be resolved, which a stored version may have.
    for (const wordSum of new Set([given.wordSum, given.forms.wordSum]))
      for (const { schema } of context.similar(wordSum)) candidates.add(schema);
    const versions = scope.state.subjects.get(subject)?.versions ?? [];
    const found: Version[] = [];
    for (const version of versions.toReversed()) {
      const { schema } = version;
      const mayBeResolved = given.content.references.length === 0 && schema.references.length > 0;
      if (!candidates.has(schema) && !mayBeResolved && !hasOtherWords) continue;
      if (!hasExtras(schema, given.content)) continue;
      if (await this.#isSame(scope, given, schema, isNormalized)) found.push(version);
    }
    // Earlier releases told more notations apart, so two versions may now be the same schema. Each keeps its id.
    const exact = found.find(
      ({ schema, isDeleted }) =>
        !isDeleted && schema.text === given.content.text && extrasOf(schema) === extrasOf(found[0]?.schema ?? schema),
    );
    return exact === undefined ? found : [exact, ...found.filter((version) => version !== exact)];
  }

  /** Like {@link findVersions}, for versions that lack the parts of the schema that earlier releases did not store. */
  async findIncomplete(
    scope: Scope,
    subject: string,
    given: GivenSchema,
    isNormalized: boolean,
  ): Promise<readonly Version[]> {
    for (const reduced of given.forms.reduced) {
      const forms = { ...given.forms, ...reduced };
      const found = await this.findVersions(scope, subject, { ...given, forms }, isNormalized, true);
      if (found.length > 0) return found;
    }
    return [];
  }

  /** The schema of a context with exactly this content, unless its metadata ties it to a version number. */
  async findSchema(scope: Scope, given: GivenSchema): Promise<StoredSchema | undefined> {
    for (const { schema } of (await this.#indexed(scope)).similar(given.wordSum)) {
      if (schema.metadata?.properties?.[versionProperty] !== undefined) continue;
      if (await this.isExactly(scope, given, schema)) return schema;
    }
    return undefined;
  }

  /**
   * The lenient parser skips a malformed statement, so a .proto file whose only change has a typo looks like the stored one.
   *
   * @throws RegistryError INVALID_SCHEMA if `given` has a fault, and the equivalent `stored` has none
   */
  async checkNoNewFault(scope: Scope, given: GivenSchema, stored: StoredSchema): Promise<void> {
    // With normalization, `given.content` has already lost the malformed statement.
    if (given.forms.fault === undefined || stored.type !== 'PROTOBUF' || stored.text === given.forms.text) return;
    const { fault } = await refuseInvalid(this.#tools.read(scope.subject, this.sourceOf(scope, stored), true));
    if (fault === undefined) checkFaultless(given);
  }

  /** Whether a schema is equivalent and has the same references, metadata and rules. */
  isExactly(scope: Scope, given: GivenSchema, schema: StoredSchema): Promise<boolean> {
    if (extrasOf(schema) !== extrasOf(given.content) || !hasSameReferences(given.content, schema, false))
      return Promise.resolve(false);
    return this.#isSame(scope, given, schema, false);
  }

  /** The context, once it has the word sums of its long schemas. */
  async #indexed({ state, context: name, subject }: Scope): Promise<Context> {
    const context = state.context(name);
    for (const registered of context.unindexed)
      context.setWordSum(registered, await this.#tools.sumOfWords(subject, registered.schema));
    return context;
  }

  async #isSame(
    scope: Scope,
    { content, forms }: GivenSchema,
    schema: StoredSchema,
    isNormalized: boolean,
  ): Promise<boolean> {
    if (content.type !== schema.type) return false;
    if (content.text === schema.text && hasSameReferences(content, schema, false)) return true;
    const stored = await this.#identify(scope, schema);
    if (stored === undefined) return false;
    if (hasSameReferences(content, schema, isNormalized)) {
      const normalized = isNormalized ? [forms.normalizedIdentity, forms.sortedIdentity] : [];
      return forms.identity === stored.identity || normalized.includes(stored.normalizedIdentity);
    }
    // Java's serializer inlines the referenced types into the schema that it looks up.
    const isResolved = content.references.length === 0 && forms.resolvedIdentity !== undefined;
    return isResolved && forms.resolvedIdentity === stored.resolvedIdentity;
  }

  /** @returns undefined for a stored schema that cannot be parsed */
  async #identify(scope: Scope, schema: StoredSchema): Promise<Identities | undefined> {
    let found = this.#identities.get(schema);
    if (found === undefined) {
      try {
        const { identity, normalizedIdentity, resolvedIdentity } = await this.#tools.read(
          scope.subject,
          this.sourceOf(scope, schema),
          false,
        );
        found = { identity, normalizedIdentity, resolvedIdentity };
      } catch (thrown) {
        // Unless the schema is known to be unparsable, the request fails: a registered schema would get a second id.
        if (thrown instanceof WorkInterruptedError)
          refuse('TIMED_OUT', `the schema cannot be compared with schema ${schema.id}: ${thrown.message}`);
        if (!(thrown instanceof SchemaError || (thrown instanceof RegistryError && thrown.code === 'INVALID_SCHEMA')))
          throw thrown;
        return undefined;
      }
      this.#identities.set(schema, found);
    }
    return found;
  }
}

/** The schema as if it had been sent with `normalize=true`. */
export function normalize({ content, forms }: GivenSchema): GivenSchema {
  return {
    content: { ...content, text: forms.normalized },
    forms: { ...forms, identity: forms.normalizedIdentity },
    wordSum: forms.normalizedWordSum,
  };
}

/** @throws RegistryError INVALID_SCHEMA if the schema has a fault that only stored and imported ones may have */
export function checkFaultless({ forms }: GivenSchema): void {
  if (forms.fault !== undefined) refuse('INVALID_SCHEMA', `invalid schema: ${forms.fault}`);
}

/** Reports schema errors as client errors. */
async function refuseInvalid<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof SchemaError) refuse('INVALID_SCHEMA', `invalid schema: ${error.message}`);
    throw error;
  }
}

/** Equal for schemas with the same metadata and rules. */
export function extrasOf({ metadata, ruleSet }: SchemaContent): string {
  return metadataIdentity(metadata) + rulesIdentity(ruleSet);
}

function hasExtras(schema: StoredSchema, { metadata, ruleSet }: { metadata?: Metadata; ruleSet?: RuleSet }): boolean {
  return (
    (metadata === undefined || metadataIdentity(metadata) === metadataIdentity(schema.metadata)) &&
    (ruleSet === undefined || rulesIdentity(ruleSet) === rulesIdentity(schema.ruleSet))
  );
}

function hasSameReferences(one: SchemaContent, other: SchemaContent, isNormalized: boolean): boolean {
  if (one.references.length !== other.references.length) return false;
  const list = ({ references }: SchemaContent): string => {
    const texts = references.map(({ name, subject, version }) => JSON.stringify([name, subject, version]));
    return (isNormalized ? texts.sort() : texts).join();
  };
  return list(one) === list(other);
}

/** The texts of all transitively referenced schemas. Each schema comes after its own dependencies. */
function collectReferences(
  { state, context }: Omit<Scope, 'subject'>,
  references: readonly VersionReference[],
  authorize?: (subject: string) => void,
): readonly SchemaReference[] {
  const found = new Map<string, SchemaReference>();
  const seen = new Set<string>();
  // Iterative, because a chain of references may be deep enough to overflow the stack.
  const open = references.toReversed().map((reference) => ({ reference, context, isRead: false }));
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { name, version: number } = next.reference;
    // Access was authorized in the context of the schema that has the reference, so it must be resolved there.
    const subject = subjectInContext(next.reference.subject, next.context);
    authorize?.(subject);
    const place = JSON.stringify([name, subject, number]);
    const version = state.subjects.get(subject)?.get(number);
    if (version === undefined)
      refuse(
        'INVALID_SCHEMA',
        `the reference "${name}" leads to version ${number} of subject "${subject}", which does not exist`,
      );
    if (next.isRead) {
      found.set(place, { name, text: version.schema.text });
      continue;
    }
    if (seen.has(place)) continue;
    seen.add(place);
    open.push({ ...next, isRead: true });
    for (const inner of version.schema.references.toReversed())
      open.push({ reference: inner, context: contextOf(subject), isRead: false });
  }
  return [...found.values()];
}
