import { partitionName } from '@streambus/client/admin';
import { countedPartitions } from '@streambus/runtime';
import type { Balance } from '../client/balance.ts';
import type { Sample, SampledPartition } from './sample.ts';

/** The report of `streambus cluster watch`; `--json` prints it unchanged. Null means unknown, as rates are at first. */
export interface WatchReport {
  readonly time: string;
  readonly clusterId: string | null;
  readonly controller: number;
  /** Descriptions of the problems, most severe first. */
  readonly problems: readonly string[];
  readonly partitions: number;
  readonly recordsPerSecond: number | null;
  readonly brokers: readonly WatchedBroker[];
  /** Topics by their rate, the fastest first. */
  readonly topics: readonly { readonly topic: string; readonly recordsPerSecond: number | null }[];
  /** Groups by their lag, the largest first. */
  readonly groups: readonly WatchedGroup[];
  /** Partitions that the cluster moves automatically; null if unknown. */
  readonly balance: Balance | null;
}

export interface WatchedBroker {
  readonly id: number;
  readonly status: string;
  readonly address: string;
  readonly leaders: number;
  readonly replicas: number;
  readonly metadata: string;
  readonly recordsPerSecond: number | null;
}

export interface WatchedGroup {
  readonly group: string;
  readonly state: string;
  readonly lag: number | null;
  readonly isBeyondEnd?: true;
  /** Records by which the lag grows each second. */
  readonly lagPerSecond: number | null;
}

/** Compares two samples. @param before - undefined for the first sample */
export function reportOn(now: Sample, before: Sample | undefined): WatchReport {
  const seconds = before === undefined ? 0 : (now.monotonicMs - before.monotonicMs) / 1000;
  const perSecond = (change: number): number | null => (seconds > 0 ? Math.round(change / seconds) : null);
  const ends = new Map(before?.partitions.map((each) => [partitionName(each), each.endOffset]));
  // The end offset can decrease if a partition was recreated or lost records.
  const added = (each: SampledPartition): number =>
    Math.max(0, (each.endOffset ?? 0) - (ends.get(partitionName(each)) ?? each.endOffset ?? 0));
  const rateOf = (some: readonly SampledPartition[] = []): number | null =>
    perSecond(some.reduce((sum, each) => sum + added(each), 0));
  const byLeader = Map.groupBy(now.partitions, ({ leader }) => leader);
  const byTopic = Map.groupBy(now.partitions, ({ topic }) => topic);
  const lags = new Map(before?.groups.map(({ group, lag }) => [group, lag]));
  const { cluster } = now;
  return {
    time: new Date(now.timeMs).toISOString(),
    clusterId: cluster.clusterId,
    controller: cluster.controller,
    problems: problemsOf(now),
    balance: now.balance ?? null,
    partitions: now.partitions.length,
    recordsPerSecond: rateOf(now.partitions),
    brokers: cluster.brokers.map(({ id, status, address, leaders, replicas, metadata }) => ({
      id,
      status,
      address,
      leaders,
      replicas,
      metadata,
      recordsPerSecond: rateOf(byLeader.get(id)),
    })),
    topics: Array.from(byTopic, ([topic, partitions]) => ({ topic, recordsPerSecond: rateOf(partitions) }))
      .filter((each) => !isInternal(each))
      .sort(
        (one, other) =>
          (other.recordsPerSecond ?? 0) - (one.recordsPerSecond ?? 0) || (one.topic < other.topic ? -1 : 1),
      ),
    groups: now.groups
      .map((sampled) => {
        const { group, lag } = sampled;
        const earlier = lags.get(group) ?? null;
        return { ...sampled, lagPerSecond: lag === null || earlier === null ? null : perSecond(lag - earlier) };
      })
      .sort((one, other) => (other.lag ?? -1) - (one.lag ?? -1) || (one.group < other.group ? -1 : 1)),
  };
}

const shownNames = 3;

function isInternal({ topic }: { readonly topic: string }): boolean {
  return topic.startsWith('__');
}

function problemsOf({ cluster, partitions, brokerProblems }: Sample): readonly string[] {
  const count = (some: readonly SampledPartition[], are: string): readonly string[] => {
    if (some.length === 0) return [];
    // List user topics first, because they are more recognizable than internal ones.
    const inOrder = some.toSorted((one, other) => Number(isInternal(one)) - Number(isInternal(other)));
    const names = inOrder.slice(0, shownNames).map(partitionName).join(', ');
    return [`${countedPartitions(some.length)} ${are}: ${names}${some.length > shownNames ? ', …' : ''}`];
  };
  const down = cluster.brokers.filter(({ status }) => status !== 'active');
  const lost = cluster.lostReplicas.length;
  return [
    ...(cluster.controller < 0
      ? [`there is no controller${cluster.waitsFor ? `; the cluster ${cluster.waitsFor}` : ''}`]
      : []),
    ...count(
      partitions.filter(({ leader }) => leader < 0),
      'without a leader',
    ),
    ...down.map(({ id, status }) => `broker ${id} is ${status}`),
    ...brokerProblems.map(({ summary }) => summary),
    ...count(
      partitions.filter(({ leader, replicas, inSync }) => leader >= 0 && inSync < replicas),
      'with a replica that is not in sync',
    ),
    ...(lost > 0
      ? [`${lost === 1 ? 'a replica' : `${lost} replicas`} lost records; see "streambus cluster status"`]
      : []),
  ];
}
