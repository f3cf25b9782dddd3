import { errorName } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { createManualClock } from '@streambus/runtime/testing';
import { openAuthorizer } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import { describe, expect, it } from 'vitest';
import type { BrokerServices } from '../services/services.ts';
import { listOffsetsHandler } from './list-offsets.ts';

/** A leader that knows no high watermark of its own epoch yet (KIP-207). */
const justElected = {
  leaderEpoch: 3,
  logStartOffset: 0,
  logEndOffset: 10,
  latestOffset: undefined,
  epochOf: () => 2,
  offsetForTimestamp: (timestampMs: number) =>
    Promise.resolve(timestampMs > 100 ? undefined : { offset: 1, timestampMs: 100, leaderEpoch: 2 }),
  latestTimestamp: () => Promise.resolve(undefined),
} as unknown as Partition;

describe('ListOffsets right after an election', () => {
  const handler = listOffsetsHandler({
    clock: createManualClock(),
    authorizer: openAuthorizer,
    partitions: { lookup: () => ({ kind: 'leading', partition: justElected }) },
  } as unknown as BrokerServices);

  const ask = async (apiVersion: number, timestamp: number) => {
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp, maxNumOffsets: 1 }];
    const request = { replicaId: -1, isolationLevel: 0, timeoutMs: 0, topics: [{ name: 'orders', partitions }] };
    const response = await handler.handle(request, { apiVersion } as RequestContext);
    return errorName(response?.topics[0]?.partitions[0]?.errorCode ?? -1);
  };

  it.each([
    { asked: 'the end', timestamp: -1 },
    { asked: 'a time after every known record', timestamp: 101 },
    { asked: 'the latest time', timestamp: -3 },
  ])('has the client ask again for $asked', async ({ timestamp }) => {
    expect(await ask(7, timestamp)).toBe('OFFSET_NOT_AVAILABLE');
    if (timestamp !== -3) expect(await ask(4, timestamp)).toBe('LEADER_NOT_AVAILABLE');
  });

  it('returns what is known', async () => {
    expect(await ask(7, -2)).toBe('NONE');
    expect(await ask(7, 100)).toBe('NONE');
  });
});

it.each([
  { state: 'confirmed', wantsConfirmation: false, hasController: false, isUnconfirmed: false, leaderEpoch: 3 },
  { state: 'confirmed', wantsConfirmation: true, hasController: true, isUnconfirmed: false, leaderEpoch: 4 },
  { state: 'confirmed', wantsConfirmation: true, hasController: false, isUnconfirmed: true, leaderEpoch: 3 },
  { state: 'isolated', wantsConfirmation: false, hasController: false, isUnconfirmed: true, leaderEpoch: 3 },
  { state: 'no-majority', wantsConfirmation: true, hasController: false, isUnconfirmed: false, leaderEpoch: 3 },
])('confirms the end of a log: %j', async ({ state, wantsConfirmation, hasController, isUnconfirmed, leaderEpoch }) => {
  const partition = { leaderEpoch: 3, latestOffset: 10 };
  const read = async () => {
    if (!hasController) throw new Error('no controller');
    return Object.assign(partition, { leaderEpoch: 4 });
  };
  const handler = listOffsetsHandler({
    clock: createManualClock(),
    authorizer: openAuthorizer,
    isolation: { state, isUnconfirmed: state === 'isolated' },
    store: { read },
    stopping: new AbortController().signal,
    partitions: { lookup: () => ({ kind: 'leading', partition }), opened: async () => {} },
  } as unknown as BrokerServices);
  const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: -1, maxNumOffsets: 1 }];
  const topics = [{ name: 'orders', partitions }];
  const request = { replicaId: -1, isolationLevel: 0, timeoutMs: 0, topics, wantsConfirmation };
  expect(await handler.handle(request, { apiVersion: 7 } as RequestContext)).toMatchObject({
    isUnconfirmed,
    topics: [{ partitions: [{ offset: 10, leaderEpoch }] }],
  });
});
