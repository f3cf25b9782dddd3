import { assert, emptySortedMap, type SortedMap, sortedMapOf } from '@streambus/runtime';
import { LoadCount, noResourceConfigs } from '../state/content.ts';
import { addFilters } from '../state/partition-filters.ts';
import {
  accessRuleKey,
  noSecurity,
  quotaEntityKey,
  type SecurityEntries,
  type SecurityState,
} from '../state/security.ts';
import {
  type Broker,
  type MetadataContent,
  type MetadataState,
  metadataVersion,
  type Partition,
  type Topic,
} from '../state/state.ts';
import {
  brokerViolation,
  headViolation,
  noteSound,
  partitionsViolation,
  securityViolation,
  topicHeadViolation,
} from './check-state.ts';

/** The parts of a state that belong to no broker and no topic. */
export type MetadataHead = Omit<MetadataContent, 'brokers' | 'topics' | keyof SecurityState>;

/** A topic without its partitions. */
type TopicHead = Omit<Topic, 'partitions'>;

/**
 * Accepts a state in parts: first the head, then the entries of {@link SecurityState}, then the brokers, then the
 * topics, each followed by its partitions.
 */
export interface StateParts {
  /**
   * The first violated invariant, as `number: description`. Later parts are ignored. All invariants of
   * {@link MetadataState} are verified when a part is added, so a violation is known immediately.
   */
  readonly violation: string | undefined;
  /** Called once, before all others. */
  setHead(head: MetadataHead): void;
  /** Some entries, sorted by their keys within each kind. */
  addSecurity(entries: SecurityEntries): void;
  /** Sorted by id. */
  addBroker(broker: Broker): void;
  /** Sorted by name. */
  addTopic(topic: TopicHead): void;
  /** The next partitions of the topic that was added last. */
  addPartitions(partitions: readonly Partition[]): void;
  /** All parts were added; {@link violation} is final. */
  end(): void;
}

/** Builds a state from parts. */
export interface MetadataStateBuilder extends StateParts {
  /** The state, after {@link StateParts.end}. Asserts that there is no {@link StateParts.violation}. */
  build(): MetadataState;
}

/** Makes a builder without any parts. */
export function createStateBuilder(): MetadataStateBuilder {
  return new StateBuilder();
}

/** Topics are inserted into the maps in groups of this size, so that every step is short. */
const topicsAtOnce = 256;

/**
 * Adding a part takes time in proportion to its size, and `end` is cheap, so that a state of any size is built in short
 * turns.
 */
