import type { SortedMap } from '@streambus/runtime';
import { sameFields, sameList } from './partition-fields.ts';
import type {
  Broker,
  BrokerEndpoint,
  ConfigValues,
  MetadataState,
  MetadataVersion,
  Partition,
  ResourceConfigs,
  SupportedFeature,
  Topic,
} from './state.ts';

/** A changed partition. */
export interface PartitionDelta {
  readonly name: string;
  readonly topicId: string;
  readonly partition: number;
  /** Undefined for a new partition. */
  readonly before: Partition | undefined;
  /** Undefined for a deleted partition. */
  readonly after: Partition | undefined;
}

/**
 * The changes of one step. Names, ids and partitions are sorted. A topic that was deleted and recreated with the same
 * name is in both lists.
 */
export interface MetadataDelta {
  /** The version before the step. */
  readonly fromVersion: MetadataVersion;
  /** The version after the step: the next one, or a later one if a snapshot was installed. */
  readonly version: MetadataVersion;
  readonly topicsCreated: readonly Topic[];
  /** The topics before their deletion. */
  readonly topicsDeleted: readonly Topic[];
  /** Names of existing topics whose settings changed. */
  readonly topicsConfigured: readonly string[];
  /** Every new, deleted or changed partition. */
  readonly partitions: readonly PartitionDelta[];
  /** Ids of new and changed brokers. */
  readonly brokersChanged: readonly number[];
  /** Ids of removed brokers. */
  readonly brokersRemoved: readonly number[];
  readonly clusterConfigsChanged: boolean;
  readonly resourceConfigsChanged: boolean;
  readonly featureLevelsChanged: boolean;
  readonly nextProducerIdChanged: boolean;
  /** This flag and the following ones may be true after a snapshot was installed even if nothing changed. */
  readonly accessRulesChanged: boolean;
  readonly scramCredentialsChanged: boolean;
  readonly clientQuotasChanged: boolean;
  readonly delegationTokensChanged: boolean;
}

/**
 * The difference between two states, such as before and after a snapshot was installed.
 *
 * Compares every topic, so the time grows with the state. The delta of a command is made from the objects that it
 * changed.
 */
export function diffStates(before: MetadataState, after: MetadataState): MetadataDelta {
  const comparison = new StateComparison(before);
  for (const topic of after.topics.values()) comparison.add(topic);
  return comparison.finish(after);
}

/** A version of {@link diffStates} for a state whose topics are added incrementally, sorted by name. */
export class StateComparison {
  readonly before: MetadataState;
  readonly #changes = noChanges();
  readonly #topicsBefore: Iterator<Topic, undefined>;
  /** The first earlier topic that is not compared yet. */
  #next: Topic | undefined;

  constructor(before: MetadataState) {
    this.before = before;
    this.#topicsBefore = before.topics.values();
    this.#next = this.#topicsBefore.next().value;
  }

