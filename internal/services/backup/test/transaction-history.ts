import { type StoredTransaction, transactionRecord } from '@streambus/coordinator';
import { encodeRecordBatch, encodeTransactionMarker } from '@streambus/kafka';
import { startMs } from './written-backup.ts';

/** Returns an integer from 0 to `below - 1`. */
export type Draw = (below: number) => number;

export interface PlayedTransaction {
  /** The value of its records: one character. */
  readonly value: string;
  readonly producerId: number;
  readonly committed: boolean;
  /** The true time, as a wall time. */
  decidedMs: number;
}

export interface Entry {
  /** The true time at which it was replicated. */
  readonly atMs: number;
  readonly producerId: number;
  readonly batch: Uint8Array;
  /** Only for records. */
  readonly transaction?: PlayedTransaction;
  /** Only for markers. */
  readonly ended?: PlayedTransaction;
}

/** The index of `__transaction_state`, which follows the three partitions of `t`. */
export const coordinator = 3;

export type ClockChanges = number | 'back';

/** From a true time on, the coordinator's clock has an error. */
interface ClockError {
  readonly sinceMs: number;
  readonly errorMs: number;
}

function drawChanges(draw: Draw, count: number): ClockError[] {
  const errors = [];
  for (let sinceMs = 0; errors.length < count;) {
    sinceMs += draw(errors.length === 0 ? 7000 : 3000);
    const sizeMs = draw([1, 1, 500, 5000, 50_000, 500_000, 7_200_000][draw(7)] ?? 1);
    errors.push({ sinceMs, errorMs: draw(2) === 0 ? sizeMs : -sizeMs });
  }
  return errors;
}

function drawStepBack(draw: Draw): ClockError[] {
  const sinceMs = draw(6000);
  return [
    { sinceMs, errorMs: -draw([5000, 50_000, 500_000][draw(3)] ?? 1) },
    { sinceMs: sinceMs + draw(4000), errorMs: 0 },
  ];
}

/** The batches that two producers and their coordinator write in about ten seconds. */
export class TransactionHistory {
  readonly logs: readonly Entry[][] = [[], [], [], []];
  readonly #draw: Draw;
  readonly #skews: readonly number[];
  readonly #isUpgraded: readonly boolean[];
  readonly #errors: readonly ClockError[];
  readonly #slowOdds: number;
  #count = 0;
  #nowMs = 0;

  /**
   * @param isUpgraded - for each partition, whether its leader stores the time of a decision in the marker
   * @param clockChanges - how often the coordinator's clock is set, or a broker with another clock takes over.
   *   `back`: it is behind for a while and then right again, and more writes are slow
   */
  constructor(draw: Draw, isUpgraded: readonly boolean[], clockChanges: ClockChanges) {
    this.#draw = draw;
    this.#slowOdds = clockChanges === 'back' ? 5 : 12;
    this.#isUpgraded = isUpgraded;
    const spread = [0, 50, 2000][draw(3)] ?? 0;
    this.#skews = this.logs.map(() => [0, spread, draw(spread + 1)][draw(3)] ?? 0);
    this.#errors = clockChanges === 'back' ? drawStepBack(draw) : drawChanges(draw, clockChanges);
    for (const producerId of [1, 2]) this.#play(producerId, draw(3) === 0 ? 2 : 0);
    for (const log of this.logs) log.sort((one, other) => one.atMs - other.atMs);
  }

  /** Converts a true time to the time on the clock of a log's leader. */
  clock(log: number, atMs: number = this.#nowMs): number {
    const error = log === coordinator ? this.#errors.findLast(({ sinceMs }) => sinceMs <= atMs) : undefined;
    return startMs + atMs + (this.#skews[log] ?? 0) + (error?.errorMs ?? 0);
  }

  #delay(): number {
    return 1 + this.#draw(this.#draw(this.#slowOdds) === 0 ? 3000 : 60);
  }

  #store(state: Omit<StoredTransaction, 'updatedMs'>): void {
    const { key, value } = transactionRecord(`id-${state.producerId}`, {
      ...state,
      updatedMs: this.clock(coordinator),
    });
    this.#nowMs += this.#delay();
    const batch = encodeRecordBatch([{ key, value }]);
    this.logs[coordinator]?.push({ atMs: this.#nowMs, producerId: state.producerId, batch });
  }

  #play(producerId: number, transactionVersion: number): void {
    const ids = { producerId, markerProducerId: producerId, previousProducerId: -1 };
    const idle = { ...ids, transactionVersion, timeoutMs: 60_000, partitions: new Map(), startedMs: -1 };
    this.#nowMs = 0;
    this.#store({ ...idle, state: 'Empty', producerEpoch: 0 });
    for (let producerEpoch = 0; this.#nowMs < 10_000 && this.#draw(30) > 0;) {
      producerEpoch = this.#transact({ ...idle, producerEpoch, startedMs: this.clock(coordinator) });
      if (this.#draw(12) === 0) this.#store({ ...idle, state: 'Empty', producerEpoch: ++producerEpoch });
    }
  }

  /** @returns the producer's next epoch */
  #transact(begun: Omit<StoredTransaction, 'state' | 'updatedMs'>): number {
    const { producerId } = begun;
    const committed = this.#draw(4) > 0;
    const transaction = { value: String.fromCharCode(0x100 + this.#count++), producerId, committed, decidedMs: 0 };
    const added = [0, 1, 2].filter(() => this.#draw(4) > 0);
    const partitions = new Map([['t', new Set(added)]]);
    this.#store({ ...begun, state: 'Ongoing', partitions });
    for (const log of [...added, ...added].filter(() => this.#draw(3) > 0)) {
      const batch = encodeRecordBatch([{ value: transaction.value }], { ...begun, isTransactional: true });
      this.#nowMs += this.#draw(40);
      this.logs[log]?.push({ atMs: this.#nowMs, producerId, batch, transaction });
    }
    // A timeout raises the epoch of any client.
    const transactionVersion = !committed && this.#draw(3) === 0 ? 2 : begun.transactionVersion;
    const producerEpoch = begun.producerEpoch + (transactionVersion === 2 ? 1 : 0);
    const decided = { ...begun, transactionVersion, producerEpoch };
    transaction.decidedMs = startMs + this.#nowMs;
    const storedMs = this.clock(coordinator);
    this.#store({ ...decided, state: committed ? 'PrepareCommit' : 'PrepareAbort', partitions });
    const sentMs = this.#nowMs;
    for (const log of [...added, ...added.filter(() => this.#draw(20) === 0)]) {
      const atMs = sentMs + this.#delay();
      const decidedMs = this.#isUpgraded[log] && transactionVersion < 2 ? storedMs : -1;
      const marker = { producerId, producerEpoch, coordinatorEpoch: 0, committed, decidedMs };
      const batch = encodeTransactionMarker(marker, this.clock(log, atMs - this.#draw(atMs - sentMs)));
      this.logs[log]?.push({ atMs, producerId, batch, ended: transaction });
      this.#nowMs = Math.max(this.#nowMs, atMs);
    }
    if (this.#draw(2) === 0) this.#store({ ...decided, state: committed ? 'CompleteCommit' : 'CompleteAbort' });
    return producerEpoch;
  }
}
