import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { PartitionSelector } from '../consumer/group/core/paused-partitions.ts';
import type { TopicPartition } from '../records/topic-partition.ts';
import { type Abandoned, toCloseError } from '../support/closing/close-error.ts';
import { isCalledByWork } from '../support/closing/current-work.ts';
import { type CloseOptions, Deadline } from '../support/closing/deadline.ts';
import { warn } from './warn.ts';

/**
 * - `joining`: it has not joined its group yet.
 * - `running`: it is a member of its group. It may have no partitions.
 * - `disconnected`: the group coordinator is unreachable; the consumer keeps trying.
 * - `closing`, `closed`: after `close`, or after `signal` was aborted.
 * - `failed`: it has ended with `lastError`.
 */
export type ConsumerState = 'joining' | 'running' | 'disconnected' | 'closing' | 'closed' | 'failed';

export interface PartitionStatus extends TopicPartition {
  /** The offset of the first record that has not been processed. Undefined while unknown, and in a share group. */
  readonly offset: number | undefined;
  /** The distance from `offset` to the end at the last fetch. Undefined while unknown, and in a share group. */
  readonly lag: number | undefined;
  readonly isPaused: boolean;
}

/** A snapshot of a consumer, for health checks. Taking it sends no request. */
export interface ConsumerStatus {
  readonly state: ConsumerState;
  /** The assigned partitions. */
  readonly partitions: readonly PartitionStatus[];
  /** The total lag of the partitions. Undefined if any partition's lag is unknown. */
  readonly lag: number | undefined;
  /**
   * The latest error of a handler, a hook or the consumer itself, which stays after the consumer has recovered. Without
   * one, the error of a join or a fetch that is being retried.
   */
  readonly lastError: unknown;
}

/** A running consumer. As a promise, it resolves when it was closed, and rejects when it fails or abandons work. */
export interface WorkHandle extends Promise<void>, AsyncDisposable {
  /** Resolves when the consumer has joined its group. Rejects if it ends before that. */
  readonly ready: Promise<void>;
  status(): ConsumerStatus;
  /** Takes no further records until {@link resume}. The consumer stays in its group. */
  pause(): void;
  resume(): void;
  /**
   * Closes this consumer as `close` of the client does, and leaves the client open.
   *
   * @throws CloseError that lists what was abandoned at the deadline
   */
  close(options?: CloseOptions): Promise<void>;
}

/** Where `seek` continues: an offset, an end of the partition, or the first record at or after a time. */
export type SeekTarget = number | 'beginning' | 'end' | Date;

/** A running member of a consumer group. */
export interface ConsumerHandle extends WorkHandle {
  /**
   * Starts no further handler for these partitions or topics, also if they are assigned later. Default: all. In
   * `runInTransactions`, a record that an asynchronous codec is decoding still reaches its handler.
   *
   * @throws ClientError `CLIENT_INVALID`
   */
  pause(partitions?: readonly PartitionSelector[]): void;
  resume(partitions?: readonly PartitionSelector[]): void;
  /**
   * Continues an assigned partition elsewhere. Handlers that are running finish, but no longer move its position. An
   * offset is committed at once, any other target with the first record after it. In `runInTransactions`, only the next
   * transaction commits it, and `close` starts none.
   *
   * @throws ClientError `CLIENT_INVALID` if the partition is not assigned to this consumer
   */
  seek(partition: TopicPartition, target: SeekTarget): void;
}

/** A consumer or reader that the client's `close` waits for. */
export interface Closable {
  /** Resolves after {@link close}, once all application callbacks have returned. */
  readonly drained: Promise<void>;
  /**
   * Never rejects. If it is called several times, the earliest deadline applies.
   *
   * @param deadline - default: none if it is closing already, else the client's `timeoutMs`
   * @param flushed - the last commit waits for it
   */
  close(deadline?: Deadline, flushed?: Promise<void>): Promise<Partial<Abandoned>>;
}

