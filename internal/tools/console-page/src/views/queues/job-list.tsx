import { useSignal } from '@preact/signals';
import type { JobPage, JobState, JobSummary } from '@streambus/console/schemas';
import type { TargetedSubmitEvent } from 'preact';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { useRowActions } from '../../parts/row-actions.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { linkTo } from '../../shell/router.ts';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { actionsOfJob, actionsOfState, pathOfQueue, retryMatches } from './job-actions.ts';
import { jobColumns } from './job-columns.tsx';
import { stateTitles } from './job-states.tsx';

const refreshMs = 2000;
const pageLength = 20;

const orders = { waiting: 'log', active: 'log', delayed: 'due', failed: 'newest', completed: 'newest' } as const;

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
  const search = useSignal('');
  const isFiltered = search.value !== '';
  const pages = usePages(search.value);
  const order = orders[state];
  const parameters = { state, order, search: search.value, after: pages.after, limit: pageLength };
  // A search can read thousands of jobs, so it is not repeated.
  const { value, error, refresh } = useResource<JobPage>(
    `${pathOfQueue(queue)}/jobs`,
    parameters,
    isFiltered ? 0 : refreshMs,
  );
  const page = useLatest(value.value);
  const hasJobs = page !== undefined && page.jobs.length > 0;
  const actions = useRowActions(() => {
    refresh();
    onChange();
  });
  const columns: readonly Column<JobSummary>[] = [
    ...jobColumns(queue, state, page?.jobs ?? []),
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
        {order === 'newest' && (
          <Filter
            state={state}
            onChange={(text) => {
              if (text === search.value) refresh();
              search.value = text;
            }}
          />
        )}
        {/* These actions ignore the filter, so they are not offered beside its result. */}
        {total > 0 && !isFiltered && actions.buttons(actionsOfState(queue, state))}
        {state === 'failed' && isFiltered && hasJobs && actions.buttons([retryMatches(queue, search.value)])}
      </div>
      <ErrorText error={error.value} />
      {actions.feedback}
      {page?.jobs.length === 0 &&
        (page.next === null ? (
          <EmptyState title={`No ${pages.isFirst ? '' : 'more '}${state} jobs${isFiltered ? ' match' : ''}`}>
            {state === 'completed' && total === 0 && (
              <p>
                A job is kept after it has completed if it was added with <code>keepMs</code>.
              </p>
            )}
          </EmptyState>
        ) : (
          <EmptyState title="No jobs on this page">
            <p>Next continues with further jobs.</p>
          </EmptyState>
        ))}
      {hasJobs && (
        <Table label={`${stateTitles[state]} jobs`} columns={columns} rows={page.jobs} keyOf={({ ref }) => ref} />
      )}
      {page !== undefined && (!pages.isFirst || page.next !== null) && (
        <Pager pages={pages} {...(!isFiltered && { total })} what="jobs" next={page.next} />
      )}
    </>
  );
}

function Filter({ state, onChange }: { readonly state: JobState; readonly onChange: (text: string) => void }) {
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    onChange(String(new FormData(event.currentTarget).get('text')));
  };
  return (
    <form class="toolbar find-job" onSubmit={submit}>
      <input
        type="search"
        name="text"
        maxLength={1000}
        aria-label={`Filter ${state} jobs`}
        placeholder={`Text in id, key, data or ${state === 'failed' ? 'error' : 'result'}`}
        autocomplete="off"
        onInput={({ currentTarget }) => {
          if (currentTarget.value === '') onChange('');
        }}
      />
      <button type="submit">Filter</button>
    </form>
  );
}
