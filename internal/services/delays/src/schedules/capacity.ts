import { findLargestUser } from '@streambus/service';
import type { StoredSchedule } from '../records/stored-records.ts';

/** Covers the name of the topic and the fields of fixed size. */
const overheadBytes = 300;

type StoredSchedules = ReadonlyMap<string, { readonly schedule: StoredSchedule }>;

/** The schedules of a partition, measured against the nearer of its two limits: that of all topics, or of one. */
export interface ScheduleUse {
  readonly used: number;
  readonly limit: number;
  readonly byTopicId: ReadonlyMap<string, number>;
}

/** Why a partition has no room for a schedule. */
export interface Shortage {
  readonly message: string;
  /** The topic whose schedules take the most, if the limit of all topics is reached. */
  readonly largestTopicId?: string;
}

/**
 * @param maxBytes - the limit for one partition of the internal topic. All schedules are in memory, and a listing of a
 * whole cluster must fit in a response. A topic gets only half, so that it leaves room for others
 */
export function measureSchedules(stored: StoredSchedules, maxBytes: number): ScheduleUse {
  const { total, byTopicId } = sumSizes(stored);
  const largest = findLargestUser(byTopicId)?.used ?? 0;
  const nearer =
    2 * largest > total ? { used: largest, limit: maxTopicBytes(maxBytes) } : { used: total, limit: maxBytes };
  return { ...nearer, byTopicId };
}

/** A replacement that is not larger always fits. @param maxBytes - see {@link measureSchedules} */
export function findShortage(
  stored: StoredSchedules,
  name: string,
  schedule: StoredSchedule,
  maxBytes: number,
): Shortage | undefined {
  const bytes = sizeOf(name, schedule);
  const present = stored.get(name)?.schedule;
  if (present?.topicId === schedule.topicId && bytes <= sizeOf(name, present)) return undefined;
  const { total, byTopicId } = sumSizes(stored, name);
  const ofTopic = bytes + (byTopicId.get(schedule.topicId) ?? 0);
  const describe = (which: string, needed: number, limit: number): string =>
    `the schedules of ${which} would take ${needed} bytes in one of the partitions that store them; the limit is ${limit}. Delete some, make their values smaller, or raise schedules.max.bytes`;
  if (ofTopic > maxTopicBytes(maxBytes)) return { message: describe('its topic', ofTopic, maxTopicBytes(maxBytes)) };
  if (total + bytes <= maxBytes) return undefined;
  const largestTopicId = findLargestUser(byTopicId)?.name ?? schedule.topicId;
  return { message: describe('all topics', total + bytes, maxBytes), largestTopicId };
}

function maxTopicBytes(maxBytes: number): number {
  return Math.floor(maxBytes / 2);
}

function sumSizes(stored: StoredSchedules, except?: string): { total: number; byTopicId: Map<string, number> } {
  const byTopicId = new Map<string, number>();
  let total = 0;
  for (const [name, { schedule }] of stored) {
    if (name === except) continue;
    const size = sizeOf(name, schedule);
    total += size;
    byTopicId.set(schedule.topicId, (byTopicId.get(schedule.topicId) ?? 0) + size);
  }
  return { total, byTopicId };
}

function sizeOf(name: string, { cron, batch }: StoredSchedule): number {
  return Buffer.byteLength(name) + cron.length + batch.length + overheadBytes;
}
