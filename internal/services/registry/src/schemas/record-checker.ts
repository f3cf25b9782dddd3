import {
  batchCompression,
  createCompression,
  decodeRecords,
  type KafkaRecord,
  maxUnpackedBytes,
} from '@streambus/kafka';
import { openFrame, ParsedSchemas, readFrame, type Schema, SchemaError, type SchemaId } from '@streambus/schemas';
import type { CheckRequest, CheckResult, Misfit, RecordPart, UsedSchema } from './check-messages.ts';

/** Reporting more would make the response too long. */
const maxMisfits = 100;
const maxSchemasPerBatch = 100;
/** Parsed schemas that this thread keeps. */
const maxParsed = 200;

const parsed = new ParsedSchemas(maxParsed);

const compression = createCompression();

/** Checks whether the records of a batch have schemas, and match them. Runs in a worker thread. */
export async function checkBatch(batch: Uint8Array, { parts, decodes, schemas }: CheckRequest): Promise<CheckResult> {
  const codec = await compression.load(batchCompression(batch) ?? 'none');
  const records = decodeRecords(batch, 0, { codec, maxDecompressedBytes: maxUnpackedBytes(batch.length) });
  const known = new Map(schemas.map((schema) => [schema.id, parsed.parse(schema)]));
  const used = new Map<string, UsedSchema>();
  const misfits: Misfit[] = [];
  const progress = { known, used, decodes };
  let index = -1;
  for (const record of records) {
    index += 1;
    for (const part of parts) {
      // Nothing to check: a tombstone, or a record without a key.
      if (record[part] === null) continue;
      const problem = checkPart(record, part, index, progress);
      if (problem !== undefined) misfits.push({ index, message: `record ${index}: the ${part} ${problem}` });
    }
    if (misfits.length >= maxMisfits) break;
  }
  return { used: [...used.values()], misfits };
}

interface Progress {
  readonly known: ReadonlyMap<SchemaId, Schema>;
  readonly used: Map<string, UsedSchema>;
  readonly decodes: boolean;
  /** Most records have the schema of the one before. */
  last?: UsedSchema;
}

function checkPart(record: KafkaRecord, part: RecordPart, index: number, progress: Progress): string | undefined {
  const { known, used, decodes, last } = progress;
  const header = record.headers.findLast(({ key }) => key === `__${part}_schema_id`)?.value;
  const frame = readFrame(record[part] ?? new Uint8Array(), header);
  if (frame === undefined) return 'does not begin with the id of a schema';
  const { id } = frame;
  const schema = known.get(id);
  try {
    const opened = schema && openFrame(schema, frame);
    const typeName = opened?.typeName;
    if (last?.id !== id || last.part !== part || last.typeName !== typeName) {
      const place = `${part} ${id} ${typeName}`;
      progress.last = used.get(place) ?? { part, id, index, typeName };
      if (used.size >= maxSchemasPerBatch && !used.has(place))
        return `has one schema too many: a batch may have ${maxSchemasPerBatch}`;
      used.set(place, progress.last);
    }
    if (decodes) opened?.validate();
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof SchemaError)) throw thrown;
    return `does not match schema ${id}: ${thrown.message}`;
  }
}
