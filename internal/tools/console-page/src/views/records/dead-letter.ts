import type { FoundRecord } from '@streambus/console/schemas';

/** The headers of KIP-1191, which share groups and the client add to a dead letter. */
const prefix = '__dlq.errors.';

/** The failed record that a dead letter stands for. */
export interface DeadLetter {
  readonly topic: string;
  readonly partition: string;
  readonly offset: string;
  /** The dead letter without the headers that describe the failure. */
  readonly record: FoundRecord;
}

/** Returns undefined for any other record. */
export function readDeadLetter(record: FoundRecord): DeadLetter | undefined {
  const header = (suffix: string): string =>
    record.headers.findLast(({ name }) => name === `${prefix}${suffix}`)?.value?.text ?? '';
  const topic = header('topic');
  if (!/^[\w.-]{1,249}$/.test(topic)) return undefined;
  const headers = record.headers.filter(({ name }) => !name.startsWith(prefix));
  return { topic, partition: header('partition'), offset: header('offset'), record: { ...record, headers } };
}
