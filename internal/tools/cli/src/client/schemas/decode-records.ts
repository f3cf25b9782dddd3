import { toError } from '@streambus/runtime';
import {
  formatRecord,
  openFrame,
  parseRecord,
  readFrame,
  type Schema,
  SchemaError,
  type SchemaFrame,
  type SchemaId,
} from '@streambus/schemas';
import { readRegistered } from '@streambus/schemas/registry';
import { CliError } from '../../base/errors.ts';
import type { OnWarning } from '../../output/warning.ts';
import type { ConsumedRecord } from '../../records/record.ts';
import { schemaHeaderOf } from '../../records/schema-header.ts';
import type { ClientConnection } from '../client-connection.ts';
import type { OnDecoded } from './decoded-losses.ts';
import { openRegistry } from './open-registry.ts';
import { RefusedRequest, type RegistryClient, schemaPath } from './registry-client.ts';
import { withShortFloats } from './short-floats.ts';
import { readContext } from './topic-context.ts';

/** Shows records by their schemas. */
export interface RecordDecoder {
  /** Returns the records with JSON in place of keys and values that have a schema. */
  decode(records: readonly ConsumedRecord[]): Promise<readonly ConsumedRecord[]>;
  close(): void;
}

/** Arbitrary bytes can look like a schema id, so a topic without schemas may appear to have many. */
export const maxSchemas = 1000;
const maxNotices = 10;

/** @param notice - says why a key or a value stays as it is */
export function createRecordDecoder(
  registryUrl: string | undefined,
  connection: ClientConnection,
  notice: OnWarning,
  onDecoded?: OnDecoded,
): RecordDecoder {
  const registry = openRegistry('--registry', registryUrl, connection);
  const known = new Map<string, Promise<Schema | SchemaProblem>>();
  const contexts = new Map<string, string | undefined>();
  const noticed = new Set<SchemaId>();
  const find = async (id: SchemaId, topic: string): Promise<Schema | SchemaProblem> => {
    if (!contexts.has(topic)) contexts.set(topic, await readContext(connection, topic, notice));
    const key = `${topic} ${id}`;
    const finding = known.get(key) ?? findSchema(registry, id, contexts.get(topic));
    if (known.size >= maxSchemas) known.clear();
    known.set(key, finding);
    return finding;
  };
  const decodePart = async (record: ConsumedRecord, part: 'key' | 'value'): Promise<Buffer | null> => {
    const bytes = record[part];
    const frame = bytes === null ? undefined : readFrame(bytes, schemaHeaderOf(record, part));
    if (frame === undefined) return bytes;
    const schema = await find(frame.id, record.topic);
    let problem: string;
    try {
      if (!('problem' in schema)) return Buffer.from(formatFrame(schema, frame, onDecoded));
      ({ problem } = schema);
    } catch (thrown) {
      problem = `it does not match schema ${frame.id}: ${toError(thrown).message}`;
    }
    if (!noticed.has(frame.id) && noticed.size < maxNotices) {
      noticed.add(frame.id);
      const { topic, partition, offset } = record;
      notice(`the ${part} at offset ${offset} of ${topic}-${partition} is not decoded: ${problem}`, 'SB_NOT_DECODED');
    }
    return bytes;
  };
  return {
    async decode(records) {
      const decoded: ConsumedRecord[] = [];
      for (const record of records)
        decoded.push({ ...record, key: await decodePart(record, 'key'), value: await decodePart(record, 'value') });
      return decoded;
    },
    close: () => registry.close(),
  };
}

function formatFrame(schema: Schema, frame: SchemaFrame, onDecoded: OnDecoded | undefined): string {
  const opened = openFrame(schema, frame);
  const value = opened.decode();
  onDecoded?.(schema, frame, opened.typeName);
  // The decoded value has rounded the long numbers of a JSON record.
  if (schema.type === 'JSON') return formatRecord(parseRecord(Buffer.from(frame.content).toString().trim(), schema));
  return formatRecord(withShortFloats(value, schema, opened.typeName));
}

interface SchemaProblem {
  readonly problem: string;
}

async function findSchema(registry: RegistryClient, id: SchemaId, context?: string): Promise<Schema | SchemaProblem> {
  try {
    return (await readRegistered((place) => registry.ask('GET', place), schemaPath(id, context), context)).schema;
  } catch (thrown) {
    if (thrown instanceof CliError) throw thrown;
    const { message } = toError(thrown);
    const isMissing = thrown instanceof RefusedRequest && String(thrown.code).startsWith('404');
    if (isMissing || thrown instanceof SchemaError) return { problem: message };
    throw new CliError('CLI_FAILED', `cannot read schema ${id}: ${message}`, { cause: thrown });
  }
}
