import type { JobSummary } from '@streambus/console/schemas';
import { Badge } from '../../parts/badge.tsx';
import { Text } from '../../parts/text.tsx';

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
