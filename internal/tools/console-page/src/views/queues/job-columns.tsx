import type { JobSummary, ListedState } from '@streambus/console/schemas';
import type { Column } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { linkTo } from '../../shell/router.ts';
import { Unknown } from '../lists/figures.tsx';
import { Preview } from '../records/preview.tsx';
import { JobBadges, KeyLink, StateBadge, Worker } from './job-parts.tsx';
import { durationOf, endOf, hasEnded, type Selection, stateTitles } from './job-states.tsx';

const notReported = <Unknown reason="unknown: the broker does not report it" />;

const started: Column<JobSummary> = {
  title: `Started (${timeZone})`,
  cell: ({ startedMs }) => (startedMs === null ? notReported : <Time ms={startedMs} />),
};
const worker: Column<JobSummary> = {
  title: 'Worker',
  cell: (job) => (job.worker === null ? notReported : <Worker job={job} />),
};
const currentState: Column<JobSummary> = { title: 'State', cell: (job) => <StateBadge job={job} /> };
const added: Column<JobSummary> = { title: `Added (${timeZone})`, cell: (job) => <Time ms={job.addedMs} /> };
const duration: Column<JobSummary> = { title: 'Duration', isNumber: true, cell: (job) => durationOf(job) ?? '–' };
const progress: Column<JobSummary> = { title: 'Progress', cell: (job) => <Preview bytes={job.progress} /> };
const attempts: Column<JobSummary> = { title: 'Failed attempts', isNumber: true, cell: (job) => job.attempts };
const crashes: Column<JobSummary> = { title: 'Crashes', isNumber: true, cell: (job) => job.crashes };
const result: Column<JobSummary> = {
  title: 'Result',
  cell: (job) => (job.resultError === null ? <Preview bytes={job.result} /> : <Failure message={job.resultError} />),
};
const lastError: Column<JobSummary> = {
  title: 'Last error',
  cell: ({ error }) => (error === null ? '–' : <Failure message={error.message || error.name} cause={error.cause} />),
};
const outcome: Column<JobSummary> = {
  title: 'Result or error',
  cell: (job) => (job.cancelledMs === null ? (job.state === 'completed' ? result : lastError).cell(job) : '–'),
};

function timeColumns(state: ListedState): readonly Column<JobSummary>[] {
  if (state === 'active') return [started, worker];
  if (state === 'all') return [currentState, added];
  const title = `${hasEnded(state) ? stateTitles[state] : 'Due'} (${timeZone})`;
  return [{ title, cell: (job) => <Time ms={endOf(job) ?? job.dueMs ?? job.addedMs} /> }];
}

function outcomeColumns(state: ListedState): readonly Column<JobSummary>[] {
  if (state === 'cancelled') return [];
  if (state === 'all') return [outcome];
  return [state === 'completed' ? result : lastError];
}

/** The columns for a page of jobs. Those of features that none of its jobs uses are left out. */
export function jobColumns(
  { queue, state, key }: Selection,
  jobs: readonly JobSummary[],
  canSelectJobs: boolean,
): readonly Column<JobSummary>[] {
  const keyColumn: Column<JobSummary> = {
    title: 'Key',
    cell: (job) => (
      <span class="job-key">
        {job.key === null ? '–' : <KeyLink queue={queue} value={job.key} canSelectJobs={canSelectJobs} />}
      </span>
    ),
  };
  return [
    {
      title: 'Job',
      cell: (job) => (
        <span class="job-id">
          <a href={linkTo(['queues', queue, 'jobs', job.ref])}>
            <Text value={job.id} />
          </a>{' '}
          <JobBadges job={job} />
        </span>
      ),
    },
    ...(key === undefined && jobs.some((job) => job.key !== null) ? [keyColumn] : []),
    ...timeColumns(state),
    ...(state !== 'failed' && jobs.some((job) => durationOf(job) !== null) ? [duration] : []),
    { title: 'Data', cell: ({ data }) => <Preview bytes={data} /> },
    ...(jobs.some((job) => job.progress !== null) ? [progress] : []),
    ...(state === 'all' ? [] : [attempts]),
    ...(jobs.some((job) => (job.crashes ?? 0) > 0) ? [crashes] : []),
    ...outcomeColumns(state),
  ];
}

function Failure({ message, cause = null }: { readonly message: string; readonly cause?: string | null }) {
  return (
    <>
      <span class="error">
        <Text value={message} length={120} />
      </span>
      {cause !== null && (
        <div class="faint">
          Caused by: <Text value={cause} length={120} />
        </div>
      )}
    </>
  );
}
