import { copyDelaysActions } from '@streambus/broker-api';
import { errorName } from '@streambus/kafka';
import { queueOf, queueOfName } from '../queue/delay-queues.ts';
import { withinBytes } from '../records/within-bytes.ts';
import { type CopyRequest, type CopyResponse, failed, maxBytes, maxItems, sizeOf } from './copy-requests.ts';
import { type Item, isRemoval, isSchedule, keyOf, type Mark, markOf, partitionOf, scheduleName } from './items.ts';

type Action = (typeof copyDelaysActions)[number];

interface PageOptions {
  /** Default: all */
  readonly topicIds?: { has(topicId: string): boolean };
  /** Default: all */
  readonly queues?: readonly number[] | undefined;
  /** Where `changes` begin. */
  readonly since?: readonly Mark[];
}

/** Brokers of earlier versions send pages that are five times as large, so fewer are requested at once. */
const maxLargePages = 2;

/** A cluster has refused a request. */
export class CopyRefused extends Error {
  readonly response: CopyResponse;

  constructor(response: CopyResponse) {
    super(response.errorMessage ?? errorName(response.errorCode));
    this.response = response;
  }
}

/** The queues of one cluster, for some of its topics. Methods throw CopyRefused. */
export class QueueClient {
  /** The topics that every response so far has confirmed. Nothing is known about the items of the others. */
  readonly known: Set<string>;
  readonly #call: (request: CopyRequest) => Promise<CopyResponse>;
  readonly pass: string;
  #queueCount = 1;
  #hasLargePages = false;

  /** @param pass - empty for the source cluster */
  constructor(call: (request: CopyRequest) => Promise<CopyResponse>, topicIds: Iterable<string>, pass = '') {
    this.known = new Set(topicIds);
    this.#call = call;
    this.pass = pass;
  }

  /** 0 if the cluster has no internal topic. */
  get queueCount(): number {
    return this.#queueCount;
  }

  /** This or {@link marks} comes before all other calls, because it learns the number of queues. */
  async schedules(): Promise<readonly Item[]> {
    return (await this.#askAll('schedules')).flatMap(({ items }) => items);
  }

  /**
   * The ends of all queues; undefined if a broker of an earlier version responds. With a pass, only the topics that no
   * later pass has listed stay {@link known}.
   */
  async marks(): Promise<readonly Mark[] | undefined> {
    try {
      const marks = (await this.#askAll('mark')).flatMap(({ items }) => markOf(items[0]) ?? []);
      if (marks.length === this.#queueCount) return marks;
    } catch (thrown) {
      if (!(thrown instanceof CopyRefused) || errorName(thrown.response.errorCode) !== 'INVALID_REQUEST') throw thrown;
    }
    this.#hasLargePages = true;
    return undefined;
  }

  /** Some waiting records and deduplication ids, in the order of their log. @param queues - default: all */
  async records(queues?: readonly number[], isWanted = (_item: Item) => true): Promise<readonly Item[]> {
    const found = new Map<string, Item>();
    for await (const page of this.pages('records', { queues })) {
      for (const item of page.filter(isWanted)) {
        const key = `${item.queue} ${keyOf(item)}`;
        found.delete(key);
        if (!isRemoval(item)) found.set(key, item);
      }
    }
    return [...found.values()];
  }

  /** Lists the items of {@link known} topics. Those of one queue come in the order of its log. */
  async *pages(
    action: 'records' | 'changes',
    { topicIds, queues, since }: PageOptions,
  ): AsyncGenerator<readonly Item[]> {
    const open = this.#queues
      .filter((queue) => queues?.includes(queue) ?? true)
      .map((queue) => ({ queue, fromOffset: since?.[queue]?.endOffset ?? 0 }));
    while (open.length > 0) {
      const asked = { topicIds: [...this.known].filter((topicId) => topicIds?.has(topicId) ?? true) };
      const responses = await Promise.all(
        open.splice(0, this.#hasLargePages ? maxLargePages : open.length).map(async ({ queue, fromOffset }) => ({
          queue,
          ...(await this.#ask(action, queue, { ...asked, fromOffset })),
        })),
      );
      for (const { queue, items, nextOffset } of responses) {
        if (since !== undefined && markOf(items[0])?.instance !== since[queue]?.instance)
          throw new CopyRefused(failed('FENCED_LEADER_EPOCH', 'a queue of the source cluster was loaded again'));
        if (nextOffset >= 0) open.push({ queue, fromOffset: nextOffset });
        yield items.filter(({ topicId }) => this.known.has(topicId)).map((item) => ({ ...item, queue }));
      }
    }
  }

  /** Reads listed records with their values. Those that are gone meanwhile may be left out. */
  async *read(records: readonly Item[]): AsyncGenerator<readonly Item[]> {
    for (const [queue, own] of Map.groupBy(records, (item) => this.queueOf(item))) {
      for (let at = 0; at < own.length;) {
        const { items, nextOffset } = await this.#ask('read', queue, { items: own.slice(at, at + maxItems) });
        yield items.map((item) => ({ ...item, queue }));
        at += Math.max(1, nextOffset);
      }
    }
  }

  /** Stores items in their order. @returns the schedules that are refused */
  async write(action: 'write' | 'release' | 'skip', items: readonly Item[]): Promise<readonly Item[]> {
    const refused: Item[] = [];
    for (const [queue, own] of Map.groupBy(items, (item) => this.queueOf(item))) {
      for (let at = 0; at < own.length;) {
        const some = withinBytes(own.slice(at, at + maxItems), maxBytes, sizeOf);
        refused.push(...(await this.#ask(action, queue, { items: [...some] })).items);
        at += some.length;
      }
    }
    return refused;
  }

  queueOf(item: Item): number {
    return item.queue ?? this.homeOf(item);
  }

  /** The queue to which a mirror writes an item. */
  homeOf(item: Item): number {
    const count = Math.max(1, this.#queueCount);
    return isSchedule(item) ? queueOfName(scheduleName(item), count) : queueOf(partitionOf(item), count);
  }

  get #queues(): readonly number[] {
    return Array.from({ length: this.#queueCount }, (_, queue) => queue);
  }

  async #askAll(action: Action): Promise<readonly CopyResponse[]> {
    const first = await this.#ask(action, 0);
    return [first, ...(await Promise.all(this.#queues.slice(1).map((queue) => this.#ask(action, queue))))];
  }

  async #ask(action: Action, queue: number, more: Partial<CopyRequest> = {}): Promise<CopyResponse> {
    const fixed = { action: copyDelaysActions.indexOf(action), queue, topicIds: [...this.known], pass: this.pass };
    const request = { ...fixed, fromOffset: 0, items: [], ...more };
    const response = await this.#call(request);
    if (response.errorCode !== 0) throw new CopyRefused(response);
    const confirmed = new Set(response.topicIds);
    for (const topicId of request.topicIds) if (!confirmed.has(topicId)) this.known.delete(topicId);
    this.#queueCount = response.queueCount;
    return response;
  }
}
