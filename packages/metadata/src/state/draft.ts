import { assert, type SortedMap } from '@streambus/runtime';
import { MetadataError, quoted } from '../errors/errors.ts';
import { deltaOf, type MetadataDelta } from './delta.ts';
import { DraftTopics } from './draft-topics.ts';
import { type PartitionFilter, visitMatching } from './partition-filters.ts';
import { type SecurityState, securityOf } from './security.ts';
import {
  type Broker,
  type BrokerLoad,
  type ConfigValues,
  type MetadataState,
  type MetadataVersion,
  metadataVersion,
  type Partition,
  type ResourceConfigs,
  type Topic,
} from './state.ts';

type Mutable<Value> = { -readonly [Key in keyof Value]: Value[Key] };

/**
 * The next state while a command is being applied. It is discarded if the command is refused, which makes
 * batches atomic.
 */
export class Draft {
  readonly version: MetadataVersion;
  clusterConfigs: ConfigValues;
  resourceConfigs: ResourceConfigs;
  featureLevels: ReadonlyMap<string, number>;
  nextProducerId: number;
  #security: SecurityState;
  #createdPartitionCount = 0;
  readonly #base: MetadataState;
  #brokers: SortedMap<number, Broker>;
  readonly #topics: DraftTopics;
  readonly #loads = new Map<number, Mutable<BrokerLoad>>();
  readonly #touchedBrokers = new Set<number>();

  constructor(base: MetadataState) {
    this.#base = base;
    this.version = metadataVersion(base.version + 1);
    this.clusterConfigs = base.clusterConfigs;
    this.resourceConfigs = base.resourceConfigs;
    this.featureLevels = base.featureLevels;
    this.nextProducerId = base.nextProducerId;
    this.#security = base;
    this.#brokers = base.brokers;
    this.#topics = new DraftTopics(base);
  }

  get brokers(): SortedMap<number, Broker> {
    return this.#brokers;
  }

  get topics(): SortedMap<string, Topic> {
    return this.#topics.map;
  }

  get security(): SecurityState {
    return this.#security;
  }

  /** Partitions that the command has created so far. */
  get createdPartitionCount(): number {
    return this.#createdPartitionCount;
  }

  /** Whether a topic has the id, or had it before the command. */
  hasTopicId(topicId: string): boolean {
    return this.#topics.hasId(topicId);
  }

  requireBroker(brokerId: number): Broker {
    const broker = this.#brokers.get(brokerId);
    if (broker === undefined) throw new MetadataError('UNKNOWN_BROKER', `broker ${brokerId} is not registered`);
    return broker;
  }

  requireIncarnation(brokerId: number, incarnation: string): Broker {
    const broker = this.requireBroker(brokerId);
    if (broker.incarnation === incarnation) return broker;
    throw new MetadataError(
      'STALE_INCARNATION',
      `broker ${brokerId} is registered as incarnation ${broker.incarnation}; the command names ${quoted(incarnation)}`,
    );
  }

  topic(name: string): Topic | undefined {
    return this.#topics.get(name);
  }

  requireTopic(name: string): Topic {
    const topic = this.topic(name);
    if (topic === undefined) throw new MetadataError('UNKNOWN_TOPIC', `there is no topic ${quoted(name)}`);
    return topic;
  }

  requirePartition(name: string, index: number): Partition {
    const { partitions } = this.requireTopic(name);
    const partition = partitions[index];
    if (partition !== undefined) return partition;
    throw new MetadataError(
      'UNKNOWN_PARTITION',
      `topic ${name} has no partition ${index}; it has 0 to ${partitions.length - 1}`,
    );
  }

  loadOf(brokerId: number): BrokerLoad {
    return this.#loads.get(brokerId) ?? this.#base.brokerLoads.get(brokerId) ?? noLoad;
  }

  changeSecurity(changed: Partial<SecurityState>): void {
    this.#security = { ...securityOf(this.#security), ...changed };
  }

  putBroker(broker: Broker): void {
    this.#touchedBrokers.add(broker.brokerId);
    this.#brokers = this.#brokers.set(broker.brokerId, broker);
    this.#mutableLoad(broker.brokerId);
  }

  removeBroker(brokerId: number): void {
    this.#touchedBrokers.add(brokerId);
    this.#brokers = this.#brokers.delete(brokerId);
  }

  putTopicConfigs(name: string, configs: ConfigValues): void {
    this.#topics.setConfigs(this.requireTopic(name), configs);
  }

  addTopic(topic: Omit<Topic, 'partitions'>, partitions: readonly Partition[]): void {
    this.#topics.add(topic);
    this.addPartitions(topic.name, partitions);
  }

