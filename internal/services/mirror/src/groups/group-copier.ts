import { partitionName } from '@streambus/client/admin';
import { protocolError } from '@streambus/client/parts';
import { getOrSet, mapLimited } from '@streambus/runtime';
import type { MirrorDefinition } from '../definition/mirror-definition.ts';
import { createNameFilter, literalNames } from '../definition/name-patterns.ts';
import type {
  Group,
  GroupPartitions,
  MirrorDependencies,
  MirrorReport,
  OffsetToCommit,
} from '../ports/dependencies.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { confirmAbsent, isGroupDenied, readGroups, type SourceGroup } from '../source/source-groups.ts';
import { identityProblem } from '../topics/plan-topics.ts';
import { isStopping, isUntruncated, topicMarks } from '../topics/topic-marks.ts';

const maxConcurrent = 20;
/** A group id can be as long as the longest protocol string, so it is truncated in messages. */
const shownIdLength = 250;
/** Unchanged offsets are committed again this many times per retention period. */
const renewalsPerRetention = 100;

export interface GroupCopierDependencies
  extends Pick<MirrorDependencies, 'clock' | 'groups' | 'store' | 'highWatermarks'> {
  /** Asks all brokers for the partitions of these topics that they lead. */
  report(topics: readonly string[]): Promise<MirrorReport>;
}

/** The findings about this cluster of one pass over all groups. */
interface Pass {
  /** See {@link MirroredGroups.memberships}. */
  readonly memberships: ReadonlyMap<string, boolean>;
  /** High watermarks by `topic-partition`. */
  readonly ends: ReadonlyMap<string, number>;
  /** The partitions whose offsets refer to the same records in both clusters. */
  readonly matching: ReadonlySet<string>;
  /**
   * Whether unchanged offsets are committed again. The source keeps them while the group has members (KIP-211). Here it
   * has none, so they would expire, possibly just when the source is lost or the mirror is stopped.
   */
  readonly renews: boolean;
}

/** Copies the positions of consumer groups and share groups, for the groups that this broker coordinates. */
export class GroupCopier {
  readonly #definition: MirrorDefinition;
  readonly #source: SourceCluster;
  readonly #dependencies: GroupCopierDependencies;
  readonly #isWanted: (groupId: string) => boolean;
  /** The wall time of the last pass that committed all unchanged offsets again. */
  #renewedMs = Number.NEGATIVE_INFINITY;
  #passCount = 0;
  /** By group and `topic-partition`, the position here when it was last known to be a copy. */
  readonly #copied = new Map<string, Map<string, number>>();
  /** Topics that have failed back. Their groups were stopped for that, so their positions are no progress here. */
  readonly #returned = new Set<string>();
  /** The source's groups as read by the latest pass. Passes overlap, and offsets do not tell which metadata is newer. */
  #latest: { readonly pass: number; readonly groups: ReadonlyMap<string, SourceGroup> } | undefined;

  constructor(definition: MirrorDefinition, source: SourceCluster, dependencies: GroupCopierDependencies) {
    this.#definition = definition;
    this.#source = source;
    this.#dependencies = dependencies;
    this.#isWanted = createNameFilter(definition.groups);
  }

