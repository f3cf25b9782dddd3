import type { Clock } from '@streambus/runtime';
import type { RuleSet, SchemaReference, SchemaType } from '@streambus/schemas';
import { type Found, findByGuid } from '../state/guid.ts';
import type { RegistryState } from '../state/state.ts';
import type { Catalog } from './catalog.ts';

/** The schema of a record, ready for `parseSchema` of `@streambus/schemas`. */
export interface RecordSchema {
  readonly id: number;
  readonly type: SchemaType;
  readonly text: string;
  /** Includes transitive references. */
  readonly references: readonly SchemaReference[];
  /** The subjects that have the schema; soft-deleted versions count, since their records stay. */
  readonly subjects: readonly string[];
  readonly ruleSet?: RuleSet;
}

/** Finds the schema for the id in a record. */
export async function findRecordSchema(
  { state, catalog, clock }: { readonly state: RegistryState; readonly catalog: Catalog; readonly clock: Clock },
  id: number | string,
  context: string,
): Promise<RecordSchema | undefined> {
  const registered = typeof id === 'number' ? state.context(context).get(id) : undefined;
  const found: Found | undefined =
    typeof id === 'string' ? (await findByGuid(state, id, clock))[0] : registered && { ...registered, context };
  if (found === undefined) return undefined;
  const { schema, versions } = found;
  const source = catalog.sourceOf({ state, context: found.context }, schema);
  const subjects = [...new Set([...versions].map(({ subject }) => subject))];
  return { ...source, id: schema.id, subjects, ...(schema.ruleSet && { ruleSet: schema.ruleSet }) };
}
