/**
 * A schema registry with Confluent's HTTP API, stored in the topic `_schemas`.
 *
 * @packageDocumentation
 */

export { Registry } from './api/registry.ts';
export { createMemorySchemaLog, type MemorySchemaLog } from './ports/memory-schema-log.ts';
export type { RegistryCaller, RegistryRequest } from './ports/request.ts';
export type { SchemaRecord, StoredSchemaRecord } from './ports/schema-log.ts';
export { SchemaLogError } from './ports/schema-log-error.ts';
