import { fetchGroupOffsets } from '../../admin/operations/group-offsets.ts';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { findEnds } from '../read/find-ends.ts';
import { commitPositions, type GroupPosition } from './group-offsets.ts';
import type { GroupReadOptions } from './group-options.ts';
import type { MemberIdentity } from './membership.ts';

/** A partition that stays leaderless for longer is read from its beginning once it has a leader. */
const findEndsMs = 5000;

/**
 * Applies `from: 'end'` to a subscription with patterns. If the group has no offset in any of its topics, this commits
 * the ends of all of them in one request. A matching topic without offsets must then have been created later, possibly
 * while no member ran, and is read from its beginning.
 */
export class FirstStart {
  readonly #link: ClusterLink;
  readonly #options: GroupReadOptions;
  /** The topics at the start of this consumer, each with the id that it had then. */
  readonly #topicIds: ReadonlyMap<string, string | undefined>;
  #committing: Promise<void> | undefined;

  constructor(link: ClusterLink, topics: readonly string[], options: GroupReadOptions) {
    this.#link = link;
    this.#options = options;
    this.#topicIds = new Map(topics.map((topic) => [topic, link.view.topic(topic)?.id]));
  }

  /** Resolves when the group's first start is recorded, by this member or another one. @throws ClientError */
  ensure(member: MemberIdentity): Promise<void> {
    this.#committing ??= this.#commitEnds(member).catch((thrown: unknown) => {
      this.#committing = undefined;
      throw thrown;
    });
    return this.#committing;
  }

  /** Members that do this at once skip nothing, because each has looked up its ends before any offset existed. */
  async #commitEnds(member: MemberIdentity): Promise<void> {
    const { group, instanceId = null } = this.#options;
    if (this.#topicIds.size === 0 || (await this.#hasOffsets(member))) return;
    const ends = await Promise.all(Array.from(this.#topicIds, ([topic, id]) => this.#findEnds(topic, id)));
    const positions = ends.flat();
    if (positions.length === 0 || (await this.#hasOffsets(member))) return;
    const refused = await commitPositions(this.#link, group, instanceId, member, positions);
    for (const error of refused.values()) if (error.code !== 'CLIENT_TOPIC_MISSING') throw error;
  }

  async #hasOffsets(member: MemberIdentity): Promise<boolean> {
    const partitions = [...this.#topicIds.keys()].flatMap((topic) =>
      this.#partitionsOf(topic).map((partition) => ({ topic, partition })),
    );
    const query = { group: this.#options.group, member, partitions };
    return (await fetchGroupOffsets(this.#link, query, { requireStable: true })).length > 0;
  }

  async #findEnds(topic: string, topicId: string | undefined): Promise<GroupPosition[]> {
    const isolationLevel = this.#options.uncommitted === true ? 0 : 1;
    try {
      const ends = await findEnds(this.#link, topic, this.#partitionsOf(topic), isolationLevel, findEndsMs);
      return Array.from(ends, ([partition, offset]) => ({
        topic,
        partition,
        next: { offset, leaderEpoch: -1, topicId },
      }));
    } catch (thrown) {
      // A topic that was deleted or is offline must not hold back the others.
      if (thrown instanceof ClientError && (thrown.retriable || thrown.code === 'CLIENT_TOPIC_MISSING')) return [];
      throw thrown;
    }
  }

  #partitionsOf(topic: string): readonly number[] {
    return this.#link.view.topic(topic)?.partitions.map(({ index }) => index) ?? [];
  }
}