  /** Lets the groups of topics that fail back get the source's positions, also lower ones. */
  noteReturning(topics: Iterable<string>): void {
    if (this.#definition.also.includes('all')) for (const topic of topics) this.#returned.add(topic);
  }

  /**
   * Copies the positions once.
   *
   * @param only - the topics to copy; empty for all topics of the mirror
   * @returns the groups that are not copied, each with the reason
   * @throws ClientError if the source cluster cannot be read
   */
  async run(only: readonly string[] = []): Promise<readonly string[]> {
    const { clock, groups, store, highWatermarks, report } = this.#dependencies;
    if (this.#definition.groups === '') return [];
    await groups.ready();
    // The groups of a broker that is missing in old metadata would go unnoticed.
    await this.#source.refresh();
    // Groups that are named without a pattern are looked up one by one.
    const unlisted = this.#definition.groups.includes('*') ? await this.#source.unlistedGroups() : [];
    const selected = new Set(only);
    const isCopied = ({ topic: name, partition }: Pick<OffsetToCommit, 'topic' | 'partition'>): boolean => {
      const topic = store.state.topics.get(name);
      if (topic?.configs.get(topicMarks.name) !== this.#definition.name) return false;
      // The offsets refer to other records if the topic was recreated there, or still has its own records here.
      if (isUntruncated(topic.configs)) return false;
      const id = topic.configs.get(topicMarks.topicId) ?? '';
      if (identityProblem({ name, id }, this.#source.topics.get(name)) !== undefined) return false;
      return topic.partitions[partition] !== undefined && (selected.size === 0 || selected.has(name));
    };
    // A running application nearly always has a pending offset, so only a stop looks for them.
    const stopping = [...this.#source.topics.values()]
      .filter(({ name }) => isStopping(store.state.topics.get(name)?.configs))
      .flatMap(({ name: topic, partitionCount }) =>
        Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition })),
      )
      .filter(isCopied);
    const pass = ++this.#passCount;
    const found = await readGroups(this.#source.link, (id) => this.#isWanted(id) && groups.coordinates(id), stopping);
    if (pass > (this.#latest?.pass ?? 0))
      this.#latest = { pass, groups: new Map(found.map((group) => [group.groupId, group])) };
    const memberships = groups.memberships();
    const absent = await this.#findAbsent(found, isCopied, memberships);
    const copied = found.map((group) => ({ ...group, offsets: group.offsets.filter(isCopied) }));
    const partitions = new Map(
      [...copied.flatMap(({ offsets }) => offsets), ...absent.flatMap((group) => group.partitions)].map(
        ({ topic, partition }) => [`${topic}-${partition}`, { name: topic, partition }],
      ),
    );
    const ends = await highWatermarks(partitions.values());
    const names = [...new Set(Array.from(partitions.values(), ({ name }) => name))];
    const reported = names.length === 0 ? [] : (await report(names)).partitions;
    const matching = new Set(
      reported.filter((one) => one.isCompared).map(({ topic, partition }) => `${topic}-${partition}`),
    );
    const nowMs = clock.wallTimeMs();
    const renews = Math.abs(nowMs - this.#renewedMs) >= groups.offsetsRetentionMs / renewalsPerRetention;
    if (renews && selected.size === 0) this.#renewedMs = nowMs;
    const findings = { memberships, ends, matching, renews };
    const describe = ({ groupId }: Group, problem: string | undefined): readonly string[] =>
      problem === undefined ? [] : [`${groupId.slice(0, shownIdLength)} (${problem})`];
    const problems = [
      ...(await mapLimited(clock, absent, maxConcurrent, async (one) =>
        describe(one, await this.#delete(one, findings)),
      )),
      ...(await mapLimited(clock, copied, maxConcurrent, async (one) =>
        describe(one, await this.#copy(one, findings)),
      )),
    ];
    return [...problems.flat(), ...unlisted, ...(await this.#denied(found))];
  }

  /** Finds the positions of idle groups that the source lacks, and forgets the groups that neither cluster has. */
  async #findAbsent(
    found: readonly SourceGroup[],
    isCopied: (partition: GroupPartitions['partitions'][number]) => boolean,
    memberships: Pass['memberships'],
  ): Promise<readonly GroupPartitions[]> {
    const here = this.#dependencies.groups.positions().filter(({ groupId }) => this.#isWanted(groupId));
    const ids = new Set(here.map(({ groupId }) => groupId));
    for (const id of this.#copied.keys()) if (!ids.has(id) && !this.#latest?.groups.has(id)) this.#copied.delete(id);
    const there = new Map(found.map(({ groupId, offsets }) => [groupId, new Set(offsets.map(partitionName))]));
    const unlisted = here.flatMap((group) => {
      const listed = there.get(group.groupId);
      const partitions = group.partitions.filter((one) => isCopied(one) && !listed?.has(partitionName(one)));
      return partitions.length === 0 || memberships.get(group.groupId) ? [] : [{ ...group, partitions }];
    });
    return unlisted.length === 0 ? [] : confirmAbsent(this.#source.link, unlisted);
  }

  /**
   * A position that the source lacks would make its group skip records here. A copy is deleted like its original. Any
   * other is named, unless consumers of this cluster have committed it.
   */
  async #delete(group: GroupPartitions, { matching, memberships }: Pass): Promise<string | undefined> {
    const { groups } = this.#dependencies;
    const present = await Promise.all(
      group.partitions.map(async (one) => ({
        ...one,
        offset: (await groups.committed(group, one.topic, one.partition))?.offset ?? -1,
      })),
    );
    const partitions = present.filter(({ offset }) => offset >= 0);
    const copied = this.#copiedOf(group);
    const other = partitions.find(
      (one) => copied.get(partitionName(one)) !== one.offset || !matching.has(partitionName(one)),
    );
    if (other === undefined) return partitions.length === 0 ? undefined : groups.delete({ ...group, partitions });
    if (memberships.has(group.groupId) && !this.#returned.has(other.topic)) return undefined;
    return `it is at offset ${other.offset} of ${partitionName(other)} here, and has none in the source cluster; delete it here with "streambus groups delete", or set it there`;
  }

  /**
   * A group is moved back only from a position that is a copy: otherwise it has progressed here. It is never moved
   * beyond the copied records, because a consumer would then reset its offset.
   */
  async #copy(group: SourceGroup, pass: Pass): Promise<string | undefined> {
    const { groups } = this.#dependencies;
    const present = await Promise.all(
      group.offsets.map(({ topic, partition }) => groups.committed(group, topic, partition)),
    );
    const latest = new Map(this.#latest?.groups.get(group.groupId)?.offsets.map((one) => [keyOf(one), one]));
    const plans = group.offsets.map((there, index) =>
      this.#plan(group, latest.get(keyOf(there)) ?? there, present[index], latest.has(keyOf(there)), pass),
    );
    const problem = sourceProblem(group) ?? plans.find((plan) => plan.problem !== undefined)?.problem;
    const changed = plans.flatMap((plan) => plan.changed ?? []);
    const renewed = pass.renews && group.type === 'consumer' ? plans.flatMap((plan) => plan.unchanged ?? []) : [];
    const error =
      changed.length + renewed.length === 0 ? undefined : await groups.commit(group, [...changed, ...renewed]);
    if (error === undefined)
      for (const { topic, partition, offset } of changed) this.#copiedOf(group).set(`${topic}-${partition}`, offset);
    // A refused renewal is harmless: members here keep the offsets too, and later passes try again.
    if (error === undefined || changed.length === 0) return problem;
    return error === 'UNKNOWN_MEMBER_ID' || error === 'NON_EMPTY_GROUP' ? 'it has members here' : error;
  }

  /** @param isLatest - false if a later pass has read another position, so that this one is no rewind */
  #plan(
    group: SourceGroup,
    there: OffsetToCommit,
    here: Pick<OffsetToCommit, 'offset' | 'metadata'> | undefined,
    isLatest: boolean,
    pass: Pass,
  ): { readonly changed?: OffsetToCommit; readonly unchanged?: OffsetToCommit; readonly problem?: string | undefined } {
    const name = `${there.topic}-${there.partition}`;
    const end = pass.ends.get(name);
    if (end === undefined) return { problem: `${name} has no leader here` };
    if (here === undefined) return { problem: 'its coordinator here is not available' };
    const copied = this.#copiedOf(group);
    if (here.offset === there.offset || (this.#returned.has(there.topic) && !copied.has(name)))
      copied.set(name, here.offset);
    const isCopy = copied.get(name) === here.offset;
    const wanted = offsetToCommit(there, here.offset, end, isCopy && isLatest);
    if (wanted === undefined)
      return isCopy || !isLatest ? {} : { problem: this.#describeAhead(group, there, here.offset, pass) };
    const isChanged = wanted.offset !== here.offset || wanted.metadata !== here.metadata;
    if (pass.matching.has(name)) return isChanged ? { changed: wanted } : { unchanged: wanted };
    return isChanged ? { problem: `${name} may have other records in the source cluster` } : {};
  }

  #copiedOf({ groupId }: Group): Map<string, number> {
    return getOrSet(this.#copied, groupId, () => new Map<string, number>());
  }

  /**
   * A group that is ahead here would skip records if the source has rewound it. That is ruled out for one that is in use
   * here, as in a migration that moves consumers first.
   */
  #describeAhead({ groupId }: SourceGroup, there: OffsetToCommit, offset: number, pass: Pass): string | undefined {
    const hasMembers = pass.memberships.get(groupId);
    const isInUse = this.#definition.also.includes('all') ? hasMembers === true : hasMembers !== undefined;
    // A stop moves groups past its control batches.
    const isStopped = this.#dependencies.store.state.topics.get(there.topic)?.configs.has(topicMarks.copied);
    if (offset <= there.offset || isInUse || isStopped) return undefined;
    return `it is at offset ${offset} of ${there.topic}-${there.partition} here, and at ${there.offset} in the source cluster; set the right one in both with "streambus groups reset"`;
  }

  async #denied(found: readonly SourceGroup[]): Promise<readonly string[]> {
    const absent = literalNames(this.#definition.groups).filter(
      (name) => this.#dependencies.groups.coordinates(name) && !found.some(({ groupId }) => groupId === name),
    );
    const isDenied = await Promise.all(absent.map((name) => isGroupDenied(this.#source.link, name)));
    return absent
      .filter((_, index) => isDenied[index])
      .map((name) => `${name.slice(0, shownIdLength)} (the mirror's user has no Describe permission on it)`);
  }
}

const keyOf = ({ topic, partition, offset }: OffsetToCommit): string => `${topic} ${partition} ${offset}`;

function sourceProblem({ errorCode, unstable }: SourceGroup): string | undefined {
  if (errorCode !== 0) return protocolError('in the source cluster', errorCode).message;
  if (unstable === undefined) return undefined;
  return `a transaction in the source cluster may still commit its offset of ${unstable.topic}-${unstable.partition}`;
}

/** The position that a group should have here; undefined if the present one stays. */
function offsetToCommit(
  there: OffsetToCommit,
  present: number,
  end: number,
  mayRewind: boolean,
): OffsetToCommit | undefined {
  if (there.offset === present || (mayRewind && there.offset < present && there.offset <= end)) return there;
  if (Math.min(there.offset, end) <= present) return undefined;
  // Applications keep their own state in the metadata, which does not apply to an earlier offset.
  return there.offset <= end ? there : { ...there, offset: end, metadata: '' };
}
