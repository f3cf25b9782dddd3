import type { Schema, SchemaReference, SchemaType } from '../base/schema.ts';
import { parseSchema } from '../parse-schema.ts';

/** Sends a GET request to a registry's HTTP API, and rejects if it fails. @param path - such as `/schemas/ids/7` */
export type AskRegistry = (path: string) => Promise<unknown>;

interface Reference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

interface SchemaResponse {
  readonly id?: number;
  readonly schema: string;
  readonly schemaType?: SchemaType;
  readonly references?: readonly Reference[];
}

const maxReferences = 1000;

/** Fetches a schema and, recursively, its references. */
export async function readRegistered(
  ask: AskRegistry,
  path: string,
): Promise<{ readonly id: number; readonly schema: Schema }> {
  const { id = 0, schema, schemaType = 'AVRO', references = [] } = (await ask(path)) as SchemaResponse;
  const found = new Map<string, SchemaReference>();
  const seen = new Set<string>();
  const read = async ({ name, subject, version }: Reference): Promise<void> => {
    // References can form a cycle.
    if (seen.has(name)) return;
    if (seen.size >= maxReferences) throw new RangeError(`${path} has more than ${maxReferences} references`);
    seen.add(name);
    // Old records may depend on versions that have since been soft-deleted.
    const place = `/subjects/${encodeURIComponent(subject)}/versions/${version}?deleted=true`;
    const inner = (await ask(place)) as SchemaResponse;
    // A schema's dependencies must be listed before it.
    for (const one of inner.references ?? []) await read(one);
    found.set(name, { name, text: inner.schema });
  };
  for (const reference of references) await read(reference);
  return { id, schema: parseSchema(schemaType, schema, [...found.values()], { lenient: true }) };
}
