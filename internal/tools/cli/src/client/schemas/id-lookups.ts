import { openFrame, type Schema, SchemaError, type SchemaFrame, type SchemaId } from '@streambus/schemas';
import { subjectPath } from './registered-versions.ts';
import { RefusedRequest, type RegistryClient } from './registry-client.ts';

export type Registry = Pick<RegistryClient, 'ask' | 'find'>;

/** Follows an alias. @returns undefined if the subject does not exist, or the refusal if the user may not read it */
export async function findSubject(registry: Registry, name: string): Promise<string | RefusedRequest | undefined> {
  try {
    const latest = await registry.find<{ readonly subject?: string }>(
      `${subjectPath(name)}/versions/latest?deleted=true`,
    );
    return latest && (latest.subject ?? name);
  } catch (thrown) {
    if (thrown instanceof RefusedRequest && String(thrown.code).startsWith('403')) return thrown;
    throw thrown;
  }
}

/** Lists the subjects of an id that the user may see. @returns undefined if the id is not registered */
export function listOwners(
  registry: Registry,
  id: SchemaId,
  context: string | undefined,
): Promise<readonly string[] | undefined> {
  const scope = context === undefined ? '' : `&subject=${encodeURIComponent(context)}`;
  return registry.find(`/schemas/ids/${id}/subjects?deleted=true${scope}`);
}

/** @returns the name of the record's type, or undefined if it does not match the schema */
export function findMatchingType(schema: Schema, frame: SchemaFrame): string | undefined {
  try {
    const record = openFrame(schema, frame);
    record.validate();
    return record.typeName;
  } catch (thrown) {
    if (thrown instanceof SchemaError) return undefined;
    throw thrown;
  }
}
