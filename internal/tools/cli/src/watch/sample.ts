import { type Clock, fallbackTo } from '@streambus/runtime';
import { type Balance, readBalance } from '../client/balance.ts';
import { describeCluster } from '../client/cluster-description.ts';
import type { ClientConnection } from '../client/connection.ts';
import type { ClusterDescription } from '../client/described-cluster.ts';
import { end, findOffsets } from '../client/groups/end-offsets.ts';
import { connectToGroups } from '../client/groups/found-groups.ts';
import { findGroupOffsets, totalLag } from '../client/groups/group-offsets.ts';
import { listGroups } from '../client/groups/listed-groups.ts';
import { createBrokerCalls } from '../client/protocol-call.ts';

/** A partition at one moment. */
export interface SampledPartition {
  readonly topic: string;
  readonly partition: number;
  /** -1: none. */
  readonly leader: number;
  readonly replicas: number;
  readonly inSync: number;
  /** Undefined: its leader has not answered. */
  readonly endOffset: number | undefined;
}

/** The state of a cluster at one moment. */
export interface Sample {
  readonly timeMs: number;
  readonly monotonicMs: number;
  readonly cluster: ClusterDescription;
  readonly partitions: readonly SampledPartition[];
  readonly groups: readonly { readonly group: string; readonly state: string; readonly lag: number | null }[];
  /** Undefined where there is no controller, or one of an older version. */
  readonly balance: Balance | undefined;
}

const what = 'cannot watch the cluster';

/** Asks the cluster for everything that is shown. @throws CliError if no broker answers */
export async function takeSample(connection: ClientConnection, clock: Clock): Promise<Sample> {
  const callAny = createBrokerCalls(connection, what);
  const [cluster, { cluster: brokers, call }] = await Promise.all([
    describeCluster(callAny),
    connectToGroups(connection, what),
  ]);
  const all = brokers.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => ({
      topic: name ?? '',
      partition: partitionIndex,
      leader: leaderId,
      replicas: replicaNodes.length,
      inSync: isrNodes.length,
    })),
  );
  const monotonicMs = clock.monotonicMs();
  const [endOf, { groups }, balance] = await Promise.all([
    findOffsets(brokers, call, all, end),
    listGroups(brokers, call),
    cluster.controller < 0 ? undefined : readBalance(callAny).catch(fallbackTo(undefined)),
  ]);
  // A coordinator that has just changed does not hide the rest.
  const offsets = await findGroupOffsets(brokers, call, groups).catch(fallbackTo(undefined));
  return {
    timeMs: clock.wallTimeMs(),
    monotonicMs,
    cluster,
    balance,
    partitions: all.map((each) => ({ ...each, endOffset: endOf(each) })),
    groups: groups.map(({ group, state }) => ({ group, state, lag: totalLag(offsets?.get(group) ?? []) })),
  };
}

/** The addresses of all running brokers, so that the loss of the first one is survived. */
export function withBrokersOf(connection: ClientConnection, { cluster }: Sample): ClientConnection {
  const running = cluster.brokers.flatMap(({ address, status }) => (status === 'fenced' || !address ? [] : address));
  return { ...connection, bootstrapBrokers: [...new Set([...running, ...connection.bootstrapBrokers])] };
}
