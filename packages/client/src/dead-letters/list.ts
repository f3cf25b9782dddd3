import { is } from '@streambus/runtime';
import { findOffsets } from '../admin/offsets.ts';
import { topicName } from '../admin/topic-name.ts';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { linkOf } from '../cluster/link-of.ts';
import type { Cluster } from '../cluster.ts';
import type { RecordFrom } from '../consumer/read/received-record.ts';
import { toTopic } from '../records/topics/subscription.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { check, strictly } from '../support/options/schemas.ts';
import { readUnlessAborted, unlessAborted } from './abort.ts';
import { type AnyRecord, type DeadLetter, readDeadLetter } from './dead-letter.ts';
import { type DeadLetterFilter, type NamedTopic, readListOptions, topicRule } from './options.ts';
import { Receipts } from './receipts.ts';

/**
 * Lists the dead letters that were neither replayed nor dismissed, up to the current end of their topic, oldest first in
 * each partition. It first waits for transactions that are open in that topic.
 *
 * ```ts
 * for await (const { source, message } of listDeadLetters(cluster, 'orders-failed')) console.log(source, message);
 * ```
 *
 * @param topic - a `deadLetterTopic`, or the dead-letter topic of a share group. With codecs, the records are decoded
 * @throws ClientError `CLIENT_INVALID`; the loop throws other errors
 */
export function listDeadLetters<Letters extends NamedTopic>(
  cluster: Cluster,
  topic: Letters,
  options?: DeadLetterFilter<RecordFrom<Letters>>,
): AsyncIterable<DeadLetter<RecordFrom<Letters>>> {
  linkOf(cluster);
  check('the topic of listDeadLetters', topic, topicRule);
  const filter = strictly('listDeadLetters', readListOptions)(options as DeadLetterFilter<AnyRecord>);
  return selectDeadLetters(cluster, toTopic(topic), filter) as AsyncIterable<DeadLetter<RecordFrom<Letters>>>;
}

export async function* selectDeadLetters(
  cluster: Cluster,
  topic: ReturnType<typeof toTopic>,
  { source, group, since, filter, includeReplayed, includeDismissed, signal }: DeadLetterFilter<AnyRecord>,
): AsyncGenerator<DeadLetter<AnyRecord>> {
  await unlessAborted(signal, () => awaitOpenTransactions(linkOf(cluster), topic.name, signal));
  const resolutions = await unlessAborted(signal, () => new Receipts(cluster, topic.name).load(signal));
  const sourceName = source === undefined ? undefined : topicName(source);
  // Dead letters that expire meanwhile are gone, like those that expired before.
  const records = cluster.read(topic, { from: since, until: 'end', onMissing() {} });
  for await (const record of readUnlessAborted(signal, records)) {
    const letter = readDeadLetter(record, resolutions.of(record));
    if (letter.isReplayed && includeReplayed !== true) continue;
    if (letter.isDismissed && includeDismissed !== true) continue;
    if (sourceName !== undefined && letter.source?.topic !== sourceName) continue;
    if (group !== undefined && letter.group !== group) continue;
    if (since !== undefined && record.timestamp < since.getTime()) continue;
    const isSelected = filter === undefined || (await filter(letter));
    // A filter that forgets to return would otherwise select nothing, and report success.
    check('the result of filter', isSelected, is.boolean);
    if (isSelected) yield letter;
  }
}

/** A read ends at the first open transaction, which would hide the dead letters behind it. */
async function awaitOpenTransactions(link: ClusterLink, topic: string, signal: AbortSignal | undefined): Promise<void> {
  const ends = await findOffsets(link, topic, 'end');
  const requireEnded = async (): Promise<void> => {
    const stable = await findOffsets(link, topic, 'end', { committed: true });
    const open = stable.find(({ partition, offset }) => offset < (ends[partition]?.offset ?? 0));
    if (open === undefined) return;
    const message = `a transaction is open at offset ${open.offset} of partition ${open.partition}`;
    throw new ClientError('CLIENT_TIMEOUT', message, { retriable: true });
  };
  await link.retry(`read all of ${topic}`, requireEnded, { signal });
}
