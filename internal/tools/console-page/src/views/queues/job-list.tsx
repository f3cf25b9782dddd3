import { useSignal } from '@preact/signals';
import type { JobPage, JobSummary, ListedState } from '@streambus/console/schemas';
import type { TargetedSubmitEvent } from 'preact';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { useRowActions } from '../../parts/row-actions.tsx';
import { type Column, Table } from '../../parts/table.tsx';
import { linkTo } from '../../shell/router.ts';
import { Pager, useLatest, usePages } from '../lists/pages.tsx';
import { DeleteOlder } from './delete-older.tsx';
import { actionsOfJob, actionsOfSelection, pathOfQueue, retryMatches } from './job-actions.ts';
import { jobColumns } from './job-columns.tsx';
import { hasEnded, linkToJobs, type Selection, stateTitles } from './job-states.tsx';

const refreshMs = 2000;
const pageLength = 20;

const orders = {
  waiting: 'log',
  active: 'log',
  delayed: 'due',
  failed: 'newest',
  completed: 'newest',
  cancelled: 'added',
  all: 'added',
} as const;

/** The selected jobs of a queue. */
export function JobList({
  selection,
  canSelectJobs,
  total,
  onChange,
}: {
  readonly selection: Selection;
  readonly canSelectJobs: boolean;
  readonly total: number;
  readonly onChange: () => void;
}) {
  const { queue, state, key } = selection;
  const search = useSignal('');
  const isFiltered = search.value !== '';
  const pages = usePages(search.value);
  const order = key === undefined ? orders[state] : 'added';
  const parameters = { state, key, order, search: search.value, after: pages.after, limit: pageLength };
  // A search can read thousands of jobs, so it is not repeated.
  const { value, error, refresh } = useResource<JobPage>(
    `${pathOfQueue(queue)}/jobs`,
    parameters,
    isFiltered ? 0 : refreshMs,
  );
  const page = useLatest(value.value);
  const hasJobs = page !== undefined && page.jobs.length > 0;
  const refreshAll = (): void => {
    refresh();
    onChange();
  };
  const actions = useRowActions(refreshAll);
  const columns: readonly Column<JobSummary>[] = [
    ...jobColumns(selection, page?.jobs ?? [], canSelectJobs),
    ...(state === 'active' && !canSelectJobs
      ? []
      : [{ title: 'Actions', cell: (job: JobSummary) => actions.buttons(actionsOfJob(queue, job, canSelectJobs)) }]),
  ];
  return (
    <>
      <div class="toolbar">
        <Lookup label="Job id" submit="Find" linkOf={(id) => linkTo(['queues', queue, 'jobs', id])} />
        {canSelectJobs && <Lookup label="Key" submit="Show" linkOf={(text) => linkToJobs(queue, state, text)} />}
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
        {total > 0 && !isFiltered && (
          <>
            {actions.buttons(actionsOfSelection(selection))}
            {canSelectJobs && hasEnded(state) && <DeleteOlder selection={selection} onChange={refreshAll} />}
          </>
        )}
        {state === 'failed' && isFiltered && hasJobs && actions.buttons([retryMatches(queue, search.value)])}
      </div>
      <ErrorText error={error.value} />
      {actions.feedback}
      {page?.jobs.length === 0 && (
        <NoJobs selection={selection} isFirst={pages.isFirst} isLast={page.next === null} isFiltered={isFiltered} />
      )}
      {hasJobs && (
        <Table label={`${stateTitles[state]} jobs`} columns={columns} rows={page.jobs} keyOf={({ ref }) => ref} />
      )}
      {page !== undefined && (!pages.isFirst || page.next !== null) && (
        <Pager pages={pages} {...(!isFiltered && { total })} what="jobs" next={page.next} />
      )}
    </>
  );
}

function NoJobs({
  selection: { state, key },
  isFirst,
  isLast,
  isFiltered,
}: {
  readonly selection: Selection;
  readonly isFirst: boolean;
  readonly isLast: boolean;
  readonly isFiltered: boolean;
}) {
  if (!isLast)
    return (
      <EmptyState title="No jobs on this page">
        <p>Next continues with further jobs.</p>
      </EmptyState>
    );
  const jobs = `${state === 'all' ? '' : `${state} `}jobs${key === undefined ? '' : ' with this key'}`;
  return (
    <EmptyState title={`No ${isFirst ? '' : 'more '}${jobs}${isFiltered ? ' match' : ''}`}>
      {(state === 'completed' || state === 'cancelled') && isFirst && !isFiltered && (
        <p>
          A job is kept after it {state === 'completed' ? 'has completed' : 'was aborted'} if it was added with{' '}
          <code>keepMs</code>.
        </p>
      )}
    </EmptyState>
  );
}

/** A field that opens the page for its text. */
function Lookup({
  label,
  submit,
  linkOf,
}: {
  readonly label: string;
  readonly submit: string;
  readonly linkOf: (text: string) => string;
}) {
  const open = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    window.location.hash = linkOf(String(new FormData(event.currentTarget).get('text')));
  };
  return (
    <form class="toolbar find-job lookup" onSubmit={open}>
      <input type="search" name="text" required aria-label={label} placeholder={label} autocomplete="off" />
      <button type="submit">{submit}</button>
    </form>
  );
}

function Filter({ state, onChange }: { readonly state: ListedState; readonly onChange: (text: string) => void }) {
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
