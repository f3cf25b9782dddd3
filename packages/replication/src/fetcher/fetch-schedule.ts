import { zeroUuid } from '@streambus/kafka';
import { type BackoffBounds, type ByteRate, backoffMs, partitionKey } from '@streambus/runtime';
import type { FollowerFetch } from '../fetch/partition-fetch.ts';
import type { Partition } from '../partition/partition.ts';
import type { NewRecords } from './new-records.ts';

/** The part of a partition that a fetcher uses. */
export type FollowedPartition = Pick<Partition, 'topic' | 'partition' | 'nextFetch' | 'whenFetchable' | 'takeAnswer'> &
  // Without these, records are not streamed.
  Partial<Pick<Partition, 'takeStreamed' | 'safePosition' | 'whenStored' | 'logStartOffset'>>;

export interface FollowedSlot {
  readonly partition: FollowedPartition;
  readonly topicId: string;
  /** Whether its bytes count towards the throttle. */
  isThrottled: boolean;
  /**
   * Set only during uninterrupted throttled fetching. Records that arrived during a gap would be copied in one burst.
   */
  newRecords: NewRecords | undefined;
  /** Whether its last response is being processed, or its log is waiting for the disk. */
  isBusy: boolean;
  /** Whether the replica lags so far behind that no producer waits for it. */
  isCatchingUp: boolean;
  /**
   * Whether the leader would probably have to read from its disk for a stream. It would then discard what it has read
   * and end the stream, which interrupts the fetch of the other partitions too.
   */
  isFarBehind: boolean;
  /** Whether the leader sends records without a fetch; see {@link LeaderStream}. */
  isStreamed: boolean;
  /** Number of failures in a row. */
  failureCount: number;
  /** It is not fetched before this time. */
  notBeforeMs: number;
  /** The last fetch that was sent; see {@link FetchSessionHandler}. */
  asked: FollowerFetch | undefined;
  /** The fetch that the leader's session is known to contain. */
  leaderHas: FollowerFetch | undefined;
  /** Whether the leader's session may contain the partition. */
  leaderMayHave: boolean;
  /**
   * - `changed`: the next fetch may differ from the last one. → asked
   * - `asked`: part of the running request. → settled, changed
   * - `settled`: the leader's session contains the next fetch, so the partition can be skipped. → changed
   */
  standing: 'changed' | 'asked' | 'settled';
}

/** One partition of the next request. */
export interface PlannedFetch {
  readonly slot: FollowedSlot;
  readonly fetch: FollowerFetch;
}

export interface FetchPlan {
  /** Partitions that are left out, or were removed. */
  readonly omitted: readonly FollowedSlot[];
  /** In the order in which the leader should fill its response; settled partitions are left out. */
  readonly fetches: readonly PlannedFetch[];
  readonly settledCount: number;
  /**
   * Maximum number of bytes for each throttled partition, so that together they do not exceed the throttle by much;
   * more than 0.
   */
  readonly throttledMaxBytes: number;
  /** Partitions that wait for the disk, or are not followers at the moment. */
  readonly unready: readonly FollowedSlot[];
  /** The earliest time at which an omitted partition becomes due. */
  readonly nextDueMs: number;
  /** Whether partitions are left out because of {@link PlanOptions.maxAdded}, so that another request must follow. */
  readonly isCut: boolean;
}

export interface PlanOptions {
  /** Whether settled partitions are checked as well. Default true. */
  readonly isComplete?: boolean;
  /** Whether the request starts a new session, which contains no partition yet. Default false. */
  readonly isNewSession?: boolean;
  /** Maximum number of partitions that the request adds to the leader's session. Default: no limit. */
  readonly maxAdded?: number;
}

/**
 * Maximum number of partitions that catch up at once. Their background writes compete for the disk with records that
 * producers are waiting for.
 */
const maxCatchingUp = 4;

/** Longer backoffs are rounded to this, so that failing partitions retry together and interrupt fewer requests. */
const coarseMs = 100;

