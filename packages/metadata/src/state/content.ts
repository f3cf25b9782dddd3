import { emptySortedMap, sortedMapOf } from '@streambus/runtime';
import { noLoad } from './draft.ts';
import { addFilters } from './partition-filters.ts';
import { noSecurity, securityOf } from './security.ts';
import {
  type BrokerLoad,
  type MetadataContent,
  type MetadataState,
  metadataVersion,
  type Partition,
  type ResourceConfigs,
} from './state.ts';

/** No settings of groups, client metrics or mirrors. */
export const noResourceConfigs: ResourceConfigs = {
  group: emptySortedMap(),
  clientMetrics: emptySortedMap(),
  mirror: emptySortedMap(),
};

/** The state before the first command. */
export function emptyState(): MetadataState {
  return stateFromContent({
    version: metadataVersion(0),
    brokers: [],
    topics: [],
    clusterConfigs: new Map(),
    resourceConfigs: noResourceConfigs,
    featureLevels: new Map(),
    nextProducerId: 0,
  });
}

/**
 * Makes a state from the content of a snapshot, and derives the rest. Verify a state from outside with `checkState`.
 */
export function stateFromContent(content: MetadataContent): MetadataState {
  const brokers = [...content.brokers];
  const topics = [...content.topics];
  for (const { partitions } of topics) addFilters(partitions);
  const { version, clusterConfigs, resourceConfigs, featureLevels, nextProducerId } = content;
  return {
    version,
    brokers: sortedMapOf(brokers.map((broker) => [broker.brokerId, broker])),
    topics: sortedMapOf(topics.map((topic) => [topic.name, topic])),
    topicNamesById: sortedMapOf(topics.map((topic) => [topic.topicId, topic.name])),
    brokerLoads: sortedMapOf(countLoads({ brokers, topics })),
    clusterConfigs,
    resourceConfigs,
    featureLevels,
    nextProducerId,
    ...securityOf({ ...noSecurity, ...content }),
  };
}

/** The content of a snapshot of a state. */
export function contentOf(state: MetadataState): MetadataContent {
  const { version, brokers, topics, clusterConfigs, resourceConfigs, featureLevels, nextProducerId } = state;
  return {
    version,
    brokers: brokers.values(),
    topics: topics.values(),
    clusterConfigs,
    resourceConfigs,
    featureLevels,
    nextProducerId,
    ...securityOf(state),
  };
}

/** Counts the partitions of every broker, including brokers that are replicas and not registered. */
export function countLoads({
  brokers,
  topics,
}: Pick<MetadataContent, 'brokers' | 'topics'>): ReadonlyMap<number, BrokerLoad> {
  const count = new LoadCount();
  for (const { brokerId } of brokers) count.addBroker(brokerId);
  for (const { partitions } of topics) count.addPartitions(partitions);
  return count.loads;
}

/** {@link countLoads} in steps: first all brokers, then partitions. */
export class LoadCount {
  readonly #loads = new Map<number, { -readonly [Field in keyof BrokerLoad]: BrokerLoad[Field] }>();

  /** By broker id, in the order in which they were added. */
  get loads(): ReadonlyMap<number, BrokerLoad> {
    return this.#loads;
  }

  addBroker(brokerId: number): void {
    this.#loads.set(brokerId, { ...noLoad });
  }

  addPartitions(partitions: readonly Partition[]): void {
    for (const { replicas, leader } of partitions) {
      for (const brokerId of replicas) this.#add(brokerId, 'replicaCount');
      this.#add(replicas[0], 'preferredLeaderCount');
      this.#add(leader, 'leaderCount');
    }
  }

  #add(brokerId: number | undefined, field: keyof BrokerLoad): void {
    if (brokerId === undefined) return;
    const load = this.#loads.get(brokerId) ?? { ...noLoad };
    this.#loads.set(brokerId, load);
    load[field] += 1;
  }
}
