import type { JobCounts, JobSummary, ListedState, QueueStatus } from '@streambus/console/schemas';
import { formatDuration } from '../../parts/format.ts';
import { linkTo } from '../../shell/router.ts';

/** The states of jobs that have not completed. */
export const jobStates = ['waiting', 'active', 'delayed', 'failed'] as const;

/** The jobs that a queue's page lists. */
export interface Selection {
  readonly queue: string;
  readonly state: ListedState;
  readonly key: string | undefined;
}

/** The states that the cluster's metadata level can list. */
export function statesOf({ keptJobs, canSelectJobs }: QueueStatus): readonly ListedState[] {
  if (canSelectJobs) return [...jobStates, 'completed', 'cancelled', 'all'];
  return keptJobs === null ? jobStates : [...jobStates, 'completed'];
}

export function countIn(counts: JobCounts, state: ListedState): number {
  return state === 'all' ? Object.values(counts).reduce((sum, count) => sum + count) : counts[state];
}

export function stateOf({ state, cancelledMs }: JobSummary): keyof JobCounts {
  return cancelledMs === null ? state : 'cancelled';
}

export function hasEnded(state: ListedState): boolean {
  return state === 'failed' || state === 'completed' || state === 'cancelled';
}

export function endOf({ cancelledMs, completedMs, failedMs }: JobSummary): number | null {
  return cancelledMs ?? completedMs ?? failedMs;
}

/** The duration of the last attempt of a job that has ended. Its two times can come from different leaders' clocks. */
export function durationOf(job: JobSummary): string | null {
  const endMs = endOf(job);
  return endMs === null || job.startedMs === null ? null : formatDuration(Math.max(0, endMs - job.startedMs));
}

export const stateTitles: Readonly<Record<ListedState, string>> = {
  waiting: 'Waiting',
  active: 'Active',
  delayed: 'Delayed',
  failed: 'Failed',
  completed: 'Completed',
  cancelled: 'Cancelled',
  all: 'All',
};

export function linkToJobs(queue: string, state: ListedState, key?: string): string {
  return linkTo(['queues', queue], { state, ...(key !== undefined && { key }) });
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
export function StateDot({ state }: { readonly state: keyof JobCounts }) {
  return <span class={`state-dot job-state ${state}`} />;
}
