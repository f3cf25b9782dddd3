import { shareStates } from '@streambus/broker-api';
import { createShareStateCoordinator, type ShareStateCoordinator } from '@streambus/coordinator';
import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { decodeRequest, decodeRequestHeader, encodeResponse, shareStateTopicName } from '@streambus/kafka';
import { createManualClock, createRecordingLogger, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { execute } from './share-state-operations.ts';
import { createShareStateStore } from './share-state-store.ts';

const key = { groupId: 'workers', topicId: '6f1d7c1e-6a53-4c4e-9c3c-0d5b8c1f2a10', partition: 3 };
const finished = { firstOffset: 8, lastOffset: 9, deliveryState: 2, deliveryCount: 1 } as const;

/** Broker 1, in a cluster whose share states are stored in one log. */
class Bench {
  readonly clock = createManualClock();
  readonly log = createMemoryOffsetsLog();
  /** The coordinators of brokers 1 and 2. */
  readonly coordinators: readonly ShareStateCoordinator[] = [1, 2].map(() =>
    createShareStateCoordinator({ partitionCount: 1 }, { clock: this.clock, log: this.log }),
  );
  leader: number | undefined;
  requests = 0;
  /** The next responses of broker 2 that are lost. */
  lostResponses = 0;
  hasTopic = true;
  readonly featureLevels = new Map([['streambus.metadata', 14]]);
  readonly brokers = new Map<number, object>();
  readonly ending = new AbortController();
  readonly store = createShareStateStore({
    nodeId: 1,
    coordinator: this.coordinators[0] as ShareStateCoordinator,
    topic: { ensure: async () => undefined, leaderOf: () => this.leader },
    store: {
      state: {
        brokers: this.brokers,
        featureLevels: this.featureLevels,
        topics: { has: (name: string) => this.hasTopic && name === shareStateTopicName },
      },
    } as never,
    peers: { call: (_broker, sent) => this.#respond(Buffer.concat(sent)) },
    clock: this.clock,
    random: createSeededRandom(1),
    logger: createRecordingLogger(),
    ending: this.ending.signal,
  });

  async elect(broker: number): Promise<void> {
    for (const coordinator of this.coordinators) coordinator.unload(0);
    this.leader = broker;
    await this.clock.until(this.coordinators[broker - 1]?.load(0) ?? Promise.resolve());
  }

  async #respond(frame: Uint8Array): Promise<Uint8Array> {
    this.requests++;
    const { apiVersion, correlationId, bodyStart } = decodeRequestHeader(frame.subarray(4));
    const { operations } = decodeRequest(shareStates, apiVersion, frame.subarray(4), bodyStart);
    const there = this.coordinators[1] as ShareStateCoordinator;
    const results = await Promise.all(operations.map((operation) => execute(there, operation)));
    if (this.lostResponses-- > 0) throw new Error('the connection was lost');
    return Buffer.concat(encodeResponse(shareStates, apiVersion, correlationId, { results }));
  }
}

it('finds the coordinator on another broker, and follows it when it moves', async () => {
  const bench = new Bench();
  await bench.elect(2);
  const until = <T>(promise: Promise<T>): Promise<T> => bench.clock.until(promise);
  await until(bench.store.initialize(key, { stateEpoch: 0, startOffset: 8 }));
  const { stateEpoch } = await until(bench.store.read(key, 5));
  const change = { stateEpoch, startOffset: -1, deliveryCompleteCount: 2, batches: [finished] };
  bench.lostResponses = 2;
  await until(bench.store.write(key, 5, change));
  expect(bench.requests).toBe(5);
  const summary = { stateEpoch, leaderEpoch: 5, startOffset: 8, deliveryCompleteCount: 2 };
  expect(await until(bench.store.summarize(key))).toEqual(summary);
  bench.leader = undefined;
  const waiting = bench.store.read(key, 6);
  await bench.clock.advance(3000);
  await bench.elect(1);
  expect(await until(waiting)).toEqual({ ...change, startOffset: 8 });
});

it('passes on errors of the coordinator, and gives up on one that does not come back', async () => {
  const bench = new Bench();
  const until = <T>(promise: Promise<T>): Promise<T> => bench.clock.until(promise);
  for (const broker of [1, 2]) {
    await bench.elect(broker);
    const partition = broker;
    await expect(until(bench.store.read({ ...key, partition }, 1))).rejects.toMatchObject({
      code: 'SHARE_STATE_MISSING',
    });
    await until(bench.store.initialize({ ...key, partition }, { stateEpoch: 0, startOffset: 0 }));
    await until(bench.store.read({ ...key, partition }, 7));
    const late = bench.store.read({ ...key, partition }, 6);
    await expect(until(late)).rejects.toMatchObject({ code: 'FENCED_LEADER_EPOCH' });
  }
  bench.leader = undefined;
  await expect(until(bench.store.read(key, 1))).rejects.toMatchObject({ code: 'NOT_COORDINATOR' });
  bench.hasTopic = false;
  expect(await until(bench.store.summarize(key))).toBeUndefined();
});

it('stops retrying once this broker is demoted for its link to the coordinator', async () => {
  const bench = new Bench();
  await bench.elect(2);
  const summarizeBeside = (peerId: number) => {
    bench.brokers.set(1, { demotion: { stage: 'demoted', symptom: 'link', peerId } });
    bench.lostResponses = 1;
    return bench.clock.until(bench.store.summarize(key));
  };
  await expect(summarizeBeside(3)).resolves.toBeUndefined();
  await expect(summarizeBeside(2)).rejects.toMatchObject({ code: 'NOT_COORDINATOR', retriable: true });
});

it.each([13, 14])('sends backoffs and suspects to other brokers only from level 14 on (level %i)', async (level) => {
  const bench = new Bench();
  bench.featureLevels.set('streambus.metadata', level);
  await bench.elect(2);
  const until = <T>(promise: Promise<T>): Promise<T> => bench.clock.until(promise);
  await until(bench.store.initialize(key, { stateEpoch: 0, startOffset: 8 }));
  const { stateEpoch } = await until(bench.store.read(key, 5));
  const waiting = { ...finished, deliveryState: 0 } as const;
  const batches = [
    { ...waiting, lastOffset: 8, availableAtMs: 1_800_000_000_000 },
    { ...waiting, firstOffset: 9, isSuspect: true },
  ];
  await until(bench.store.write(key, 5, { stateEpoch, startOffset: -1, deliveryCompleteCount: 0, batches }));
  expect((await until(bench.store.read(key, 6))).batches).toMatchObject(level === 14 ? batches : [waiting]);
});
