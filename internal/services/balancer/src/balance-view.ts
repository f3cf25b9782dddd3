import type { MetadataState } from '@streambus/metadata';
import { partitionKey } from '@streambus/runtime';

/** A broker's report on its disk and partitions. */
export interface LoadReport {
  /** Undefined if the operating system does not report it. */
  readonly disk: { readonly usedBytes: number; readonly totalBytes: number } | undefined;
  /** Bytes of its replicas, by {@link partitionKey}. Small ones may be absent. */
  readonly sizes: ReadonlyMap<string, number>;
  /**
   * Bytes that producers write per second to the partitions that it leads, by {@link partitionKey}, measured over
   * minutes; undefined until then. Idle partitions may be absent.
   */
  readonly traffic: ReadonlyMap<string, number> | undefined;
}

/** Everything from which the moves of partitions are decided. */
export interface BalanceView {
  readonly state: Pick<MetadataState, 'brokers' | 'brokerLoads' | 'topics' | 'topicNamesById'>;
  /** Load reports by broker. A broker without a report gets no replicas. */
  readonly reports: ReadonlyMap<number, LoadReport>;
  /** Brokers that have been active for long enough to get partitions. */
  readonly steady: ReadonlySet<number>;
  /** Brokers that have been absent long enough for their replicas to be moved to other brokers. */
  readonly away: ReadonlySet<number>;
  /** Brokers that have lost their last replica to the deletion of a topic or to the balancer, not to an operator. */
  readonly vacated: ReadonlySet<number>;
  /** Partitions, by {@link partitionKey}, whose move was started by an earlier decision. */
  readonly started: ReadonlySet<string>;
  /**
   * Replicas and leaderships, by {@link replicaKey}, that a broker gained or lost recently. They are not moved again
   * for disk usage or traffic, and are not moved back.
   */
  readonly recent: ReadonlySet<string>;
  /** The disk usage, in percent, at which partitions start to move away from a disk. */
  readonly fullPercent: number;
  /** Partitions, by {@link partitionKey}, whose move an operator has cancelled recently. They stay where they are. */
  readonly declined: ReadonlySet<string>;
  /** Whether the traffic was measured after the last traffic-related move. */
  readonly isTrafficNew: boolean;
  /** How many partitions may move at the same time. */
  readonly maxMoves: number;
}

/** A change of a partition's replicas or preferred leader. */
export interface BalanceMove {
  readonly name: string;
  readonly topicId: string;
  readonly partition: number;
  readonly from: readonly number[];
  /** The preferred leader first. */
  readonly to: readonly number[];
  /** The explanation shown to operators. */
  readonly reason: string;
}

/** The balancer's next actions. */
export interface BalanceDecision {
  readonly moves: readonly BalanceMove[];
  /** Moves to brokers that are away. */
  readonly cancelled: readonly { readonly name: string; readonly partition: number; readonly key: string }[];
  /** Brokers that have got their share of the partitions. */
  readonly served: readonly number[];
  /** Brokers that get their share of the partitions again: absent ones when they return, and vacated ones. */
  readonly unserved: readonly number[];
  /** Why nothing can be moved now; empty if nothing prevents it. */
  readonly waitsFor: string;
}

/** The running brokers that are demoted or recovering. They get neither replicas nor leaderships. */
export function demotedBrokers({ brokers }: Pick<MetadataState, 'brokers'>): readonly number[] {
  return [...brokers.values()].flatMap(({ brokerId, demotion, status }) =>
    demotion && status !== 'fenced' ? brokerId : [],
  );
}

/** A partition on one broker. */
export function replicaKey(topicId: string, partition: number, brokerId: number): string {
  return `${partitionKey(topicId, partition)}/${brokerId}`;
}

/**
 * The replicas and leaderships, by {@link replicaKey}, that brokers gain or lose in a move.
 *
 * @param away - brokers that get their replicas back when they return
 */
export function changedBy({ topicId, partition, from, to }: BalanceMove, away: ReadonlySet<number>): readonly string[] {
  const leaders = from[0] === to[0] ? [] : [from[0], to[0]];
  const isChanged = (id: number): boolean => from.includes(id) !== to.includes(id) || leaders.includes(id);
  const brokers = [...new Set([...from, ...to])].filter((id) => isChanged(id) && !away.has(id));
  return brokers.map((id) => replicaKey(topicId, partition, id));
}

/**
 * The setting that marks a broker as having received its share of the partitions. After that it gets partitions only
 * for a specific reason, so that a broker emptied by an operator stays empty.
 */
export const servedKey = 'balance.share.given';
