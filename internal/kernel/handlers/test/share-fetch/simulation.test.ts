import type { Acknowledgement } from '@streambus/coordinator';
import type { ShareFetchResponseInput } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { connect, groupId, topicId, World } from './world.ts';

const limit = 4;
const types = { accept: 1, release: 2, reject: 3 } as const;

interface Hold {
  readonly memberId: string;
  readonly leaderEpoch: number;
  readonly untilMs: number;
}

/** What the members have seen, and what must hold for it. */
class Observer {
  readonly #world: World;
  readonly #deliveries = new Map<number, number>();
  readonly #holds = new Map<number, Hold>();
  /** Records whose end was confirmed to a member. */
  readonly finished = new Set<number>();
  /** Records that a member has tried to finish. It may not know the outcome. */
  readonly claimed = new Set<number>();

  constructor(world: World) {
    this.#world = world;
  }

  deliver(memberId: string, offset: number, deliveryCount: number, startedMs: number, epochs: [number, number]): void {
    const deliveries = (this.#deliveries.get(offset) ?? 0) + 1;
    this.#deliveries.set(offset, deliveries);
    expect(deliveries, `deliveries of record ${offset}`).toBeLessThanOrEqual(deliveryCount);
    expect(deliveryCount, `counted deliveries of record ${offset}`).toBeLessThanOrEqual(limit);
    expect(this.finished.has(offset), `record ${offset} is delivered after its end was confirmed`).toBe(false);
    const [leaderEpoch, endEpoch] = epochs;
    if (leaderEpoch !== endEpoch) return;
    const hold = this.#holds.get(offset);
    const isHeld = hold?.leaderEpoch === leaderEpoch && this.#world.clock.monotonicMs() < hold.untilMs;
    expect(isHeld, `record ${offset} is locked by ${hold?.memberId}, and ${memberId} gets it`).toBe(false);
    const untilMs = startedMs + this.#world.settings.recordLockDurationMs;
    this.#holds.set(offset, { memberId, leaderEpoch, untilMs });
  }

  /** The member has acknowledged the record, or has left. */
  letGo(offset: number): void {
    this.#holds.delete(offset);
  }
}

function acquiredIn({ responses }: ShareFetchResponseInput): { offset: number; deliveryCount: number }[] {
  return responses.flatMap(({ partitions }) =>
    partitions.flatMap(({ acquiredRecords }) =>
      acquiredRecords.flatMap(({ firstOffset, lastOffset, deliveryCount }) =>
        Array.from({ length: lastOffset - firstOffset + 1 }, (_, index) => ({
          offset: firstOffset + index,
          deliveryCount,
        })),
      ),
    ),
  );
}

/** A member that works, forgets records, crashes and comes back, until it is told to stop. */
async function work(world: World, observer: Observer, memberId: string, isCalm: () => boolean): Promise<void> {
  const random = world.random.fork();
  const happens = (percent: number): boolean => !isCalm() && random.below(100) < percent;
  for (let rounds = 0; !isCalm() || rounds < 3; rounds += isCalm() ? 1 : 0) {
    const member = connect(memberId, world.leader);
    const held = new Set<number>();
    let acknowledged: readonly (readonly [number, Acknowledgement])[] = [];
    // Longer than a lock, so that the records of lost members come back.
    for (let epoch = 0, idle = 0; idle < 40; epoch++) {
      const started = { ms: world.clock.monotonicMs(), epoch: world.leaderEpoch };
      const partition = {
        partitionIndex: 0,
        partitionMaxBytes: 0,
        acknowledgementBatches: acknowledged.map(([, one]) => one),
      };
      const request = { shareSessionEpoch: epoch, maxRecords: 1 + random.below(12), shareAcquireMode: random.below(2) };
      for (const [offset, { acknowledgeTypes }] of acknowledged) {
        if (acknowledgeTypes[0] !== types.release) observer.claimed.add(offset);
      }
      const result = world.fetch(member, { ...request, topics: [{ topicId, partitions: [partition] }] });
      // Lost before or after the broker has responded.
      const isLost = happens(10);
      if (isLost && random.below(2) === 0) {
        member.connection.abort();
        for (const offset of held) observer.letGo(offset);
      }
      for (const [offset] of acknowledged) {
        observer.letGo(offset);
        held.delete(offset);
      }
      const response = await result;
      for (const { offset, deliveryCount } of acquiredIn(response)) {
        observer.deliver(memberId, offset, deliveryCount, started.ms, [started.epoch, world.leaderEpoch]);
        held.add(offset);
      }
      if (isCalm() && held.size === 0) idle++;
      const error = response.responses[0]?.partitions[0];
      const isConfirmed = response.errorCode === 0 && !isLost && (error?.acknowledgeErrorCode ?? 0) === 0;
      for (const [offset, { acknowledgeTypes }] of acknowledged) {
        if (isConfirmed && acknowledgeTypes[0] !== types.release) observer.finished.add(offset);
      }
      if (isLost || happens(5) || response.errorCode !== 0 || (error?.errorCode ?? 0) !== 0) break;
      await new Promise<void>((resolve) => world.clock.setTimer(random.below(happens(5) ? 40_000 : 50), resolve));
      acknowledged = [...held]
        .toSorted((one, other) => one - other)
        .filter(() => !happens(10))
        .map((offset) => {
          const type = happens(15) ? types.release : happens(5) ? types.reject : types.accept;
          return [offset, { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [type] }];
        });
    }
    member.connection.abort();
    for (const offset of held) observer.letGo(offset);
    await new Promise<void>((resolve) => world.clock.setTimer(random.below(200), resolve));
  }
}

it.each([1, 2, 3, 4, 5, 6])(
  'a share group loses no record while leaders, members and stores fail (seed %i)',
  async (seed) => {
    const world = new World(seed, 3, {
      deliveryCountLimit: limit,
      partitionMaxRecordLocks: 100,
      recordLockDurationMs: 15_000,
    });
    const key = { groupId, topicId, partition: 0 };
    await world.store.initialize(key, { stateEpoch: 0, startOffset: -1 });
    const observer = new Observer(world);
    world.faults = { refused: 5, responseLost: 5 };
    let isCalm = false;
    const members = ['a', 'b', 'c', 'd'].map((memberId) => work(world, observer, memberId, () => isCalm));
    const disturb = async (): Promise<void> => {
      for (let round = 0; round < 60; round++) {
        world.produce(1 + world.random.below(8));
        if (world.random.below(6) === 0) world.elect(world.random.below(3));
        await new Promise<void>((resolve) => world.clock.setTimer(world.random.below(1000), resolve));
      }
      world.faults = { refused: 0, responseLost: 0 };
      isCalm = true;
    };
    await world.clock.until(Promise.all([disturb(), ...members]));
    for (let offset = 0; offset < world.endOffset; offset++) {
      const isOver = observer.claimed.has(offset) || (world.storedCounts.get(offset) ?? 0) >= limit;
      expect(isOver, `record ${offset} is neither acknowledged nor delivered ${limit} times`).toBe(true);
    }
    const summary = await world.clock.until(world.store.summarize(key));
    expect((summary?.startOffset ?? 0) + (summary?.deliveryCompleteCount ?? 0)).toBe(world.endOffset);
    expect(observer.finished.size).toBeGreaterThan(world.endOffset / 2);
  },
);
