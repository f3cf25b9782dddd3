import { type ConfigValues, isBeforeTruncation, isReturning } from '@streambus/metadata';

/** The topic settings with which a mirror marks its topics. */
export const topicMarks = {
  name: 'mirror.name',
  state: 'streambus.mirror.state',
  topicId: 'streambus.mirror.topic.id',
  /** Remains after the mirror ends, so that the former source cluster can fail back from that point. */
  copied: 'streambus.mirror.copied',
  gaps: 'streambus.mirror.gaps',
  transactions: 'streambus.mirror.transactions',
} as const;

/** Stands for the id of the source topic in {@link topicMarks.copied} if its brokers have none (before Kafka 2.8). */
export const unknownTopicId = 'unknown';

/** The member of {@link topicMarks.gaps} with the time at which all partitions of a new copy were still empty. */
export const createdNote = (timeMs: number): string => `created:${Math.floor(timeMs)}`;

/** The member of {@link topicMarks.gaps} for a failback that a stop cancels before its truncation. */
export const untruncatedNote = 'untruncated';

/** Whether a topic that fails back still has its own records at the offsets of the source's, also during a stop. */
export function isUntruncated(configs: ConfigValues): boolean {
  if (configs.get(topicMarks.state) !== 'stopping') return isBeforeTruncation(configs);
  return hasNote(configs, untruncatedNote);
}

/** The member of {@link topicMarks.gaps} for a failback that a stop cancels during or after its truncation. */
export const returningNote = 'returning';

/** Whether the truncation of a failback has begun, but not all brokers have confirmed it, also during a stop. */
export function isTruncating(configs: ConfigValues): boolean {
  return isReturning(configs) || hasNote(configs, returningNote);
}

function hasNote(configs: ConfigValues, note: string): boolean {
  return configs.get(topicMarks.gaps)?.split(',').includes(note) ?? false;
}
