import { unsupportedJobFeature } from '../admin/operations/queues.ts';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { asNeverSent, ClientError, invalid } from '../support/errors/client-error.ts';
import type { JobOptions } from './queue.ts';

export interface QueueLookup {
  readonly link: ClusterLink;
  /** Creates the queue unless it exists. @returns undefined if it is known to exist */
  ensure(): Promise<void> | undefined;
  /** Makes the next {@link ensure} look the queue up in the cluster. */
  forceLookup(): void;
}

/**
 * Verifies that a queue honors the options of a job. Older brokers would ignore their headers.
 *
 * @param options - a result of `jobOptionsOf`
 * @returns undefined if that is known. The promise rejects with `CLIENT_UNSUPPORTED` or `CLIENT_INVALID`
 */
export function checkJobFeatures(lookup: QueueLookup, name: string, options: JobOptions): Promise<void> | undefined {
  const { keepMs, keepId, key, priority } = options;
  if ((keepMs ?? key ?? priority) === undefined) return undefined;
  const feature = key !== undefined ? 'key' : keepMs !== undefined ? 'keepMs' : 'priority';
  const checked = checkJobFeature(lookup, name, feature);
  if (!keepId) return checked;
  return checked?.then(() => checkJobFeature(lookup, name, 'keepId')) ?? checkJobFeature(lookup, name, 'keepId');
}

/** The same for one option or method. */
export function checkJobFeature(lookup: QueueLookup, name: string, feature: string): Promise<void> | undefined {
  return isSupported(lookup.link, name, feature) ? undefined : verify(lookup, name, feature);
}

function isSupported({ view }: ClusterLink, name: string, feature: string): boolean {
  const topic = view.topic(name);
  if (feature === 'keepId') return topic?.hasJobControl === true;
  return topic?.hasJobFeatures === true && (feature !== 'key' || topic.partitions.length === 1);
}

async function verify({ link, ensure, forceLookup }: QueueLookup, name: string, feature: string): Promise<void> {
  await ensure();
  if (isSupported(link, name, feature)) return;
  // The level rises while clients run, and the queue may have been deleted.
  forceLookup();
  await ensure();
  await link
    .retry(`describe the queue ${name}`, () => link.refresh())
    .catch((thrown) => {
      throw thrown instanceof ClientError ? asNeverSent(thrown) : thrown;
    });
  if (isSupported(link, name, feature)) return;
  if (feature === 'keepId') throw unsupportedJobFeature(name, feature, 19);
  const topic = link.view.topic(name);
  if (!topic?.hasJobFeatures) throw unsupportedJobFeature(name, feature);
  throw invalid(`the queue ${name} has ${topic.partitions.length} partitions; jobs with a key need a queue with one`);
}
