import type { JobState, QueueStatus } from '@streambus/console/schemas';
import { linkTo } from '../../shell/router.ts';

export const jobStates: readonly JobState[] = ['waiting', 'active', 'delayed', 'failed'];

export const stateTitles: Readonly<Record<JobState, string>> = {
  waiting: 'Waiting',
  active: 'Active',
  delayed: 'Delayed',
  failed: 'Failed',
};

export function linkToJobs(queue: string, state: JobState): string {
  return linkTo(['queues', queue], { state });
}

/** The share of each state in a queue's jobs. */
export function StateBar({ counts }: Pick<QueueStatus, 'counts'>) {
  const label = jobStates.map((state) => `${counts[state]} ${state}`).join(', ');
  return (
    <span class="state-bar" role="img" aria-label={label} title={label}>
      {jobStates
        .filter((state) => counts[state] > 0)
        .map((state) => (
          <span key={state} class={`job-state ${state}`} style={{ flexGrow: counts[state] }} />
        ))}
    </span>
  );
}

/** The colour of a state in a {@link StateBar}. */
export function StateDot({ state }: { readonly state: JobState }) {
  return <span class={`state-dot job-state ${state}`} />;
}