  add(after: Topic): void {
    while (this.#next !== undefined && this.#next.name < after.name) this.#takeDeleted(this.#next);
    const before = this.#next?.name === after.name ? this.#next : undefined;
    if (before !== undefined) this.#next = this.#topicsBefore.next().value;
    compareTopics({ before, after }, this.#changes);
  }

  /** @param after - the state whose topics were added */
  finish(after: MetadataState): MetadataDelta {
    while (this.#next !== undefined) this.#takeDeleted(this.#next);
    const brokerIds = new Set([...this.before.brokers.keys(), ...after.brokers.keys()]);
    return deltaWith(this.before, after, this.#changes, brokerIds);
  }

  #takeDeleted(before: Topic): void {
    compareTopics({ before, after: undefined }, this.#changes);
    this.#next = this.#topicsBefore.next().value;
  }
}

interface TopicChange {
  readonly before: Topic | undefined;
  readonly after: Topic | undefined;
  /**
   * For a topic that was not recreated: the partitions that may have changed, besides new ones. If absent, all may have
   * changed.
   */
  readonly replaced?: readonly number[];
}

/** {@link diffStates} for the given topics and brokers only. */
export function deltaOf(
  before: MetadataState,
  after: MetadataState,
  topicEdits: Iterable<readonly [string, TopicChange]>,
  brokerIds: ReadonlySet<number>,
): MetadataDelta {
  const changes = noChanges();
  const sorted = [...topicEdits].sort(([one], [other]) => (one < other ? -1 : 1));
  for (const [, edit] of sorted) compareTopics(edit, changes);
  return deltaWith(before, after, changes, brokerIds);
}

function deltaWith(
  before: MetadataState,
  after: MetadataState,
  topics: TopicChanges,
  brokerIds: ReadonlySet<number>,
): MetadataDelta {
  const brokers = [...brokerIds].sort((one, other) => one - other);
  return {
    fromVersion: before.version,
    version: after.version,
    ...topics,
    brokersChanged: brokers.filter((brokerId) => isBrokerChanged(before, after, brokerId)),
    brokersRemoved: brokers.filter((brokerId) => before.brokers.has(brokerId) && !after.brokers.has(brokerId)),
    clusterConfigsChanged: !sameEntries(before.clusterConfigs, after.clusterConfigs),
    resourceConfigsChanged: !sameResourceConfigs(before.resourceConfigs, after.resourceConfigs),
    featureLevelsChanged: !sameEntries(before.featureLevels, after.featureLevels),
    nextProducerIdChanged: before.nextProducerId !== after.nextProducerId,
    accessRulesChanged: isOtherMap(before.accessRules, after.accessRules),
    scramCredentialsChanged: isOtherMap(before.scramCredentials, after.scramCredentials),
    clientQuotasChanged: isOtherMap(before.clientQuotas, after.clientQuotas),
    delegationTokensChanged: isOtherMap(before.delegationTokens, after.delegationTokens),
  };
}

/** Compares by identity, to avoid comparing thousands of entries. */
function isOtherMap(one: SortedMap<string, unknown>, other: SortedMap<string, unknown>): boolean {
  return one !== other && one.size + other.size > 0;
}

interface TopicChanges {
  readonly topicsCreated: Topic[];
  readonly topicsDeleted: Topic[];
  readonly topicsConfigured: string[];
  readonly partitions: PartitionDelta[];
}

function noChanges(): TopicChanges {
  return { topicsCreated: [], topicsDeleted: [], topicsConfigured: [], partitions: [] };
}

function compareTopics({ before, after, replaced }: TopicChange, changes: TopicChanges): void {
  if (before === after) return;
  if (before === undefined || after === undefined || before.topicId !== after.topicId) {
    if (before !== undefined) {
      changes.topicsDeleted.push(before);
      comparePartitions(before, before.partitions, [], changes);
    }
    if (after !== undefined) {
      changes.topicsCreated.push(after);
      comparePartitions(after, [], after.partitions, changes);
    }
    return;
  }
  if (!sameEntries(before.configs, after.configs)) changes.topicsConfigured.push(after.name);
  comparePartitions(after, before.partitions, after.partitions, changes, replaced);
}

function comparePartitions(
  { name, topicId }: Topic,
  before: readonly Partition[],
  after: readonly Partition[],
  { partitions }: TopicChanges,
  replaced?: readonly number[],
): void {
  const compare = (partition: number): void => {
    const old = before[partition];
    const now = after[partition];
    if (!samePartition(old, now)) partitions.push({ name, topicId, partition, before: old, after: now });
  };
  for (const partition of inOrder(replaced, before.length)) compare(partition);
  const count = Math.max(before.length, after.length);
  for (let partition = replaced === undefined ? 0 : before.length; partition < count; partition += 1)
    compare(partition);
}

/** The distinct indexes below `count`, sorted. */
function inOrder(indexes: readonly number[] = [], count: number): readonly number[] {
  const isOrdered = indexes.every((index, at) => index < count && (at === 0 || (indexes[at - 1] ?? index) < index));
  if (isOrdered) return indexes;
  return [...new Set(indexes)].filter((index) => index < count).sort((one, other) => one - other);
}

function samePartition(one: Partition | undefined, other: Partition | undefined): boolean {
  if (one === other) return true;
  if (one === undefined || other === undefined) return false;
  const sameEpochs = one.partitionEpoch === other.partitionEpoch && one.leaderEpoch === other.leaderEpoch;
  return sameEpochs && sameFields(one, other);
}

function isBrokerChanged(before: MetadataState, after: MetadataState, brokerId: number): boolean {
  const old = before.brokers.get(brokerId);
  const now = after.brokers.get(brokerId);
  if (old === now || now === undefined) return false;
  return old === undefined || !sameBroker(old, now);
}

function sameBroker(one: Broker, other: Broker): boolean {
  return (
    one.incarnation === other.incarnation &&
    one.epoch === other.epoch &&
    one.status === other.status &&
    one.rack === other.rack &&
    one.machine === other.machine &&
    demotionText(one) === demotionText(other) &&
    sameEntries(one.configs, other.configs) &&
    sameList(one.endpoints.map(endpointText), other.endpoints.map(endpointText)) &&
    sameList(one.supportedFeatures.map(featureText), other.supportedFeatures.map(featureText))
  );
}

function demotionText({ demotion }: Broker): string {
  return JSON.stringify([demotion?.stage, demotion?.symptom, demotion?.peerId, demotion?.sinceMs]);
}

function endpointText({ listener, host, port }: BrokerEndpoint): string {
  return JSON.stringify([listener, host, port]);
}

function featureText({ name, minLevel, maxLevel }: SupportedFeature): string {
  return JSON.stringify([name, minLevel, maxLevel]);
}

function sameResourceConfigs(one: ResourceConfigs, other: ResourceConfigs): boolean {
  if (one === other) return true;
  return (['group', 'clientMetrics', 'mirror'] as const).every((kind) => {
    const [ours, theirs] = [one[kind], other[kind]];
    const isSame = ([name, configs]: readonly [string, ConfigValues]): boolean =>
      sameEntries(configs, theirs.get(name) ?? new Map());
    return ours === theirs || (ours.size === theirs.size && [...ours].every(isSame));
  });
}

function sameEntries<Value>(one: ReadonlyMap<string, Value>, other: ReadonlyMap<string, Value>): boolean {
  return one === other || (one.size === other.size && [...one].every(([key, value]) => other.get(key) === value));
}
