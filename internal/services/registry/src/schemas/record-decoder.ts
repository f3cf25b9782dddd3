import {
  batchCompression,
  createCompression,
  decodeRecords,
  type KafkaRecord,
  maxUnpackedBytes,
} from '@streambus/kafka';
import {
  formatRecord,
  openFrame,
  ParsedSchemas,
  parseRecord,
  readFrame,
  type Schema,
  SchemaError,
  type SchemaFrame,
  type SchemaId,
} from '@streambus/schemas';
import { shorten } from '../base/shorten.ts';
import type { DecodedContent, DecodedRecord, DecodeRequest } from './decode-messages.ts';

/** Parsed schemas that this process keeps. */
const maxParsed = 200;
/**
 * Limit on the decoded characters of a batch. Array items can take zero bytes, so the JSON can be far larger than the
 * records.
 */
const maxCharacters = 64 * 1024 * 1024;

const parsed = new ParsedSchemas(maxParsed);

const compression = createCompression();

/** Decodes records of a batch by their schemas. Runs in a child process. */
export async function decodeBatch(batch: Uint8Array, request: DecodeRequest): Promise<readonly DecodedRecord[]> {
  const codec = await compression.load(batchCompression(batch) ?? 'none');
  const records = decodeRecords(batch, 0, { codec, maxDecompressedBytes: maxUnpackedBytes(batch.length) });
  const parsedById = new Map<SchemaId, Schema>();
  const schemas = new Map(request.schemas.map((schema) => [schema.id, schema]));
  const decoded: DecodedRecord[] = [];
  let left = maxCharacters;
  const decode = (record: KafkaRecord, part: 'key' | 'value'): DecodedContent | undefined => {
    const header = record.headers.findLast(({ key }) => key === `__${part}_schema_id`)?.value;
    const frame = record[part] === null ? undefined : readFrame(record[part], header);
    const known = frame && schemas.get(frame.id);
    if (frame === undefined || known === undefined) return undefined;
    const { id, type, subject } = known;
    try {
      if (left <= 0) throw new SchemaError('INVALID_DATA', 'the records are too long to be shown together');
      // A lookup in the cache takes as long as the schema is.
      const schema = parsedById.get(id) ?? parsed.parse(known);
      parsedById.set(id, schema);
      const opened = openFrame(schema, frame);
      const text = toText(opened.decode(), schema, frame);
      left -= text.length;
      return { schema: { id, type, subject, name: opened.typeName }, text };
    } catch (thrown) {
      if (!(thrown instanceof SchemaError)) throw thrown;
      return { schema: { id, type, subject, name: '', problem: shorten(thrown.message) } };
    }
  };
  for (const record of records) {
    if (record.offset < request.from) continue;
    if (record.offset >= request.to) break;
    const [key, value] = [decode(record, 'key'), decode(record, 'value')];
    if (key !== undefined || value !== undefined) decoded.push({ offset: record.offset, key, value });
  }
  return decoded;
}

function toText(value: unknown, schema: Schema, { content }: SchemaFrame): string {
  if (typeof value === 'string') return value;
  // The decoded value has rounded the long numbers of a JSON record.
  return formatRecord(schema.type === 'JSON' ? parseRecord(Buffer.from(content).toString().trim(), schema) : value);
}
