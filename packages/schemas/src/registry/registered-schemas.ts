import type { Schema, SchemaReference, SchemaType } from '../base/schema.ts';
import type { SchemaSource } from '../parsed-schemas.ts';
import type { RuleSet } from '../records/write-rules.ts';
import { parseSource } from './same-source.ts';

/** Sends a GET request to a registry's HTTP API, and rejects if it fails. @param path - such as `/schemas/ids/7` */
export type AskRegistry = (path: string) => Promise<unknown>;

interface Reference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

interface SchemaResponse {
  readonly id?: number;
  readonly subject?: string;
  readonly ruleSet?: RuleSet;
  readonly schema: string;
  readonly schemaType?: SchemaType;
  readonly references?: readonly Reference[] | null;
}

/** The limit of the registry, so that every schema that it accepts can be read. */
const maxReferences = 20_000;

/** Returns the context with which a subject begins, such as `:.staging:`, or an empty string. */
export function contextPrefixOf(subject: string): string {
  return /^:\.[^:]*:/.exec(subject)?.[0] ?? '';
}

/** Whether a response has the form of a schema. The latest version is used for encoding, which needs its id. */
export function isSchemaResponse(response: unknown, path: string): boolean {
  const { id, schema, references } = (response ?? {}) as Partial<SchemaResponse>;
  if (path.endsWith('/versions/latest') && !Number.isInteger(id)) return false;
  return typeof schema === 'string' && Array.isArray(references ?? []);
}

/** The error is retriable, because the fault is in the registry or a proxy, and not in the record. */
export function createResponseError(place: string): Error {
  return Object.assign(new Error(`${place}: the response is not a schema`), { retriable: true });
}

function toSchemaResponse(response: unknown, path: string): SchemaResponse {
  if (!isSchemaResponse(response, path)) throw createResponseError(path);
  return response as SchemaResponse;
}

/**
 * Fetches a schema and, recursively, its references.
 *
 * @param context - the schema's context, such as `:.staging:`, if the response names no subject
 */
export async function readRegistered(
  ask: AskRegistry,
  path: string,
  context = '',
): Promise<{
  readonly id: number;
  readonly subject: string | undefined;
  readonly schema: Schema;
  readonly ruleSet: RuleSet | undefined;
}> {
  const { id, subject, source, ruleSet } = await readRegisteredSource(ask, path, context);
  return { id, subject, schema: parseSource(source), ruleSet };
}

/** Like {@link readRegistered}, but returns the texts, in the form of the option `schema` of `fromSubject`. */
export async function readRegisteredSource(
  ask: AskRegistry,
  path: string,
  context = '',
): Promise<{
  readonly id: number;
  readonly subject: string | undefined;
  readonly source: SchemaSource;
  readonly ruleSet: RuleSet | undefined;
}> {
  const response = toSchemaResponse(await ask(path), path);
  const { id = 0, schema, schemaType = 'AVRO', references, ruleSet } = response;
  const found = new Map<string, SchemaReference>();
  const seen = new Set<string>();
  const read = async ({ name, subject: given, version }: Reference, referrer: string): Promise<void> => {
    // A reference without a context is in the context of the schema that has it.
    const subject = contextPrefixOf(given) === '' ? contextPrefixOf(referrer) + given : given;
    // References can form a cycle. Of several versions with one name, the last one counts, as in the broker's
    // validation. Avro cannot define a type twice, so there it is the first one, as in Confluent's registry.
    const key = schemaType === 'AVRO' ? name : JSON.stringify([name, subject, version]);
    if (seen.has(key)) return;
    if (seen.size >= maxReferences) throw new RangeError(`${path} has more than ${maxReferences} references`);
    seen.add(key);
    // Old records may depend on versions that have since been soft-deleted.
    const place = `/subjects/${encodeURIComponent(subject)}/versions/${version}?deleted=true`;
    const inner = toSchemaResponse(await ask(place), place);
    // A schema's dependencies must be listed before it.
    for (const one of inner.references ?? []) await read(one, subject);
    found.set(key, { name, text: inner.schema });
  };
  for (const reference of references ?? []) await read(reference, response.subject ?? context);
  return {
    id,
    subject: response.subject,
    source: { type: schemaType, text: schema, references: [...found.values()] },
    ruleSet,
  };
}
