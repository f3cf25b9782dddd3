import {
  deleteSchedule,
  jobOptionsIn,
  listSchedules,
  pauseSchedule,
  readMetadata,
  resumeSchedule,
  runSchedule,
} from '@streambus/client/admin';
import { ConsoleError, failAs } from '../http/console-error.ts';
import type { ConsoleApp } from '../http/environment.ts';
import { defineRoute, serve } from '../http/route.ts';
import { contentOf } from '../records/content.ts';
import { scheduleChanges, scheduleList, scheduleQuery } from '../schemas/schedules.ts';

export const scheduleRoutes = {
  list: defineRoute({
    method: 'GET',
    path: '/schedules',
    query: scheduleQuery,
    result: scheduleList,
    summary: 'Lists schedules with their next run, sorted by name.',
  }),
  change: defineRoute({
    method: 'PATCH',
    path: '/schedules/:schedule',
    body: scheduleChanges,
    summary: 'Pauses or resumes a schedule.',
  }),
  run: defineRoute({
    method: 'POST',
    path: '/schedules/:schedule/runs',
    summary: 'Runs a schedule now, in addition to its regular runs.',
  }),
  delete: defineRoute({ method: 'DELETE', path: '/schedules/:schedule', summary: 'Deletes a schedule.' }),
} as const;

const previewBytes = 1000;

export function addScheduleRoutes(app: ConsoleApp): void {
  const failFor = (name: string) => failAs(`schedule ${name}`, 'Write on its topic');
  serve(app, scheduleRoutes.list, async ({ context, query }) => {
    const { cluster } = context.var;
    const { topic } = query;
    const withHeaders = topic ? (await readMetadata(cluster, [topic])).topics.get(topic)?.hasJobFeatures : false;
    const found = await listSchedules(cluster, { topic, withHeaders }).catch(failAs('schedules', 'Describe'));
    const schedules = found.map((schedule) => ({
      name: schedule.name,
      topic: schedule.topic,
      cron: schedule.cron ?? null,
      everyMs: schedule.everyMs ?? null,
      timeZone: schedule.timeZone,
      value: contentOf(schedule.value, previewBytes),
      jobOptions: schedule.headers === undefined ? null : jobOptionsIn(schedule.headers),
      isPaused: schedule.isPaused,
      nextMs: schedule.nextMs ?? null,
    }));
    return { schedules };
  });
  serve(app, scheduleRoutes.change, ({ context, name, body }) => {
    const { cluster } = context.var;
    const schedule = name('schedule');
    // The broker logs the runs that it drops, so the client need not warn.
    const options = { sendMissed: body.sendMissed ?? false };
    const change = body.isPaused ? pauseSchedule(cluster, schedule) : resumeSchedule(cluster, schedule, options);
    return change.catch(failFor(schedule));
  });
  serve(app, scheduleRoutes.run, ({ context, name }) =>
    runSchedule(context.var.cluster, name('schedule')).catch(failFor(name('schedule'))),
  );
  serve(app, scheduleRoutes.delete, async ({ context, name }) => {
    const schedule = name('schedule');
    if (!(await deleteSchedule(context.var.cluster, schedule).catch(failFor(schedule))))
      throw new ConsoleError(404, 'RESOURCE_NOT_FOUND', `there is no schedule ${schedule}`);
  });
}
