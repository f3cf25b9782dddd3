import { errorCodes } from '@streambus/kafka';

export interface FetchItem {
  readonly topic: string;
  readonly topicId?: string | undefined;
  readonly partition: number;
  readonly fetchOffset: number;
  readonly currentLeaderEpoch: number;
  readonly partitionMaxBytes: number;
}

/** A request within a session. */
export interface SessionRequest {
  readonly sessionId: number;
  readonly sessionEpoch: number;
  /** Partitions that are new to the session or have changed. */
  readonly changed: readonly FetchItem[];
  /** Partitions to remove from the session. */
  readonly forgotten: readonly FetchItem[];
}

/** Errors that end a session without saying anything about its partitions. */
const sessionErrors: ReadonlySet<number> = new Set([
  errorCodes.FETCH_SESSION_ID_NOT_FOUND,
  errorCodes.INVALID_FETCH_SESSION_EPOCH,
  errorCodes.FETCH_SESSION_TOPIC_ID_ERROR,
]);

const maxEpoch = 2 ** 31 - 1;

/** An incremental fetch session with one broker: each request carries only the changes (KIP-227). */
export class FetchSession {
  #id = 0;
  #epoch = 0;
  #sent = new Map<string, FetchItem>();
  #next = new Map<string, FetchItem>();

  /** Builds the request for these partitions. The next request must wait for its response. */
  request(items: readonly FetchItem[]): SessionRequest {
    this.#next = new Map(items.map((item) => [`${item.partition} ${item.topic}`, item]));
    // The broker would keep the partition of a deleted topic in the session.
    const isReplaced = items.some(({ partition, topic, topicId }) => {
      const sent = this.#sent.get(`${partition} ${topic}`);
      return sent !== undefined && sent.topicId !== topicId;
    });
    if (isReplaced) this.reset();
    const isWhole = this.#epoch === 0;
    return {
      sessionId: this.#id,
      sessionEpoch: this.#epoch,
      changed: isWhole
        ? items
        : items.filter((item) => !isSame(item, this.#sent.get(`${item.partition} ${item.topic}`))),
      forgotten: isWhole ? [] : [...this.#sent].filter(([name]) => !this.#next.has(name)).map(([, item]) => item),
    };
  }

  /** Whether the response has partition data. If not, the next request starts a new session. */
  accept(errorCode: number, sessionId: number): boolean {
    if (errorCode !== 0) {
      this.reset(sessionErrors.has(errorCode) ? 0 : this.#id);
      return false;
    }
    this.#sent = this.#next;
    this.#id = sessionId;
    // A broker with too many sessions returns the id 0. Every request then lists all partitions.
    this.#epoch = sessionId === 0 ? 0 : (this.#epoch % maxEpoch) + 1;
    return true;
  }

  /** Starts a new session after a lost response. @param id - the session that the broker should discard */
  reset(id: number = this.#id): void {
    this.#id = id;
    this.#epoch = 0;
    this.#sent = new Map();
  }
}

function isSame(one: FetchItem, other: FetchItem | undefined): boolean {
  return (
    other !== undefined &&
    one.fetchOffset === other.fetchOffset &&
    one.currentLeaderEpoch === other.currentLeaderEpoch &&
    one.partitionMaxBytes === other.partitionMaxBytes
  );
}
