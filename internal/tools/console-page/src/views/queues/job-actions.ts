import type { ChangedJobs, JobSummary, RetriedMatches } from '@streambus/console/schemas';
import { send } from '../../api/request.ts';
import { countOf } from '../../parts/format.ts';
import type { RowAction } from '../../parts/row-actions.tsx';
import { hasEnded, type Selection, stateOf } from './job-states.tsx';

export function pathOfQueue(queue: string): string {
  return `/queues/${encodeURIComponent(queue)}`;
}

/** The actions on one job. They name it by its ref, because another job may have its id by now. */
export function actionsOfJob(queue: string, summary: JobSummary, canAbort: boolean): readonly RowAction[] {
  const { id, ref, keepId } = summary;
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
  const abort = {
    label: 'Abort',
    target: id,
    confirmation: {
      action: 'Abort job',
      consequence:
        "It is cancelled and not retried, and so is a replacement that waits for it. Its handler's signal is aborted; a handler that ignores the signal runs to its end.",
    },
    perform: request('POST', `jobs/${job}/abort`, 'Cancelled the job.'),
  };
  const freesId = keepId ? ' A job with its id can then be added again.' : '';
  switch (stateOf(summary)) {
    case 'active':
      return canAbort ? [abort] : [];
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
        remove(`Its data and its error are removed.${freesId}`),
      ];
    case 'completed':
      return [remove(`Its data and its result are removed.${freesId}`)];
    case 'cancelled':
      return [remove('Its data and its progress are removed.')];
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

/** Removes the selected jobs, or those of them that ended before a time. @returns the notice to show */
export async function removeSelected({ queue, state, key }: Selection, beforeMs?: number): Promise<string> {
  const filter = { ...(key !== undefined && { key }), ...(beforeMs !== undefined && { beforeMs: String(beforeMs) }) };
  let removed = 0;
  // Waiting jobs go first, because removing a delayed job ends its hold, and again for those that became due meanwhile.
  for (const each of state === 'all' ? ['waiting', 'delayed', 'waiting'] : [state]) {
    const query = new URLSearchParams({ state: each, ...filter });
    removed += (await send<ChangedJobs>('DELETE', `${pathOfQueue(queue)}/jobs?${query}`)).jobs;
  }
  return `Removed ${countOf(removed, 'job')}.`;
}

export function noteOnRemoval(state: Selection['state']): string {
  return state === 'completed' || state === 'failed'
    ? 'Jobs that were added with keepId can then be added again.'
    : 'No record of them is kept.';
}

function removeOfKey(selection: Selection, key: string): RowAction {
  const { state } = selection;
  const jobs = `${state === 'all' ? 'waiting and delayed' : state} jobs`;
  return {
    label: `${hasEnded(state) ? 'Delete' : 'Cancel'} this key's ${jobs}`,
    target: key,
    confirmation: {
      action: `Remove the ${jobs}`,
      preposition: 'of the key',
      consequence: `All ${jobs} of this key are removed, also those on other pages. Active jobs and other keys are not affected. ${noteOnRemoval(state)}`,
    },
    perform: () => removeSelected(selection),
  };
}

/** The actions on all selected jobs. With a key, there is none that reaches other keys. */
export function actionsOfSelection(selection: Selection): readonly RowAction[] {
  const { queue, state, key } = selection;
  if (state === 'active') return [];
  if (key !== undefined) return [removeOfKey(selection, key)];
  if (state === 'all') return [];
  const request = (path: string, done: string) => async () => {
    const { jobs } = await send<ChangedJobs>('POST', `${pathOfQueue(queue)}/${path}`);
    return `${done} ${countOf(jobs, 'job')}.`;
  };
  const clear = {
    label: hasEnded(state) ? 'Delete all' : 'Cancel all',
    target: queue,
    confirmation: {
      action: `Remove all ${state} jobs`,
      consequence: `All ${state} jobs are removed, whatever their key, also those on other pages. ${noteOnRemoval(state)}`,
      preposition: 'of',
      isTyped: true,
    },
    perform: () => removeSelected(selection),
  };
  if (state !== 'failed' && state !== 'delayed') return [clear];
  if (state === 'failed') {
    const confirmation = {
      preposition: 'of',
      action: 'Retry all failed jobs',
      consequence: 'They run again, also those on other pages. Of several with one id, only the last one does.',
    };
    return [{ label: 'Retry all', target: queue, confirmation, perform: request('retry', 'Retried') }, clear];
  }
  const confirmation = {
    preposition: 'of',
    action: 'Run all delayed jobs',
    consequence: 'All delayed jobs run now, whenever they were due.',
  };
  return [{ label: 'Run all now', target: queue, confirmation, perform: request('promotion', 'Promoted') }, clear];
}
