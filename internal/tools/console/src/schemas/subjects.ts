import { z } from 'zod';

const schemaType = z.enum(['AVRO', 'JSON', 'PROTOBUF']);

const subjectSummary = z.object({
  name: z.string(),
  type: schemaType,
  version: z.number().describe('the latest one'),
  id: z.number().describe('of its schema'),
});
export type SubjectSummary = z.infer<typeof subjectSummary>;

export const subjectPage = z.object({
  subjects: z.array(subjectSummary),
  total: z.number().describe('subjects that match, on all pages'),
  next: z.string().nullable().describe('for `after` of the next page; null on the last one'),
  isRestricted: z
    .boolean()
    .describe('true if no subject visible to the user matches, and the user may not see all subjects'),
});
export type SubjectPage = z.infer<typeof subjectPage>;

export const subjectDescription = z.object({
  name: z.string(),
  versions: z.array(z.number()).describe('the oldest first'),
  compatibility: z.string().nullable().describe('the level; null without the DescribeConfigs permission'),
});
export type SubjectDescription = z.infer<typeof subjectDescription>;

export const versionDescription = z.object({
  version: z.number(),
  id: z.number(),
  type: schemaType,
  text: z.string().describe('with line breaks'),
  references: z.array(z.object({ name: z.string(), subject: z.string(), version: z.number() })),
  example: z.string().nullable().describe('JSON of a record that fits; null if none is known'),
});
export type VersionDescription = z.infer<typeof versionDescription>;

export const changesQuery = z.strictObject({
  from: z.coerce.number().int().min(1).describe('a version'),
  to: z.coerce.number().int().min(1).describe('another one'),
});

export const versionChanges = z.object({
  lines: z
    .array(z.object({ kind: z.enum(['same', 'added', 'removed']), text: z.string() }))
    .describe('of both versions; consecutive ones of a kind are together'),
  problems: z
    .array(z.object({ reader: z.number(), writer: z.number(), path: z.string(), message: z.string() }))
    .describe('why consumers with the version `reader` cannot read records of the version `writer`'),
});
export type VersionChanges = z.infer<typeof versionChanges>;
