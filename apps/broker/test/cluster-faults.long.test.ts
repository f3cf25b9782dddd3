import { apis } from '@streambus/kafka';
import { connectClient, errorName, given, produce } from '@streambus-testing/broker';
import { type RunningCluster, startCluster, type TestTopic } from 'streambus/testing';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { waitOptions } from './wait-options.ts';

let cluster: RunningCluster;
let topic: TestTopic;

beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster?.close());
beforeEach(async () => {
  topic = await cluster.topic({ partitions: 3 });
});
afterEach(() => cluster.clearFaults());

/** The leaders of the topic's partitions, as one broker knows them. */
async function leadersFrom(id: number): Promise<readonly number[]> {
  await using client = await connectClient(cluster.bootstrapOf(id));
  const { topics } = await client.call(apis.metadata, 9, { topics: [{ name: topic.name }] });
  const { partitions } = given(topics[0]);
  return partitions.toSorted((one, other) => one.partitionIndex - other.partitionIndex).map(({ leaderId }) => leaderId);
}

/** Sends a value to the leader of each partition; resolves with the errors. */
async function sendToAll(value: string): Promise<readonly string[]> {
  const errors: string[] = [];
  for (const [partition, leader] of (await leadersFrom(1)).entries()) {
    await using client = await connectClient(cluster.bootstrapOf(leader));
    errors.push(errorName((await produce(client, { topic: topic.name, partition }, [{ value }])).errorCode));
  }
  return errors;
}

it('counts the requests that fail over all brokers', async () => {
  const fault = await cluster.failRequests('Produce', 'NOT_ENOUGH_REPLICAS', { times: 2, topic: topic.name });
  expect(await sendToAll('a')).toEqual(['NOT_ENOUGH_REPLICAS', 'NOT_ENOUGH_REPLICAS', 'NONE']);
  await fault.done;
  expect([fault.count, await topic.records()]).toEqual([2, [expect.objectContaining({ partition: 2, value: 'a' })]]);
});

it('keeps its faults for a broker that is restarted, and for one that is paused', async () => {
  cluster.pause(3);
  const fault = await cluster.failRequests('Produce', 'NOT_ENOUGH_REPLICAS', { times: Number.POSITIVE_INFINITY });
  cluster.resume(3);
  await cluster.restart(2);
  await vi.waitFor(async () => expect(new Set(await leadersFrom(1)).size).toBe(3), waitOptions);
  expect(await sendToAll('a')).toEqual(Array.from({ length: 3 }, () => 'NOT_ENOUGH_REPLICAS'));
  await fault.clear();
  expect(await sendToAll('a')).toEqual(['NONE', 'NONE', 'NONE']);
});

it('moves a leader', async () => {
  const [first = 0] = await leadersFrom(1);
  const to = given(cluster.ids.find((id) => id !== first));
  await cluster.moveLeader(topic.name, 0, to);
  for (const id of cluster.ids) expect((await leadersFrom(id))[0]).toBe(to);
  await cluster.moveLeader(topic.name);
  expect((await leadersFrom(1))[0]).not.toBe(to);
  await expect(cluster.moveLeader(topic.name, 0, 4)).rejects.toThrow('there is no broker 4; allowed: 1, 2, 3');
  await expect(cluster.moveLeader(topic.name, 3)).rejects.toThrow(`${topic.name} has no partition 3`);
});

it('says why a broker cannot lead', async () => {
  await cluster.kill(3);
  await expect(cluster.moveLeader(topic.name, 0, 3)).rejects.toThrow(
    `broker 3 does not lead ${topic.name}-0 (PREFERRED_LEADER_NOT_AVAILABLE) after 5000 ms`,
  );
  await cluster.restart(3);
});

it('cuts a broker off from the others and from clients', async () => {
  await cluster.moveLeader(topic.name, 0, 1);
  await cluster.isolate(1);
  let hasResponded = false;
  const leaders = leadersFrom(1).then((found) => {
    hasResponded = true;
    return found;
  });
  await topic.send('written elsewhere');
  expect(await topic.records()).toMatchObject([{ value: 'written elsewhere' }]);
  expect([hasResponded, (await leadersFrom(2))[0]]).not.toContain(1);
  cluster.heal();
  expect(await leaders).toHaveLength(3);
  expect(hasResponded).toBe(true);
  await vi.waitFor(async () => expect(await leadersFrom(1)).toEqual(await leadersFrom(2)), waitOptions);
});

it('removes old records from all replicas', async () => {
  await topic.send('old');
  await cluster.applyRetention(365 * 24 * 3_600_000);
  expect(await topic.records()).toEqual([]);
});

it('advances the time of all brokers, also of one that starts later', async () => {
  const later = await cluster.topic({ partitions: 3, settings: { 'streambus.delay.enable': 'true' } });
  const dayMs = 24 * 3_600_000;
  await cluster.stop(2);
  await cluster.advanceTime(10 * dayMs);
  await cluster.restart(2);
  for (const partition of [0, 1, 2]) {
    await cluster.moveLeader(later.name, partition, partition + 1);
    await later.send({ value: 'due', partition, headers: { 'streambus.delay-ms': String(2 * dayMs) } });
  }
  await cluster.advanceTime(dayMs);
  expect(await later.records()).toEqual([]);
  await cluster.advanceTime(dayMs);
  expect(await later.records()).toHaveLength(3);
});
