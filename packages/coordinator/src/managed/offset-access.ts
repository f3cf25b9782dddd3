/**
 * Who may commit and fetch the offsets of a consumer group or a streams group. The specification is
 * docs/internals/specifications/rebalances.md.
 */

import type { GroupErrorName } from '../api/errors.ts';
import type { CommittedTopic, OffsetsCaller } from '../state/managed-group.ts';

interface MemberWithEpoch {
  readonly current: { readonly memberEpoch: number };
}

/** What the rules need to know about a group. */
export interface PartitionOwners<Member extends MemberWithEpoch> {
  readonly members: ReadonlyMap<string, Member>;
  usesClassicProtocol(member: Member): boolean;
  /** The epoch at which the member got the partition; undefined unless the partition is assigned or revoking. */
  grantEpochOf(member: Member, topicName: string, partition: number): number | undefined;
}

/** `ifOwned`: NONE if the member has owned every partition since the request's epoch, else STALE_MEMBER_EPOCH. */
type CommitVerdict = GroupErrorName | 'ifOwned';

/** The verdicts for a request whose epoch is lower than the member epoch, equal to it, or higher. */
type Row<Verdict> = readonly [lower: Verdict, equal: Verdict, higher: Verdict];

const sameGeneration: Row<GroupErrorName> = ['ILLEGAL_GENERATION', 'NONE', 'ILLEGAL_GENERATION'];
const sameEpoch: Row<GroupErrorName> = ['STALE_MEMBER_EPOCH', 'NONE', 'STALE_MEMBER_EPOCH'];
const sameOwner: Row<CommitVerdict> = ['ifOwned', 'NONE', 'STALE_MEMBER_EPOCH'];
const tooOld: Row<GroupErrorName> = ['UNSUPPORTED_VERSION', 'UNSUPPORTED_VERSION', 'UNSUPPORTED_VERSION'];

/** From this version on, OffsetCommit has a member epoch in place of the generation id (KIP-848). */
const commitsWithEpochFromVersion = 9;

export function checkCommit<Member extends MemberWithEpoch>(
  group: PartitionOwners<Member>,
  caller: OffsetsCaller,
  topics: readonly CommittedTopic[],
): GroupErrorName {
  const { memberId, groupInstanceId, memberEpoch, transactional } = caller;
  // Producers before KIP-447 do not name the consumer whose offsets they commit.
  const isAnonymousProducer = transactional && memberId === '' && groupInstanceId === null;
  if (memberEpoch < 0 && (isAnonymousProducer || group.members.size === 0)) return 'NONE';
  const member = memberId === null ? undefined : group.members.get(memberId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  const verdict = verdictIn(commitRow(group.usesClassicProtocol(member), caller), memberEpoch, member);
  if (verdict !== 'ifOwned') return verdict;
  return hasOwnedSince(group, member, memberEpoch, topics) ? 'NONE' : 'STALE_MEMBER_EPOCH';
}

export function checkFetch<Member extends MemberWithEpoch>(
  group: PartitionOwners<Member>,
  { memberId, memberEpoch }: OffsetsCaller,
): GroupErrorName {
  if (memberId === null) return memberEpoch < 0 ? 'NONE' : 'UNKNOWN_MEMBER_ID';
  const member = group.members.get(memberId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (!group.usesClassicProtocol(member)) return verdictIn(sameEpoch, memberEpoch, member);
  // Some clients send a member id without an epoch. A classic group accepts that, and an upgrade must not break them.
  return memberEpoch < 0 ? 'NONE' : verdictIn(sameGeneration, memberEpoch, member);
}

function commitRow(isClassic: boolean, { transactional, apiVersion }: OffsetsCaller): Row<CommitVerdict> {
  if (isClassic) return sameGeneration;
  return transactional || apiVersion >= commitsWithEpochFromVersion ? sameOwner : tooOld;
}

function verdictIn<Verdict>(row: Row<Verdict>, epoch: number, { current }: MemberWithEpoch): Verdict {
  if (epoch === current.memberEpoch) return row[1];
  return epoch < current.memberEpoch ? row[0] : row[2];
}

/**
 * Lets a commit survive a change of epoch that overtakes it, unless another member may have read the partition in
 * between. For a commit with epoch 5 that arrives when the member is at epoch 7:
 *
 * ```text
 * partition   epoch 5   epoch 6          epoch 7    granted at   the commit
 * 0           assigned  assigned         assigned   5            is accepted
 * 1           assigned  assigned         revoking   5            is accepted: no other member has it yet
 * 2           assigned  another member   assigned   7            is stale: it could undo the other member's commits
 * ```
 */
function hasOwnedSince<Member extends MemberWithEpoch>(
  group: PartitionOwners<Member>,
  member: Member,
  epoch: number,
  topics: readonly CommittedTopic[],
): boolean {
  return topics.every(({ name, partitions }) =>
    partitions.every(({ partitionIndex }) => {
      const grantEpoch = group.grantEpochOf(member, name, partitionIndex);
      return grantEpoch !== undefined && grantEpoch <= epoch;
    }),
  );
}
