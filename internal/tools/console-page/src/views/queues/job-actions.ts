import type { ChangedJobs, JobState, JobSummary, RetriedMatches } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { countOf } from '../../parts/format.ts';
import type { RowAction } from '../../parts/row-actions.tsx';

export function pathOfQueue(queue: string): string {
  return `/queues/${encodeURIComponent(queue)}`;
}

/** The actions on one job. They name it by its ref, because another job may have its id by now. */
export function actionsOfJob(queue: string, { id, ref, state }: JobSummary): readonly RowAction[] {
  const job = encodeURIComponent(ref);
  const request = (method: 'POST' | 'DELETE', path: string, notice: string) => async () => {
    await send(method, `${pathOfQueue(queue)}/${path}`);
    return notice;
  };
  const cancel = {
    label: 'Cancel',
    target: id,
    confirmation: { action: 'Cancel job', consequence: 'It is removed, and will not run.' },
    perform: request('DELETE', `jobs/${job}`, 'Cancelled the job.'),
  };
  const remove = (consequence: string) => ({
    label: 'Delete',
    target: id,
    confirmation: { action: 'Delete job', consequence },
    perform: request('DELETE', `failed-jobs/${job}`, 'Deleted the job.'),
  });
  switch (state) {
    case 'active':
      return [];
    case 'waiting':
      return [cancel];
    case 'delayed':
      return [
        { label: 'Run now', target: id, perform: request('POST', `jobs/${job}/promotion`, 'The job is due now.') },
        cancel,
      ];
    case 'failed':
      return [
        { label: 'Retry', target: id, perform: request('POST', `jobs/${job}/retry`, 'The job will run again.') },
        remove('Its data and its error are removed.'),
      ];
    case 'completed':
      return [remove('Its data and its result are removed.')];
  }
}

/** Retries the failed jobs that the filter finds. */
export function retryMatches(queue: string, search: string): RowAction {
  return {
    label: 'Retry matches',
    target: queue,
    confirmation: {
      preposition: 'of',
      action: 'Retry matching jobs',
      consequence: 'All failed jobs that match the filter run again, also those on other pages.',
    },
    async perform() {
      const path = `${pathOfQueue(queue)}/failed-jobs/retry`;
      const { jobs, skipped, hasMore } = await send<RetriedMatches>('POST', path, { search });
      const left = skipped > 0 ? ` Skipped ${countOf(skipped, 'job')} whose id was used again.` : '';
      return `Retried ${countOf(jobs, 'job')}.${left}${hasMore ? ' More match, so retry again.' : ''}`;
    },
  };
}

/** The actions on all jobs in a state. */
export function actionsOfState(queue: string, state: JobState): readonly RowAction[] {
  if (state === 'active') return [];
  const request = (method: 'POST' | 'DELETE', path: string, done: string) => async () => {
    const { jobs } = await send<ChangedJobs>(method, `${pathOfQueue(queue)}/${path}`);
    return `${done} ${countOf(jobs, 'job')}.`;
  };
  const clear = {
    label: state === 'failed' || state === 'completed' ? 'Delete all' : 'Cancel all',
    target: queue,
    confirmation: {
      action: `Remove all ${state} jobs`,
      consequence: `All ${state} jobs are removed, also those on other pages.`,
      preposition: 'of',
      isTyped: true,
    },
    perform: request('DELETE', `jobs?state=${state}`, 'Removed'),
  };
  if (state === 'waiting' || state === 'completed') return [clear];
  if (state === 'failed') {
    const confirmation = {
      preposition: 'of',
      action: 'Retry all failed jobs',
      consequence: 'They run again, also those on other pages. Of several with one id, only the last one does.',
    };
    return [{ label: 'Retry all', target: queue, confirmation, perform: request('POST', 'retry', 'Retried') }, clear];
  }
  const confirmation = {
    preposition: 'of',
    action: 'Run all delayed jobs',
    consequence: 'All delayed jobs run now, whenever they were due.',
  };
  return [
    { label: 'Run all now', target: queue, confirmation, perform: request('POST', 'promotion', 'Promoted') },
    clear,
  ];
}
