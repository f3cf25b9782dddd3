import type { JobPage, JobState, JobSummary } from '@streambus/console/schemas';
import type { TargetedSubmitEvent } from 'preact';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { useRowActions } from '../../parts/row-actions.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { linkTo } from '../../shell/router.ts';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { Preview } from '../records/preview.tsx';
import { actionsOfJob, actionsOfState, pathOfQueue } from './job-actions.ts';
import { stateTitles } from './job-states.tsx';

const refreshMs = 2000;
const pageLength = 20;

/** The jobs of a queue in one state. */
export function JobList({
  queue,
  state,
  total,
  onChange,
}: {
  readonly queue: string;
  readonly state: JobState;
  readonly total: number;
  readonly onChange: () => void;
}) {
  const pages = usePages(state);
  const parameters = { state, after: pages.after, limit: pageLength };
  const { value, error, refresh } = useResource<JobPage>(`${pathOfQueue(queue)}/jobs`, parameters, refreshMs);
  const page = useLatest(value.value);
  const actions = useRowActions(() => {
    refresh();
    onChange();
  });
  const columns: readonly Column<JobSummary>[] = [
    {
      title: 'Job',
      cell: ({ id, ref }) => (
        <a href={linkTo(['queues', queue, 'jobs', ref])}>
          <Text value={id} />
        </a>
      ),
    },
    {
      title: `${state === 'failed' ? 'Failed' : 'Due'} (${timeZone})`,
      cell: (job) => <Time ms={job.failedMs ?? job.dueMs ?? job.addedMs} />,
    },
    { title: 'Data', cell: ({ data }) => <Preview bytes={data} /> },
    { title: 'Failed attempts', isNumber: true, cell: ({ attempts }) => attempts },
    {
      title: 'Last error',
      cell: (job) =>
        job.error === null ? (
          '–'
        ) : (
          <span class="error">
            <Text value={job.error.message || job.error.name} length={120} />
          </span>
        ),
    },
    ...(state === 'active'
      ? []
      : [{ title: 'Actions', cell: (job: JobSummary) => actions.buttons(actionsOfJob(queue, job)) }]),
  ];
  const find = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    window.location.hash = linkTo(['queues', queue, 'jobs', String(new FormData(event.currentTarget).get('id'))]);
  };
  return (
    <>
      <div class="toolbar">
        <form class="toolbar find-job" onSubmit={find}>
          <input type="search" name="id" required aria-label="Job id" placeholder="Job id" autocomplete="off" />
          <button type="submit">Find</button>
        </form>
        {total > 0 && actions.buttons(actionsOfState(queue, state))}
      </div>
      <ErrorText error={error.value} />
      {actions.feedback}
      {page?.jobs.length === 0 && <EmptyState title={`No ${pages.isFirst ? '' : 'more '}${state} jobs`} />}
      {page !== undefined && page.jobs.length > 0 && (
        <Table label={`${stateTitles[state]} jobs`} columns={columns} rows={page.jobs} keyOf={({ ref }) => ref} />
      )}
      {page !== undefined && (!pages.isFirst || page.next !== null) && (
        <Pager pages={pages} total={total} what="jobs" next={page.next} />
      )}
    </>
  );
}
