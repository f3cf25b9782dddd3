import { encodeRecordBatch } from '@streambus/kafka';
import { type AppendResult, type Partition, PartitionError, type TransactionGuard } from '@streambus/replication';
import type { Clock } from '@streambus/runtime';
import type { SeededRandom } from '@streambus/runtime/testing';

/** A transaction and the values that are to be read if it is committed. */
interface Transaction {
  readonly id: string;
  readonly values: string[];
  state: 'open' | 'committed' | 'aborted';
}

/**
 * A producer that writes one transaction after the other into one partition, together with its coordinator. The
 * coordinator decides once, and then repeats the marker until it is acknowledged.
 */
export class TransactionalClient {
  readonly #producerId: number;
  readonly #clock: Clock;
  readonly #random: SeededRandom;
  readonly #transactions: Transaction[] = [];
  #epoch = 0;
  /** Whether markers raise the epoch, as with `transaction.version` 2. */
  readonly #raisesEpoch: boolean;
  #sequence = 0;
  #isWaiting = false;
  /** Whether the outcome of a batch is unknown. */
  #isUncertain = false;
  /** Whether the marker of the last transaction is acknowledged. */
  #isEnded = true;

  constructor(producerId: number, clock: Clock, random: SeededRandom) {
    this.#producerId = producerId;
    this.#clock = clock;
    this.#random = random;
    this.#raisesEpoch = producerId % 2 === 0;
  }

  /** What all of its values begin with. */
  get prefix(): string {
    return `${this.#producerId}/`;
  }

  /** Whether no transaction is open, and all markers are acknowledged. */
  get isIdle(): boolean {
    return this.#isEnded;
  }

  /** The values of the committed transactions, in their order. */
  get committedValues(): readonly string[] {
    return this.#transactions.filter(({ state }) => state === 'committed').flatMap(({ values }) => values);
  }

  /** Whether a value belongs to a transaction of this client that is not committed. */
  hides(value: string): boolean {
    return this.#transactions.some(({ id, state }) => state !== 'committed' && value.startsWith(`${id} `));
  }

  /** Does the next thing, on the broker that is taken for the leader. @param mayBegin - whether to begin a transaction */
  step(partition: Partition, mayBegin: boolean): void {
    if (this.#isWaiting) return;
    const transaction = this.#current;
    if (transaction !== undefined && !this.#isEnded) {
      if (transaction.state !== 'open') this.#writeMarker(partition, transaction);
      else if (mayBegin && this.#random.below(4) > 0) this.#send(partition, transaction);
      else this.#decide(transaction);
    } else if (mayBegin) {
      this.#isEnded = false;
      this.#transactions.push({ id: `${this.#producerId}/${this.#transactions.length}`, values: [], state: 'open' });
    }
  }

  get #current(): Transaction | undefined {
    return this.#transactions.at(-1);
  }

  #send(partition: Partition, transaction: Transaction): void {
    this.#isUncertain = true;
    const value = `${transaction.id} ${transaction.values.length}`;
    const producer = { producerId: this.#producerId, producerEpoch: this.#epoch, baseSequence: this.#sequence };
    const guard = partition.verifyTransaction(this.#producerId, this.#epoch, this.#sequence);
    const append = (): AppendResult => {
      const batch = encodeRecordBatch([{ value }], { ...producer, isTransactional: true });
      return partition.append(batch, { acks: 'all', ...optional(guard) });
    };
    if (this.#random.below(5) === 0) {
      // The request is held up on its way to the partition. Its transaction may have ended when it arrives.
      this.#clock.setTimer(this.#random.below(400), append);
      return;
    }
    this.#wait(partition, append(), () => {
      this.#isUncertain = false;
      transaction.values.push(value);
      this.#sequence++;
    });
  }

  #decide(transaction: Transaction): void {
    transaction.state = this.#isUncertain || this.#random.below(2) === 0 ? 'aborted' : 'committed';
    this.#isUncertain = false;
  }

  #writeMarker(partition: Partition, { state }: Transaction): void {
    const { producerId, producerEpoch } = { producerId: this.#producerId, producerEpoch: this.#epoch };
    const version = this.#raisesEpoch ? 2 : 1;
    const marker = { producerId, producerEpoch: producerEpoch + version - 1, coordinatorEpoch: 0 };
    const result = partition.endTransaction(
      { ...marker, committed: state === 'committed' },
      { transactionVersion: version },
    );
    this.#wait(partition, result, () => {
      this.#isEnded = true;
      // Without a raised epoch, a batch without a response would leave the next sequence number unknown.
      this.#epoch++;
      this.#sequence = 0;
    });
  }

  #wait(partition: Partition, result: AppendResult, then: () => void): void {
    if (result.kind === 'refused') return;
    this.#isWaiting = true;
    partition
      .whenAcknowledged(result.endOffset, { timeoutMs: 300 })
      .then(then, (thrown: unknown) => {
        if (!(thrown instanceof PartitionError)) throw thrown;
      })
      .finally(() => {
        this.#isWaiting = false;
      });
  }
}

function optional(guard: TransactionGuard | undefined): { readonly guard?: TransactionGuard } {
  return guard === undefined ? {} : { guard };
}
