import { createHash } from 'node:crypto';
import { toError } from '@streambus/runtime';
import { AvroSchema, parseSchema, readFrame, type Schema, type SchemaId, type SchemaSource } from '@streambus/schemas';
import { readRegisteredSource } from '@streambus/schemas/registry';
import { CliError } from '../../base/errors.ts';
import type { OnWarning } from '../../output/warning.ts';
import type { ConsumedRecord } from '../../records/record.ts';
import { schemaHeaderOf } from '../../records/schema-header.ts';
import type { ClientConnection } from '../client-connection.ts';
import { maxSchemas, type RecordDecoder } from './decode-records.ts';
import { findMatchingType, findSubject, listOwners, type Registry } from './id-lookups.ts';
import { openRegistry } from './open-registry.ts';
import { schemaPath } from './registry-client.ts';
import { contextOfSubject, readContext } from './topic-context.ts';

interface DigestedSchema {
  readonly schema: Schema;
  readonly digest: string;
}

/**
 * Identifies a schema and the content of its references in any registry. A GUID does not: it covers only the version
 * numbers of references. Exports store the result, so it must not change between releases.
 */
export function digestSchema({ type, text, references }: SchemaSource): DigestedSchema {
  const parse = (own: string, count: number) => parseSchema(type, own, references.slice(0, count), { lenient: true });
  const schema = parse(text, references.length);
  // A reference is listed after its dependencies, except in JSON Schema, where they may form a cycle.
  const describeReferences = () =>
    new Map(references.map((one, at) => [one.name, type === 'JSON' ? one.text : parse(one.text, at).normalized]));
  const content =
    schema instanceof AvroSchema
      ? [parse(schema.resolved, 0).normalized]
      : [schema.normalized, ...[...describeReferences()].sort()];
  return {
    schema,
    digest: createHash('sha256')
      .update(JSON.stringify([type, ...content]))
      .digest('hex')
      .slice(0, 32),
  };
}

/** Resolves an id as `fromSubject` does. @returns undefined if it is not registered */
export async function findDigest(
  registry: Registry,
  id: SchemaId,
  subject: string,
  context: string | undefined,
): Promise<DigestedSchema | undefined> {
  const target = await findSubject(registry, `${context ?? ''}${subject}`);
  // An alias can lead into another context. Records from before the alias have the ids of its own context.
  const isElsewhere =
    typeof id === 'number' &&
    typeof target === 'string' &&
    contextOfSubject(target) !== context &&
    (await listOwners(registry, id, contextOfSubject(target)))?.includes(target);
  const scope = isElsewhere ? contextOfSubject(target) : context;
  const path = schemaPath(id, scope);
  const found = await registry.find(path);
  if (found === undefined) return undefined;
  const ask = async (place: string): Promise<unknown> => (place === path ? found : registry.ask('GET', place));
  return digestSchema((await readRegisteredSource(ask, path, scope)).source);
}

/** Adds the digests of their schemas to records, and leaves their bytes unchanged. */
export function createDigestAdder(
  registryUrl: string | undefined,
  connection: ClientConnection,
  notice: OnWarning,
): RecordDecoder {
  const registry = openRegistry('--registry', registryUrl, connection);
  const known = new Map<string, DigestedSchema | undefined>();
  const contexts = new Map<string, string | undefined>();
  const find = async (id: SchemaId, topic: string, part: string): Promise<DigestedSchema | undefined> => {
    const key = `${topic} ${part} ${id}`;
    if (known.has(key)) return known.get(key);
    if (!contexts.has(topic)) contexts.set(topic, await readContext(connection, topic, notice));
    const found = await findDigest(registry, id, `${topic}-${part}`, contexts.get(topic)).catch((cause: unknown) => {
      throw new CliError('CLI_FAILED', `cannot read schema ${id}: ${toError(cause).message}`, { cause });
    });
    if (known.size >= maxSchemas) known.clear();
    known.set(key, found);
    return found;
  };
  const digestOf = async (record: ConsumedRecord, part: 'key' | 'value'): Promise<string | undefined> => {
    const bytes = record[part];
    const frame = bytes === null ? undefined : readFrame(bytes, schemaHeaderOf(record, part));
    if (frame === undefined || Number(frame.id) <= 0) return undefined;
    const found = await find(frame.id, record.topic, part);
    // Other binary data, such as a 64-bit integer, can begin like a registered id.
    return found && findMatchingType(found.schema, frame) !== undefined ? found.digest : undefined;
  };
  return {
    async decode(records) {
      const marked: ConsumedRecord[] = [];
      for (const record of records) {
        const [key, value] = [await digestOf(record, 'key'), await digestOf(record, 'value')];
        marked.push((key ?? value) === undefined ? record : { ...record, schemaDigests: { key, value } });
      }
      return marked;
    },
    close: () => registry.close(),
  };
}
