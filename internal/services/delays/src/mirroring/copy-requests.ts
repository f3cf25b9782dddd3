import { copyDelays, copyDelaysActions, type PeerHandler, type PeerRpc } from '@streambus/broker-api';
import { delaysTopicName, type ErrorName, errorCode, type RequestOf, type ResponseOf } from '@streambus/kafka';
import { conditionsFromLevel, copiedOffsetsOf, type MetadataStore, metadataLevel } from '@streambus/metadata';
import { type Clock, fallbackTo, type Random } from '@streambus/runtime';
import type { DelayQueue } from '../queue/delay-queue.ts';
import type { DelayQueues } from '../queue/delay-queues.ts';
import type { LoggedRecord } from '../queue/logged-records.ts';
import { QueueLeaders } from '../queue/queue-leaders.ts';
import {
  type Item,
  isRecord,
  isRemoval,
  isSchedule,
  markItem,
  partitionOf,
  recordItem,
  scheduleItem,
  scheduleName,
  scheduleOf,
  seenOf,
  toStored,
} from './items.ts';
import { ItemLister } from './list-items.ts';

export type CopyRequest = RequestOf<typeof copyDelays>;
export type CopyResponse = ResponseOf<typeof copyDelays>;

/** The limits for items with their values in one request or response. A single item may exceed the byte limit. */
export const maxItems = 1000;
export const maxBytes: number = 512 * 1024;
/** Records are read in groups, so that few are in memory beyond {@link maxBytes}. */
const readAtOnce = 20;
/** Records are read in one go if at least one offset in this many is wanted. */
const maxSparseness = 8;
const barrierTimeoutMs = 5000;

export interface CopyRequestsDependencies {
  readonly nodeId: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly store: Pick<MetadataStore, 'read' | 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly queues: DelayQueues;
}

/** Lists and changes the content of queues for mirrors, locally or through the leader of a queue. */
export class CopyRequests {
  readonly #dependencies: CopyRequestsDependencies;
  readonly #leaders: QueueLeaders<typeof copyDelays>;
  readonly #loaded = new WeakMap<DelayQueue, { readonly instance: string; readonly lister: ItemLister }>();

  constructor(dependencies: CopyRequestsDependencies) {
    this.#dependencies = dependencies;
    const execute = (request: CopyRequest) => this.#execute(request);
    this.#leaders = new QueueLeaders({ ...dependencies, api: copyDelays, execute, failed });
  }

  get peerHandler(): PeerHandler<typeof copyDelays> {
    return this.#leaders.peerHandler;
  }

