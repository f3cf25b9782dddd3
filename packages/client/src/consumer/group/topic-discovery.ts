import { apis } from '@streambus/kafka';
import { delay, fallbackTo, reportIfProgrammingError, toError } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { Outage } from '../../cluster/outage.ts';
import { deletedTopicMs } from '../../cluster/retry-deadline.ts';
import type { Subscription } from '../../records/topics/subscription.ts';
import { isTopicMissing } from '../../support/errors/client-error.ts';
import type { GroupContext } from './group-context.ts';

/** How often a subscription is compared with the cluster's topics. */
const discoveryMs = 10_000;

/** Loads the metadata of a subscription's topics. @throws ClientError if a named one does not exist */
export async function loadTopics(link: ClusterLink, subscription: Subscription): Promise<void> {
  // A cached topic may have been recreated or grown since.
  if (subscription.names.some((name) => link.view.topic(name))) await link.refresh().catch(fallbackTo(undefined));
  await Promise.all(subscription.names.map((name) => link.topic(name)));
  if (subscription.hasPatterns) await link.retry('list the topics', () => discover(link, subscription));
  if (subscription.names.length === 0)
    link.ports.logger.warn(
      { code: 'SB_NO_MATCHING_TOPIC' },
      'the patterns of a consumer match no topic that this user may describe; waiting for one',
    );
}

/** Keeps the matches of patterns up to date, and fails the consumer when a named topic is deleted. */
export async function watchTopics(group: GroupContext, signal: AbortSignal, onChange: () => void): Promise<void> {
  const { link, subscription } = group;
  const outage = new Outage(link.ports, 'look up the subscribed topics', group.outages);
  while (!signal.aborted) {
    try {
      await delay(link.ports.clock, discoveryMs, signal);
      if (subscription.hasPatterns && (await discover(link, subscription)) && !signal.aborted) onChange();
      await requireUnreadTopics(group, signal);
      outage.note(undefined);
    } catch (thrown) {
      if (signal.aborted) return;
      reportIfProgrammingError(thrown);
      if (isTopicMissing(thrown)) group.fail(thrown);
      else outage.note(toError(thrown));
    }
  }
}

/** Fetches reveal a deletion only while the consumer has a partition, and the coordinator may revoke those first. */
async function requireUnreadTopics(
  { link, subscription, partitions }: GroupContext,
  signal: AbortSignal,
): Promise<void> {
  const read = new Set(Array.from(partitions, ({ topic }) => topic));
  const unread = subscription.names.filter((name) => subscription.isRequired(name) && !read.has(name));
  if (unread.length === 0) return;
  await link.follow(unread, false);
  await Promise.all(
    unread.map((name) => link.topic(name, { newTopicMs: deletedTopicMs, timeoutMs: Infinity, signal })),
  );
}

/** @returns whether the matches have changed */
async function discover(link: ClusterLink, subscription: Subscription): Promise<boolean> {
  const { topics } = await link.callAnyBroker(apis.metadata, { topics: null, allowAutoTopicCreation: false });
  const existing = topics.flatMap(({ name, isInternal }) => (name === null || isInternal ? [] : [name]));
  const matched = subscription.match(existing).toSorted();
  const before = subscription.names.filter((name) => !subscription.isRequired(name));
  if (matched.join() === before.join()) return false;
  await link.follow(matched, false);
  subscription.setMatched(matched);
  return true;
}
