import { callSafely } from '@streambus/runtime';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import type { FetchedBatch } from '../fetch/core/partition-fetch.ts';
import type { ReadLimits } from './read-options.ts';

/** Reports missing records to `onMissing`. @throws ClientError `CLIENT_RECORDS_MISSING` if that option is not set */
export function reportMissing(
  { source, missing }: Pick<FetchedBatch, 'missing'> & { readonly source: TopicPartition },
  { onMissing, group }: Pick<ReadLimits, 'onMissing'> & { readonly group?: string | undefined },
): void {
  if (missing === undefined) return;
  const { topic, partition } = source;
  if (onMissing !== undefined) {
    const result: unknown = onMissing({ topic, partition, ...missing });
    callSafely('onMissing', () => result);
    return;
  }
  const { reason, from, to } = missing;
  const why = {
    deleted: 'were deleted before they were read',
    replaced: `do not exist: either the requested offset ${to} is beyond the end, or the topic was created again, or a replica without them became the leader`,
  }[reason];
  const target = reason === 'deleted' ? '--to-beginning' : `--to-offset ${from}`;
  const reset =
    group === undefined
      ? ''
      : `, or stop the members of the group and run: streambus groups reset ${shellWord(group)} ${topic}-${partition} ${target}`;
  const message = `the records from offset ${from} to ${to - 1} of partition ${partition} of ${topic} ${why}; set onMissing to skip them${reset}`;
  throw new ClientError('CLIENT_RECORDS_MISSING', message);
}

/** A group id can contain any character. */
function shellWord(text: string): string {
  return /^[\w.:@/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
