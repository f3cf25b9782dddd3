import type { Schedule, ScheduleList } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { formatDuration } from '../../parts/format.ts';
import { type RowAction, useRowActions } from '../../parts/row-actions.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { Preview } from '../records/preview.tsx';

const refreshMs = 10_000;

/** The schedules of one topic or of all. It shows nothing if there are none. */
export function Schedules({ topic, onChange }: { readonly topic?: string; readonly onChange?: () => void }) {
  const { value, error, refresh } = useResource<ScheduleList>('/schedules', { topic }, refreshMs);
  const actions = useRowActions(() => {
    refresh();
    onChange?.();
  });
  const schedules = value.value?.schedules ?? [];
  const columns: readonly Column<Schedule>[] = [
    { title: 'Schedule', cell: ({ name }) => <Text value={name} /> },
    ...(topic === undefined
      ? [{ title: 'Queue or topic', cell: (each: Schedule) => <Text value={each.topic} /> }]
      : []),
    { title: 'Runs', cell: (schedule) => <Timing schedule={schedule} /> },
    {
      title: `Next run (${timeZone})`,
      cell: ({ isPaused, nextMs }) =>
        isPaused || nextMs === null ? <Badge tone="warn">paused</Badge> : <Time ms={nextMs} />,
    },
    { title: 'Data', cell: (schedule) => <Preview bytes={schedule.value} /> },
    ...(schedules.some(({ jobOptions }) => jobOptions !== null)
      ? [{ title: 'Job options', cell: (each: Schedule) => <Text value={describeOptions(each)} /> }]
      : []),
    { title: 'Actions', cell: (schedule) => actions.buttons(actionsOf(schedule)) },
  ];
  return (
    <>
      {schedules.length > 0 && <h2>Schedules</h2>}
      <ErrorText error={error.value} />
      {actions.feedback}
      {schedules.length > 0 && (
        <Table label="Schedules" columns={columns} rows={schedules} keyOf={({ name }) => name} />
      )}
    </>
  );
}

function Timing({ schedule }: { readonly schedule: Schedule }) {
  if (schedule.cron === null) return <>every {formatDuration(schedule.everyMs ?? 0)}</>;
  return (
    <>
      <code>
        <Text value={schedule.cron} />
      </code>{' '}
      <span class="faint">
        <Text value={schedule.timeZone} />
      </span>
    </>
  );
}

function describeOptions({ jobOptions }: Schedule): string {
  if (jobOptions === null) return '–';
  const { key, keyConcurrency, priority, keepMs } = jobOptions;
  const parts = [
    ...(key === null ? [] : [`key ${key}, ${keyConcurrency} at a time`]),
    ...(priority === 'normal' ? [] : [`${priority} priority`]),
    ...(keepMs === 0 ? [] : [`kept for ${formatDuration(keepMs)}`]),
  ];
  return parts.join(', ') || '–';
}

function actionsOf({ name, isPaused }: Schedule): readonly RowAction[] {
  const path = `/schedules/${encodeURIComponent(name)}`;
  return [
    { label: 'Run now', target: name, perform: () => send('POST', `${path}/runs`).then(() => 'Ran the schedule.') },
    {
      label: isPaused ? 'Resume' : 'Pause',
      target: name,
      perform: () =>
        send('PATCH', path, { isPaused: !isPaused }).then(() => `${isPaused ? 'Resumed' : 'Paused'} the schedule.`),
    },
    {
      label: 'Delete',
      target: name,
      confirmation: {
        action: 'Delete schedule',
        consequence: 'An application that defines it in code creates it again at its next start. A pause lasts.',
      },
      perform: () => send('DELETE', path).then(() => 'Deleted the schedule.'),
    },
  ];
}
