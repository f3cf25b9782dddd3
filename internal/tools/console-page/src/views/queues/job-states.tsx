import type { JobState, QueueStatus } from '@streambus/console/schemas';
import { linkTo } from '../../shell/router.ts';

/** The states of jobs that have not completed. */
export const jobStates = ['waiting', 'active', 'delayed', 'failed'] as const;

/** A cluster below metadata level 16 keeps no completed jobs. */
export function statesOf({ keptJobs }: QueueStatus): readonly JobState[] {
  return keptJobs === null ? jobStates : [...jobStates, 'completed'];
}

export function countIn({ counts, keptJobs }: QueueStatus, state: JobState): number {
  return state === 'completed' ? (keptJobs ?? 0) : counts[state];
}

export const stateTitles: Readonly<Record<JobState, string>> = {
  waiting: 'Waiting',
  active: 'Active',
  delayed: 'Delayed',
  failed: 'Failed',
  completed: 'Completed',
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
