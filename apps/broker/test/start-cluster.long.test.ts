import { apis } from '@streambus/kafka';
import { connectClient, createTopic, fresh, given, produceValues, valuesFrom } from '@streambus-testing/broker';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { waitOptions } from './wait-options.ts';

let cluster: RunningCluster;

/** The leader of each partition of a topic, as one broker reports it; -1 for none. */
async function leadersOf(topic: string, told: number): Promise<readonly number[]> {
  await using client = await connectClient(cluster.bootstrapOf(told));
  const { topics } = await client.call(apis.metadata, 9, { topics: [{ name: topic }] });
  return given(topics[0])
    .partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
    .map(({ leaderId }) => leaderId);
}

/** Resolves when a broker tells these leaders. */
async function untilLed(topic: string, told: number, leaders: readonly number[]): Promise<void> {
  await vi.waitFor(async () => expect(await leadersOf(topic, told)).toEqual(leaders), waitOptions);
}

/** A topic of which each broker leads one partition: their numbers, by broker. */
async function spreadTopic(): Promise<{ readonly topic: string; readonly leaders: readonly number[] }> {
  const topic = fresh('spread');
  await using client = await connectClient(cluster.bootstrapOf(1));
  await createTopic(client, topic, 3);
  const leaders = await leadersOf(topic, 1);
  expect(leaders.toSorted()).toEqual([1, 2, 3]);
  return { topic, leaders };
}

/** The same leaders without one. */
function without(leaders: readonly number[], lost: number): readonly number[] {
  return leaders.map((leader) => (leader === lost ? -1 : leader));
}

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, config: { leaderImbalanceCheckIntervalSeconds: 1 } });
});

afterAll(() => cluster?.close());

describe('a cluster of three processes', () => {
  it('moves on without a broker that is killed, and has it back with its records when it is restarted', async () => {
    const { topic, leaders } = await spreadTopic();
    const leader = given(leaders[0]);
    await using writer = await connectClient(cluster.bootstrapOf(leader));
    await vi.waitFor(() => produceValues(writer, topic, ['kept']), waitOptions);
    const otherBroker = given(cluster.ids.find((id) => id !== leader));
    await cluster.kill(leader);
    await untilLed(topic, otherBroker, without(leaders, leader));
    await cluster.restart(leader);
    await untilLed(topic, otherBroker, leaders);
    await using reader = await connectClient(cluster.bootstrapOf(leader));
    await vi.waitFor(async () => expect(await valuesFrom(reader, topic)).toEqual(['kept']), waitOptions);
  });

  it('moves on without a broker that is cut off, and lets it in when it is back', async () => {
    const { topic, leaders } = await spreadTopic();
    cluster.partition([1], [2, 3]);
    await untilLed(topic, 2, without(leaders, 1));
    // Who is cut off knows nothing of that.
    expect(await leadersOf(topic, 1)).toEqual(leaders);
    cluster.heal();
    for (const id of cluster.ids) await untilLed(topic, id, leaders);
  });

  it('moves on without a broker that is frozen', async () => {
    const { topic, leaders } = await spreadTopic();
    cluster.pause(3);
    await untilLed(topic, 1, without(leaders, 3));
    cluster.resume(3);
    await untilLed(topic, 1, leaders);
  });

  it('refuses brokers that there are not, and groups that say nothing', () => {
    const none = 'there is no broker 4; allowed: 1, 2, 3';
    expect(() => cluster.bootstrapOf(4)).toThrow(none);
    expect(() => cluster.cut(1, 4)).toThrow(none);
    expect(() => cluster.partition([1], [2, 4])).toThrow(none);
    expect(() => cluster.cut(2, 2)).toThrow('from and to are both 2; allowed: two brokers');
    expect(() => cluster.partition([1, 2], [2, 3])).toThrow('broker 2 is named twice; allowed: once in one group');
    expect(() => Reflect.apply(cluster.partition, cluster, [1, 2])).toThrow('such as partition([1], [2, 3])');
  });
});
