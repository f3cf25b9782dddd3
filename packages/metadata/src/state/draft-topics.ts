import { assert, type SortedMap } from '@streambus/runtime';
import { addFilters, inheritFilters } from './partition-filters.ts';
import type { ConfigValues, MetadataState, Partition, Topic } from './state.ts';

export interface TopicEdit {
  /** The topic before the command. */
  readonly before: Topic | undefined;
  /** The topic now; undefined if it is deleted. */
  after: Topic | undefined;
  /** The partition list of `after` if it was copied for this command, so that it can be changed in place. */
  owned: Partition[] | undefined;
  /** Indexes of replaced partitions of `before`, in the order of replacement; an index can occur twice. */
  readonly replaced: number[];
}

/**
 * The topics of a state that is being changed. However many partitions of a topic a command changes, their list is
 * copied once, and however many topics it changes, the map is built once.
 */
export class DraftTopics {
  readonly #base: MetadataState;
  readonly #edits = new Map<string, TopicEdit>();
  #addedIds: Set<string> | undefined;
  #map: SortedMap<string, Topic> | undefined;
  /** The topic that was read last and is unchanged: a command reads its topic several times. */
  #lastRead: Topic | undefined;

  constructor(base: MetadataState) {
    this.#base = base;
    this.#map = base.topics;
  }

  /** All topics at this moment. Later changes do not affect the result. */
  get map(): SortedMap<string, Topic> {
    this.#map ??= merged(this.#base.topics, this.#edits);
    return this.#map;
  }

  /** The changed topics, by name. */
  get edits(): ReadonlyMap<string, TopicEdit> {
    return this.#edits;
  }

  get(name: string): Topic | undefined {
    if (this.#lastRead?.name === name) return this.#lastRead;
    const edit = this.#edits.get(name);
    if (edit !== undefined) return edit.after;
    this.#lastRead = this.#base.topics.get(name);
    return this.#lastRead;
  }

  /**
   * Whether a topic has the id, or had it before the command: reusing the id of a deleted topic would hide the
   * deletion.
   */
  hasId(topicId: string): boolean {
    return this.#addedIds?.has(topicId) === true || this.#base.topicNamesById.has(topicId);
  }

  /** Adds a topic without partitions. */
  add(topic: Omit<Topic, 'partitions'>): void {
    const owned: Partition[] = [];
    this.#addedIds ??= new Set();
    this.#addedIds.add(topic.topicId);
    this.#put(this.#editOf(topic.name), { ...topic, partitions: owned }, owned);
  }

  remove(topic: Topic): void {
    this.#addedIds?.delete(topic.topicId);
    this.#put(this.#editOf(topic.name), undefined, undefined);
  }

  setConfigs(topic: Topic, configs: ConfigValues): void {
    const edit = this.#editOf(topic.name);
    this.#put(edit, { ...topic, configs }, edit.owned);
  }

  /** The partitions of an existing topic, to append to in place, or to replace with their index added to `replaced`. */
  partitionsOf(topic: Topic): { readonly owned: Partition[]; readonly replaced: number[] } {
    const { name, topicId, configs } = topic;
    // An unchanged topic is also the topic before the command.
    const edit = this.#edits.get(name) ?? this.#newEdit(name, topic);
    const owned = edit.owned ?? topic.partitions.slice();
    if (edit.owned === undefined) this.#put(edit, { name, topicId, configs, partitions: owned }, owned);
    return { owned, replaced: edit.replaced };
  }

  /** Ends the changes of partition lists. */
  finish(): void {
    for (const { before, after, owned, replaced } of this.#edits.values()) {
      if (owned === undefined) continue;
      if (before !== undefined && before.topicId === after?.topicId) inheritFilters(before.partitions, owned, replaced);
      else addFilters(owned);
    }
  }

  /** The map from ids to names for {@link map}. */
  namesById(): SortedMap<string, string> {
    const added: [string, string][] = [];
    let names = this.#base.topicNamesById;
    for (const { before, after } of this.#edits.values()) {
      if (before?.topicId === after?.topicId) continue;
      if (before !== undefined) names = names.delete(before.topicId);
      if (after !== undefined) added.push([after.topicId, after.name]);
    }
    return added.length === 0 ? names : names.setAll(added);
  }

  #editOf(name: string): TopicEdit {
    return this.#edits.get(name) ?? this.#newEdit(name, this.#base.topics.get(name));
  }

  #newEdit(name: string, before: Topic | undefined): TopicEdit {
    const edit: TopicEdit = { before, after: before, owned: undefined, replaced: [] };
    this.#edits.set(name, edit);
    this.#lastRead = undefined;
    return edit;
  }

  #put(edit: TopicEdit, after: Topic | undefined, owned: Partition[] | undefined): void {
    assert(owned === undefined || after?.partitions === owned, 'an owned list is the one of the topic');
    edit.after = after;
    edit.owned = owned;
    this.#map = undefined;
  }
}

function merged(base: SortedMap<string, Topic>, edits: ReadonlyMap<string, TopicEdit>): SortedMap<string, Topic> {
  if (edits.size === 1) {
    for (const [name, { after }] of edits) return after === undefined ? base.delete(name) : base.set(name, after);
  }
  const present: [string, Topic][] = [];
  let topics = base;
  for (const [name, { after }] of edits) {
    if (after === undefined) topics = topics.delete(name);
    else present.push([name, after]);
  }
  return topics.setAll(present);
}