  addPartitions(name: string, added: readonly Partition[]): void {
    const { owned } = this.#topics.partitionsOf(this.requireTopic(name));
    this.#createdPartitionCount += added.length;
    for (const partition of added) {
      this.#count(partition, 1);
      owned.push(partition);
    }
  }

  putPartition(name: string, index: number, partition: Partition): void {
    const { owned, replaced } = this.#topics.partitionsOf(this.requireTopic(name));
    const before = owned[index];
    assert(before !== undefined, () => `topic ${name} has a partition ${index} to be replaced`);
    this.#recount(before, partition);
    owned[index] = partition;
    replaced.push(index);
  }

  /**
   * Replaces each partition of an existing topic by the result of `change`.
   *
   * @param concerned - matches at least the partitions that `change` changes; others may be passed over
   */
  changePartitions(topic: Topic, change: (partition: Partition) => Partition, concerned: PartitionFilter = 0): void {
    let edit: ReturnType<DraftTopics['partitionsOf']> | undefined;
    visitMatching(topic.partitions, concerned, (before, index) => {
      const after = change(before);
      if (after === before) return;
      edit ??= this.#topics.partitionsOf(topic);
      this.#recount(before, after);
      edit.owned[index] = after;
      edit.replaced.push(index);
    });
  }

  removeTopic(topic: Topic): void {
    for (const partition of topic.partitions) this.#count(partition, -1);
    this.#topics.remove(topic);
  }

  /** The next state and a function for its delta. The draft cannot be used afterwards. */
  finish(): { readonly state: MetadataState; readonly delta: () => MetadataDelta } {
    this.#topics.finish();
    const state: MetadataState = {
      version: this.version,
      brokers: this.#brokers,
      topics: this.#topics.map,
      topicNamesById: this.#topics.namesById(),
      brokerLoads: this.#finishedLoads(),
      clusterConfigs: this.clusterConfigs,
      resourceConfigs: this.resourceConfigs,
      featureLevels: this.featureLevels,
      nextProducerId: this.nextProducerId,
      ...securityOf(this.#security),
    };
    return { state, delta: () => deltaOf(this.#base, state, this.#topics.edits, this.#touchedBrokers) };
  }

  #recount(before: Partition, after: Partition): void {
    if (before.replicas !== after.replicas) {
      this.#count(before, -1);
      this.#count(after, 1);
      return;
    }
    // Fencing changes many leaders and no replicas.
    if (before.leader === after.leader) return;
    if (before.leader !== undefined) this.#mutableLoad(before.leader).leaderCount -= 1;
    if (after.leader !== undefined) this.#mutableLoad(after.leader).leaderCount += 1;
  }

  #count(partition: Partition, step: 1 | -1): void {
    for (const brokerId of partition.replicas) this.#mutableLoad(brokerId).replicaCount += step;
    const preferred = partition.replicas[0];
    assert(preferred !== undefined, 'a partition has a replica');
    this.#mutableLoad(preferred).preferredLeaderCount += step;
    if (partition.leader !== undefined) this.#mutableLoad(partition.leader).leaderCount += step;
  }

  #mutableLoad(brokerId: number): Mutable<BrokerLoad> {
    const known = this.#loads.get(brokerId);
    if (known !== undefined) return known;
    const load = { ...(this.#base.brokerLoads.get(brokerId) ?? noLoad) };
    this.#loads.set(brokerId, load);
    return load;
  }

  #finishedLoads(): SortedMap<number, BrokerLoad> {
    let loads = this.#base.brokerLoads;
    for (const brokerId of this.#touchedBrokers) if (!this.#brokers.has(brokerId)) loads = loads.delete(brokerId);
    for (const [brokerId, load] of this.#loads) {
      // The empty load of a removed broker is kept until here, because the same batch may register it again.
      if (!this.#brokers.has(brokerId) && sameLoad(noLoad, load)) continue;
      assert(this.#brokers.has(brokerId), () => `broker ${brokerId}, which holds replicas, is registered`);
      if (!sameLoad(loads.get(brokerId), load)) loads = loads.set(brokerId, load);
    }
    return loads;
  }
}

/** The load of a broker without partitions. */
export const noLoad: BrokerLoad = { replicaCount: 0, leaderCount: 0, preferredLeaderCount: 0 };

function sameLoad(one: BrokerLoad | undefined, other: BrokerLoad): boolean {
  return (
    one !== undefined &&
    one.replicaCount === other.replicaCount &&
    one.leaderCount === other.leaderCount &&
    one.preferredLeaderCount === other.preferredLeaderCount
  );
}
