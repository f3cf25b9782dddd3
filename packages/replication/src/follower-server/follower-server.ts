import { errorCodes, type FetchRequest, type FetchResponseInput } from '@streambus/kafka';
import { type Clock, checkFields, defineOptions, is, type OptionsReader, SerialQueue } from '@streambus/runtime';
import * as z from 'zod/mini';
import { decodeFollowerMessage, encodeLeaderMessage } from '../fetch/stream-messages.ts';
import { FetchSession, type FindServed, type ServedFollower } from './fetch-session.ts';
import { RecordStream } from './record-stream.ts';

export interface FollowerServerOptions {
  /**
   * Maximum size of a response in bytes, whatever the follower requests. Default 10 MiB. The first batch is always
   * complete.
   */
  readonly maxResponseBytes?: number;
  /**
   * Sends a new high watermark at once instead of with the next response, because consumers that read from the
   * follower wait for it (KIP-392). This costs one more request per batch. Default false.
   */
  readonly tellsHighWatermarkAtOnce?: boolean;
  /**
   * Maximum size of the records that were streamed to a follower and are not yet safe there, in bytes; exceeded by one
   * message at most. Default 8 MiB.
   */
  readonly maxStreamedBytes?: number;
}

export interface FollowerServerDependencies {
  readonly clock: Clock;
  readonly find: FindServed;
  /**
   * Sends a message to the {@link LeaderStreamListener} of a follower, in order, so that messages are lost only with
   * the connection. Returns false if the message was dropped. Default: followers have to fetch all records.
   */
  readonly stream?: (brokerId: number, chunks: readonly Uint8Array[]) => boolean;
}

/** Serves the fetches of followers, for all partitions that this broker leads. */
export interface FollowerServer {
  /** Number of brokers with a session. */
  readonly sessionCount: number;
  /** Number of partitions in all sessions. */
  readonly partitionCount: number;
  /** Bytes of records sent to each broker, by broker id. */
  readonly sentBytes: ReadonlyMap<number, number>;
  /**
   * Responds to one fetch: at once if there are records, otherwise when there are some or the follower's wait time is
   * over. The next fetch of the same broker ends the wait.
   *
   * @param brokerId - the follower, as authenticated by its connection
   * @param signal - aborted if the response is no longer needed
   */
  answer(brokerId: number, request: FetchRequest, signal: AbortSignal): Promise<FetchResponseInput>;
  /** Handles a message that a follower sent with {@link LeaderStreamLink.send}. @throws RangeError if it is invalid */
  receive(brokerId: number, message: Uint8Array): void;
  /** Called when the connection to a follower is lost, together with any messages in flight. */
  disconnected(brokerId: number): void;
  /** Ends the session of a broker that is not expected to return soon, and the stream of records to it. */
  forget(brokerId: number): void;
  /** Ends all sessions and responds to all waiting requests. */
  close(): void;
}

export function createFollowerServer(
  options: FollowerServerOptions,
  dependencies: FollowerServerDependencies,
): FollowerServer {
  checkFields('createFollowerServer', dependencies, {
    clock: is.clock,
    find: is.function,
    stream: is.optional(is.function),
  });
  return new Server(readOptions(options), dependencies);
}

/** The session of one broker. */
interface Served {
  session: FetchSession;
  /** Handles the requests sequentially. */
  readonly queue: SerialQueue;
  /** Number of requests. Only the last one may wait. */
  requests: number;
}

const mebibyte = 1024 * 1024;

const readOptions: OptionsReader<FollowerServerOptions, Required<FollowerServerOptions>> = defineOptions(
  'createFollowerServer',
  () =>
    z.object({
      maxResponseBytes: z._default(z.custom<number>(...is.number()), 10 * mebibyte),
      tellsHighWatermarkAtOnce: z._default(z.boolean(), false),
      maxStreamedBytes: z._default(z.custom<number>(...is.number()), 8 * mebibyte),
    }),
);

class Server implements FollowerServer {
  readonly #maxResponseBytes: number;
  readonly #tellsHighWatermarkAtOnce: boolean;
  readonly #clock: Clock;
  readonly #find: FindServed;
  readonly #stream: FollowerServerDependencies['stream'];
  readonly #maxStreamedBytes: number;
  readonly #streams = new Map<number, RecordStream>();
  /** The latest session of each broker. */
  readonly #served = new Map<number, Served>();
  readonly #sentBytes = new Map<number, number>();
  #sessions = 0;

  constructor(options: Required<FollowerServerOptions>, dependencies: FollowerServerDependencies) {
    const { maxResponseBytes, tellsHighWatermarkAtOnce } = options;
    this.#maxStreamedBytes = options.maxStreamedBytes;
    this.#stream = dependencies.stream;
    this.#maxResponseBytes = maxResponseBytes;
    this.#tellsHighWatermarkAtOnce = tellsHighWatermarkAtOnce;
    this.#clock = dependencies.clock;
    this.#find = dependencies.find;
  }

