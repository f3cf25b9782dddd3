import { z } from 'zod';
import { jobOptions } from './queues.ts';
import { plainBytes } from './records.ts';

export const scheduleQuery = z.strictObject({
  topic: z.string().optional().describe('only the schedules of this topic or queue'),
});

const schedule = z.object({
  name: z.string(),
  topic: z.string(),
  cron: z.string().nullable().describe('null for an interval'),
  everyMs: z.number().nullable(),
  timeZone: z.string(),
  value: plainBytes.describe('null without the Read permission on the topic'),
  jobOptions: jobOptions
    .nullable()
    .describe('null if the schedule sets none, without the Read permission, and unless the request names the queue'),
  isPaused: z.boolean(),
  nextMs: z.number().nullable().describe('the next run, as Unix time in milliseconds'),
});
export type Schedule = z.infer<typeof schedule>;

export const scheduleList = z.object({ schedules: z.array(schedule) });
export type ScheduleList = z.infer<typeof scheduleList>;

export const scheduleChanges = z.strictObject({
  isPaused: z.boolean(),
  sendMissed: z
    .boolean()
    .optional()
    .describe('when resuming: send the runs of the pause, unless the schedule skips missed runs'),
});
