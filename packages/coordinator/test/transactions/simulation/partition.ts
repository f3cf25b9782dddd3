import { assert, getOrSet } from '@streambus/runtime';
import type { DecisionMarker } from '../../../src/transactions/api/transaction-coordinator.ts';

interface Producer {
  epoch: number;
  coordinatorEpoch: number;
  /** The transaction that has records without a marker. */
  open: number | undefined;
  /** A change means that a marker was written. */
  markers: number;
}

/** Which transactions have ended in which way, in any partition. */
export type Outcomes = Map<number, boolean>;

/** A partition with the rules for transactions of a real one: who may write, and which markers it refuses. */
export class SimulatedPartition {
  readonly #producers = new Map<number, Producer>();
  readonly #outcomes: Outcomes;

  constructor(outcomes: Outcomes) {
    this.#outcomes = outcomes;
  }

  /** Number of open transactions. */
  get openTransactions(): number {
    return [...this.#producers.values()].filter(({ open }) => open !== undefined).length;
  }

  /** Whether the producer needs no verification, and else the guard for {@link append}. */
  guardFor(producerId: number, epoch: number): number | 'open' {
    const producer = this.#producers.get(producerId);
    return producer?.open !== undefined && producer.epoch === epoch ? 'open' : (producer?.markers ?? 0);
  }

  /** Writes a record of a transaction. */
  append(
    producerId: number,
    epoch: number,
    transaction: number,
    guard: number | 'open',
  ): 'written' | 'fenced' | 'unverified' {
    const producer = this.#producer(producerId);
    if (epoch < producer.epoch) return 'fenced';
    if (producer.open === undefined && guard !== producer.markers) return 'unverified';
    const { open } = producer;
    assert(
      open === undefined || open === transaction,
      () => `transaction ${transaction} begins before transaction ${open} has its marker`,
    );
    producer.epoch = epoch;
    producer.open = transaction;
    return 'written';
  }

  /** Writes a marker, or refuses one that is late. */
  end({ producerId, producerEpoch, coordinatorEpoch, committed, transactionVersion }: DecisionMarker): void {
    const producer = this.#producer(producerId);
    const mustRise = transactionVersion >= 2 && producer.open !== undefined;
    if (coordinatorEpoch < producer.coordinatorEpoch || producerEpoch < producer.epoch + (mustRise ? 1 : 0)) return;
    const { open } = producer;
    producer.epoch = producerEpoch;
    producer.coordinatorEpoch = coordinatorEpoch;
    producer.open = undefined;
    producer.markers++;
    if (open === undefined) return;
    const known = this.#outcomes.get(open);
    assert(
      known === undefined || known === committed,
      () => `transaction ${open} is committed in some partitions only`,
    );
    this.#outcomes.set(open, committed);
  }

  #producer(producerId: number): Producer {
    return getOrSet(this.#producers, producerId, () => ({
      epoch: -1,
      coordinatorEpoch: -1,
      open: undefined,
      markers: 0,
    }));
  }
}
