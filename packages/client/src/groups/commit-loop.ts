import { Backoff, type Clock, fallbackTo, type Timer } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { retryBounds } from '../cluster/patience.ts';
import { ClientError } from '../errors/client-error.ts';
import { commitPositions, type GroupPosition, isMembershipError, isOutdated } from './group-offsets.ts';
import type { HeldPartition } from './held-partition.ts';
import type { Membership } from './membership.ts';

/** The shortest time between two commits. What was processed meanwhile is committed together. */
const pauseMs = 500;

/** So many attempts take about three seconds. */
const maxUnknown = 6;

interface HeldPosition extends GroupPosition {
  readonly held: HeldPartition;
}

function accept({ held, next }: HeldPosition): void {
  held.committed = next;
  held.unknownCount = 0;
}

/** Dependencies of a {@link CommitLoop}. */
export interface CommitLoopParts {
  readonly link: ClusterLink;
  readonly groupId: string;
  readonly instanceId: string | null;
  readonly membership: () => Membership | undefined;
  readonly held: () => Iterable<HeldPartition>;
  /** Called when the group does not accept offsets of this member at all. */
  onFailure(error: ClientError): void;
}

/** Commits what was processed, one request at a time. */
export class CommitLoop {
  readonly #parts: CommitLoopParts;
  readonly #clock: Clock;
  readonly #backoff: Backoff;
  #running: Promise<void> | undefined;
  #timer: Timer | undefined;

  constructor(parts: CommitLoopParts) {
    this.#parts = parts;
    this.#clock = parts.link.ports.clock;
    this.#backoff = new Backoff(retryBounds, parts.link.ports.random);
  }

  /** There is something to commit. */
  schedule(): void {
    if (this.#running !== undefined || this.#timer !== undefined) return;
    this.#running = this.#commit().then((waitMs) => {
      this.#running = undefined;
      this.#timer = this.#clock.setTimer(waitMs, () => {
        this.#timer = undefined;
        if (this.#news().length > 0) this.schedule();
      });
    });
  }

  /** Resolves when everything of these partitions is committed, or they are lost. */
  async flush(partitions: readonly HeldPartition[]): Promise<void> {
    while (partitions.some(({ hasNews }) => hasNews) && !this.#parts.link.isClosed) {
      this.#timer?.cancel();
      this.#timer = undefined;
      this.schedule();
      await this.#running;
      if (this.#backoff.failures > 0)
        await new Promise<void>((resolve) => this.#clock.setTimer(retryBounds.minMs, resolve));
    }
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #news(): readonly HeldPartition[] {
    return [...this.#parts.held()].filter(({ hasNews }) => hasNews);
  }

  /** @returns when the next commit may follow, in milliseconds from now */
  async #commit(): Promise<number> {
    const { link, groupId, instanceId } = this.#parts;
    const membership = this.#parts.membership();
    const news: HeldPosition[] = [];
    for (const held of this.#news()) {
      const { topic, partition, progress } = held;
      const next = progress.position;
      if (next === undefined) continue;
      // The offsets of a topic that was deleted would be wrong for the next one with its name.
      if (isOutdated(link.view, topic, next.topicId)) held.committed = next;
      else news.push({ held, topic, partition, next });
    }
    if (membership === undefined || news.length === 0) return 0;
    try {
      const refused = await commitPositions(link, groupId, instanceId, membership.identity, news);
      for (const position of news) if (!refused.has(position)) accept(position);
      const missing = [...refused].filter(([, { code }]) => code === 'CLIENT_TOPIC_MISSING').map(([each]) => each);
      if (missing.length > 0) await this.#heedMissing(missing);
      for (const error of refused.values()) throw error;
      this.#backoff.reset();
      return pauseMs;
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
      this.#heed(thrown, membership);
      return this.#backoff.next();
    }
  }

  /** A broker that has just started may not know a topic yet. After some attempts, it was deleted. */
  async #heedMissing(positions: readonly HeldPosition[]): Promise<void> {
    await this.#parts.link.refresh().catch(fallbackTo(undefined));
    for (const position of positions) if (++position.held.unknownCount >= maxUnknown) accept(position);
  }

  #heed(error: ClientError, membership: Membership): void {
    const { link, groupId, onFailure } = this.#parts;
    if (isMembershipError(error)) membership.poke();
    else if (error.retriable) link.forgetCoordinator('group', groupId);
    else onFailure(error);
  }
}
