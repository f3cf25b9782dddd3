import { apis } from '@streambus/kafka';
import { delay, fallbackTo, reportIfProgrammingError } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { Subscription } from '../../records/topics/subscription.ts';

/** How often patterns are matched against the cluster's topics. */
const discoveryMs = 10_000;

/** Loads the metadata of a subscription's topics. @throws ClientError if a named one does not exist */
export async function loadTopics(link: ClusterLink, subscription: Subscription): Promise<void> {
  // A cached topic may have been recreated or grown since.
  if (subscription.names.some((name) => link.view.topic(name))) await link.refresh().catch(fallbackTo(undefined));
  await Promise.all(subscription.names.map((name) => link.topic(name)));
  if (subscription.hasPatterns) await link.retry('list the topics', () => discover(link, subscription));
}

/** Keeps the matches of a subscription's patterns up to date, until `signal` is aborted. */
export async function watchTopics(
  link: ClusterLink,
  subscription: Subscription,
  signal: AbortSignal,
  onChange: () => void,
): Promise<void> {
  while (!signal.aborted) {
    try {
      await delay(link.ports.clock, discoveryMs, signal);
      if ((await discover(link, subscription)) && !signal.aborted) onChange();
    } catch (thrown) {
      if (signal.aborted) return;
      reportIfProgrammingError(thrown);
      link.ports.logger.debug({ err: thrown }, 'cannot list the topics; retrying');
    }
  }
}

/** @returns whether the matches have changed */
async function discover(link: ClusterLink, subscription: Subscription): Promise<boolean> {
  const { topics } = await link.call('any', apis.metadata, { topics: null, allowAutoTopicCreation: false });
  const existing = topics.flatMap(({ name, isInternal }) => (name === null || isInternal ? [] : [name]));
  const matched = subscription.match(existing).toSorted();
  const before = subscription.names.filter((name) => !subscription.isRequired(name));
  if (matched.join() === before.join()) return false;
  await link.follow(matched, false);
  subscription.setMatched(matched);
  return true;
}
