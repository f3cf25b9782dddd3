import { z } from 'zod';

/** The most partitions that are read together. */
export const maxPartitionsRead = 128;

const offset = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);

const contentSchema = z.object({
  id: z.union([z.number(), z.string()]).describe('of the schema, or its GUID'),
  type: z.enum(['AVRO', 'JSON', 'PROTOBUF']),
  name: z.string().describe('of the Avro type, the Protobuf message or the JSON Schema; may be empty'),
  subject: z.string().nullable().describe('a subject that has the schema'),
  problem: z.string().optional().describe('why the content does not fit'),
});
export type ContentSchema = z.infer<typeof contentSchema>;

const bytes = z.object({
  size: z.number().describe('in bytes'),
  text: z.string().optional().describe('the content, if it is UTF-8'),
  base64: z.string().optional().describe('any other content'),
  isCut: z.boolean().describe('whether only the beginning is here, because of `previewBytes`'),
});

/** Content without a schema. */
export const plainBytes = bytes.nullable();

export const recordBytes = bytes
  .extend({
    schema: contentSchema.optional().describe('if the content begins with the id of a schema'),
    decoded: z.string().optional().describe('the content by its schema, as JSON or text'),
  })
  .nullable();
export type RecordBytes = z.infer<typeof recordBytes>;

export const foundRecord = z.object({
  partition: z.number(),
  offset: z.number(),
  timeMs: z.number().describe('Unix time in milliseconds; -1: none'),
  timeType: z.enum(['create', 'append']).describe('whether the producer or the broker has set the time'),
  size: z.number().describe('bytes before compression'),
  key: recordBytes,
  value: recordBytes.describe('null: a tombstone'),
  headers: z.array(z.object({ name: z.string(), value: plainBytes })),
  compression: z.string(),
  leaderEpoch: z.number(),
  producer: z
    .object({ id: z.number(), epoch: z.number(), sequence: z.number(), isTransactional: z.boolean() })
    .nullable()
    .describe('null: not idempotent'),
});
export type FoundRecord = z.infer<typeof foundRecord>;

const cursor = z.strictObject({
  direction: z.enum(['older', 'newer']),
  positions: z
    .record(z.string().regex(/^\d{1,9}$/), offset)
    .describe('by partition: the next offset for `newer`, the offset after it for `older`'),
});
export type RecordCursor = z.infer<typeof cursor>;

function isTimeZone(name: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }) !== undefined;
  } catch {
    return false;
  }
}

const starts = 'allowed: "newest", "oldest", "end", {"offset": N}, {"timeMs": N}, or `next` of an earlier response';

export const recordSearch = z.strictObject({
  partitions: z
    .array(z.number().int().min(0))
    .min(1)
    .max(maxPartitionsRead)
    .optional()
    .describe(`default: all, if there are at most ${maxPartitionsRead}`),
  from: z
    .union(
      [
        z.enum(['newest', 'oldest', 'end']),
        z.strictObject({ offset }),
        z.strictObject({ timeMs: z.number().int().min(0) }),
        cursor,
      ],
      { error: starts },
    )
    .default('newest')
    .describe('where to begin: `newest` reads back from the end, all others read forward'),
  filter: z.string().max(1000).default('').describe('which records to return; see the manual'),
  timeZone: z
    .string()
    .refine(isTimeZone, { error: 'allowed: a zone such as "Europe/Berlin"' })
    .default('UTC')
    .describe('the time zone of times in the filter that specify none'),
  limit: z.number().int().min(1).max(500).default(50),
  previewBytes: z
    .number()
    .int()
    .min(0)
    .max(2 ** 20)
    .default(1024)
    .describe('how much of each key, value and header is returned'),
  waitMs: z.number().int().min(0).max(8000).default(0).describe('how long to wait for a record at the end'),
});
export type RecordSearch = z.input<typeof recordSearch>;

/** Slightly below the row limit of a spreadsheet. */
const defaultSavedRecords = 1_000_000;

export const savedRecords = z.strictObject({
  format: z
    .enum(['json', 'csv'])
    .default('json')
    .describe(
      '`json`: a line for each record, as `streambus produce --from-json` reads it; `csv`: a table for spreadsheets',
    ),
  partition: z.coerce
    .number()
    .int()
    .min(0)
    .optional()
    .describe(`default: all, if there are at most ${maxPartitionsRead}`),
  from: z.enum(['newest', 'oldest']).default('newest').describe('which records come first'),
  offset: z.coerce.number().pipe(offset).optional().describe('only records from this offset on, in place of `from`'),
  timeMs: z.coerce.number().int().min(0).optional().describe('only records from this time on, in place of `from`'),
  filter: recordSearch.shape.filter,
  timeZone: recordSearch.shape.timeZone.describe('the time zone of times that specify none, and of times in `csv`'),
  limit: z.coerce.number().int().min(1).default(defaultSavedRecords),
  strict: z
    .enum(['true', 'false'])
    .default('false')
    .describe(
      '`true`: fail if more than `limit` records match, an open transaction hides some, or some are deleted meanwhile',
    ),
});

export const recordPage = z.object({
  topicId: z.string().describe('if it differs from the previous page: the topic was deleted and created again'),
  records: z.array(foundRecord).describe('in the order of reading'),
  next: cursor.describe('for `from` of the next request'),
  newer: cursor.describe('the same for what is appended from now on'),
  isAtEnd: z.boolean().describe('whether there is nothing more to read'),
  scanned: z.number().describe('records that were compared with the filter'),
  filterAdvice: z.string().optional().describe('why the filter may match more than expected'),
  partitions: z.array(
    z.object({
      partition: z.number(),
      startOffset: z.number().nullable(),
      endOffset: z.number().nullable().describe('null: it has no leader, or the leader does not respond'),
    }),
  ),
});
export type RecordPage = z.infer<typeof recordPage>;

const withSchema = z.strictObject({
  json: z.string().describe('the record; bytes are `{"base64": "…"}`'),
  subject: z.string(),
  version: z.number().int().min(1).optional().describe('default: the latest one'),
  message: z.string().optional().describe('of a Protobuf schema; default: the first one'),
});
const content = z
  .union([z.string(), z.strictObject({ base64: z.base64() })], { error: 'allowed: a string, {"base64": "…"}, or null' })
  .nullable();
const schemaContent = z
  .union([z.string(), z.strictObject({ base64: z.base64() }), withSchema], {
    error: 'allowed: a string, {"base64": "…"}, {"subject": "…", "json": "…"} to encode it with a schema, or null',
  })
  .nullable();

export const newRecord = z.strictObject({
  key: schemaContent.default(null),
  value: schemaContent.describe('null: a tombstone'),
  headers: z
    .array(z.strictObject({ name: z.string(), value: content }))
    .max(1000)
    .default([]),
  partition: z.number().int().min(0).optional().describe('default: by the key as in Java, or any without a key'),
});
export type NewRecord = z.input<typeof newRecord>;

export const producedRecord = z.object({ partition: z.number(), offset: z.number() });
export type ProducedRecord = z.infer<typeof producedRecord>;

export const avroContent = z.strictObject({
  schema: z.string().max(100_000).describe('an Avro schema as JSON, of at most 100,000 characters'),
  content: z
    .union([z.string().max(2 ** 20), z.strictObject({ base64: z.base64().max(1_398_104) })], {
      error: 'allowed: a string or {"base64": "…"}, of at most 1 MiB',
    })
    .describe('a key or a value of at most 1 MiB; a schema id at its beginning is skipped'),
});
export const decodedAvro = z.object({ decoded: z.string().describe('the content as JSON or text') });
