import type { StartAt } from '../fetching/core/partition-fetch.ts';
import type { GroupWork } from '../groups/group-work.ts';
import type { HeldPartition } from '../groups/held-partition.ts';

interface Failure {
  readonly offset: number;
  readonly topicId: string | undefined;
}

/** The offsets from a failed record up to `target`, exclusively. */
interface Skip extends Failure {
  readonly target: number;
}

/**
 * A failed record aborts the results of the records before it too. A seek past it must not skip those, so it is
 * deferred: the partition is read again, and the handler is not called from the failed record up to the target.
 */
export class DeferredSeeks {
  readonly #failures = new WeakMap<HeldPartition, Failure>();
  readonly #skips = new WeakMap<HeldPartition, readonly Skip[]>();

  /** @param hasPredecessors - whether the aborted transaction had processed earlier records of the partition */
  noteFailure({ held, record, position }: GroupWork, hasPredecessors: boolean): void {
    if (hasPredecessors) this.#failures.set(held, { offset: record.offset, topicId: position.topicId });
    else this.#failures.delete(held);
  }

  /** @returns false if the seek has to be carried out now, which replaces all deferred ones of the partition */
  defer(held: HeldPartition, start: StartAt, topicId: string | undefined): boolean {
    const failure = this.#failures.get(held);
    const isPending =
      failure !== undefined && failure.topicId === topicId && (held.progress.last?.offset ?? 0) <= failure.offset;
    if (isPending && 'offset' in start && start.offset > failure.offset) {
      const earlier = this.#skips.get(held)?.filter(({ offset }) => offset < failure.offset) ?? [];
      this.#skips.set(held, [...earlier, { ...failure, target: start.offset }]);
      return true;
    }
    this.#failures.delete(held);
    this.#skips.delete(held);
    return false;
  }

  skips(held: HeldPartition, offset: number, topicId: string | undefined): boolean {
    return this.#find(held, offset, topicId) !== undefined;
  }

  /** Called after a commit. @returns the target of a seek that no longer has to wait */
  takeDue(held: HeldPartition): number | undefined {
    const { committed } = held;
    if (committed === undefined) return undefined;
    if (committed.offset >= (this.#failures.get(held)?.offset ?? 0)) this.#failures.delete(held);
    const left = this.#skips.get(held)?.filter(({ target }) => target > committed.offset);
    if (left === undefined) return undefined;
    this.#skips.set(held, left);
    // A seek would discard the later ranges.
    return left.length === 1 ? this.#find(held, committed.offset, committed.topicId)?.target : undefined;
  }

  #find(held: HeldPartition, offset: number, topicId: string | undefined): Skip | undefined {
    return this.#skips
      .get(held)
      ?.find((skip) => skip.topicId === topicId && skip.offset <= offset && offset < skip.target);
  }
}