  get sessionCount(): number {
    return this.#served.size;
  }

  get sentBytes(): ReadonlyMap<number, number> {
    return this.#sentBytes;
  }

  get partitionCount(): number {
    let count = 0;
    for (const { session } of this.#served.values()) count += session.size;
    for (const stream of this.#streams.values()) count += stream.partitionCount;
    return count;
  }

  async answer(brokerId: number, request: FetchRequest, signal: AbortSignal): Promise<FetchResponseInput> {
    const served = this.#servedFor(brokerId, request);
    if (typeof served === 'number') return { errorCode: served, responses: [] };
    const number = ++served.requests;
    served.session.wake();
    const isLast = (): boolean => served.requests === number && !signal.aborted && !served.session.isEnded;
    return served.queue.run(() => this.#take(served.session, request, isLast, signal));
  }

  receive(brokerId: number, message: Uint8Array): void {
    const stream = this.#streamTo(brokerId);
    try {
      stream?.receive(decodeFollowerMessage(message));
    } catch (thrown) {
      // A lost message leaves a gap in the stream.
      stream?.end();
      throw thrown;
    }
  }

  disconnected(brokerId: number): void {
    this.#streams.get(brokerId)?.drop();
    this.#streams.delete(brokerId);
  }

  forget(brokerId: number): void {
    this.#streams.get(brokerId)?.end();
    this.#served.get(brokerId)?.session.end();
    this.#served.delete(brokerId);
  }

  close(): void {
    for (const { session } of this.#served.values()) session.end();
    this.#served.clear();
    for (const stream of this.#streams.values()) stream.end();
    this.#streams.clear();
  }

  #streamTo(brokerId: number): RecordStream | undefined {
    const known = this.#streams.get(brokerId);
    const send = this.#stream;
    if (known !== undefined || send === undefined) return known;
    const stream = new RecordStream({
      brokerId,
      clock: this.#clock,
      find: this.#find,
      maxStreamedBytes: this.#maxStreamedBytes,
      tellsHighWatermarkAtOnce: this.#tellsHighWatermarkAtOnce,
      send: (message, recordBytes) => {
        this.#count(brokerId, recordBytes);
        return send(brokerId, encodeLeaderMessage(message));
      },
    });
    this.#streams.set(brokerId, stream);
    return stream;
  }

  #count(brokerId: number, bytes: number): void {
    this.#sentBytes.set(brokerId, (this.#sentBytes.get(brokerId) ?? 0) + bytes);
  }

  /** @returns an error code if the session of the request does not exist */
  #servedFor(brokerId: number, request: FetchRequest): Served | number {
    const { sessionId, sessionEpoch, replicaState } = request;
    const follower: ServedFollower = { brokerId, brokerEpoch: replicaState.replicaEpoch };
    const known = this.#served.get(brokerId);
    if (sessionEpoch <= 0) {
      known?.session.end();
      const session = new FetchSession(++this.#sessions, follower, this.#find, this.#tellsHighWatermarkAtOnce);
      const served = { session, queue: new SerialQueue(), requests: 0 };
      this.#served.set(brokerId, served);
      return served;
    }
    const isKnown = known?.session.id === sessionId && known.session.follower.brokerEpoch === follower.brokerEpoch;
    return isKnown ? known : errorCodes.FETCH_SESSION_ID_NOT_FOUND;
  }

  async #take(
    session: FetchSession,
    request: FetchRequest,
    isLast: () => boolean,
    signal: AbortSignal,
  ): Promise<FetchResponseInput> {
    const { sessionEpoch, maxWaitMs, minBytes } = request;
    if (sessionEpoch > 0 && !session.advance(sessionEpoch, this.#clock.monotonicMs())) {
      return { errorCode: errorCodes.INVALID_FETCH_SESSION_EPOCH, responses: [] };
    }
    session.update(request);
    const maxBytes = Math.min(request.maxBytes, this.#maxResponseBytes);
    const deadlineMs = this.#clock.monotonicMs() + maxWaitMs;
    const onAbort = (): void => session.wake();
    signal.addEventListener('abort', onAbort, { once: true });
    try {
      for (;;) {
        const responses = await session.collect(maxBytes);
        const remainingMs = deadlineMs - this.#clock.monotonicMs();
        if (!responses.isEmpty || session.hasUrgentEnds || minBytes <= 0 || remainingMs <= 0 || !isLast()) {
          session.addEnds(responses);
          session.onResponseSent(responses, this.#clock.monotonicMs());
          this.#count(session.follower.brokerId, responses.sizeBytes);
          // -1: the follower wants no session, and each request contains all partitions.
          if (sessionEpoch === -1) session.end();
          return { sessionId: sessionEpoch === -1 ? 0 : session.id, responses: responses.responses };
        }
        await session.whenChanged(this.#clock, remainingMs);
      }
    } finally {
      signal.removeEventListener('abort', onAbort);
    }
  }
}
