import type { OffsetCommitRequest } from '@streambus/coordinator';
import { errorCode } from '@streambus/kafka';
import { createManualClock } from '@streambus/runtime/testing';
import type { RequestContext } from '@streambus/server';
import { expect, it } from 'vitest';
import { noTopicId } from '../responses/topic-id.ts';
import type { BrokerServices } from '../services/services.ts';
import { commitTopics } from './commit-topics.ts';

const known = 2500;
const topics = new Map(['many', 'few'].map((name) => [name, { partitions: new Array(known).fill({}) }]));
const requested = (name: string, count: number) => ({
  name,
  topicId: noTopicId,
  partitions: Array.from({ length: count }, (_, partitionIndex) => ({
    partitionIndex,
    committedOffset: 7,
    committedLeaderEpoch: -1,
    committedMetadata: null,
  })),
});

it('commits thousands of offsets in several turns, and sends one response', async () => {
  const clock = createManualClock();
  const services = {
    clock,
    store: { state: { topics, featureLevels: new Map() } },
    authorizer: { allows: () => true },
  };
  const turns = new Map<number, number>();
  const commit = async (parts: OffsetCommitRequest['topics']) => {
    const count = parts.reduce((sum, { partitions }) => sum + partitions.length, 0);
    turns.set(clock.turn, (turns.get(clock.turn) ?? 0) + count);
    const error = turns.size === 2 ? 'STALE_MEMBER_EPOCH' : 'NONE';
    return {
      topics: parts.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, error }) as const),
      })),
    };
  };
  const request = { topics: [requested('few', 3), requested('many', known + 1), requested('few', 2)] };
  const committing = commitTopics(services as unknown as BrokerServices, {} as RequestContext, request, commit);
  const response = await clock.until(committing);
  expect([...turns.values()]).toEqual([1000, 1000, 505]);
  expect(response.topics.map(({ name, partitions }) => [name, partitions.length])).toEqual([
    ['few', 3],
    ['many', known + 1],
    ['few', 2],
  ]);
  const [unknown, ...committed] = response.topics[1]?.partitions ?? [];
  expect(unknown).toEqual({ partitionIndex: known, errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION') });
  expect(committed.map(({ partitionIndex }) => partitionIndex)).toEqual(Array.from({ length: known }, (_, i) => i));
  expect(committed.filter((partition) => partition.errorCode !== 0)).toHaveLength(1000);
});
