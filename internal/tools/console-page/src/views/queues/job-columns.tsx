import type { JobState, JobSummary } from '@streambus/console/schemas';
import type { Column } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { linkTo } from '../../shell/router.ts';
import { Unknown } from '../lists/figures.tsx';
import { Preview } from '../records/preview.tsx';
import { JobBadges, Worker } from './job-parts.tsx';
import { stateTitles } from './job-states.tsx';

const notReported = <Unknown reason="unknown: the broker does not report it" />;

const started: Column<JobSummary> = {
  title: `Started (${timeZone})`,
  cell: ({ startedMs }) => (startedMs === null ? notReported : <Time ms={startedMs} />),
};
const worker: Column<JobSummary> = {
  title: 'Worker',
  cell: (job) => (job.worker === null ? notReported : <Worker job={job} />),
};
const key: Column<JobSummary> = {
  title: 'Key',
  cell: (job) => <span class="job-key">{job.key === null ? '–' : <Text value={job.key} length={60} />}</span>,
};
const progress: Column<JobSummary> = { title: 'Progress', cell: (job) => <Preview bytes={job.progress} /> };
const crashes: Column<JobSummary> = { title: 'Crashes', isNumber: true, cell: (job) => job.crashes };
const result: Column<JobSummary> = {
  title: 'Result',
  cell: (job) => (job.resultError === null ? <Preview bytes={job.result} /> : <Failure message={job.resultError} />),
};
const lastError: Column<JobSummary> = {
  title: 'Last error',
  cell: ({ error }) => (error === null ? '–' : <Failure message={error.message || error.name} cause={error.cause} />),
};

function timeColumn(state: JobState): Column<JobSummary> {
  return {
    title: `${state === 'failed' || state === 'completed' ? stateTitles[state] : 'Due'} (${timeZone})`,
    cell: (job) => <Time ms={job.completedMs ?? job.failedMs ?? job.dueMs ?? job.addedMs} />,
  };
}

/** The columns for a page of jobs. Those of features that none of its jobs uses are left out. */
export function jobColumns(queue: string, state: JobState, jobs: readonly JobSummary[]): readonly Column<JobSummary>[] {
  return [
    {
      title: 'Job',
      cell: (job) => (
        <>
          <a href={linkTo(['queues', queue, 'jobs', job.ref])}>
            <Text value={job.id} />
          </a>{' '}
          <JobBadges job={job} />
        </>
      ),
    },
    ...(jobs.some((job) => job.key !== null) ? [key] : []),
    ...(state === 'active' ? [started, worker] : [timeColumn(state)]),
    { title: 'Data', cell: ({ data }) => <Preview bytes={data} /> },
    ...(jobs.some((job) => job.progress !== null) ? [progress] : []),
    { title: 'Failed attempts', isNumber: true, cell: ({ attempts }) => attempts },
    ...(jobs.some((job) => (job.crashes ?? 0) > 0) ? [crashes] : []),
    state === 'completed' ? result : lastError,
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
