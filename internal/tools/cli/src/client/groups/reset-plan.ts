import { apis, batchCompression, createCompression, decodeRecords } from '@streambus/kafka';
import { CliError } from '../../base/errors.ts';
import type { NamedPartition } from './described-groups.ts';
import { beginning, end, findOffsets, leadersOf, nameOf, type OffsetLookup } from './end-offsets.ts';
import type { GroupCluster } from './found-groups.ts';
import { findLastOffsets } from './last-records.ts';
import type { ResetTarget } from './reset-target.ts';

/** A partition whose committed offset is to change. */
export interface PlannedOffset extends NamedPartition {
  /** Null: none is committed. */
  readonly from: number | null;
  readonly to: number;
}

/** A partition with the offset that a group has committed. */
export interface CommittedPartition extends NamedPartition {
  readonly committedOffset: number | null;
}

/**
 * Finds the new offset of each partition. It lies between the first record that is kept and the end.
 *
 * @throws CliError for a partition without a leader, or an offset behind the end
 */
export async function planReset(
  groups: GroupCluster,
  partitions: readonly CommittedPartition[],
  target: ResetTarget,
  nowMs: number,
): Promise<readonly PlannedOffset[]> {
  const { cluster, call } = groups;
  const [starts, ends] = await Promise.all([
    findOffsets(cluster, call, partitions, beginning),
    findOffsets(cluster, call, partitions, end),
  ]);
  const wantedOf = await wantedOffsets(groups, partitions, target, { starts, ends, nowMs });
  return partitions.map((partition) => {
    const [first, last] = [starts(partition), ends(partition)];
    if (first === undefined || last === undefined) {
      const advice = '"streambus cluster status" shows partitions without a leader';
      throw new CliError('CLI_FAILED', `the leader of ${nameOf(partition)} does not respond; ${advice}`);
    }
    const wanted = wantedOf(partition, first, last);
    const isRelative = target.kind === 'byRecords';
    if (wanted > last && !isRelative) {
      const where = target.kind === 'listed' ? ` in ${target.source}` : '';
      const message = `offset ${wanted}${where} is beyond the end of ${nameOf(partition)}; allowed: ${first} to ${last}`;
      throw new CliError('CLI_FAILED', message);
    }
    const { topic, partition: index, committedOffset: from } = partition;
    return { topic, partition: index, from, to: Math.min(Math.max(wanted, first), last) };
  });
}

type WantedOffset = (partition: CommittedPartition, first: number, last: number) => number;

interface Surroundings {
  readonly starts: OffsetLookup;
  readonly ends: OffsetLookup;
  readonly nowMs: number;
}

async function wantedOffsets(
  groups: GroupCluster,
  partitions: readonly CommittedPartition[],
  target: ResetTarget,
  { starts, ends, nowMs }: Surroundings,
): Promise<WantedOffset> {
  if (target.kind === 'beginning') return (_, first) => first;
  if (target.kind === 'end') return (_, __, last) => last;
  if (target.kind === 'offset') return () => Number(target.offset);
  if (target.kind === 'last') {
    const ranges = partitions.flatMap(({ topic, partition }) => {
      const [start, to] = [starts({ topic, partition }), ends({ topic, partition })];
      return start === undefined || to === undefined ? [] : [{ topic, partition, start, end: to }];
    });
    const offsets = await findLastOffsets(groups, ranges, Number(target.records));
    return (partition, first) => offsets.get(nameOf(partition)) ?? first;
  }
  if (target.kind === 'listed') return (partition) => target.offsets.get(nameOf(partition)) ?? 0;
  if (target.kind === 'byRecords') return (partition) => requireOffset(partition) + target.records;
  const times =
    target.kind === 'byTime'
      ? await positionTimes(groups, partitions, ends, nowMs)
      : new Map(partitions.map((partition) => [nameOf(partition), Number(target.timestamp)]));
  const byMs = target.kind === 'byTime' ? target.ms : 0;
  const timeOf = (partition: NamedPartition): number => Math.max(0, (times.get(nameOf(partition)) ?? nowMs) + byMs);
  const found = await findOffsets(groups.cluster, groups.call, partitions, timeOf);
  return (partition, _, last) => {
    const offset = found(partition) ?? -1;
    return offset < 0 ? last : offset;
  };
}

function requireOffset(partition: CommittedPartition): number {
  if (partition.committedOffset !== null) return partition.committedOffset;
  const reason = `the group has no committed offset in ${nameOf(partition)}, so --by has no starting point`;
  throw new CliError('CLI_FAILED', `${reason}; use --to-beginning, --to-end, --to-offset or --to-time`);
}

/** Fetches that run at the same time. */
const fetchesAtOnce = 16;

/** The time of the next record that the group reads in each partition, or now where it has read everything. */
async function positionTimes(
  groups: GroupCluster,
  partitions: readonly CommittedPartition[],
  ends: OffsetLookup,
  nowMs: number,
): Promise<ReadonlyMap<string, number>> {
  const leaders = leadersOf(groups.cluster);
  const times = new Map<string, number>();
  const waiting = [...partitions];
  const work = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const offset = requireOffset(next);
      const hasRead = offset >= (ends(next) ?? 0);
      const time = hasRead ? nowMs : await timeAt(groups, leaders.get(nameOf(next)) ?? -1, next, offset);
      times.set(nameOf(next), Math.min(time ?? nowMs, nowMs));
    }
  };
  await Promise.all(Array.from({ length: fetchesAtOnce }, work));
  return times;
}

/** Fetch has topic ids from version 13 on. */
const fetchVersions = { min: 4, max: 12 };

const compression = createCompression();

/** The time of the first record at or after an offset. */
async function timeAt(
  { call }: GroupCluster,
  leader: number,
  { topic, partition }: NamedPartition,
  fetchOffset: number,
): Promise<number | undefined> {
  // A broker sends the first batch whole, however small the limit is.
  const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1 }];
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes: 1, topics: [{ topic, partitions }] };
  const { responses } = await call(leader, apis.fetch, request, fetchVersions);
  const records = responses[0]?.partitions[0]?.records;
  if (!records || records.length === 0) return undefined;
  const codec = await compression.load(batchCompression(records) ?? 'none');
  const rest = [...decodeRecords(records, 0, { codec })].filter(({ offset }) => offset >= fetchOffset);
  return rest[0]?.timestamp;
}
