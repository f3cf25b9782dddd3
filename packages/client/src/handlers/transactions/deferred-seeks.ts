import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { edges, type StartAt } from '../../consumer/fetch/core/partition-fetch.ts';
import type { GroupConsumer } from '../../consumer/group/group-consumer.ts';
import { isOutdated } from '../../consumer/group/group-offsets.ts';
import type { GroupWork } from '../../consumer/group/group-work.ts';
import type { HeldPartition } from '../../consumer/group/held-partition.ts';

/** What decides whether a record lies before the target of a seek. */
export interface RecordPlace {
  readonly offset: number;
  readonly timestamp: number;
}

/** The records of a partition whose handlers have finished, but whose results are not committed. */
interface Uncommitted {
  readonly topicId: string | undefined;
  /** Those that the open transaction has processed, by offset. */
  readonly open: Map<number, GroupWork>;
  /** Those of aborted transactions, by offset. `hasFailed` is set if the latest attempt failed. */
  readonly aborted: Map<number, { readonly timestamp: number; hasFailed: boolean }>;
  /**
   * A position before all of them. Undefined stands for the group's committed offset, which is preferred because it
   * reveals whether a commit with an unknown outcome has succeeded.
   */
  origin: StartAt | undefined;
  /** The target of a seek that waits for aborted records. */
  target: StartAt | undefined;
}

/**
 * Keeps a seek from skipping records whose results were aborted. While such records lie before its target, the seek
 * waits and only they are processed. An abort after the seek makes it wait again.
 */
export class DeferredSeeks {
  readonly #link: ClusterLink;
  readonly #consumer: GroupConsumer;
  readonly #partitions = new Map<HeldPartition, Uncommitted>();

  constructor(link: ClusterLink, consumer: GroupConsumer) {
    this.#link = link;
    this.#consumer = consumer;
  }

  /** Replaces any waiting seek of the partition. @returns false if the seek has to be carried out now */
  defer(held: HeldPartition, target: StartAt): boolean {
    const state = this.#stateOf(held);
    if (state === undefined) return false;
    // Otherwise, no seek could get past a record that succeeded once and fails from then on.
    if ('offset' in target && state.aborted.get(target.offset - 1)?.hasFailed) state.aborted.delete(target.offset - 1);
    state.target = mustWait(state, target) ? target : undefined;
    return state.target !== undefined;
  }

  /** Called before a record is processed. @returns false if a seek skips it */
  begin({ held, record: { offset }, position: { topicId } }: GroupWork): boolean {
    let state = this.#partitions.get(held);
    if (state === undefined || state.topicId !== topicId) {
      state = { topicId, open: new Map(), aborted: new Map(), origin: undefined, target: undefined };
      this.#partitions.set(held, state);
    }
    if (state.target !== undefined) {
      this.#advance(held, state, offset);
      if (state.target === undefined || !state.aborted.has(offset) || state.open.has(offset)) return false;
    }
    if (held.followsCommitted) state.origin = undefined;
    else if (!hasKeyUpTo(state.open, offset) && !hasKeyUpTo(state.aborted, offset)) state.origin = { offset };
    return true;
  }

  /** Called when the handler of a record has finished. */
  finish(work: GroupWork): void {
    const { held, record } = work;
    const state = this.#partitions.get(held);
    state?.open.set(record.offset, work);
    if (state?.target !== undefined) this.#advance(held, state, record.offset);
  }

  commit(): void {
    for (const [held, state] of this.#partitions) {
      if (state.open.size > 0) state.origin = undefined;
      for (const offset of state.open.keys()) state.aborted.delete(offset);
      state.open.clear();
      if (state.aborted.size === 0 && state.target === undefined) this.#partitions.delete(held);
    }
    this.update();
  }

  /** Called after the consumer was rewound. @param failed - the record that has caused the abort */
  abort(failed: GroupWork | undefined): void {
    for (const held of this.#partitions.keys()) {
      const state = this.#stateOf(held);
      if (state === undefined) continue;
      // This includes the failed record if its handler has finished without awaiting the call that failed.
      for (const [offset, work] of state.open)
        state.aborted.set(offset, { timestamp: work.record.timestamp, hasFailed: false });
      const repeated = held === failed?.held ? state.aborted.get(failed.record.offset) : undefined;
      if (repeated !== undefined) repeated.hasFailed = true;
      state.open.clear();
      // A restart would drop the prefetched records, so failures in other partitions would starve this one.
      if (state.target !== undefined && !this.#consumer.rewound.has(held)) continue;
      const target = state.target ?? held.sought;
      if (target === undefined || this.#consumer.isOver) continue;
      if (state.target === undefined && !mustWait(state, target)) continue;
      state.target = target;
      this.#consumer.undoSeek(held, state.origin);
    }
  }

  /** Called when positions may have changed. Carries out the seeks that no longer have to wait. */
  update(): void {
    for (const held of this.#partitions.keys()) {
      const state = this.#stateOf(held);
      if (state !== undefined) this.#advance(held, state, held.offset ?? 0);
    }
  }

  /** Whether a seek may lead past a failed record. */
  maySkip(held: HeldPartition, record: RecordPlace): boolean {
    const state = this.#partitions.get(held);
    const target = state?.target ?? held.sought;
    return target !== undefined && !state?.aborted.has(record.offset) && isBefore(record, target);
  }

  /** @param position - aborted records before it will not be redelivered: they were committed after all, or deleted */
  #advance(held: HeldPartition, state: Uncommitted, position: number): void {
    const { aborted, open, target } = state;
    for (const offset of aborted.keys()) if (offset < position && !open.has(offset)) aborted.delete(offset);
    if (target === undefined || held.isMoving || this.#consumer.isOver || mustWait(state, target)) return;
    if (this.#stateOf(held) === state) this.#consumer.seek(held, target);
  }

  /** Forgets a partition that is being revoked, or whose topic was recreated. */
  #stateOf(held: HeldPartition): Uncommitted | undefined {
    const state = this.#partitions.get(held);
    if (!held.isMoving && !isOutdated(this.#link.view, held.topic, state?.topicId)) return state;
    this.#partitions.delete(held);
    return undefined;
  }
}

function hasKeyUpTo(records: ReadonlyMap<number, unknown>, limit: number): boolean {
  for (const offset of records.keys()) if (offset <= limit) return true;
  return false;
}

/** Whether the first aborted record that has not been processed again lies before `target`. */
function mustWait({ aborted, open }: Uncommitted, target: StartAt): boolean {
  let first = Infinity;
  for (const offset of aborted.keys()) if (offset < first && !open.has(offset)) first = offset;
  const record = aborted.get(first);
  return record !== undefined && isBefore({ offset: first, timestamp: record.timestamp }, target);
}

/** Timestamps need not ascend, so a seek to a later time can still lead to an earlier record. */
function isBefore(record: RecordPlace, target: StartAt): boolean {
  if ('offset' in target) return record.offset < target.offset;
  return target.timestamp === edges.end || (target.timestamp >= 0 && record.timestamp < target.timestamp);
}
