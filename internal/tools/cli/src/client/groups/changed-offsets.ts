import { apis } from '@streambus/kafka';
import { CliError } from '../../base/errors.ts';
import { describeError } from '../client-error.ts';
import { errorNameOf } from '../error-name.ts';
import type { CallCommonVersion } from './common-versions.ts';
import type { NamedPartition } from './described-groups.ts';
import { nameOf } from './end-offsets.ts';
import type { ListedGroup } from './listed-groups.ts';
import type { PlannedOffset } from './reset-plan.ts';

/** OffsetCommit has topic ids from version 10 on. */
const offsetCommitVersions = { min: 2, max: 9 };
/** Partitions in one request: the coordinator stores it as one batch. */
const partitionsPerRequest = 1000;

/** Errors of a group that has got members since it was described. */
const joined = [
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'REBALANCE_IN_PROGRESS',
  'STALE_MEMBER_EPOCH',
  'NON_EMPTY_GROUP',
];

/** Commits offsets for a group without members. @throws CliError naming the first partition that was refused */
export async function commitOffsets(
  call: CallCommonVersion,
  group: Pick<ListedGroup, 'group' | 'type' | 'coordinator'>,
  offsets: readonly PlannedOffset[],
): Promise<void> {
  const commit = group.type === 'share' ? alterStarts : commitSome;
  for (let at = 0; at < offsets.length; at += partitionsPerRequest) {
    const refusals = await commit(call, group, offsets.slice(at, at + partitionsPerRequest));
    const [refused] = refusals.filter(({ errorCode }) => errorCode !== 0);
    if (refused !== undefined) throw refusal(`cannot reset ${JSON.stringify(group.group)}`, refused, at);
  }
}

type Refusal = NamedPartition & { readonly errorCode: number };

function refusal(what: string, { errorCode, ...partition }: Refusal, done: number): CliError {
  const name = errorNameOf(errorCode);
  const reason = joined.includes(name) ? `a consumer has joined it meanwhile (${name})` : describeError(name);
  const before = done > 0 ? `, after ${done} other partitions` : '';
  return new CliError('CLI_FAILED', `${what} in ${nameOf(partition)}${before}: ${reason}`);
}

function byTopic(offsets: readonly PlannedOffset[]): readonly (readonly [string, readonly PlannedOffset[]])[] {
  return [...Map.groupBy(offsets, ({ topic }) => topic)];
}

async function commitSome(
  call: CallCommonVersion,
  { group: groupId, coordinator }: Pick<ListedGroup, 'group' | 'coordinator'>,
  offsets: readonly PlannedOffset[],
): Promise<readonly Refusal[]> {
  const topics = byTopic(offsets).map(([name, of]) => ({
    name,
    partitions: of.map(({ partition, to }) => ({
      partitionIndex: partition,
      committedOffset: to,
      committedMetadata: '',
    })),
  }));
  const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
  const answer = await call(coordinator, apis.offsetCommit, request, offsetCommitVersions);
  return answer.topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, errorCode }) => ({ topic, partition, errorCode })),
  );
}

async function alterStarts(
  call: CallCommonVersion,
  { group: groupId, coordinator }: Pick<ListedGroup, 'group' | 'coordinator'>,
  offsets: readonly PlannedOffset[],
): Promise<readonly Refusal[]> {
  const topics = byTopic(offsets).map(([topicName, of]) => ({
    topicName,
    partitions: of.map(({ partition, to }) => ({ partitionIndex: partition, startOffset: to })),
  }));
  const { responses } = await call(coordinator, apis.alterShareGroupOffsets, { groupId, topics });
  return responses.flatMap(({ topicName: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, errorCode }) => ({ topic, partition, errorCode })),
  );
}