export class StateBuilder implements MetadataStateBuilder {
  readonly #onTopic: (topic: Topic) => void;
  readonly #loads = new LoadCount();
  #head: MetadataHead = {
    version: metadataVersion(0),
    clusterConfigs: new Map(),
    resourceConfigs: noResourceConfigs,
    featureLevels: new Map(),
    nextProducerId: 0,
  };
  #security: SecurityState = noSecurity;
  #brokers: SortedMap<number, Broker> = emptySortedMap();
  #lastBrokerId = Number.NEGATIVE_INFINITY;
  #topics: SortedMap<string, Topic> = emptySortedMap();
  #topicNamesById: SortedMap<string, string> = emptySortedMap();
  /** Complete topics that are not in the maps yet, and their names by id. */
  #recentTopics: Topic[] = [];
  readonly #recentNamesById = new Map<string, string>();
  /** The topic whose partitions are being added. */
  #open: { readonly head: TopicHead; readonly partitions: Partition[] } | undefined;
  #violation: string | undefined;
  #ended = false;

  /** @param onTopic - called with every complete topic */
  constructor(onTopic: (topic: Topic) => void = () => {}) {
    this.#onTopic = onTopic;
  }

  get violation(): string | undefined {
    return this.#violation;
  }

  setHead(head: MetadataHead): void {
    assert(this.#brokers.size === 0 && this.#open === undefined, 'the head of a state comes first');
    this.#violation ??= headViolation(head);
    this.#head = head;
  }

  addSecurity(entries: SecurityEntries): void {
    assert(this.#brokers.size === 0 && this.#open === undefined, 'ACLs and users come before brokers and topics');
    if (this.#violation !== undefined) return;
    const { accessRules, scramCredentials, clientQuotas, delegationTokens } = this.#security;
    this.#violation = securityViolation(this.#head, entries);
    this.#security = {
      accessRules: accessRules.setAll(entries.accessRules.map((rule) => [accessRuleKey(rule), rule])),
      scramCredentials: scramCredentials.setAll(entries.scramCredentials),
      clientQuotas: clientQuotas.setAll(entries.clientQuotas.map((quota) => [quotaEntityKey(quota.entity), quota])),
      delegationTokens: delegationTokens.setAll(entries.delegationTokens.map((token) => [token.tokenId, token])),
    };
  }

  addBroker(broker: Broker): void {
    const { brokerId } = broker;
    assert(this.#open === undefined, () => `broker ${brokerId} comes after a topic`);
    if (this.#violation !== undefined) return;
    this.#violation =
      brokerId > this.#lastBrokerId
        ? brokerViolation(this.#head, brokerId, broker)
        : `1: broker ${brokerId} comes after broker ${this.#lastBrokerId}`;
    this.#lastBrokerId = brokerId;
    this.#brokers = this.#brokers.set(brokerId, broker);
    this.#loads.addBroker(brokerId);
  }

  addTopic(head: TopicHead): void {
    const last = this.#open?.head.name;
    this.#endTopic();
    if (this.#violation !== undefined) return;
    this.#violation =
      last !== undefined && head.name <= last
        ? `2: topic ${head.name} comes after topic ${last}`
        : (this.#topicIdViolation(head) ?? topicHeadViolation(this.#head, head));
    this.#open = { head, partitions: [] };
  }

  addPartitions(partitions: readonly Partition[]): void {
    const open = this.#open;
    if (this.#violation !== undefined) return;
    assert(open !== undefined, 'partitions follow their topic');
    const surroundings = { ...this.#head, brokers: this.#brokers };
    this.#violation = partitionsViolation(surroundings, open.head, partitions, open.partitions.length);
    this.#loads.addPartitions(partitions);
    for (const partition of partitions) open.partitions.push(partition);
  }

  end(): void {
    this.#endTopic();
    this.#open = undefined;
    this.#fileRecent();
    this.#ended = true;
  }

  build(): MetadataState {
    assert(this.#ended, 'a state is built when its parts have ended');
    assert(this.#violation === undefined, () => `metadata invariant ${this.#violation}`);
    const state = {
      ...this.#head,
      ...this.#security,
      brokers: this.#brokers,
      topics: this.#topics,
      topicNamesById: this.#topicNamesById,
      brokerLoads: sortedMapOf(this.#loads.loads),
    };
    noteSound(state);
    return state;
  }

  #endTopic(): void {
    if (this.#open === undefined || this.#violation !== undefined) return;
    const { head, partitions } = this.#open;
    if (partitions.length === 0) {
      this.#violation = `3: topic ${head.name} has no partition`;
      return;
    }
    addFilters(partitions);
    const topic = { ...head, partitions };
    this.#recentTopics.push(topic);
    this.#recentNamesById.set(topic.topicId, topic.name);
    if (this.#recentTopics.length >= topicsAtOnce) this.#fileRecent();
    this.#onTopic(topic);
  }

  #fileRecent(): void {
    this.#topics = this.#topics.setAll(this.#recentTopics.map((topic) => [topic.name, topic]));
    this.#topicNamesById = this.#topicNamesById.setAll(this.#recentNamesById);
    this.#recentTopics = [];
    this.#recentNamesById.clear();
  }

  #topicIdViolation({ name, topicId }: TopicHead): string | undefined {
    const other = this.#recentNamesById.get(topicId) ?? this.#topicNamesById.get(topicId);
    return other === undefined ? undefined : `2: topics ${other} and ${name} have the id ${topicId}`;
  }
}
