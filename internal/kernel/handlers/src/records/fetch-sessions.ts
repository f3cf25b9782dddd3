import type { ErrorName, FetchRequest } from '@streambus/kafka';
import type { Clock, Random } from '@streambus/runtime';

/** The part of a Fetch request about one partition. */
export type PartitionRequest = FetchRequest['topics'][number]['partitions'][number];

/** One partition that a client reads. */
export interface FetchedPartition {
  /** The topic's name; undefined while no topic has its id. */
  name: string | undefined;
  /** The topic name that the client sent; empty if it sent an id. */
  readonly topic: string;
  /** The id that the client sent, from version 13 on; undefined if it sent a name. */
  readonly topicId: string | undefined;
  request: PartitionRequest;
}

/** The state of a partition as last sent to the client. */
export interface SentState {
  readonly errorCode: number;
  readonly highWatermark?: number | undefined;
  readonly logStartOffset?: number | undefined;
}

interface SessionPartition extends FetchedPartition {
  told: SentState | undefined;
}

interface Session {
  readonly id: number;
  readonly usesTopicIds: boolean;
  /** In reading order: a partition that returned records moves to the end. */
  readonly partitions: Map<string, SessionPartition>;
  nextEpoch: number;
  usedMs: number;
}

/** The partitions that one request reads. */
export interface FetchPlan {
  /** 0: no session. */
  readonly sessionId: number;
  readonly partitions: readonly FetchedPartition[];
  /** Whether a partition's response has news for the client. Without a session every response counts as news. */
  hasChanges(partition: FetchedPartition, state: SentState, isActedOn: boolean): boolean;
  /** Marks the response as containing no partitions. @returns its session id; such a response never starts a session */
  skip(): number;
}

/** Limits of all sessions. */
export interface FetchSessionLimits {
  readonly maxSessions: number;
  /** Partitions of all sessions. */
  readonly maxPartitions: number;
  /** A session that has been idle for this long may be replaced by a new one. */
  readonly minEvictionMs: number;
}

/** The limits that do not depend on the broker's memory. */
export const fixedSessionLimits = { maxSessions: 1000, minEvictionMs: 120_000 } as const;
/** Clients that vanish do not end their sessions. One that returns after this time may have to start a new session. */
const abandonedAfterMs = 600_000;
const sweepEveryMs = 60_000;
const maxId = 0x7fff_ffff;
const firstVersionWithIds = 13;

/**
 * Fetch sessions of clients (KIP-227). A session remembers the partitions that a client reads, so that a request names only changes, and a response only
 * partitions with news. A client without a session names all of its partitions in each request.
 */
export class FetchSessions {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #limits: FetchSessionLimits;
  /** Least recently used first. */
  readonly #sessions = new Map<number, Session>();
  #partitionCount = 0;
  #nextSweepMs = 0;

  constructor(clock: Clock, random: Random, limits: FetchSessionLimits) {
    this.#clock = clock;
    this.#random = random;
    this.#limits = limits;
  }

  /** Returns the partitions that a request reads, or its error. Epoch 0 starts a session, -1 ends it, others continue it. */
  plan(request: FetchRequest, apiVersion: number): FetchPlan | ErrorName {
    const { sessionId, sessionEpoch } = request;
    this.#removeAbandoned();
    if (sessionEpoch > 0) return this.#continue(request, apiVersion);
    if (sessionId !== 0) this.#remove(sessionId);
    const partitions = distinctPartitions(request, apiVersion);
    if (sessionEpoch === 0 && partitions.size > 0) {
      const session = this.#create(partitions, apiVersion);
      if (session !== undefined) {
        const skip = (): number => {
          this.#remove(session.id);
          return 0;
        };
        return { ...planOf(session, true), skip };
      }
    }
    return planWithoutSession(partitions);
  }

