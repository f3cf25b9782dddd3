import {
  type Clock,
  checkFields,
  checkResult,
  conforms,
  type Deferred,
  defineOptions,
  is,
  isJsonObject,
  type Logger,
  type OptionsReader,
  onAbort,
  type Rule,
  reportIfProgrammingError,
  silentLogger,
  type Timer,
  toError,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { CoordinatorError, cancelled } from '../api/errors.ts';
import { integer, invalidOptions } from '../api/option-rules.ts';

/** A range of producer ids that only this broker uses. */
export interface ProducerIdBlock {
  readonly firstProducerId: number;
  readonly length: number;
}

const blockRule: Rule = [
  (value) => {
    const { firstProducerId: first, length } = isJsonObject(value) ? value : {};
    return conforms(first, is.integer()) && conforms(length, is.integer(1, Number.MAX_SAFE_INTEGER - Number(first)));
  },
  '{ firstProducerId, length }: a range of at least one safe integer, from 0',
];

/** Allocates blocks, by a command of the cluster's metadata. */
export interface ProducerIdBlockSource {
  /** Resolves with a block that was never allocated before, not even before a crash. */
  allocateBlock(): Promise<ProducerIdBlock>;
}

export interface ProducerIdAllocatorOptions {
  /** The next block is requested when less than this share of the current one is left, in percent. Default 10. */
  readonly prefetchPercent?: number;
  /** How long a caller waits for a block, in milliseconds. Default 5000. */
  readonly allocateTimeoutMs?: number;
  /** The largest number of waiting callers. Default 10,000. */
  readonly maxWaitingCallers?: number;
}

export interface ProducerIdAllocatorDependencies {
  readonly clock: Clock;
  readonly blockSource: ProducerIdBlockSource;
  /** Default: no log. */
  readonly logger?: Logger;
}

/** Allocates producer ids that are unique in the cluster. */
export interface ProducerIdAllocator {
  /**
   * The next producer id.
   *
   * @throws CoordinatorError `PRODUCER_ID_UNAVAILABLE`, `PRODUCER_ID_QUEUE_FULL`, `COORDINATOR_CALL_CANCELLED`,
   * `COORDINATOR_CLOSED`
   */
  allocate(call?: { readonly signal?: AbortSignal }): Promise<number>;
  /** Rejects waiting and later calls. */
  close(): void;
}

const readOptions: OptionsReader<ProducerIdAllocatorOptions, Required<ProducerIdAllocatorOptions>> = defineOptions(
  'createProducerIdAllocator',
  () =>
    z.object({
      prefetchPercent: integer(10, 0, 100),
      allocateTimeoutMs: integer(5000),
      maxWaitingCallers: integer(10_000),
    }),
  invalidOptions,
);

/**
 * Makes an allocator without a block. It requests the first one when the first id is needed.
 *
 * @throws CoordinatorError `COORDINATOR_OPTION_INVALID`
 */
export function createProducerIdAllocator(
  dependencies: ProducerIdAllocatorDependencies,
  options: ProducerIdAllocatorOptions = {},
): ProducerIdAllocator {
  checkFields('createProducerIdAllocator', dependencies, {
    clock: is.clock,
    blockSource: is.withMethods('an object', 'allocateBlock'),
    logger: is.optional(is.logger),
  });
  return new BlockProducerIdAllocator(dependencies, readOptions(options, dependencies.logger));
}

interface WaitingCaller {
  readonly deferred: Deferred<number>;
  readonly timer: Timer;
  readonly stopListening: () => void;
}

/** The unused ids of a block. */
interface OpenBlock {
  next: number;
  readonly end: number;
  /** The next block is requested from this id on. */
  readonly prefetchFrom: number;
}

class BlockProducerIdAllocator implements ProducerIdAllocator {
  readonly #clock: Clock;
  readonly #blockSource: ProducerIdBlockSource;
  readonly #logger: Logger;
  readonly #options: Required<ProducerIdAllocatorOptions>;
  /** The current block and the next one. */
  readonly #blocks: OpenBlock[] = [];
  readonly #waiting = new Set<WaitingCaller>();
  #isRequesting = false;
  #isClosed = false;

  constructor(dependencies: ProducerIdAllocatorDependencies, options: Required<ProducerIdAllocatorOptions>) {
    this.#clock = dependencies.clock;
    this.#blockSource = dependencies.blockSource;
    this.#logger = dependencies.logger ?? silentLogger;
    this.#options = options;
  }

  async allocate(call: { readonly signal?: AbortSignal } = {}): Promise<number> {
    if (this.#isClosed) throw closedError();
    if (call.signal?.aborted) throw cancelled(call.signal);
    const producerId = this.#take();
    if (producerId !== undefined) return producerId;
    const { maxWaitingCallers } = this.#options;
    if (this.#waiting.size >= maxWaitingCallers) {
      const message = `${this.#waiting.size} callers wait for a producer id (limit ${maxWaitingCallers})`;
      throw new CoordinatorError('PRODUCER_ID_QUEUE_FULL', message, { retriable: true });
    }
    return this.#wait(call.signal);
  }

  close(): void {
    this.#isClosed = true;
    this.#blocks.length = 0;
    for (const caller of this.#waiting) this.#refuse(caller, closedError());
  }

  /** The next id of the available blocks. Requests another block early enough. */
  #take(): number | undefined {
    const block = this.#blocks[0];
    if (block === undefined) {
      this.#request();
      return undefined;
    }
    const producerId = block.next++;
    if (block.next >= block.end) this.#blocks.shift();
    if (this.#runsOut()) this.#request();
    return producerId;
  }

  #runsOut(): boolean {
    const [current, next] = this.#blocks;
    return next === undefined && (current === undefined || current.next >= current.prefetchFrom);
  }

  #wait(signal: AbortSignal | undefined): Promise<number> {
    const deferred = Promise.withResolvers<number>();
    const { allocateTimeoutMs } = this.#options;
    const onTimeout = (): void =>
      this.#refuse(caller, unavailable(`no block was assigned within ${allocateTimeoutMs} ms`));
    const caller: WaitingCaller = {
      deferred,
      timer: this.#clock.setTimer(allocateTimeoutMs, onTimeout),
      stopListening: onAbort(signal, () => this.#refuse(caller, cancelled(signal))),
    };
    this.#waiting.add(caller);
    return deferred.promise;
  }

  #request(): void {
    if (this.#isRequesting || this.#isClosed) return;
    this.#isRequesting = true;
    const allocate = async () => checkResult('allocateBlock', await this.#blockSource.allocateBlock(), blockRule);
    allocate().then(
      (block) => this.#onBlock(block),
      (thrown: unknown) => {
        reportIfProgrammingError(thrown);
        this.#onFailure(toError(thrown));
      },
    );
  }

  #onBlock({ firstProducerId, length }: ProducerIdBlock): void {
    this.#isRequesting = false;
    const end = firstProducerId + length;
    if (this.#isClosed) return;
    const prefetchFrom = end - Math.floor((length * this.#options.prefetchPercent) / 100);
    this.#blocks.push({ next: firstProducerId, end, prefetchFrom });
    for (const caller of this.#waiting) {
      const producerId = this.#take();
      if (producerId === undefined) break;
      this.#release(caller);
      caller.deferred.resolve(producerId);
    }
  }

  /** Rejects the waiting callers. The next caller requests a block again. */
  #onFailure(cause: Error): void {
    this.#isRequesting = false;
    if (this.#isClosed) return;
    this.#logger.warn({ err: cause, waiting: this.#waiting.size }, 'cannot allocate a block of producer ids');
    for (const caller of this.#waiting) this.#refuse(caller, unavailable('the block request failed', cause));
  }

  #refuse(caller: WaitingCaller, error: CoordinatorError): void {
    this.#release(caller);
    caller.deferred.reject(error);
  }

  #release(caller: WaitingCaller): void {
    this.#waiting.delete(caller);
    caller.timer.cancel();
    caller.stopListening();
  }
}

function unavailable(reason: string, cause?: Error): CoordinatorError {
  const options = cause === undefined ? { retriable: true } : { retriable: true, cause };
  return new CoordinatorError('PRODUCER_ID_UNAVAILABLE', `no producer id available: ${reason}`, options);
}

function closedError(): CoordinatorError {
  return new CoordinatorError('COORDINATOR_CLOSED', 'the producer id allocator is closed');
}
