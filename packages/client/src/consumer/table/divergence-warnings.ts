import { warnOnce } from '@streambus/runtime';
import type { DivergenceListener, Version } from './table-contents.ts';

const codes = { onMisordered: 'SB_TABLE_MISORDERED', onPartlyDeleted: 'SB_TABLE_PARTLY_DELETED' } as const;

/** Warns of the first key of each kind, because growth can affect all keys of a topic at once. */
export function warnOfDivergence(topic: string): DivergenceListener {
  const warned = new Set<keyof DivergenceListener>();
  const warn = (kind: keyof DivergenceListener, message: () => string): void => {
    if (!warned.has(kind)) warnOnce(message(), codes[kind]);
    warned.add(kind);
  };
  const place = ({ offset, partition }: Version): string => `offset ${offset} of partition ${partition}`;
  return {
    onMisordered: (latest, other) =>
      warn(
        'onMisordered',
        () =>
          `the record at ${place(latest)} of ${topic} has replaced the one at ${place(other)} without a newer timestamp, so a table that is opened later gets the replaced one; write its key again with a current timestamp, and set message.timestamp.type of the topic to LogAppendTime`,
      ),
    onPartlyDeleted: (tombstone, value) =>
      warn(
        'onPartlyDeleted',
        () =>
          `the key that the tombstone at ${place(tombstone)} of ${topic} deletes still has a value at ${place(value)}, which new tables get once compaction has removed the tombstone; delete keys with table.delete, which covers all partitions`,
      ),
  };
}
