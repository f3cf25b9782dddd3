import type { RouteRequest, RouteResponse } from '../http/router.ts';
import type { Catalog, Scope } from '../schemas/catalog.ts';
import { withRuleDefaults } from '../state/extras.ts';
import { guidOf } from '../state/guid.ts';
import type { SchemaContent, StoredSchema, Version } from '../state/model.ts';
import { checkAccess } from './services.ts';

/** A version in the format of responses. */
export async function describeVersion(
  catalog: Catalog,
  scope: Scope,
  { subject, version, schema, isDeleted, timestampMs }: Version,
  request: RouteRequest,
): Promise<object> {
  return {
    subject,
    version,
    id: schema.id,
    ...(await describeSchema(catalog, scope, schema, request)),
    ts: timestampMs,
    ...(isDeleted ? { deleted: true } : {}),
  };
}

/** A schema in the format of responses, without version fields. The type is omitted for Avro. */
export async function describeSchema(
  catalog: Catalog,
  scope: Scope,
  schema: StoredSchema,
  request: RouteRequest,
): Promise<object> {
  return {
    guid: guidOf(schema),
    ...describeContent(schema),
    schema: await formatSchema(catalog, scope, schema, request),
  };
}

/** The fields, beside the text, that a client needs to parse a schema and to execute its rules. */
export function describeContent({ type, references, metadata, ruleSet }: SchemaContent): object {
  return {
    ...(type === 'AVRO' ? {} : { schemaType: type }),
    ...(references.length === 0 ? {} : { references }),
    ...(metadata === undefined ? {} : { metadata }),
    ...(ruleSet === undefined ? {} : { ruleSet: withRuleDefaults(ruleSet) }),
  };
}

/**
 * The text of a schema in the requested format.
 * @throws RegistryError FORBIDDEN if it would contain a referenced schema that the client may not read
 */
export function formatSchema(
  catalog: Catalog,
  scope: Scope,
  schema: StoredSchema,
  { query, caller }: RouteRequest,
): Promise<string> {
  return catalog.format(scope, schema, query.text('format'), (subject) => checkAccess(caller, 'READ', subject));
}

export function json(value: unknown): RouteResponse {
  return { json: value };
}
