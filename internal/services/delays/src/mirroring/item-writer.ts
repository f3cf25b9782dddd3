import type { FollowedTopic, TopicStateSource } from '@streambus/service';
import { type Item, isPosition, isRecord, isRemoval, isSchedule, keyOf } from './items.ts';
import type { QueueClient } from './queue-client.ts';

/** Deferred changes are written at this number. Those of topics that are behind are then left to a full comparison. */
const maxDeferred = 50_000;

export interface ItemWriterDependencies {
  readonly here: QueueClient;
  readonly there: QueueClient;
  readonly source: TopicStateSource;
  /** Creates the internal topic unless it exists. */
  createQueues(): Promise<void>;
}

/**
 * Writes the changes that one pass finds. All items have the topic ids of the source.
 *
 * A record that has left the source's queue is in the source's topic. It is removed here only when that part of the
 * topic is copied; the same goes for the runs of a schedule. Until then, a topic only gains items.
 */
export class ItemWriter {
  /** Removals and replacements that wait for the records of their topic. */
  readonly deferred: Map<string, Item> = new Map();
  /** The source ids of the topics that the next pass must compare in full. */
  readonly incomplete: Set<string> = new Set();
  /** The names of the topics whose changes still wait. */
  readonly behind: Set<string> = new Set();
  /** The schedules that this cluster has refused, with its own topic ids. */
  readonly refused: Item[] = [];
  readonly #added = new Map<string, Item>();
  readonly #topics: ReadonlyMap<string, FollowedTopic>;
  readonly #dependencies: ItemWriterDependencies;

  constructor(topics: readonly FollowedTopic[], dependencies: ItemWriterDependencies) {
    this.#topics = new Map(topics.map((topic) => [topic.sourceId, topic]));
    this.#dependencies = dependencies;
  }

  /** Takes an item that this cluster lacks. */
  add(item: Item): void {
    const key = keyOf(item);
    // After a truncation in the source, a record can have the key of one that is still needed here.
    if (isRecord(item) && this.deferred.has(key)) this.deferred.set(key, item);
    else {
      this.deferred.delete(key);
      this.#added.set(key, item);
    }
  }

  /** Takes a removal or a replacement. */
  defer(item: Item): void {
    const key = keyOf(item);
    this.#added.delete(key);
    if (!this.behind.has(this.#nameOf(item))) this.deferred.set(key, item);
  }

  /** Writes what can be written in the middle of a listing. Call it after each page. */
  async writePage(): Promise<void> {
    await this.#write(take(this.#added, (item) => !comesLast(item)));
    if (this.deferred.size < maxDeferred) return;
    await this.#writeDeferred((item) => !comesLast(item));
    for (const { topicId } of take(this.deferred, (item) => this.behind.has(this.#nameOf(item))))
      this.incomplete.add(topicId);
  }

  async finish(): Promise<void> {
    await this.writePage();
    await this.#writeDeferred(() => true);
    await this.#write(take(this.#added, () => true));
  }

  async #writeDeferred(isWanted: (item: Item) => boolean): Promise<void> {
    const { source, there } = this.#dependencies;
    take(this.deferred, ({ topicId }) => !there.known.has(topicId));
    const wanted = [...this.deferred.values()].filter(isWanted);
    for (const name of await source.findBehind(new Set(wanted.map((item) => this.#nameOf(item)))))
      this.behind.add(name);
    await this.#write(take(this.deferred, (item) => isWanted(item) && !this.behind.has(this.#nameOf(item))));
  }

  async #write(all: readonly Item[]): Promise<void> {
    const { here, there, createQueues } = this.#dependencies;
    const items = all.filter(({ topicId }) => there.known.has(topicId));
    if (items.length === 0) return;
    if (here.queueCount === 0) {
      await createQueues();
      await here.schedules();
    }
    const needsValue = (item: Item): boolean => isRecord(item) && !isRemoval(item);
    const translate = (item: Item): Item => ({
      ...item,
      queue: item.ownQueue,
      topicId: this.#topics.get(item.topicId)?.topicId ?? '',
    });
    for await (const records of there.read(items.filter(needsValue))) await here.write('write', records.map(translate));
    const others = items.filter((item) => !needsValue(item)).map(translate);
    const ordered = [...others.filter((item) => !isPosition(item)), ...others.filter(isPosition)];
    this.refused.push(...(await here.write('write', ordered)));
  }

  #nameOf({ topicId }: Item): string {
    return this.#topics.get(topicId)?.name ?? '';
  }
}

/** A position or a schedule says that the records before it are copied. */
export const comesLast = (item: Item): boolean => isSchedule(item) || isPosition(item);

/** Removes some items from a map. @returns them */
function take(items: Map<string, Item>, isWanted: (item: Item) => boolean): readonly Item[] {
  const taken: Item[] = [];
  for (const [key, item] of items) {
    if (!isWanted(item)) continue;
    items.delete(key);
    taken.push(item);
  }
  return taken;
}