  /** Handles an authorized request. */
  async respond(request: CopyRequest, signal: AbortSignal): Promise<CopyResponse> {
    const { store } = this.#dependencies;
    if (!store.state.topics.has(delaysTopicName)) {
      if (!(await this.#refreshMetadata())) return loading();
      if (!store.state.topics.has(delaysTopicName)) return this.#succeeded(request, []);
    }
    if (metadataLevel(store.state) < conditionsFromLevel)
      return failed('UNSUPPORTED_VERSION', `the cluster needs metadata level ${conditionsFromLevel}`);
    const partition = store.state.topics.get(delaysTopicName)?.partitions[request.queue];
    if (partition === undefined) return failed('INVALID_REQUEST', `there is no queue ${request.queue}`);
    const [response] = await this.#leaders.ask([partition], request, signal);
    return response as CopyResponse;
  }

  async #execute(request: CopyRequest): Promise<CopyResponse> {
    const { queues, store, nodeId } = this.#dependencies;
    const queue = queues.queueIn(request.queue);
    if (queue === undefined) return loading();
    const action = copyDelaysActions[request.action];
    const work = async (): Promise<CopyResponse> => {
      // A leader that has been replaced lacks the newest items, which the mirror would then delete.
      if (!(await this.#refreshMetadata())) return loading();
      if (store.state.topics.get(delaysTopicName)?.partitions[request.queue]?.leader !== nodeId) return loading();
      if (action === 'mark') return this.#mark(queue, request);
      if (action === 'records' || action === 'changes') return this.#list(queue, request, action);
      if (action === 'read') return this.#read(queue, request);
      if (action !== 'schedules') return this.#write(queue, request);
      if (request.pass !== '') for (const topicId of request.topicIds) queue.passes.set(topicId, request.pass);
      const wanted = new Set(request.topicIds);
      const found = queue.schedules.list().filter(({ schedule }) => wanted.has(schedule.topicId));
      return this.#succeeded(
        request,
        found.map(({ name, schedule }) => scheduleItem(name, schedule)),
      );
    };
    return request.pass === '' ? work() : queue.copies.run(work);
  }

  async #refreshMetadata(): Promise<boolean> {
    const reading = this.#dependencies.store.read({ barrier: true, timeoutMs: barrierTimeoutMs });
    return (await reading.catch(fallbackTo(undefined))) !== undefined;
  }

  #stateOf(queue: DelayQueue) {
    const { clock, random } = this.#dependencies;
    const state = this.#loaded.get(queue) ?? {
      instance: `${random.uint32()}-${random.uint32()}`,
      lister: new ItemLister(queue, clock),
    };
    this.#loaded.set(queue, state);
    return state;
  }

  #markOf(queue: DelayQueue): Item {
    const { endOffset, tombstoneRetentionMs } = queue.log;
    return markItem({ instance: this.#stateOf(queue).instance, endOffset, tombstoneRetentionMs });
  }

  /** With a pass, the response confirms only the topics that this pass has listed last. */
  #mark(queue: DelayQueue, request: CopyRequest): CopyResponse {
    const topicIds = request.topicIds.filter((id) => request.pass === '' || queue.passes.get(id) === request.pass);
    return this.#succeeded({ ...request, topicIds }, [this.#markOf(queue)]);
  }

  async #list(queue: DelayQueue, request: CopyRequest, action: 'records' | 'changes'): Promise<CopyResponse> {
    const listing = {
      topicIds: new Set(request.topicIds),
      fromOffset: request.fromOffset,
      isSource: request.pass === '',
    };
    const page = await this.#stateOf(queue).lister[action](listing).catch(unlessAborted(queue.signal));
    if (page === undefined) return loading();
    const items = action === 'changes' ? [this.#markOf(queue), ...page.items] : page.items;
    return { ...this.#succeeded(request, items), nextOffset: page.nextOffset };
  }

  /** Reads listed records. `nextOffset` is the number of those that are handled; some may be gone. */
  async #read({ log }: DelayQueue, request: CopyRequest): Promise<CopyResponse> {
    const wanted = new Set(request.topicIds);
    const offsets = request.items.slice(0, maxItems).map(({ offset }) => offset);
    if (offsets.some((offset) => offset < 0 || offset >= log.endOffset)) return loading();
    const items: Item[] = [];
    let bytes = 0;
    for await (const { records, count } of readGroups(log, offsets)) {
      for (const logged of records) {
        if (logged.kind !== 'waiting' || logged.record === null || !wanted.has(logged.topicId)) continue;
        // Copied, because the buffer of the log is reused.
        const batch = new Uint8Array(logged.record.batch);
        items.push(recordItem(logged, { ...logged.record, batch }, logged.loggedAt));
        bytes += batch.length;
      }
      if (bytes > maxBytes) return { ...this.#succeeded(request, items), nextOffset: count };
    }
    return { ...this.#succeeded(request, items), nextOffset: offsets.length };
  }

  /** Changes the items of read-only topics: `write` until a stop has stored their end, the other actions afterwards. */
  async #write(queue: DelayQueue, request: CopyRequest): Promise<CopyResponse> {
    const { topics, topicNamesById } = this.#dependencies.store.state;
    const action = copyDelaysActions[request.action];
    for (const topicId of new Set(request.items.map((item) => item.topicId))) {
      const configs = topics.get(topicNamesById.get(topicId) ?? '')?.configs;
      const isAllowed =
        configs?.has('mirror.name') === true &&
        (action !== 'write' || (copiedOffsetsOf(configs) === undefined && queue.passes.get(topicId) === request.pass));
      if (!isAllowed) return failed('FENCED_STATE_EPOCH', 'another comparison or a stop has begun');
      queue.holdIfReadOnly(topicId);
    }
    const stored = request.items.filter((item) => !isSchedule(item)).flatMap(toStored);
    for (const item of request.items) {
      if (isSchedule(item) || isRecord(item)) continue;
      const seen = seenOf(item);
      queue.noteCopiedId({ ...partitionOf(item), kind: 'seen', id: seen.id, seen: isRemoval(item) ? null : seen });
    }
    if (stored.length > 0) await queue.log.append(stored);
    const refused: Item[] = [];
    for (const item of request.items.filter(isSchedule)) {
      const name = scheduleName(item);
      if (action === 'skip') await queue.schedules.skipUntil(name, item.timeMs);
      else if (!(await queue.schedules.copy(name, scheduleOf(item)))) refused.push({ ...item, value: null });
    }
    return this.#succeeded(request, refused);
  }

  /** The topics are checked last, because the deletion of a topic removes its items. */
  #succeeded({ topicIds }: CopyRequest, items: readonly Item[]): CopyResponse {
    const { topics, topicNamesById } = this.#dependencies.store.state;
    return {
      ...failed('NONE', null),
      queueCount: topics.get(delaysTopicName)?.partitions.length ?? 0,
      topicIds: topicIds.filter((topicId) => topicNamesById.has(topicId)),
      items: [...items],
    };
  }
}

/** Reads records in groups. `count` is the number of the offsets that are handled so far. */
async function* readGroups(
  log: DelayQueue['log'],
  offsets: readonly number[],
): AsyncGenerator<{ readonly records: Iterable<LoggedRecord>; readonly count: number }> {
  const [first = 0, last = -1] = [offsets[0], offsets.at(-1)];
  const isAscending = offsets.every((offset, at) => offset > (offsets[at - 1] ?? -1));
  let count = 0;
  if (isAscending && offsets.length > readAtOnce && last - first < offsets.length * maxSparseness) {
    const wanted = new Set(offsets);
    for await (const batch of log.all(last + 1, first)) {
      while ((offsets[count] ?? Number.POSITIVE_INFINITY) <= (batch.at(-1)?.loggedAt ?? -1)) count++;
      yield { records: batch.filter(({ loggedAt }) => wanted.has(loggedAt)), count };
    }
    return;
  }
  while (count < offsets.length) {
    const some = offsets.slice(count, count + readAtOnce);
    count += some.length;
    yield { records: (await log.read(some)).values(), count };
  }
}

export const sizeOf = ({ value }: Item): number => value?.length ?? 0;

function unlessAborted(signal: AbortSignal): (thrown: unknown) => undefined {
  return (thrown) => {
    if (!signal.aborted) throw thrown;
    return undefined;
  };
}

export function failed(error: ErrorName, errorMessage: string | null): CopyResponse {
  return { errorCode: errorCode(error), errorMessage, queueCount: 0, topicIds: [], nextOffset: -1, items: [] };
}

function loading(): CopyResponse {
  return failed('COORDINATOR_LOAD_IN_PROGRESS', 'the delayed records are being loaded');
}
