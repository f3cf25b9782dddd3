import type { Partition } from '@streambus/replication';

const secondMs = 1000;
const unitMs = [24 * 60 * 60 * secondMs, 60 * 60 * secondMs, 60 * secondMs, secondMs] as const;

/**
 * Returns the offset at which a group starts, according to `share.auto.offset.reset`. Undefined if a new leader does
 * not know the end offset yet.
 */
export async function startOffsetOf(
  partition: Partition,
  autoOffsetReset: string,
  wallTimeMs: number,
): Promise<number | undefined> {
  if (autoOffsetReset === 'earliest') return partition.earliestOffset;
  // Read before the search, which does not see the records that arrive meanwhile.
  const { latestOffset } = partition;
  if (autoOffsetReset === 'latest') return latestOffset;
  const found = await partition.offsetForTimestamp(Math.max(0, wallTimeMs - durationMs(autoOffsetReset)));
  // Kafka fails the fetch until a record is recent enough, and so skips those that age while no member is running.
  return found?.offset ?? latestOffset;
}

/** Reads `by_duration:P1DT2H3M4.5S`, whose form the settings have checked. */
function durationMs(text: string): number {
  const [, ...amounts] = /P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?)?$/.exec(text) ?? [];
  return unitMs.reduce((total, unit, index) => total + unit * Number(amounts[index] ?? 0), 0);
}
