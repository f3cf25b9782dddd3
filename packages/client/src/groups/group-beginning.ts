import { delay } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { edges, type StartAt } from '../fetching/core/partition-fetch.ts';
import { findEnds } from '../reading/find-ends.ts';
import { startAt } from '../reading/read-options.ts';
import { commitPositions, fetchPositions } from './group-offsets.ts';
import type { GroupReadOptions } from './group-options.ts';
import type { MemberIdentity } from './membership.ts';

/** How long the member with the first partition may take to commit where the group begins, until another one does it. */
const founderMs = 5000;
const lookEveryMs = 100;

/**
 * Finds where members continue, or begin.
 *
 * A group that begins at the end commits the ends of all partitions at once. So a partition without a committed offset was added later, and
 * is read from its beginning; and records that arrive while no member runs are not skipped.
 */
export class GroupBeginning {
  readonly #link: ClusterLink;
  readonly #topic: string;
  readonly #options: GroupReadOptions;
  #topicId: string | undefined;
  #sinceMs: number | undefined;

  constructor(link: ClusterLink, topic: string, options: GroupReadOptions) {
    this.#link = link;
    this.#topic = topic;
    this.#options = options;
  }

  /** @returns undefined if the group has just begun: ask again @throws ClientError */
  async find(member: MemberIdentity, partitions: readonly number[]): Promise<ReadonlyMap<number, StartAt> | undefined> {
    const { from } = this.#options;
    const committed = await this.#fetch(member, partitions);
    const begin = (start: (partition: number) => StartAt): ReadonlyMap<number, StartAt> =>
      new Map(partitions.map((partition) => [partition, committed.get(partition) ?? start(partition)]));
    if (from !== 'end' || committed.size === partitions.length) return begin((partition) => startAt(from, partition));
    const { id, partitions: all } = await this.#link.topic(this.#topic);
    const isSameTopic = this.#topicId === undefined || this.#topicId === id;
    this.#topicId = id;
    const indexes = all.map(({ index }) => index);
    if (!isSameTopic || committed.size > 0 || (await this.#fetch(member, indexes)).size > 0)
      return begin(() => ({ timestamp: edges.beginning }));
    const { clock } = this.#link.ports;
    this.#sinceMs ??= clock.monotonicMs();
    if (partitions.includes(0) || clock.monotonicMs() - this.#sinceMs >= founderMs) await this.#found(member, indexes);
    else await delay(clock, lookEveryMs);
    return undefined;
  }

  #fetch(member: MemberIdentity, partitions: readonly number[]): ReturnType<typeof fetchPositions> {
    return fetchPositions(this.#link, this.#options.group, member, this.#topic, partitions);
  }

  async #found(member: MemberIdentity, partitions: readonly number[]): Promise<void> {
    const { group, instanceId = null, uncommitted = false } = this.#options;
    // A partition that has no leader for longer is read from its beginning, once it has one.
    const ends = await findEnds(this.#link, this.#topic, partitions, uncommitted ? 0 : 1, founderMs);
    const positions = Array.from(ends, ([partition, offset]) => ({
      topic: this.#topic,
      partition,
      next: { offset, leaderEpoch: -1 },
    }));
    const refused = await commitPositions(this.#link, group, instanceId, member, positions);
    for (const error of refused.values()) throw error;
  }
}
