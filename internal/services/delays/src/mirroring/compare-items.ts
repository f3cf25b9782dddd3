import type { Clock } from '@streambus/runtime';
import type { FollowedTopic } from '@streambus/service';
import { Fingerprints, hashKey, type ItemKey, shardCount } from './fingerprints.ts';
import type { ItemWriter } from './item-writer.ts';
import { type Item, isPosition, isRecord, isRemoval, isSame, keyOf, removal } from './items.ts';
import type { QueueClient } from './queue-client.ts';

export interface CompareDependencies {
  readonly here: QueueClient;
  readonly there: QueueClient;
  readonly writer: ItemWriter;
  readonly clock: Pick<Clock, 'wallTimeMs'>;
  /** The memory for {@link Fingerprints}. */
  readonly maxBytes: number;
}

/** Compares two short lists, in which a later item replaces an earlier one. Both have the topic ids of the source. */
export function compareLists(own: readonly Item[], wanted: readonly Item[], writer: ItemWriter): void {
  const latest = (items: readonly Item[]) => new Map(items.map((item) => [keyOf(item), item]));
  const present = latest(own);
  for (const [key, item] of latest(wanted)) {
    const found = present.get(key);
    present.delete(key);
    if (found === undefined || isRemoval(found)) writer.add(item);
    else if (!isSame(found, item)) writer.defer(item);
  }
  for (const item of present.values()) if (!isRemoval(item)) writer.defer(removal(item));
}

/** Compares all delayed records, deduplication ids and positions of some topics, page by page. */
export class FullComparison {
  readonly #topics: readonly FollowedTopic[];
  readonly #dependencies: CompareDependencies;
  /** The index of each topic, by its ids in both clusters. */
  readonly #ownIndexes: ReadonlyMap<string, number>;
  readonly #sourceIndexes: ReadonlyMap<string, number>;
  #hasAddedIds = false;

  constructor(topics: readonly FollowedTopic[], dependencies: CompareDependencies) {
    this.#topics = topics;
    this.#dependencies = dependencies;
    this.#ownIndexes = new Map(topics.map(({ topicId }, index) => [topicId, index]));
    this.#sourceIndexes = new Map(topics.map(({ sourceId }, index) => [sourceId, index]));
  }

  async run(): Promise<void> {
    const { writer, maxBytes } = this.#dependencies;
    for (let fromShard = 0; fromShard < shardCount;) {
      const table = new Fingerprints(fromShard, maxBytes);
      const own = await this.#readOwn(table);
      const wanted = await this.#readSource(table);
      // A later position may cover records that an earlier round has not seen.
      if (fromShard === 0) compareLists(own, wanted, writer);
      if (table.hasUnmatched) await this.#removeUnmatched(table);
      fromShard = table.toShard;
    }
  }

  /** @returns the positions */
  async #readOwn(table: Fingerprints): Promise<readonly Item[]> {
    const { here, writer } = this.#dependencies;
    const positions = new Map<string, Item>();
    for await (const page of here.pages('records', { topicIds: this.#ownIndexes })) {
      for (const item of page) {
        if (isPosition(item)) positions.set(keyOf(item), this.#asSource(item));
        else table.add(keyIn(this.#ownIndexes, item), isRemoval(item) ? undefined : item);
        // A run from before a failback waits in the queue of its schedule, where only a listing finds it.
        if (isRecord(item) && item.queue !== here.homeOf(item)) writer.incomplete.add(this.#asSource(item).topicId);
      }
    }
    return [...positions.values()];
  }

  /** @returns the positions */
  async #readSource(table: Fingerprints): Promise<readonly Item[]> {
    const { there, writer, clock } = this.#dependencies;
    const positions = new Map<string, Item>();
    for await (const page of there.pages('records', { topicIds: this.#sourceIndexes })) {
      const nowMs = clock.wallTimeMs();
      for (const item of page) {
        if (isPosition(item)) positions.set(keyOf(item), item);
        else this.#compare(table, item, nowMs);
      }
      await writer.writePage();
    }
    return [...positions.values()];
  }

  /** A listing has the history of each deduplication id that is not compacted yet. */
  #compare(table: Fingerprints, item: Item, nowMs: number): void {
    const { writer } = this.#dependencies;
    const key = keyIn(this.#sourceIndexes, item);
    if (!table.covers(key)) return;
    const found = table.compare(key, item);
    if (isRemoval(item)) {
      table.match(key, undefined);
      if (found === 'absent' && this.#hasAddedIds) writer.defer(item);
      return;
    }
    // An expired id has no effect, and every comparison would copy and remove it again.
    if (found !== 'same' && !isRecord(item) && item.timeMs <= nowMs) return;
    table.match(key, item);
    if (found === 'different') writer.defer(item);
    if (found !== 'absent') return;
    this.#hasAddedIds ||= !isRecord(item);
    writer.add(item);
  }

  async #removeUnmatched(table: Fingerprints): Promise<void> {
    const { here, writer } = this.#dependencies;
    for await (const page of here.pages('records', { topicIds: this.#ownIndexes })) {
      for (const item of page) {
        if (isRemoval(item) || !table.isUnmatched(keyIn(this.#ownIndexes, item))) continue;
        writer.defer(removal(this.#asSource(item)));
      }
      await writer.writePage();
    }
  }

  #asSource(item: Item): Item {
    const topicId = this.#topics[this.#ownIndexes.get(item.topicId) ?? -1]?.sourceId ?? '';
    return { ...item, topicId, ownQueue: item.queue };
  }
}

function keyIn(indexes: ReadonlyMap<string, number>, { topicId, id }: Item): ItemKey {
  return hashKey(indexes.get(topicId) ?? -1, id);
}
