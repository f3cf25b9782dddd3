import { isStoreError, type ObjectStore, ObjectStoreError } from '@streambus/object-store';
import type { SeededRandom } from '@streambus/runtime/testing';

/** A bucket whose calls fail, before or after they take effect. Some writes take effect long after their sender has timed out. */
export class FailingBucket {
  /** The bucket without failures. */
  readonly store: ObjectStore;
  readonly #random: SeededRandom;
  /** Writes that the bucket has received and not carried out. */
  readonly #late: (() => Promise<unknown>)[] = [];
  #failsIn100 = 20;

  constructor(store: ObjectStore, random: SeededRandom) {
    this.store = store;
    this.#random = random;
  }

  get isHealthy(): boolean {
    return this.#failsIn100 === 0;
  }

  /** From now on nothing fails. */
  async heal(): Promise<void> {
    this.#failsIn100 = 0;
    await this.carryOutLate();
  }

  /** Does something while nothing fails. */
  async whileHealthy<Result>(work: () => Promise<Result>): Promise<Result> {
    const failsIn100 = this.#failsIn100;
    this.#failsIn100 = 0;
    try {
      return await work();
    } finally {
      this.#failsIn100 = failsIn100;
    }
  }

  async carryOutLate(): Promise<void> {
    for (const write of this.#late.splice(0)) {
      await write().catch((thrown: unknown) => {
        if (!isStoreError(thrown, 'STORE_CONDITION_FAILED')) throw thrown;
      });
    }
  }

  /** The bucket as a process sees it. */
  open(): ObjectStore {
    const { store } = this;
    return {
      location: store.location,
      stat: (key) => store.stat(key),
      list: (options) => store.list(options),
      startUpload: (key) => store.startUpload(key),
      close: () => store.close(),
      get: (...call) => this.#around(() => store.get(...call)),
      put: (...call) => {
        if (!this.#fails(4)) return this.#around(() => store.put(...call));
        this.#late.push(() => store.put(...call));
        return Promise.reject(new ObjectStoreError('STORE_UNREACHABLE', 'no response', { outcome: 'unknown' }));
      },
      remove: (...call) => this.#around(() => store.remove(...call)),
    };
  }

  async #around<Result>(call: () => Promise<Result>): Promise<Result> {
    this.#mayFail();
    const result = await call();
    this.#mayFail();
    return result;
  }

  #mayFail(): void {
    if (!this.#fails(1)) return;
    throw new ObjectStoreError('STORE_BUSY', '503 SlowDown', { retriable: true, outcome: 'unknown' });
  }

  #fails(rarity: number): boolean {
    return this.#random.below(100) < this.#failsIn100 / rarity;
  }
}
