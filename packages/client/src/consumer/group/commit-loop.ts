import { Backoff, type Clock, fallbackTo, type Timer } from '@streambus/runtime';
import { Outage } from '../../cluster/outage.ts';
import { retryBounds } from '../../cluster/retry-deadline.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import type { GroupContext } from './group-context.ts';
import { commitPositions, type GroupPosition, isMembershipError, isOutdated } from './group-offsets.ts';
import type { HeldPartition } from './held-partition.ts';
import type { MemberIdentity, Membership } from './membership.ts';

/** The minimum interval between commits. Records processed in between are committed together. */
const commitIntervalMs = 500;

/** This many attempts take about three seconds. */
const maxUnknown = 6;

interface HeldPosition extends GroupPosition {
  readonly held: HeldPartition;
}

function accept({ held, next }: HeldPosition): void {
  held.committed = next;
  held.unknownCount = 0;
}

/** Commits what was processed, one request at a time. */
export class CommitLoop {
  readonly #group: GroupContext;
  readonly #clock: Clock;
  readonly #backoff: Backoff;
  readonly #outage: Outage;
  #running: Promise<void> | undefined;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(group: GroupContext) {
    this.#group = group;
    this.#clock = group.link.ports.clock;
    this.#backoff = new Backoff(retryBounds, group.link.ports.random);
    this.#outage = new Outage(group.link.ports, `commit offsets of the group ${group.options.group}`, group.outages);
  }

  /** Schedules a commit of newly processed records. */
  schedule(): void {
    if (this.#running !== undefined || this.#timer !== undefined || this.#isStopped) return;
    this.#running = this.#commit().then((waitMs) => {
      this.#running = undefined;
      if (this.#isStopped) return;
      this.#timer = this.#clock.setTimer(waitMs, () => {
        this.#timer = undefined;
        if (this.#uncommitted().length > 0) this.schedule();
        else this.#outage.end();
      });
    });
  }

  /** Resolves when all processed offsets of these partitions are committed, or the partitions are lost. */
  async flush(partitions: readonly HeldPartition[]): Promise<void> {
    while (partitions.some(({ hasChanges }) => hasChanges) && !this.#isStopped) {
      this.#timer?.cancel();
      this.#timer = undefined;
      this.schedule();
      await this.#running;
      if (this.#backoff.failures > 0)
        await new Promise<void>((resolve) => this.#clock.setTimer(retryBounds.minMs, resolve));
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #uncommitted(): readonly HeldPartition[] {
    return [...this.#group.partitions].filter(({ hasChanges }) => hasChanges);
  }

  /** @returns when the next commit may follow, in milliseconds from now */
  async #commit(): Promise<number> {
    const { link, options, membership } = this.#group;
    const changed: HeldPosition[] = [];
    for (const held of this.#uncommitted()) {
      const { topic, partition, progress } = held;
      const next = progress.position;
      if (next === undefined) continue;
      // The offsets of a deleted topic would be wrong for a new topic with the same name.
      if (isOutdated(link.view, topic, next.topicId)) held.committed = next;
      else changed.push({ held, topic, partition, next });
    }
    if (membership === undefined || changed.length === 0) return 0;
    const { identity } = membership;
    try {
      const refused = await commitPositions(link, options, identity, changed);
      for (const position of changed) if (!refused.has(position)) accept(position);
      const missing = [...refused].filter(([, { code }]) => code === 'CLIENT_TOPIC_MISSING').map(([each]) => each);
      if (missing.length > 0) await this.#handleMissingTopics(missing);
      for (const error of refused.values()) throw error;
      this.#backoff.reset();
      this.#outage.note(undefined);
      return commitIntervalMs;
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      this.#outage.note(thrown);
      this.#handleError(thrown, membership, identity);
      return this.#backoff.next();
    }
  }

  /** A broker that has just started may not know a topic yet, so it counts as deleted only after several attempts. */
  async #handleMissingTopics(positions: readonly HeldPosition[]): Promise<void> {
    await this.#group.link.refresh().catch(fallbackTo(undefined));
    for (const position of positions) if (++position.held.unknownCount >= maxUnknown) accept(position);
  }

  #handleError(error: ClientError, membership: Membership, sent: MemberIdentity): void {
    const { link, options } = this.#group;
    if (isMembershipError(error, sent, membership.identity)) membership.poke();
    else if (error.retriable) link.forgetCoordinator('group', options.group);
    else this.#group.fail(error);
  }
}
