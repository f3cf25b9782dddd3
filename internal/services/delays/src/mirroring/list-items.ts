import { type Clock, createTurns, SerialQueue } from '@streambus/runtime';
import type { DelayQueue } from '../queue/delay-queue.ts';
import type { LoggedRecord } from '../queue/logged-records.ts';
import { EndedRecords } from '../queue/scan.ts';
import { type Item, positionItem, recordItem, removal, seenItem } from './items.ts';

/** A listing continues in another response after this many items. */
const maxListed = 10_000;

export interface Listing {
  readonly topicIds: ReadonlySet<string>;
  readonly fromOffset: number;
  /** Whether a mirror of another cluster asks. */
  readonly isSource: boolean;
}

export interface Page {
  readonly items: readonly Item[];
  /** -1 after the last page. */
  readonly nextOffset: number;
}

/** Lists a queue in the order of its log, so a later item replaces an earlier one. Records come without their values. */
export class ItemLister {
  readonly #queue: Pick<DelayQueue, 'log' | 'signal'>;
  readonly #clock: Clock;
  readonly #pages = new SerialQueue();
  /** Kept between the pages of a listing, each of which would otherwise scan the whole log. */
  #scanned: { readonly ended: EndedRecords; readonly endOffset: number } | undefined;

  constructor(queue: Pick<DelayQueue, 'log' | 'signal'>, clock: Clock) {
    this.#queue = queue;
    this.#clock = clock;
  }

  /** Lists the waiting records, and the history of the other items. @throws PartitionError, KafkaError */
  records(listing: Listing): Promise<Page> {
    return this.#pages.run(async () => {
      const { log, signal } = this.#queue;
      const { endOffset } = log;
      const { ended, endOffset: scannedTo } = this.#scanned ?? { ended: new EndedRecords(), endOffset: 0 };
      this.#scanned = undefined;
      await log.visit(endOffset, ended, signal, scannedTo);
      const isWanted = (logged: LoggedRecord): boolean =>
        logged.kind !== 'waiting' ||
        (logged.record !== null && !ended.hasTombstone(logged, logged.place, logged.loggedAt));
      const page = await this.#list(listing, endOffset, isWanted);
      if (page.nextOffset >= 0) this.#scanned = { ended, endOffset };
      return page;
    });
  }

  /**
   * Lists everything that was logged, including the removals of records.
   *
   * @returns undefined if records have returned to the queue, which only {@link records} shows
   */
  async changes(listing: Listing): Promise<Page | undefined> {
    let hasReturned = false;
    const page = await this.#list(listing, this.#queue.log.endOffset, (logged) => {
      hasReturned ||= logged.kind === 'delivery' && (logged.delivery?.returned?.length ?? 0) > 0;
      return true;
    });
    return hasReturned ? undefined : page;
  }

  async #list(listing: Listing, endOffset: number, isWanted: (logged: LoggedRecord) => boolean): Promise<Page> {
    const { topicIds, fromOffset, isSource } = listing;
    const items: Item[] = [];
    const turns = createTurns(this.#clock);
    for await (const records of this.#queue.log.all(endOffset, fromOffset)) {
      for (const logged of records) {
        if (logged.loggedAt < fromOffset || logged.kind === 'schedule' || !topicIds.has(logged.topicId)) continue;
        const item = isWanted(logged) ? itemOf(logged, isSource) : undefined;
        if (item === undefined) continue;
        if (items.length === maxListed) return { items, nextOffset: logged.loggedAt };
        items.push(item);
      }
      if (turns.isOver()) await turns.next();
    }
    return { items, nextOffset: -1 };
  }
}

function itemOf(logged: LoggedRecord, isSource: boolean): Item | undefined {
  if (logged.kind === 'waiting') {
    const { record, place, index, loggedAt } = logged;
    if (record !== null) return { ...recordItem(logged, record, loggedAt), value: null };
    return removal(recordItem(logged, { offset: place - index, index, dueMs: 0, batch: new Uint8Array() }));
  }
  // The source's own position becomes the position of the copy.
  if (logged.kind === 'source' && isSource && logged.position) return positionItem(logged, logged.position.offset);
  if (logged.kind !== 'seen' || (isSource && logged.id === '')) return undefined;
  const item = seenItem(logged, logged.seen ?? { id: logged.id, offset: 0, untilMs: 0 });
  return logged.seen === null ? removal(item) : item;
}
