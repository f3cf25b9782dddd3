import { z } from 'zod';
import { plainBytes } from './records.ts';

export const delayedQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(1000).default(100).describe('the maximum number of records to list'),
});

export const delayedRecord = z.object({
  id: z.string(),
  dueMs: z.number().describe('Unix time in milliseconds'),
  partition: z.number(),
  key: plainBytes,
  value: plainBytes,
});
export type DelayedRecord = z.infer<typeof delayedRecord>;

export const delayedList = z.object({
  records: z.array(delayedRecord),
  total: z.number().nullable().describe('all delayed records of the topic; may be null below metadata level 14'),
});
export type DelayedList = z.infer<typeof delayedList>;
