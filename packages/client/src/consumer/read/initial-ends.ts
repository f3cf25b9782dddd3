import { fallbackTo } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import type { TopicView } from '../../cluster/cluster-view.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import type { PartitionFetch } from '../fetch/core/partition-fetch.ts';
import { findEnds } from './find-ends.ts';

const recheckTimeoutMs = 5000;

/**
 * The end offsets that a topic had when reading started. An end moves down if its partition is truncated or recreated,
 * because it might never be reached otherwise. It never moves up.
 */
export class InitialEnds {
  /** False if a leader may have been replaced, so that its partition may have had further records. */
  areConfirmed = true;
  /** When the ends were known, in monotonic milliseconds. */
  foundAtMs = 0;
  readonly #link: ClusterLink;
  readonly #topic: TopicView;
  readonly #isolationLevel: number;
  readonly #onLowered: () => void;
  /** The ends that have not been reached yet. */
  #ends = new Map<number, number>();
  readonly #rechecking = new Set<number>();
  /** The partitions that cannot be read up to their end yet, because a transaction is open at `offset`. */
  readonly #blocked = new Map<number, { readonly offset: number; readonly sinceMs: number }>();

  constructor(link: ClusterLink, topic: TopicView, isolationLevel: number, onLowered: () => void) {
    this.#link = link;
    this.#topic = topic;
    this.#isolationLevel = isolationLevel;
    this.#onLowered = onLowered;
  }

  get areReached(): boolean {
    return this.#ends.size === 0;
  }

  /** @param onUnconfirmed - may throw a retriable error, to wait for a confirmed end @throws ClientError */
  async find(partitions: readonly number[], onUnconfirmed: () => void): Promise<void> {
    this.#ends = await findEnds(this.#link, this.#topic.name, partitions, this.#isolationLevel, undefined, {
      onUnconfirmed: () => {
        onUnconfirmed();
        this.areConfirmed = false;
      },
    });
    this.foundAtMs = this.#link.ports.clock.monotonicMs();
  }

  includes(partition: number, offset: number): boolean {
    return offset < (this.#ends.get(partition) ?? 0);
  }

  /** Notes that the records before `offset` were delivered. @returns true once, when that is the partition's end */
  reach(partition: number, offset: number): boolean {
    return !this.includes(partition, offset) && this.#ends.delete(partition);
  }

  /** Like {@link reach}, for a partition whose fetched records have all been delivered. */
  reachWhenDrained(source: PartitionFetch): boolean {
    const { partition, step, offset, isCaughtUp } = source;
    if (!this.#ends.has(partition)) return false;
    if (this.#hasVanished(source)) return this.#ends.delete(partition);
    if (step !== 'fetch') return false;
    if (this.reach(partition, offset)) return true;
    if (isCaughtUp && !this.#rechecking.has(partition)) void this.#recheck(source);
    return false;
  }

  /** Limits the wait for an open transaction before the end of a drained partition. @throws ClientError */
  requireProgress({ topic, partition, step, offset, isCaughtUp, failures }: PartitionFetch): void {
    if (step !== 'fetch' || !isCaughtUp || failures > 0 || !this.includes(partition, offset)) {
      this.#blocked.delete(partition);
      return;
    }
    const { timeoutMs } = this.#link.settings;
    const nowMs = this.#link.ports.clock.monotonicMs();
    const blocked = this.#blocked.get(partition);
    if (blocked?.offset !== offset) this.#blocked.set(partition, { offset, sinceMs: nowMs });
    else if (nowMs - blocked.sinceMs >= timeoutMs) {
      const message = `an open transaction at offset ${offset} of partition ${partition} of ${topic} has held back later records for ${timeoutMs} ms (timeoutMs)`;
      throw new ClientError('CLIENT_TIMEOUT', message, { retriable: true });
    }
  }

  /** Whether the topic was recreated without this partition. */
  #hasVanished({ topic, topicId, partition }: PartitionFetch): boolean {
    const current = this.#link.view.topic(topic);
    const isRecreated = current !== undefined && current.id !== this.#topic.id && current.id === topicId;
    return isRecreated && partition >= current.partitions.length;
  }

  /** The end in a Fetch response proves nothing: a follower or a new leader may lag. ListOffsets does not (KIP-207). */
  async #recheck(source: PartitionFetch): Promise<void> {
    const { partition } = source;
    this.#rechecking.add(partition);
    const end = await this.#findLowerEnd(partition).catch(fallbackTo(undefined));
    this.#rechecking.delete(partition);
    if (end === undefined || !this.includes(partition, end) || !this.#isCurrent(source, end)) return;
    this.#ends.set(partition, end);
    this.#onLowered();
  }

  async #findLowerEnd(partition: number): Promise<number | undefined> {
    const ends = await findEnds(this.#link, this.#topic.name, [partition], this.#isolationLevel, recheckTimeoutMs);
    const end = ends.get(partition);
    if (end === undefined || !this.includes(partition, end)) return undefined;
    // ListOffsets does not say which topic of this name it means.
    await this.#link.refresh();
    return end;
  }

  /** Whether a position is in the log that has this end. If not, the fetcher must first report the replaced records. */
  #isCurrent({ topic, partition, topicId, leaderEpoch, step, offset }: PartitionFetch, end: number): boolean {
    const { view } = this.#link;
    const isSameLog = view.topic(topic)?.id === topicId && view.leaderOf(topic, partition)?.epoch === leaderEpoch;
    return isSameLog && step === 'fetch' && offset <= end;
  }
}
