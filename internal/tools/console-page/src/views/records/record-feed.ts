import { type Signal, signal } from '@preact/signals';
import type { FoundRecord, RecordCursor, RecordPage, RecordSearch } from '@streambus/console/schemas';
import { query } from '../../api/request.ts';
import { countUnread } from '../../api/resource.ts';
import { timeZone } from '../../parts/time.tsx';
import { type RecordQuery, startOf } from './record-query.ts';

/** The current activity of a feed. */
export type FeedState = 'reading' | 'stopped' | 'done';

const pageRecords = 50;
/** Keeps the page small, however long it is open. */
const maxRecords = 1000;
const previewBytes = 400;
/** The broker closes a connection after 10 seconds without traffic. */
const waitMs = 8000;
const betweenUpdatesMs = 250;
const afterErrorMs = 2000;

/** Reads the records that a query asks for, page by page, and new ones as they are appended. */
export class RecordFeed {
  /** The records in display order. */
  readonly records: Signal<readonly FoundRecord[]> = signal([]);
  readonly state: Signal<FeedState> = signal('reading');
  readonly error: Signal<Error | undefined> = signal(undefined);
  readonly partitions: Signal<RecordPage['partitions']> = signal([]);
  /** How many records were compared with the filter. */
  readonly scanned = signal(0);
  readonly filterAdvice: Signal<string | undefined> = signal(undefined);
  /** How much of the log was read, from 0 to 1. */
  readonly progress = signal(0);
  readonly isLive = signal(false);
  /** Whether records arrive faster than they can be shown. */
  readonly isSkipping = signal(false);
  /** New records that are held back while the list is frozen by {@link hold}. */
  readonly waiting: Signal<readonly FoundRecord[]> = signal([]);
  /** Whether more records are waiting than {@link waiting} holds. */
  readonly hasMoreWaiting = signal(false);
  #isOpen = false;
  #isHeld = false;
  readonly #query: RecordQuery;
  readonly #closed = new AbortController();
  #reading = new AbortController();
  #next: RecordSearch['from'];
  #newer: RecordCursor | undefined;
  #topicId: string | undefined;

  constructor(query: RecordQuery) {
    this.#query = query;
    this.#next = startOf(query);
  }

  /** Whether new records are shown at the top. */
  get canBeLive(): boolean {
    return this.#query.start === 'newest';
  }

  open(): () => void {
    void this.readMore().then(() => {
      if (this.canBeLive && !this.#closed.signal.aborted) this.setLive(true);
    });
    return () => {
      this.#closed.abort();
      this.stop();
    };
  }

  /** Reads the next page. With a filter that may take long, until {@link stop}. */
  async readMore(): Promise<void> {
    if (this.#next === undefined) {
      this.state.value = 'stopped';
      return;
    }
    this.#reading.abort();
    this.#reading = new AbortController();
    const { signal: stop } = this.#reading;
    this.state.value = 'reading';
    this.error.value = undefined;
    try {
      for (let missing = pageRecords; missing > 0;) {
        const page = await this.#search({ from: this.#next, limit: missing }, stop);
        this.#next = page.next;
        this.#newer ??= page.newer;
        this.#topicId ??= page.topicId;
        this.#note(page);
        this.records.value = [...this.records.value, ...page.records].slice(-maxRecords);
        missing -= page.records.length;
        this.state.value = page.isAtEnd ? 'done' : missing > 0 ? 'reading' : 'stopped';
        if (page.isAtEnd) return;
      }
    } catch (thrown) {
      if (!stop.aborted) this.#fail(thrown);
    }
  }

  stop(): void {
    this.#reading.abort();
    if (this.state.value === 'reading') this.state.value = 'stopped';
  }

  setLive(isLive: boolean): void {
    if (isLive === this.isLive.value) return;
    this.isLive.value = isLive;
    if (isLive) void this.#follow();
  }

  /** Freezes the list while a record is open, and until the user asks for the new records. */
  hold(isOpen: boolean): void {
    this.#isOpen = isOpen;
    this.#isHeld = isOpen || this.waiting.value.length > 0;
  }

  showWaiting(): void {
    this.#isHeld = this.#isOpen;
    this.records.value = [...this.waiting.value, ...this.records.value].slice(0, maxRecords);
    this.waiting.value = [];
    this.hasMoreWaiting.value = false;
  }

  async #follow(): Promise<void> {
    const { signal: closed } = this.#closed;
    while (this.isLive.value && !closed.aborted) {
      try {
        await visible();
        if (this.#newer === undefined) await this.#startAgain();
        if (this.#newer === undefined) {
          await delay(afterErrorMs);
          continue;
        }
        const page = await this.#search({ from: this.#newer, waitMs }, closed);
        if (page.topicId !== this.#topicId) {
          await this.#startAgain();
          continue;
        }
        this.#newer = page.next;
        if (!this.isLive.value) break;
        if (this.error.value !== undefined) this.error.value = undefined;
        if (page.records.length > 0) this.#prepend(page.records.toReversed());
        const isSkipping = !page.isAtEnd && this.#query.filter === '';
        // Showing the notice about skipped records now would shift the frozen list.
        if (this.#isHeld) this.hasMoreWaiting.value ||= isSkipping;
        else this.isSkipping.value = isSkipping;
        if (isSkipping) await this.#jumpToEnd(closed);
        await delay(betweenUpdatesMs);
      } catch (thrown) {
        if (closed.aborted) return;
        this.#fail(thrown);
        await delay(afterErrorMs);
      }
    }
  }

  /** Begins again after an error, or when the topic was deleted and created again: its new records have the offsets of the old ones. */
  async #startAgain(): Promise<void> {
    this.#topicId = undefined;
    this.#newer = undefined;
    this.#next = startOf(this.#query);
    this.records.value = [];
    this.scanned.value = 0;
    this.waiting.value = [];
    this.hasMoreWaiting.value = false;
    await this.readMore();
  }

  /** More than one page was appended, so skip to the newest records. */
  async #jumpToEnd(closed: AbortSignal): Promise<void> {
    const page = await this.#search({ from: 'newest', limit: pageRecords }, closed);
    this.#newer = page.newer;
    this.#prepend(page.records);
  }

