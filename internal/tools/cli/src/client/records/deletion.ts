import { apis, isInternalTopic } from '@streambus/kafka';
import { fallbackTo, toError } from '@streambus/runtime';
import { CliError } from '../../base/errors.ts';
import { describeError } from '../client-error.ts';
import { errorNameOf } from '../error-name.ts';
import type { NamedPartition } from '../groups/described-groups.ts';
import { beginning, end, findOffsets, leadersOf, nameOf } from '../groups/end-offsets.ts';
import type { GroupCluster } from '../groups/found-groups.ts';
import { findGroupOffsets, type GroupOffset } from '../groups/group-offsets.ts';
import { listGroups } from '../groups/listed-groups.ts';
import { planReset } from '../groups/reset-plan.ts';
import type { ResetTarget } from '../groups/reset-target.ts';
import { findPartitions } from '../leader-elections.ts';
import type { CallBroker } from '../protocol-call.ts';
import { readOwnSettings } from '../setting-plan.ts';

/** The records of a partition that are deleted: those from `startOffset` to before `beforeOffset`. */
export interface PlannedDeletion extends NamedPartition {
  readonly startOffset: number;
  readonly beforeOffset: number;
  /** Groups that have committed an offset below `beforeOffset`, with the number of records that they have not read. */
  readonly unread: readonly { readonly group: string; readonly records: number }[];
}

/** Kafka's brokers support it since 2.8. */
const deleteRecordsVersion = { max: 2 };
const timeoutMs = 30_000;

const reasons: Readonly<Record<string, string>> = {
  POLICY_VIOLATION: 'the topic is only compacted, which keeps the last record of each key (cleanup.policy=compact)',
  NOT_LEADER_OR_FOLLOWER: 'its leader has changed; run the command again',
  OFFSET_OUT_OF_RANGE: 'its records have changed; run the command again',
};

/**
 * Finds the records before an offset or a time.
 *
 * @param names - such as `orders` or `orders-3`
 * @throws CliError for a partition that does not exist or has no leader, or an offset behind the end
 */
export async function planDeletion(
  groups: GroupCluster,
  names: readonly string[],
  target: ResetTarget,
  nowMs: number,
): Promise<readonly PlannedDeletion[]> {
  const { cluster, call } = groups;
  const [anyBroker = -1] = cluster.brokerIds;
  const callAny: CallBroker = (api, request, max) => call(anyBroker, api, request, max === undefined ? {} : { max });
  const partitions = (await findPartitions(callAny, names)).map((each) => ({ ...each, committedOffset: null }));
  await requireDeletable(callAny, new Set(partitions.map(({ topic }) => topic)));
  const [plan, starts, unreadOf] = await Promise.all([
    planReset(groups, partitions, await withinRange(groups, partitions, target), nowMs),
    findOffsets(cluster, call, partitions, beginning),
    findReaders(groups),
  ]);
  return plan.map(({ topic, partition, to: beforeOffset }) => {
    const startOffset = Math.min(starts({ topic, partition }) ?? 0, beforeOffset);
    const unread = unreadOf({ topic, partition }, startOffset, beforeOffset);
    return { topic, partition, startOffset, beforeOffset, unread };
  });
}

/** The broker would refuse these after the question. @throws CliError */
async function requireDeletable(call: CallBroker, topics: ReadonlySet<string>): Promise<void> {
  const settings = await readOwnSettings(call, 'topic', [...topics]);
  for (const topic of topics) {
    const isCompacted = settings.get(topic)?.['cleanup.policy'] === 'compact';
    const reason = isInternalTopic(topic) ? 'the brokers need them' : isCompacted && reasons['POLICY_VIOLATION'];
    if (reason) throw new CliError('CLI_FAILED', `the records of ${topic} cannot be deleted: ${reason}`);
  }
}

/** Partitions that end before an offset lose all records, if another one reaches it. */
async function withinRange(
  { cluster, call }: GroupCluster,
  partitions: readonly NamedPartition[],
  target: ResetTarget,
): Promise<ResetTarget> {
  if (target.kind !== 'offset' && target.kind !== 'listed') return target;
  const endOf = await findOffsets(cluster, call, partitions, end);
  if (target.kind === 'listed') {
    const toEnds = Array.from(partitions, (each) => [nameOf(each), endOf(each) ?? 0] as const);
    const ends = new Map(toEnds);
    const offsets = Array.from(target.offsets, ([name, offset]) => {
      return [name, offset === Number.POSITIVE_INFINITY ? (ends.get(name) ?? 0) : offset] as const;
    });
    return { ...target, offsets: new Map(offsets) };
  }
  const wanted = Number(target.offset);
  const isReached = partitions.some((partition) => (endOf(partition) ?? -1) >= wanted);
  if (!isReached) return target;
  const offsets = partitions.map((each) => [nameOf(each), Math.min(wanted, endOf(each) ?? wanted)] as const);
  return { kind: 'listed', offsets: new Map(offsets), source: '--before-offset' };
}

type Readers = (partition: NamedPartition, start: number, before: number) => PlannedDeletion['unread'];

/** Looks up which groups have not read some records. Without permission to see groups, there are none. */
async function findReaders({ cluster, call }: GroupCluster): Promise<Readers> {
  const offsets: ReadonlyMap<string, readonly GroupOffset[]> = await listGroups(cluster, call)
    .then(({ groups }) => findGroupOffsets(cluster, call, groups))
    .catch(fallbackTo(new Map()));
  const byPartition = Map.groupBy(
    Array.from(offsets, ([group, committed]) => committed.map((each) => ({ ...each, group }))).flat(),
    nameOf,
  );
  return (partition, start, before) =>
    (byPartition.get(nameOf(partition)) ?? [])
      .map(({ group, committedOffset }) => ({ group, records: before - Math.max(start, committedOffset) }))
      .filter(({ records }) => records > 0);
}

/** Deletes records at the leaders of their partitions. @throws CliError that names each partition that still has them */
export async function deleteRecords({ cluster, call }: GroupCluster, plan: readonly PlannedDeletion[]): Promise<void> {
  const leaders = leadersOf(cluster);
  const failures: string[] = [];
  const askLeader = async ([leader, led]: readonly [number, readonly PlannedDeletion[]]): Promise<void> => {
    const topics = Array.from(
      Map.groupBy(led, ({ topic }) => topic),
      ([name, of]) => ({
        name,
        partitions: of.map(({ partition, beforeOffset }) => ({ partitionIndex: partition, offset: beforeOffset })),
      }),
    );
    const answer = await call(leader, apis.deleteRecords, { topics, timeoutMs }, deleteRecordsVersion);
    for (const { name: topic, partitions } of answer.topics) {
      for (const { partitionIndex: partition, errorCode } of partitions) {
        if (errorCode === 0) continue;
        const error = errorNameOf(errorCode);
        failures.push(`${nameOf({ topic, partition })}: ${reasons[error] ?? describeError(error)}`);
      }
    }
  };
  const byLeader = Map.groupBy(plan, (each) => leaders.get(nameOf(each)) ?? -1);
  const outcomes = await Promise.allSettled(Array.from(byLeader, askLeader));
  for (const outcome of outcomes) if (outcome.status === 'rejected') failures.push(toError(outcome.reason).message);
  if (failures.length > 0) throw new CliError('CLI_FAILED', `not all records were deleted: ${failures.join('; ')}`);
}