/**
 * Selects the partitions of one leader for the next request. Pure: the time is a parameter.
 *
 * A partition that received records moves to the end of the order, so that one busy partition does not fill every
 * response.
 */
export class FetchSchedule {
  /** In the order in which they are fetched. */
  readonly #slots = new Map<string, FollowedSlot>();
  readonly #slotOf = new Map<FollowedPartition, FollowedSlot>();
  /** By name: the latest id of a topic, and how many partitions with that name are followed. */
  readonly #topics = new Map<string, { readonly id: string; count: number }>();
  /** Removed since the last plan. */
  #removed: FollowedSlot[] = [];
  readonly #backoff: BackoffBounds;
  readonly #throttle: ByteRate;

  /** @param throttle - shared by all throttled partitions, also of other schedules */
  constructor(backoff: BackoffBounds, throttle: ByteRate) {
    this.#backoff = backoff;
    this.#throttle = throttle;
  }

  get size(): number {
    return this.#slots.size;
  }

  /** Adds a partition. If it is already there, it is fetched at once, without its backoff. */
  add(partition: FollowedPartition, topicId: string, isThrottled: boolean): FollowedSlot {
    const known = this.#slotOf.get(partition);
    if (known?.topicId === topicId) {
      known.isThrottled = isThrottled;
      known.newRecords = undefined;
      known.failureCount = 0;
      known.notBeforeMs = Number.NEGATIVE_INFINITY;
      known.standing = 'changed';
      return known;
    }
    const slot: FollowedSlot = {
      partition,
      topicId,
      isThrottled,
      newRecords: undefined,
      isBusy: false,
      isCatchingUp: false,
      isFarBehind: false,
      isStreamed: false,
      failureCount: 0,
      notBeforeMs: Number.NEGATIVE_INFINITY,
      asked: undefined,
      leaderHas: undefined,
      leaderMayHave: false,
      standing: 'changed',
    };
    const before = this.#slots.get(keyOf(slot));
    if (before !== undefined) this.remove(before.partition);
    this.#slots.set(keyOf(slot), slot);
    this.#slotOf.set(partition, slot);
    this.#topics.set(partition.topic, {
      id: topicId,
      count: (this.#topics.get(partition.topic)?.count ?? 0) + (known ? 0 : 1),
    });
    return slot;
  }

  /** Finds the partition of a response, which names the topic by id or, in older versions, by name. */
  find(topicId: string, topic: string, partition: number): FollowedSlot | undefined {
    const id = topicId === zeroUuid || topicId === '' ? this.#topics.get(topic)?.id : topicId;
    return this.#slots.get(`${id}/${partition}`);
  }

  remove(partition: FollowedPartition): FollowedSlot | undefined {
    const slot = this.#slotOf.get(partition);
    if (slot === undefined) return undefined;
    this.#slotOf.delete(partition);
    this.#slots.delete(keyOf(slot));
    const topic = this.#topics.get(partition.topic);
    if (topic !== undefined && --topic.count === 0) this.#topics.delete(partition.topic);
    this.#removed.push(slot);
    return slot;
  }

  /** Called after a period in which no partition was fetched. */
  interrupted(): void {
    for (const slot of this.#slots.values()) slot.newRecords = undefined;
  }

  /** The leader did not receive the removal of these partitions. */
  omitAgain(slots: readonly FollowedSlot[]): void {
    for (const slot of slots) if (!this.has(slot)) this.#removed.push(slot);
  }

  clear(): void {
    this.#slots.clear();
    this.#slotOf.clear();
  }

  has(slot: FollowedSlot): boolean {
    return this.#slotOf.get(slot.partition) === slot;
  }

  plan(nowMs: number, options: PlanOptions = {}): FetchPlan {
    const { isComplete = true, isNewSession = false, maxAdded = Number.POSITIVE_INFINITY } = options;
    let addedCount = 0;
    let isCut = false;
    let settledCount = 0;
    let throttledCount = 0;
    const fetches: PlannedFetch[] = [];
    const unready: FollowedSlot[] = [];
    const omitted = this.#removed;
    this.#removed = [];
    let nextDueMs = Number.POSITIVE_INFINITY;
    const throttledUntilMs = this.#throttle.availableAtMs(nowMs);
    let catchingUpCount = 0;
    for (const slot of this.#slots.values()) {
      if (slot.isStreamed) {
        slot.asked = undefined;
        if (isKnownToLeader(slot)) omitted.push(slot);
        continue;
      }
      if (slot.standing === 'settled' && !isComplete) {
        settledCount++;
        continue;
      }
      slot.asked = undefined;
      slot.standing = 'changed';
      if (slot.isCatchingUp && ++catchingUpCount > maxCatchingUp) {
        slot.newRecords = undefined;
        omitted.push(slot);
        continue;
      }
      if (slot.isBusy) {
        omitted.push(slot);
        continue;
      }
      const dueMs = slot.isThrottled ? Math.max(slot.notBeforeMs, throttledUntilMs) : slot.notBeforeMs;
      if (dueMs > nowMs) {
        nextDueMs = Math.min(nextDueMs, dueMs);
        omitted.push(slot);
        continue;
      }
      const isAdded = isNewSession || slot.leaderHas === undefined;
      if (isAdded && addedCount >= maxAdded) {
        isCut = true;
        omitted.push(slot);
        continue;
      }
      const fetch = slot.partition.nextFetch();
      if (fetch === undefined) {
        unready.push(slot);
        omitted.push(slot);
        continue;
      }
      slot.asked = fetch;
      slot.standing = 'asked';
      fetches.push({ slot, fetch });
      if (isAdded) addedCount++;
      if (slot.isThrottled) throttledCount++;
    }
    const throttledMaxBytes = Math.max(1, Math.floor(this.#throttle.available(nowMs) / Math.max(1, throttledCount)));
    return { fetches, settledCount, throttledMaxBytes, unready, omitted, nextDueMs, isCut };
  }

  /**
   * The leader has responded to the request. Partitions that its session contains are skipped until something happens
   * to them.
   */
  settle({ fetches }: FetchPlan): void {
    for (const { slot } of fetches) {
      // The next plan has to show that records are on their way.
      if (slot.isFarBehind) continue;
      // The fetch of a throttled partition changes over time.
      if (slot.standing === 'asked' && slot.leaderHas !== undefined && !slot.isThrottled) slot.standing = 'settled';
    }
  }

  /** Records a successful fetch. @param chargedBytes - the part of `bytes` that counts towards the throttle */
  succeeded(slot: FollowedSlot, bytes: number, chargedBytes: number = bytes): void {
    slot.failureCount = 0;
    slot.notBeforeMs = Number.NEGATIVE_INFINITY;
    slot.standing = 'changed';
    if (bytes === 0) return;
    if (slot.isThrottled) this.#throttle.charge(chargedBytes);
    // Partitions that catch up keep their place, so that they finish one after the other.
    if (!this.has(slot) || slot.isCatchingUp) return;
    const key = keyOf(slot);
    this.#slots.delete(key);
    this.#slots.set(key, slot);
  }

  /** The fetch failed, and the partition has to wait. */
  failed(slot: FollowedSlot, nowMs: number): void {
    slot.failureCount++;
    const waitMs = backoffMs(slot.failureCount, this.#backoff);
    const dueMs = nowMs + waitMs;
    slot.notBeforeMs = waitMs < coarseMs ? dueMs : Math.ceil(dueMs / coarseMs) * coarseMs;
    slot.isCatchingUp = false;
    slot.isFarBehind = false;
    slot.newRecords = undefined;
    slot.standing = 'changed';
  }
}

/** Whether the leader's session may contain the partition. */
export function isKnownToLeader({ leaderHas, leaderMayHave }: FollowedSlot): boolean {
  return leaderHas !== undefined || leaderMayHave;
}

function keyOf({ topicId, partition }: FollowedSlot): string {
  return partitionKey(topicId, partition.partition);
}
