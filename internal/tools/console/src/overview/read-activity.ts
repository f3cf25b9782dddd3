import { BrokerError, findTopics } from '@streambus/broker-api';
import {
  type ListedGroup,
  listGroups,
  listOffsets,
  logEnd,
  logStart,
  partitionName,
  readMetadata,
} from '@streambus/client/admin';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { type GroupLag, readLags } from '../operations/figures.ts';

const timeoutMs = 3000;
/** Small pages keep the turns of the event loop short. */
const topicsPerPage = 200;

/** Gives up on a broker after its first timeout, so that one that hangs delays a series of requests only once. */
export function failFast(cluster: ClusterClient): ClusterClient {
  const failures = new Map<number, BrokerError>();
  return {
    brokerId: cluster.brokerId,
    async call(target, api, request, limits) {
      const broker = typeof target === 'object' && 'broker' in target ? target.broker : undefined;
      const failure = broker === undefined ? undefined : failures.get(broker);
      if (failure !== undefined) throw failure;
      try {
        return await cluster.call(target, api, request, { timeoutMs, ...limits });
      } catch (thrown) {
        if (broker !== undefined && thrown instanceof BrokerError && thrown.retriable) failures.set(broker, thrown);
        throw thrown;
      }
    },
  };
}

export interface TopicState {
  readonly name: string;
  readonly id: string | undefined;
  readonly isQueue: boolean;
  /** By partition; undefined without a response of the leader. */
  readonly endOffsets: readonly (number | undefined)[];
  readonly startOffsets: readonly (number | undefined)[];
  readonly isOffline: boolean;
  readonly isUnderReplicated: boolean;
  readonly hasSingleReplica: boolean;
}

/** Reads the topics that the user may describe, without the internal ones. */
export async function readTopicStates(cluster: ClusterClient): Promise<readonly TopicState[]> {
  const states: TopicState[] = [];
  const request = { search: '', limit: topicsPerPage, includeInternal: false, onlyProblems: false };
  for (let after: string | null = null, isLast = false; !isLast;) {
    const page = await cluster.call('any', findTopics, { ...request, after });
    const names: readonly string[] = page.topics.map(({ name }) => name);
    const { topics, partitions: all } = await readMetadata(cluster, names);
    const [ends, starts] = await Promise.all([listOffsets(cluster, all, logEnd), listOffsets(cluster, all, logStart)]);
    for (const { name, id, isQueue, partitions } of topics.values()) {
      states.push({
        name,
        id,
        isQueue: isQueue === true,
        endOffsets: partitions.map((partition) => ends.values.get(partitionName(partition))),
        startOffsets: partitions.map((partition) => starts.values.get(partitionName(partition))),
        isOffline: partitions.some(({ leader }) => leader < 0),
        isUnderReplicated: partitions.some(({ replicas, inSyncReplicas }) => inSyncReplicas.length < replicas.length),
        hasSingleReplica: partitions.some(({ replicas }) => replicas.length === 1),
      });
    }
    after = names.at(-1) ?? null;
    isLast = page.isLast;
  }
  return states;
}

export interface GroupStates {
  /** With Describe on the cluster, this includes groups that the user may not describe. */
  readonly listed: readonly ListedGroup[];
  readonly lags: readonly GroupLag[];
  /** The brokers whose groups are missing. */
  readonly unavailable: readonly number[];
}

export async function readGroupStates(cluster: ClusterClient): Promise<GroupStates> {
  // Unlike the lags, the list says when a coordinator has no leader or is still loading.
  const { groups, brokerIds, errors } = await listGroups(cluster);
  const { lags, unavailable } = await readLags(cluster, brokerIds, {});
  return {
    listed: groups,
    lags,
    unavailable: [...new Set([...errors.keys(), ...unavailable])].sort((one, other) => one - other),
  };
}
