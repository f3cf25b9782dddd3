import type { JobSummary } from '@streambus/console/schemas';
import { Badge } from '../../parts/badge.tsx';
import { Text } from '../../parts/text.tsx';
import { linkToJobs, stateOf } from './job-states.tsx';

const tones = {
  waiting: '',
  active: 'good',
  delayed: 'warn',
  failed: 'bad',
  completed: 'good',
  cancelled: '',
} as const;

export function StateBadge({ job }: { readonly job: JobSummary }) {
  return <Badge tone={tones[stateOf(job)]}>{stateOf(job)}</Badge>;
}

/** A key, which links to its jobs if the cluster can select them. */
export function KeyLink({
  queue,
  value,
  canSelectJobs,
}: {
  readonly queue: string;
  readonly value: string;
  readonly canSelectJobs: boolean;
}) {
  const text = <Text value={value} />;
  return canSelectJobs ? <a href={linkToJobs(queue, 'all', value)}>{text}</a> : text;
}

/** What makes a job start earlier or later than its place suggests. */
export function JobBadges({ job: { priority, hold, isHeld, isSuperseded } }: { readonly job: JobSummary }) {
  return (
    <span class="job-badges">
      {priority !== 'normal' && <Badge>{priority} priority</Badge>}
      {hold !== null && <Badge tone="warn">holds its {hold}</Badge>}
      {isHeld && <Badge tone="warn">held</Badge>}
      {isSuperseded && <Badge>superseded</Badge>}
    </span>
  );
}

/** The client id of a worker, and its host and process id. */
export function Worker({ job: { worker, workerProcess } }: { readonly job: JobSummary }) {
  return (
    <>
      <Text value={worker ?? ''} length={60} />
      {workerProcess !== null && (
        <>
          {' '}
          <span class="faint">
            <Text value={workerProcess} length={80} />
          </span>
        </>
      )}
    </>
  );
}
