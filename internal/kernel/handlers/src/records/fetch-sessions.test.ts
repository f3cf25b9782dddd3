import type { FetchRequest } from '@streambus/kafka';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { type FetchPlan, type FetchSessionLimits, FetchSessions, fixedSessionLimits } from './fetch-sessions.ts';

const asked = { currentLeaderEpoch: -1, lastFetchedEpoch: -1, logStartOffset: -1, partitionMaxBytes: 1 };

function request(sessionId: number, sessionEpoch: number, partitions: readonly number[], forgotten: number[] = []) {
  return {
    sessionId,
    sessionEpoch,
    topics: [
      { topic: 't', topicId: '', partitions: partitions.map((partition) => ({ ...asked, partition, fetchOffset: 0 })) },
    ],
    forgottenTopicsData: [{ topic: 't', topicId: '', partitions: forgotten }],
  } as unknown as FetchRequest;
}

function sessionsWith(limits: FetchSessionLimits = { ...fixedSessionLimits, maxPartitions: 1000 }, seed = 1) {
  const clock = createManualClock();
  const sessions = new FetchSessions(clock, createSeededRandom(seed), limits);
  const plan = (...parameters: Parameters<typeof request>): FetchPlan => {
    const made = sessions.plan(request(...parameters), 12);
    if (typeof made === 'string') throw new Error(made);
    return made;
  };
  return { clock, sessions, plan };
}

const indexes = ({ partitions }: FetchPlan): number[] => partitions.map(({ request: { partition } }) => partition);

describe('fetch sessions', () => {
  it('remember what a client reads, and tell only what is new', () => {
    const { plan } = sessionsWith();
    const first = plan(0, 0, [0, 1]);
    const state = { errorCode: 0, highWatermark: 5, logStartOffset: 0 };
    const news = (made: FetchPlan, told = state): boolean[] =>
      made.partitions.map((partition) => made.hasChanges(partition, told, false));
    expect(news(first)).toEqual([true, true]);
    const second = plan(first.sessionId, 1, [2], [0]);
    expect(indexes(second)).toEqual([1, 2]);
    expect(news(second)).toEqual([false, true]);
    expect(news(plan(first.sessionId, 2, []), { ...state, logStartOffset: 3 })).toEqual([true, true]);
    const failing = { errorCode: 1, highWatermark: -1, logStartOffset: -1 };
    expect(news(plan(first.sessionId, 3, []), failing)).toEqual([true, true]);
    expect(news(plan(first.sessionId, 4, []), failing)).toEqual([true, true]);
  });

  it('of one broker are unknown to another that has as many', () => {
    const [one, other] = [sessionsWith(), sessionsWith(undefined, 2)];
    for (let count = 0; count < 100; count++) other.plan(0, 0, [0]);
    for (let count = 0; count < 100; count++) {
      const { sessionId } = one.plan(0, 0, [0]);
      expect(other.sessions.plan(request(sessionId, 1, []), 12)).toBe('FETCH_SESSION_ID_NOT_FOUND');
    }
  });

  it('read last what had records last', () => {
    const { plan } = sessionsWith();
    const made = plan(0, 0, [0, 1, 2]);
    for (const partition of made.partitions) {
      made.hasChanges(partition, { errorCode: 0 }, partition.request.partition === 0);
    }
    expect(indexes(plan(made.sessionId, 1, []))).toEqual([1, 2, 0]);
  });

  it('refuse an epoch that does not follow, and end with -1', () => {
    const { sessions, plan } = sessionsWith();
    const { sessionId } = plan(0, 0, [0]);
    expect(sessions.plan(request(sessionId, 2, []), 12)).toBe('INVALID_FETCH_SESSION_EPOCH');
    expect(sessions.plan(request(sessionId, 1, []), 13)).toBe('FETCH_SESSION_TOPIC_ID_ERROR');
    expect(plan(sessionId, -1, [0]).sessionId).toBe(0);
    expect(sessions.plan(request(sessionId, 1, []), 12)).toBe('FETCH_SESSION_ID_NOT_FOUND');
  });

  it('end after ten minutes without a request', async () => {
    const { clock, sessions, plan } = sessionsWith({ maxSessions: 10, maxPartitions: 10, minEvictionMs: 1000 });
    const [abandoned, used] = [plan(0, 0, [0]), plan(0, 0, [0])];
    await clock.advance(500_000);
    plan(used.sessionId, 1, []);
    await clock.advance(100_000);
    expect(sessions.plan(request(abandoned.sessionId, 1, []), 12)).toBe('FETCH_SESSION_ID_NOT_FOUND');
    expect(plan(used.sessionId, 2, []).sessionId).toBe(used.sessionId);
  });

  it('give way when they were idle, and are not made where there is no room', async () => {
    const { clock, sessions, plan } = sessionsWith({ maxSessions: 2, maxPartitions: 5, minEvictionMs: 1000 });
    const one = plan(0, 0, [0, 1]);
    await clock.advance(600);
    const two = plan(0, 0, [0, 1]);
    expect(plan(0, 0, [0]).sessionId).toBe(0);
    await clock.advance(600);
    expect(plan(0, 0, [0, 1, 2]).sessionId).toBeGreaterThan(0);
    expect(sessions.plan(request(one.sessionId, 1, []), 12)).toBe('FETCH_SESSION_ID_NOT_FOUND');
    // One more partition than there is room for: the client goes on without a session.
    expect(plan(two.sessionId, 1, [7]).sessionId).toBe(0);
  });
});
