import { fallbackTo } from '@streambus/runtime';
import { type ChangeFailedJobOptions, deleteFailedJob, getJob } from './jobs.ts';
import type { AdminTransport } from './transport.ts';

/** Like {@link deleteFailedJob}. `active`: the job is listed as cancelled, but stays until its handler has ended. */
export async function discardJob(
  transport: AdminTransport,
  name: string,
  id: string,
  options?: ChangeFailedJobOptions,
): Promise<'deleted' | 'active' | 'not-found'> {
  if ((await deleteFailedJob(transport, name, id, options)) === 'deleted') return 'deleted';
  // Deleting needs no Read permission.
  const job = await getJob(transport, name, id).catch(fallbackTo(undefined));
  return job?.cancelledMs === undefined ? 'not-found' : 'active';
}
