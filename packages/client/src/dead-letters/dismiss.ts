import { type LetterPosition, maxReceiptLetters } from '../admin/operations/dead-letters.ts';
import { linkOf } from '../cluster/link-of.ts';
import type { Cluster } from '../cluster.ts';
import type { RecordFrom } from '../consumer/read/received-record.ts';
import { toTopic } from '../records/topics/subscription.ts';
import { invalid } from '../support/errors/client-error.ts';
import { check, strictly } from '../support/options/schemas.ts';
import { unlessAborted } from './abort.ts';
import type { AnyRecord } from './dead-letter.ts';
import { selectDeadLetters } from './list.ts';
import { type DismissOptions, type NamedTopic, readDismissOptions, topicRule } from './options.ts';
import { Receipts } from './receipts.ts';

/**
 * Marks dead letters that should not be sent back, so that lists and replays skip them. They stay in their topic, where
 * `includeDismissed` selects them. A call that fails may have dismissed some, and can be repeated.
 *
 * ```ts
 * const { dismissed } = await dismissDeadLetters(cluster, 'orders-failed', { group: 'load-test' });
 * ```
 *
 * @param topic - a `deadLetterTopic`, or the dead-letter topic of a share group. Its codecs serve only `filter`
 * @throws ClientError `CLIENT_INVALID` without any condition; errors of `read` and `send`
 */
export async function dismissDeadLetters<Letters extends NamedTopic>(
  cluster: Cluster,
  topic: Letters,
  options: DismissOptions<RecordFrom<Letters>>,
): Promise<{ readonly dismissed: number }> {
  linkOf(cluster);
  check('the topic of dismissDeadLetters', topic, topicRule);
  const checked = strictly('dismissDeadLetters', readDismissOptions)(options as DismissOptions<AnyRecord>);
  if ((checked.source ?? checked.group ?? checked.since ?? checked.filter) === undefined)
    throw invalid(
      'the options of dismissDeadLetters must have source, group, since or filter; filter: () => true selects all',
    );
  const letters = toTopic(topic);
  const receipts = new Receipts(cluster, letters.name);
  const step: LetterPosition[] = [];
  let dismissed = 0;
  const writeReceipt = async (): Promise<void> => {
    if (dismissed === 0) await unlessAborted(checked.signal, () => receipts.prepare());
    dismissed += step.length;
    await unlessAborted(checked.signal, () => receipts.add(step.splice(0), 'dismissed'));
  };
  for await (const { record } of selectDeadLetters(cluster, letters, checked)) {
    step.push({ partition: record.partition, offset: record.offset, timestamp: record.timestamp });
    if (step.length === maxReceiptLetters) await writeReceipt();
  }
  if (step.length > 0) await writeReceipt();
  return { dismissed };
}
