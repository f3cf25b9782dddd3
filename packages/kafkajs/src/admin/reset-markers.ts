/**
 * kafkajs stores a reset as the offset -1 or -2. Consumers, including its own, take that for no offset and start where
 * their configuration says, which can skip messages. This package stores the actual offset, and notes the reset in the
 * offset's metadata, so that `fetchOffsets` can report it as kafkajs does until the next commit.
 */
import type { SeekEntry } from '../types/topics.ts';

export interface StoredOffset extends SeekEntry {
  readonly metadata: string | null;
}

const resets = ['-1', '-2'] as const;
type Reset = (typeof resets)[number];

/** It names the offset, because other tools may change that and keep the metadata. */
function markerOf(reset: Reset, offset: string): string {
  return `reset to the ${reset === '-1' ? 'latest' : 'earliest'} offset, ${offset}`;
}

export function toStored({ partition, offset }: SeekEntry, requested: SeekEntry): StoredOffset {
  const reset = resets.find((one) => Number(one) === Number(requested.offset));
  return { partition: Number(partition), offset, metadata: reset === undefined ? null : markerOf(reset, offset) };
}

export function resetOf({ offset, metadata }: StoredOffset): Reset | undefined {
  return resets.find((reset) => metadata === markerOf(reset, offset));
}

/** The offset as kafkajs would have stored it. */
export function asReset(stored: StoredOffset): StoredOffset {
  const reset = resetOf(stored);
  return reset === undefined ? stored : { partition: stored.partition, offset: reset, metadata: null };
}
