import { z } from 'zod';
import { newRecord } from './records.ts';

const position = z.strictObject({
  partition: z.number().int().min(0),
  offset: z.number().int().min(0),
  timeMs: z.number().describe('as in the record; it tells the dead letter from one of a recreated topic'),
});
export type DeadLetterPosition = z.infer<typeof position>;

export const letterPositions = z.strictObject({ letters: z.array(position).max(1000) });

export const letterStates = z.object({
  states: z.array(z.enum(['pending', 'replayed', 'dismissed'])).describe('in the order of `letters`'),
});
export type DeadLetterStates = z.infer<typeof letterStates>;

export const letterDismissal = z.strictObject({ letter: position });

export const letterReplay = z.strictObject({
  letter: position,
  source: z.string().max(249).describe('the topic in which the record failed, and to which it is sent'),
  record: newRecord.describe('what to send; headers of dead letters, delays and deduplication are dropped'),
  again: z.boolean().default(false).describe('allows a dead letter that was replayed or dismissed'),
  overwrite: z
    .boolean()
    .default(false)
    .describe('allows a compacted `source`, and needs no DescribeConfigs permission'),
  withoutReceipt: z
    .boolean()
    .default(false)
    .describe('neither reads nor writes `TOPIC.replayed`, so a later replay sends it again'),
});
export type DeadLetterReplay = z.input<typeof letterReplay>;
