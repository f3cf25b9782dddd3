import type { LogIndex, ReadState } from '@streambus/raft';
import { assert, type Deferred, onAbort, uvarintBytes, writeUvarint } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';

type Reader = Deferred<LogIndex>;

/** An unanswered request is forgotten after this many retry intervals. */
const keptRetries = 10;

/** One ReadIndex request, shared by all readers of one turn. */
interface Round {
  readonly key: string;
  readonly readers: Set<Reader>;
  ticks: number;
  /** Whether this round is a retry or was retried, so that its readers also wait in other rounds. */
  sharesReaders: boolean;
}

/** Readers that have their read index and wait until it is applied. */
interface Confirmed {
  readonly index: LogIndex;
  readonly readers: Set<Reader>;
}

export interface ReadBarrierDependencies {
  readonly maxWaitingReads: number;
  /** The timeout after which a request is retried. */
  readonly retryTicks: number;
  /** Keeps this process's ReadIndex contexts distinct from those of earlier runs. */
  readonly incarnation: Uint8Array;
  /** Sends a ReadIndex request. */
  readonly ask: (context: Uint8Array) => void;
}

/**
 * Implements `readBarrier`. A request that gets no response is retried with a new context, never with the same one:
 * a late response to the first request would give an index that is too old for readers who joined the second. It
 * still serves its own readers, so that reads complete on a network that is slower than the retries.
 */
export class ReadBarriers {
  readonly #parts: ReadBarrierDependencies;
  #arrived = new Set<Reader>();
  readonly #rounds = new Map<string, Round>();
  #confirmed: Confirmed[] = [];
  #isRepeating = false;
  #nextRound = 1;
  #count = 0;

  constructor(parts: ReadBarrierDependencies) {
    this.#parts = parts;
  }

  get count(): number {
    return this.#count;
  }

  /** @throws RaftNodeError `RAFT_NODE_QUEUE_FULL`, `RAFT_NODE_ABORTED` */
  async wait(signal: AbortSignal | undefined): Promise<LogIndex> {
    if (signal?.aborted) throw aborted(signal);
    this.#requireCapacity();
    const reader = Promise.withResolvers<LogIndex>();
    const stopListening = onAbort(signal, () => {
      this.#drop(reader);
      reader.reject(aborted(signal as AbortSignal));
    });
    this.#arrived.add(reader);
    this.#count++;
    try {
      return await reader.promise;
    } finally {
      this.#count--;
      stopListening();
    }
  }

  /** Sends one request for all readers since the last one. */
  ask(): void {
    if (this.#arrived.size === 0) return;
    const readers = this.#arrived;
    this.#arrived = new Set();
    const context = this.#freshContext();
    const round: Round = { key: keyOf(context), readers, ticks: 0, sharesReaders: this.#isRepeating };
    this.#isRepeating = false;
    this.#rounds.set(round.key, round);
    this.#parts.ask(context);
  }

  onReadStates(states: readonly ReadState[]): void {
    for (const { context, index } of states) {
      const key = keyOf(context);
      const round = this.#rounds.get(key);
      if (round === undefined) continue;
      this.#rounds.delete(key);
      this.#confirmed.push({ index, readers: round.readers });
      if (round.sharesReaders) for (const reader of round.readers) this.#removeReader(reader);
    }
  }

  /** Resolves the readers whose index is applied. */
  release(applied: LogIndex): void {
    if (this.#confirmed.length === 0) return;
    const waiting: Confirmed[] = [];
    for (const confirmed of this.#confirmed) {
      if (confirmed.index > applied) waiting.push(confirmed);
      else for (const reader of confirmed.readers) reader.resolve(applied);
    }
    this.#confirmed = waiting;
  }

  /** Repeats requests that are overdue. */
  onTick(): void {
    const { retryTicks } = this.#parts;
    for (const round of this.#rounds.values()) {
      round.ticks++;
      if (round.ticks === retryTicks) this.#retry(round);
      if (round.readers.size === 0 || round.ticks >= keptRetries * retryTicks) this.#rounds.delete(round.key);
    }
    this.ask();
  }

  /** Retries all requests with the next {@link ask}. A leader or membership change may have lost their responses. */
  repeat(): void {
    for (const round of this.#rounds.values()) this.#retry(round);
    this.#rounds.clear();
  }

  /** Rejects all readers. */
  endAll(error: RaftNodeError): void {
    const groups = [this.#arrived, ...[...this.#rounds.values(), ...this.#confirmed].map(({ readers }) => readers)];
    this.#arrived = new Set();
    this.#rounds.clear();
    this.#confirmed = [];
    for (const readers of groups) for (const reader of readers) reader.reject(error);
  }

  #retry(round: Round): void {
    round.sharesReaders = true;
    this.#isRepeating = true;
    for (const reader of round.readers) this.#arrived.add(reader);
  }

  #removeReader(reader: Reader): void {
    this.#arrived.delete(reader);
    for (const { readers } of this.#rounds.values()) readers.delete(reader);
  }

  #drop(reader: Reader): void {
    this.#removeReader(reader);
    for (const { readers } of this.#confirmed) readers.delete(reader);
    // While a hung disk applies nothing, they would pile up.
    this.#confirmed = this.#confirmed.filter(({ readers }) => readers.size > 0);
  }

  #requireCapacity(): void {
    const { maxWaitingReads } = this.#parts;
    if (this.#count < maxWaitingReads) return;
    const message = `${this.#count} readers wait; maxWaitingReads is ${maxWaitingReads}`;
    throw new RaftNodeError('RAFT_NODE_QUEUE_FULL', message, { retriable: true });
  }

  #freshContext(): Uint8Array {
    const { incarnation } = this.#parts;
    const round = this.#nextRound++;
    const context = new Uint8Array(incarnation.length + uvarintBytes(round));
    context.set(incarnation);
    const end = writeUvarint(context, incarnation.length, round);
    assert(end === context.length, 'a read context has another length than computed');
    return context;
  }
}

function keyOf(context: Uint8Array): string {
  return String.fromCharCode(...context);
}

function aborted(signal: AbortSignal): RaftNodeError {
  return new RaftNodeError('RAFT_NODE_ABORTED', 'aborted while waiting to read', { cause: signal.reason });
}
