import type { ConfigureTopicCommand, ConfigValues } from '@streambus/metadata';
import { topicMarks } from './topic-marks.ts';

// Compaction fixes the expiry of a tombstone by the `delete.retention.ms` of that moment, so a value that was raised
// again still matters. Members of `topicMarks.gaps` remember the lowest one that was seen in the source cluster.

/** The settings that {@link tombstoneRetentionOf} needs. */
export const tombstoneSettings: readonly string[] = ['cleanup.policy', 'delete.retention.ms'];

/** How long a topic keeps tombstones, in milliseconds: Infinity without compaction, undefined if that is unknown. */
export function tombstoneRetentionOf(settings: ReadonlyMap<string, string>): number | undefined {
  if (settings.get('cleanup.policy')?.includes('compact') === false) return Number.POSITIVE_INFINITY;
  const value = settings.get('delete.retention.ms') ?? '';
  return /^\d+$/.test(value) ? Math.min(Number(value), Number.MAX_SAFE_INTEGER) : undefined;
}

const prefix = 'retention:';

function notesIn(configs: ConfigValues): readonly string[] {
  return (configs.get(topicMarks.gaps)?.split(',') ?? []).filter((member) => member.startsWith(prefix));
}

/** The member of {@link topicMarks.gaps} for a value that was seen in the source cluster. */
export const retentionNote = (retentionMs: number): string => `${prefix}${retentionMs}`;

/** The lowest value that was seen in the source cluster; Infinity if there is none. */
export function lowestRetentionMs(configs: ConfigValues): number {
  return Math.min(...notesIn(configs).map((member) => Number(member.slice(prefix.length))));
}

/** The changes that remember a value; empty unless it is the lowest. A concurrent lower one is not removed. */
export function retentionChanges(
  configs: ConfigValues,
  retentionMs: number | undefined,
): ConfigureTopicCommand['changes'] {
  if (retentionMs === undefined || retentionMs >= lowestRetentionMs(configs)) return [];
  return [
    { operation: 'subtract', key: topicMarks.gaps, value: notesIn(configs).join(',') },
    { operation: 'append', key: topicMarks.gaps, value: retentionNote(retentionMs) },
  ];
}
