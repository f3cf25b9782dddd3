import type { Abandoned, GroupPartition } from '../../support/closing/close-error.ts';
import type { Deadline } from '../../support/closing/deadline.ts';
import type { RecordReader } from '../read/record-reader.ts';
import { partitionName } from './core/assignors.ts';
import type { GroupContext } from './group-context.ts';
import type { HeldPartition } from './held-partition.ts';
import type { Rebalancing } from './rebalancing.ts';

/** How long `close` tries to commit at most. After much longer, the group has removed the member anyway. */
const lastCommitMs = 20_000;

/** Waits for the handlers and the last commit of a consumer that closes, and collects what it has to abandon. */
export class GroupShutdown {
  /** Set if the consumer closes with its client. Resolves when the client has sent its records. */
  flushed: Promise<void> | undefined;
  readonly #group: GroupContext;
  readonly #rebalancing: Rebalancing;
  readonly #reader: RecordReader;
  readonly #drained = Promise.withResolvers<void>();
  readonly #handlersDue = Promise.withResolvers<void>();
  readonly #due = Promise.withResolvers<void>();
  /** By name, because a partition that was lost and assigned again can have handlers of both assignments. */
  readonly #unfinished = new Map<string, HeldPartition>();
  readonly #uncommitted = new Set<HeldPartition>();

  constructor(group: GroupContext, rebalancing: Rebalancing, reader: RecordReader) {
    this.#rebalancing = rebalancing;
    this.#reader = reader;
    this.#group = group;
  }

  /** Resolves when no handler or hook is waited for any more. */
  get drained(): Promise<void> {
    return this.#drained.promise;
  }

  /** Resolves at the earliest deadline. */
  get due(): Promise<void> {
    return this.#due.promise;
  }

  get abandoned(): Partial<Abandoned> {
    const { group } = this.#group.options;
    const describe = ({ topic, partition }: HeldPartition): GroupPartition => ({ group, topic, partition });
    return {
      unfinished: Array.from(this.#unfinished.values(), describe),
      uncommitted: Array.from(this.#uncommitted, describe),
    };
  }

  addDeadline(deadline: Deadline): void {
    void deadline.handlersDue.then(() => this.#abandonHandlers());
    void deadline.due.then(() => this.#due.resolve());
  }

  noteUncommitted(partitions: Iterable<HeldPartition>): void {
    for (const held of partitions) this.#uncommitted.add(held);
  }

  /** Waits for the handlers, then commits and releases the partitions. Call it when no further record is taken. */
  async release(hasFailed: boolean): Promise<void> {
    const { link, partitions } = this.#group;
    const held = [...partitions];
    // Handlers of partitions that were lost earlier are waited for too, but they must not delay the report of a failure.
    const lost = hasFailed ? [] : partitions.lostButBusy;
    const released = this.#rebalancing.release(held).then(() => this.#rebalancing.hooksDone());
    await Promise.race([Promise.all(held.map((each) => each.idle())), this.due]);
    await Promise.race([Promise.all(lost.map((each) => each.ended())), this.#handlersDue.promise]);
    // The handlers of a partition that was lost meanwhile are no longer waited for.
    this.#noteUnfinished([...held, ...partitions.lostButBusy].filter(({ isBusy }) => isBusy));
    await this.#rebalancing.hooksDone();
    this.#drained.resolve();
    await Promise.race([this.flushed, this.due]);
    // biome-ignore lint/plugin: the timer also ends other waits.
    const timer = link.ports.clock.setTimer(lastCommitMs, () => this.#due.resolve());
    await Promise.race([released, this.due]);
    timer.cancel();
  }

  #abandonHandlers(): void {
    const { partitions } = this.#group;
    const isInHook = this.#rebalancing.expire();
    const busy = [...partitions].filter(({ isBusy }) => isBusy || isInHook);
    this.#noteUnfinished([...busy, ...partitions.lostButBusy]);
    this.#handlersDue.resolve();
    this.#reader.codecTimeouts.expire();
    for (const held of busy) held.abandon();
    this.#group.notifyChange();
  }

  #noteUnfinished(partitions: readonly HeldPartition[]): void {
    for (const held of partitions) this.#unfinished.set(partitionName(held), held);
  }
}