/** The consumer behind a handle. */
export interface Consumption extends Closable {
  readonly ready: Promise<void>;
  /** Resolves when the consumer takes no more records. @throws when it cannot continue */
  run(): Promise<void>;
  status(): ConsumerStatus;
  setPaused(partitions: readonly PartitionSelector[] | undefined, isPaused: boolean): void;
  seek(partition: TopicPartition, target: SeekTarget): void;
}

export interface HandleDependencies {
  readonly link: ClusterLink;
  readonly signal: AbortSignal | undefined;
  /** Called when the consumer has ended. */
  onEnd(): void;
}

/** Runs a consumer until it is closed or fails. */
export function startConsumption(
  consumption: Consumption,
  { link, signal, onEnd }: HandleDependencies,
): ConsumerHandle {
  let failure: { readonly thrown: unknown } | undefined;
  const stop = (): void => void consumption.close();
  const run = async (): Promise<void> => {
    signal?.addEventListener('abort', stop, { once: true });
    if (signal?.aborted) stop();
    await consumption.run().catch((thrown: unknown) => {
      failure = { thrown };
    });
    signal?.removeEventListener('abort', stop);
    const error = toCloseError([await consumption.close()]);
    onEnd();
    if (failure !== undefined) throw failure.thrown;
    if (error === undefined) return;
    // `close` reports the same error, so a program that does not await the handle must not crash.
    done.catch(() => {});
    throw error;
  };
  const done = run();
  return toHandle(done, () => consumption.ready, {
    status: () => ({ ...consumption.status(), ...(failure && { state: 'failed', lastError: failure.thrown }) }),
    pause: (partitions) => consumption.setPaused(partitions, true),
    resume: (partitions) => consumption.setPaused(partitions, false),
    seek: (partition, target) => consumption.seek(partition, target),
    close: (options) => closeWithin(link, options, async (deadline) => [await consumption.close(deadline)]),
  });
}

/** The handle of a consumer that could not be created. It rejects, as any other async function would. */
export function failedHandle(thrown: unknown): ConsumerHandle {
  const fail = (): never => {
    throw thrown;
  };
  const ready = Promise.reject(thrown);
  ready.catch(() => {});
  return toHandle(Promise.reject(thrown), () => ready, {
    status: () => ({ state: 'failed', partitions: [], lag: undefined, lastError: thrown }),
    pause: fail,
    resume: fail,
    seek: fail,
    close: async () => {},
  });
}

/**
 * Closes within one deadline. Inside code that the close would wait for, it resolves at once to avoid a deadlock.
 * @throws CloseError; ClientError `CLIENT_INVALID`
 */
export async function closeWithin(
  link: ClusterLink,
  options: CloseOptions | undefined,
  close: (deadline: Deadline) => Promise<readonly Partial<Abandoned>[]>,
): Promise<void> {
  const deadline = Deadline.of(link, options);
  const closed = close(deadline)
    .finally(() => deadline.cancel())
    .then((parts) => {
      const error = toCloseError(parts);
      if (error !== undefined) throw error;
    });
  if (isCalledByWork(link)) closed.catch(warn);
  else await closed;
}

function toHandle(
  done: Promise<void>,
  getReady: () => Promise<void>,
  methods: Pick<ConsumerHandle, 'status' | 'pause' | 'resume' | 'seek' | 'close'>,
): ConsumerHandle {
  let ready: Promise<void> | undefined;
  const get = (): Promise<void> => {
    // A program that awaits `ready` gets a startup failure there, and may never await the handle.
    ready ??= getReady().catch((thrown: unknown) => {
      done.catch(() => {});
      throw thrown;
    });
    return ready;
  };
  const handle = Object.assign(done, methods, { ready: done, [Symbol.asyncDispose]: () => methods.close() });
  return Object.defineProperty(handle, 'ready', { get, enumerable: false });
}
