import { assert } from '@streambus/runtime';
import type { TransactionErrorName } from '../../../src/transactions/api/errors.ts';
import type { Outcome } from '../../../src/transactions/state/effects.ts';
import type { CallRequest } from '../../../src/transactions/state/transaction.ts';
import { partitionCount, type World } from './world.ts';

const retriable: readonly TransactionErrorName[] = [
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'CONCURRENT_TRANSACTIONS',
];

/** What the producers of one transactional id have done. */
export interface Shared {
  readonly world: World;
  readonly transactionalId: string;
  /** When each of them last asked to take over. */
  readonly takeovers: Map<Producer, number>;
  /** The transactions that one of them wanted to commit. */
  readonly commits: Set<number>;
  /** The transactions that were reported as ended, and whether they were committed. */
  readonly ended: Map<number, boolean>;
}

const timeoutMs = 3000;

/** A process that writes one transaction after the other, in either generation of the protocol. */
export class Producer {
  readonly #shared: Shared;
  readonly #world: World;
  readonly #raisesEpochs: boolean;
  #id = -1;
  #epoch = -1;
  /** When the transaction began. */
  #beganMs = 0;
  readonly #added = new Set<number>();
  #isDead = false;

  constructor(shared: Shared) {
    this.#shared = shared;
    this.#world = shared.world;
    this.#raisesEpochs = shared.world.random.below(2) === 0;
  }

  /** Writes transactions until it dies, another producer takes over, or there are no faults any more. */
  async run(): Promise<void> {
    let isRegistered = await this.#register();
    while (isRegistered && this.#world.isFaulty) {
      const isFine = await this.#transact();
      if (this.#isDead || (!isFine && this.#isReplaced())) return;
      const isLate = this.#world.clock.monotonicMs() - this.#beganMs >= timeoutMs;
      assert(isFine || isLate, () => `${this.#shared.transactionalId}: refused without a reason`);
      // Producers continue with their next epoch after an error, and sometimes without one.
      if (!isFine || this.#world.random.below(5) === 0) isRegistered = await this.#register();
    }
  }

  /** Whether another producer may have taken over. */
  #isReplaced(): boolean {
    const { takeovers } = this.#shared;
    const mineMs = takeovers.get(this) ?? 0;
    return [...takeovers].some(([producer, atMs]) => producer !== this && atMs >= mineMs);
  }

  async #register(): Promise<boolean> {
    const request = { api: 'InitProducerId', transactionTimeoutMs: timeoutMs, apiVersion: 5 } as const;
    const { error, producerId, producerEpoch } = await this.#ask(request);
    assert(error === 'NONE' || this.#isReplaced(), () => `${this.#shared.transactionalId}: ${error} without a reason`);
    this.#id = producerId;
    this.#epoch = producerEpoch;
    return error === 'NONE';
  }

  async #transact(): Promise<boolean> {
    const { random } = this.#world;
    const transaction = this.#world.nextTransaction();
    this.#beganMs = this.#world.clock.monotonicMs();
    this.#added.clear();
    for (let records = 1 + random.below(5); records > 0; records--) {
      if (!(await this.#write(transaction, random.below(partitionCount)))) return false;
      if (random.below(40) === 0) await this.#world.sleep(timeoutMs);
      if (random.below(200) === 0) {
        this.#isDead = true;
        return false;
      }
    }
    const committed = random.below(3) > 0;
    if (committed) this.#shared.commits.add(transaction);
    const apiVersion = this.#raisesEpochs ? 5 : 4;
    const { error, producerId, producerEpoch } = await this.#ask({ api: 'EndTxn', committed, apiVersion });
    if (error !== 'NONE') return false;
    this.#id = producerId;
    this.#epoch = producerEpoch;
    this.#shared.ended.set(transaction, committed);
    return true;
  }

  /** Writes a record. Clients of the first generation add the partition before, those of the second leave that to it. */
  async #write(transaction: number, partitionIndex: number): Promise<boolean> {
    const isFirst = !this.#added.has(partitionIndex);
    this.#added.add(partitionIndex);
    if (!this.#raisesEpochs && isFirst && !(await this.#add(partitionIndex, 3))) return false;
    const partition = this.#world.partitions[partitionIndex];
    assert(partition !== undefined, 'no such partition');
    for (;;) {
      const guard = partition.guardFor(this.#id, this.#epoch);
      if (guard !== 'open') {
        if (!(await this.#add(partitionIndex, 5, !this.#raisesEpochs))) return false;
        await this.#world.sleep(this.#world.random.below(10));
      }
      // A marker that was written meanwhile, perhaps a late copy of the last one, makes the verification void.
      const response = partition.append(this.#id, this.#epoch, transaction, guard);
      if (response !== 'unverified') return response === 'written';
    }
  }

  async #add(partitionIndex: number, apiVersion: number, verifyOnly = false): Promise<boolean> {
    const asked = [{ topic: 'orders', partitionIndex }];
    const request = { api: 'AddPartitionsToTxn', partitions: asked, verifyOnly, apiVersion } as const;
    const { error, partitions } = await this.#ask(request);
    return error === 'NONE' && (partitions ?? []).every((partition) => partition.error === 'NONE');
  }

  /** Repeats a request until its response arrives. */
  async #ask(request: RequestOfProducer): Promise<Outcome> {
    const { transactionalId, takeovers } = this.#shared;
    for (;;) {
      if (this.#id < 0) takeovers.set(this, this.#world.clock.monotonicMs());
      const producer = { transactionalId, producerId: this.#id, producerEpoch: this.#epoch };
      const outcome = await this.#world.call({ ...producer, ...request });
      if (outcome !== undefined && !retriable.includes(outcome.error)) return outcome;
      await this.#world.sleep(20);
    }
  }
}

/** A request without the fields that all requests of a producer have in common. */
type RequestOfProducer = CallRequest extends infer Request
  ? Request extends CallRequest
    ? Omit<Request, 'transactionalId' | 'producerId' | 'producerEpoch'>
    : never
  : never;