  #continue(request: FetchRequest, apiVersion: number): FetchPlan | ErrorName {
    const session = this.#sessions.get(request.sessionId);
    if (session === undefined) return 'FETCH_SESSION_ID_NOT_FOUND';
    if (session.nextEpoch !== request.sessionEpoch) return 'INVALID_FETCH_SESSION_EPOCH';
    if (session.usesTopicIds !== apiVersion >= firstVersionWithIds) return 'FETCH_SESSION_TOPIC_ID_ERROR';
    const before = session.partitions.size;
    for (const [key, partition] of distinctPartitions(request, apiVersion)) {
      const known = session.partitions.get(key);
      if (known === undefined) session.partitions.set(key, partition);
      else known.request = partition.request;
    }
    for (const { topic, topicId, partitions } of request.forgottenTopicsData) {
      for (const partition of partitions) session.partitions.delete(keyOf(topic, idIn(topicId, apiVersion), partition));
    }
    this.#partitionCount += session.partitions.size - before;
    if (session.partitions.size === 0 || this.#partitionCount > this.#limits.maxPartitions) {
      this.#remove(session.id);
      return planWithoutSession(session.partitions);
    }
    session.nextEpoch = session.nextEpoch === maxId ? 1 : session.nextEpoch + 1;
    session.usedMs = this.#clock.monotonicMs();
    this.#sessions.delete(session.id);
    this.#sessions.set(session.id, session);
    return planOf(session, false);
  }

  #create(partitions: Map<string, SessionPartition>, apiVersion: number): Session | undefined {
    if (!this.#hasCapacityFor(partitions.size)) return undefined;
    const usedMs = this.#clock.monotonicMs();
    const session = {
      id: this.#newId(),
      usesTopicIds: apiVersion >= firstVersionWithIds,
      partitions,
      nextEpoch: 1,
      usedMs,
    };
    this.#sessions.set(session.id, session);
    this.#partitionCount += partitions.size;
    return session;
  }

  /** Session ids are random, so that an id from another broker or an earlier process does not match a session here. */
  #newId(): number {
    let id: number;
    do id = 1 + this.#random.below(maxId);
    while (this.#sessions.has(id));
    return id;
  }

  #hasCapacityFor(partitionCount: number): boolean {
    const { maxSessions, maxPartitions, minEvictionMs } = this.#limits;
    const isFull = (): boolean =>
      this.#sessions.size >= maxSessions || this.#partitionCount + partitionCount > maxPartitions;
    for (const { id, usedMs } of this.#sessions.values()) {
      if (!isFull() || this.#clock.monotonicMs() - usedMs < minEvictionMs) break;
      this.#remove(id);
    }
    return !isFull();
  }

  #removeAbandoned(): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#nextSweepMs) return;
    this.#nextSweepMs = nowMs + sweepEveryMs;
    for (const { id, usedMs } of this.#sessions.values()) if (nowMs - usedMs >= abandonedAfterMs) this.#remove(id);
  }

  #remove(id: number): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#sessions.delete(id);
    this.#partitionCount -= session.partitions.size;
  }
}

function planWithoutSession(partitions: ReadonlyMap<string, FetchedPartition>): FetchPlan {
  return { sessionId: 0, partitions: [...partitions.values()], hasChanges: () => true, skip: () => 0 };
}

function planOf(session: Session, isFirst: boolean): FetchPlan {
  const partitions = [...session.partitions.values()];
  return {
    sessionId: session.id,
    partitions,
    hasChanges(partition, state, isActedOn) {
      const key = keyOf(partition.topic, partition.topicId, partition.request.partition);
      const known = session.partitions.get(key);
      if (known === undefined) return true;
      const isChanged = isFirst || isActedOn || state.errorCode !== 0 || !isSame(known.told, state);
      known.told = state;
      if (isActedOn) {
        // Serve the other partitions first next time, because one response may not have room for all.
        session.partitions.delete(key);
        session.partitions.set(key, known);
      }
      return isChanged;
    },
    skip: () => session.id,
  };
}

function isSame(told: SentState | undefined, state: SentState): boolean {
  return (
    told !== undefined &&
    told.errorCode === state.errorCode &&
    told.highWatermark === state.highWatermark &&
    told.logStartOffset === state.logStartOffset
  );
}

function keyOf(topic: string, topicId: string | undefined, partition: number): string {
  return `${topicId ?? topic}-${partition}`;
}

function idIn(topicId: string, apiVersion: number): string | undefined {
  return apiVersion >= firstVersionWithIds ? topicId : undefined;
}

/** If a partition is named twice, the last entry counts. */
function distinctPartitions({ topics }: FetchRequest, apiVersion: number): Map<string, SessionPartition> {
  const found = new Map<string, SessionPartition>();
  for (const { topic, topicId: givenId, partitions } of topics) {
    const topicId = idIn(givenId, apiVersion);
    for (const request of partitions) {
      found.set(keyOf(topic, topicId, request.partition), {
        name: undefined,
        topic,
        topicId,
        request,
        told: undefined,
      });
    }
  }
  return found;
}
