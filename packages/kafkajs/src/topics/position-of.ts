/** The special ListOffsets timestamps for the earliest and the latest offset. */
export const ends = { beginning: -2, end: -1 } as const;

/** Converts a timestamp of kafkajs, which passes it to the broker, so that the special values work too. */
export function positionOf(timestamp: number): 'earliest' | 'latest' | Date {
  const timeMs = Number(timestamp);
  if (timeMs === ends.beginning) return 'earliest';
  return timeMs === ends.end ? 'latest' : new Date(timeMs);
}