  #prepend(records: readonly FoundRecord[]): void {
    const known = new Set([...this.waiting.value, ...this.records.value].map(keyOf));
    const added = records.filter((record) => !known.has(keyOf(record)));
    if (added.length === 0) return;
    const waiting = [...added, ...this.waiting.value];
    this.waiting.value = waiting.slice(0, maxRecords);
    this.hasMoreWaiting.value ||= waiting.length > maxRecords;
    if (!this.#isHeld) this.showWaiting();
  }

  #search(search: RecordSearch, stop: AbortSignal): Promise<RecordPage> {
    const { topic, partition, filter } = this.#query;
    const body: RecordSearch = {
      limit: 100,
      previewBytes,
      filter,
      timeZone,
      ...(partition !== undefined && { partitions: [partition] }),
      ...search,
    };
    const page = query<RecordPage>(`/topics/${encodeURIComponent(topic)}/records/search`, body, stop);
    return this.partitions.peek().length === 0 ? countUnread(page) : page;
  }

  #note({ partitions, scanned, next, filterAdvice }: RecordPage): void {
    this.filterAdvice.value = filterAdvice;
    this.partitions.value = partitions;
    this.scanned.value += scanned;
    let done = 0;
    let all = 0;
    for (const { partition, startOffset, endOffset } of partitions) {
      const [start, end, position] = [startOffset ?? 0, endOffset ?? 0, next.positions[partition] ?? 0];
      const total = end - start;
      all += total;
      done += next.direction === 'older' ? end - position : position - start;
    }
    this.progress.value = all === 0 ? 1 : Math.min(1, done / all);
  }

  #fail(thrown: unknown): void {
    this.error.value = thrown instanceof Error ? thrown : new Error(String(thrown));
    if (this.state.value === 'reading') this.state.value = 'stopped';
  }
}

/** Names a record within its topic. */
export function keyOf({ partition, offset }: FoundRecord): string {
  return `${partition}-${offset}`;
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => window.setTimeout(resolve, ms));
}

/** Resolves when the page is visible. */
function visible(): Promise<void> {
  if (document.visibilityState === 'visible') return Promise.resolve();
  return new Promise((resolve) => {
    const onChange = (): void => {
      document.removeEventListener('visibilitychange', onChange);
      resolve(visible());
    };
    document.addEventListener('visibilitychange', onChange);
  });
}
