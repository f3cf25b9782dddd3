import { type ErrorName, encodeRecordBatch } from '@streambus/kafka';
import { Backoff, delay, fallbackTo } from '@streambus/runtime';
import type { BrokerServices } from '../../services/services.ts';
import { defaultPlacement } from '../../services/topics.ts';
import { appendBatch } from './append-batch.ts';
import { type DeadLetter, type DeadLetterSource, deadLetterRecord } from './dead-letter-record.ts';

/** How long a queue that takes no records is tried again. */
const maxTimeMs = 60_000;
const retryWait = { minMs: 50, maxMs: 1000 };

/** Refusals that depend on the records: others may be accepted. */
const refusalsOfRecords: readonly ErrorName[] = ['MESSAGE_TOO_LARGE', 'INVALID_RECORD', 'CORRUPT_MESSAGE'];

const enableKey = 'errors.deadletterqueue.group.enable';
const cleanupKey = 'cleanup.policy';

/** Dependencies of {@link DeadLetterQueues}. */
export type DeadLetterQueuesServices = Pick<
  BrokerServices,
  'clock' | 'config' | 'partitions' | 'peers' | 'random' | 'store' | 'topicConfigs' | 'topics'
>;

/** How a write to a queue ends early, and how others learn that it takes time. */
export interface DeadLetterCall {
  readonly signal: AbortSignal;
  /** Called when the queue cannot take records now, and it is tried again. */
  readonly onLate: () => void;
}

/** Records that a queue does not have. */
export interface LostLetters {
  readonly records: number;
  readonly firstOffset: number;
  readonly reason: string;
}

interface Refusal {
  readonly reason: string;
  /** Whether the queue may take fewer or smaller records. */
  readonly isOfRecords: boolean;
}

/** A topic that can be a queue, or why it cannot. */
type Queue =
  | { readonly partitionCount: number; readonly isCompacted: boolean }
  | { readonly problem: string; readonly mayEnd: boolean };

/** Writes to the dead-letter queues of all share groups. */
export class DeadLetterQueues {
  readonly #services: DeadLetterQueuesServices;
  /** Queues that take no records: since when, and when they were last tried. Later records do not wait as long again. */
  readonly #failing = new Map<string, { readonly sinceMs: number; readonly triedMs: number }>();

  constructor(services: DeadLetterQueuesServices) {
    this.#services = services;
  }

  /**
   * Writes the letters in as many batches as the queue needs. One that it refuses alone is written without its copy.
   *
   * @returns the letters that the queue does not take
   */
  async write(
    queue: string,
    source: DeadLetterSource,
    letters: readonly DeadLetter[],
    call: DeadLetterCall,
  ): Promise<LostLetters | undefined> {
    let lost: LostLetters | undefined;
    const batches = [letters];
    for (let batch = batches.pop(); batch !== undefined; batch = batches.pop()) {
      const refusal = await this.#append(queue, source, batch, call);
      if (refusal === undefined) continue;
      const smaller = refusal.isOfRecords ? divide(batch) : [];
      batches.push(...smaller.toReversed());
      if (smaller.length > 0) continue;
      const firstOffset = lost?.firstOffset ?? batch[0]?.offset ?? 0;
      lost = { records: (lost?.records ?? 0) + batch.length, firstOffset, reason: refusal.reason };
    }
    return lost;
  }

  /** Appends one batch. Tries again while the queue has no leader, too few in-sync replicas, or does not exist. */
  async #append(
    queue: string,
    source: DeadLetterSource,
    letters: readonly DeadLetter[],
    { signal, onLate }: DeadLetterCall,
  ): Promise<Refusal | undefined> {
    const { clock, random } = this.#services;
    const backoff = new Backoff(retryWait, random);
    for (;;) {
      signal.throwIfAborted();
      // The queue may have been deleted, created again or changed since the last attempt.
      const found = await this.#find(queue);
      let reason: string;
      if ('problem' in found) {
        if (!found.mayEnd) return { reason: found.problem, isOfRecords: false };
        reason = found.problem;
      } else {
        const records = letters.map((letter) => deadLetterRecord(source, letter, found.isCompacted));
        // The limits of the queue for timestamps apply to each attempt.
        const batch = encodeRecordBatch(records, { timestamp: clock.wallTimeMs() });
        // Another partition may have a leader.
        const index = (source.partition + backoff.failures) % found.partitionCount;
        const error = await appendBatch(this.#services, queue, index, batch, signal);
        if (error === 'NONE') {
          this.#failing.delete(queue);
          return undefined;
        }
        if (refusalsOfRecords.includes(error)) return { reason: error, isOfRecords: true };
        reason = error;
      }
      if (this.#hasFailedForLong(queue)) return { reason, isOfRecords: false };
      onLate();
      await delay(clock, backoff.next(), signal);
    }
  }

  /** Notes another failure. */
  #hasFailedForLong(queue: string): boolean {
    const nowMs = this.#services.clock.monotonicMs();
    for (const [name, { triedMs }] of this.#failing) if (nowMs - triedMs >= maxTimeMs) this.#failing.delete(name);
    const sinceMs = this.#failing.get(queue)?.sinceMs ?? nowMs;
    this.#failing.set(queue, { sinceMs, triedMs: nowMs });
    return nowMs - sinceMs >= maxTimeMs;
  }

  /** Finds the queue, or creates it if that is allowed. */
  async #find(queue: string): Promise<Queue> {
    const { config, store, topics, topicConfigs } = this.#services;
    const prefix = config.errorsDeadletterqueueTopicNamePrefix;
    if (queue.startsWith('__') || !queue.startsWith(prefix))
      return { problem: `its name does not begin with ${prefix}`, mayEnd: false };
    if (!store.state.topics.has(queue)) {
      if (!config.errorsDeadletterqueueAutoCreateTopicsEnable)
        return { problem: 'there is no such topic', mayEnd: true };
      const configs = { [enableKey]: 'true' };
      await topics.create({ name: queue, placement: defaultPlacement(config), configs }).catch(fallbackTo(undefined));
    }
    const topic = store.state.topics.get(queue);
    if (topic === undefined) return { problem: 'the topic cannot be created', mayEnd: true };
    const values = new Map(
      topicConfigs
        .effective(store.state, topic.configs, [enableKey, cleanupKey])
        .map(({ name, value }) => [name, value]),
    );
    if (values.get(enableKey) !== 'true') return { problem: `${enableKey} of the topic is not true`, mayEnd: false };
    const isCompacted = String(values.get(cleanupKey)).includes('compact');
    return { partitionCount: topic.partitions.length, isCompacted };
  }
}

/** Smaller batches in place of a refused one; none if there is nothing to leave out. */
function divide(batch: readonly DeadLetter[]): readonly (readonly DeadLetter[])[] {
  const half = Math.ceil(batch.length / 2);
  if (batch.length > 1) return [batch.slice(0, half), batch.slice(half)];
  return batch.flatMap((letter) => (letter.copied === undefined ? [] : [[{ ...letter, copied: undefined }]]));
}
