import { copyDelaysActions, delayedRecordActions } from '@streambus/broker-api';
import { conditionsFromLevel, metadataFeature } from '@streambus/metadata';
import { seedRange } from '@streambus/runtime/seeds';
import { createManualClock } from '@streambus/runtime/testing';
import type { TopicStateSource } from '@streambus/service';
import { describe, expect, it } from 'vitest';
import { type CopyRequest, failed } from '../src/mirroring/copy-requests.ts';
import { SourceFollower } from '../src/mirroring/follow-source.ts';
import { isRecord } from '../src/mirroring/items.ts';
import { QueueClient } from '../src/mirroring/queue-client.ts';
import { batchOf, createWorld } from './world.ts';

const minuteMs = 60_000;
const seeds = seedRange(1);
const { signal } = new AbortController();

/** A source and a standby with one topic. @param isOld - whether the source responds as version 0.2.0 does */
async function createPair(seed: number, { isOld = false, maxBytes = 1_000_000 } = {}) {
  const clock = createManualClock();
  const [source, standby] = [await createWorld(seed, 1, { clock }), await createWorld(seed + 1, 1, { clock })];
  for (const { featureLevels } of [source, standby]) featureLevels.set(metadataFeature, conditionsFromLevel);
  source.queue.configure({ ...source.queue.settings, compaction: { deleteRetentionMs: 10 * minuteMs } });
  const [topicId = ''] = standby.topicNamesById.keys();
  const configs = new Map([['mirror.name', 'spare']]);
  standby.topics.set('jobs', { name: 'jobs', topicId, configs, partitions: [{ leader: 1 }] });
  await clock.advance(100);
  /** `failsAfter`: the number of requests after which the source refuses one. */
  const link = { actions: [] as unknown[], isBehind: false, failsAfter: Number.POSITIVE_INFINITY };
  const port = {
    mirror: 'spare',
    async call(_api: unknown, request: CopyRequest) {
      const action = copyDelaysActions[request.action];
      link.actions.push(action);
      if (isOld && (action === 'mark' || action === 'changes')) return failed('INVALID_REQUEST', 'there is no action');
      if (link.failsAfter-- === 0) return failed('COORDINATOR_NOT_AVAILABLE', null);
      return source.delays.copies.respond(request, signal);
    },
    findBehind: async (names: ReadonlySet<string>) => (link.isBehind ? names : new Set()),
  } as unknown as TopicStateSource;
  let passes = 0;
  const open = (topicIds: readonly string[], pass = `pass ${passes++}`) =>
    new QueueClient((request) => standby.delays.copies.respond(request, signal), topicIds, pass);
  const createFollower = () => {
    const follower = new SourceFollower({ clock, maxBytes, open, createQueues: async () => {} });
    return () => clock.until(follower.follow(port, [{ name: 'jobs', topicId, sourceId: topicId }]));
  };
  const list = async (world: typeof source): Promise<readonly string[]> => {
    const queues = new QueueClient((request) => world.delays.copies.respond(request, signal), [topicId]);
    const items = await clock.until(queues.records());
    const live = items.filter((item) => !item.id.endsWith(' ') && (isRecord(item) || item.timeMs > clock.wallTimeMs()));
    return live.map(({ id, timeMs, checksum }) => `${id} ${timeMs} ${checksum}`).sort();
  };
  let sequence = 0;
  return {
    clock,
    source,
    standby,
    link,
    createFollower,
    list,
    async produce(count: number, headersOf: () => Readonly<Record<string, string>>): Promise<void> {
      const records = Array.from({ length: count }, (_, at) => ({ value: `${sequence + at}`, headers: headersOf() }));
      await clock.until(source.produce(batchOf(records, clock.wallTimeMs(), sequence)));
      sequence += count;
    },
    async deleteNext(world = source): Promise<void> {
      const ask = (action: 'list' | 'delete', { queue, offset } = { queue: -1, offset: -1 }) => {
        const request = { action: delayedRecordActions.indexOf(action), topic: 'jobs', limit: 1, queue, offset };
        return clock.until(world.delays.records.respond(request, signal));
      };
      const [next] = (await ask('list')).records;
      if (next !== undefined) await ask('delete', next);
    },
    [Symbol.asyncDispose]: async () => void (await clock.until(Promise.all([source.close(), standby.close()]))),
  };
}

const inADay = () => ({ 'streambus.delay-ms': String(24 * 60 * minuteMs) });

describe.each([
  { name: 'a current source', options: {} },
  { name: 'a source of 0.2.0', options: { isOld: true } },
  { name: 'too little memory for one round', options: { maxBytes: 1500 } },
])('with $name', ({ options }) => {
  it.each(seeds)('a standby gets the items of the source, and loses none early (TEST_SEED=%i)', async (seed) => {
    await using pair = await createPair(seed, options);
    const { clock, source, standby, link, list } = pair;
    const { random } = source;
    const [follow, followElsewhere] = [pair.createFollower(), pair.createFollower()];
    const headersOf = () => ({
      'streambus.delay-ms': String(random.below(2) === 0 ? random.below(minuteMs) : random.below(90 * minuteMs)),
      ...(random.below(2) === 0 && {
        'streambus.deduplicate': `id ${random.below(30)}`,
        'streambus.deduplicate-ms': String((1 + random.below(20)) * minuteMs),
      }),
    });
    for (let step = 0; step < 40; step++) {
      await pair.produce(1 + random.below(8), headersOf);
      if (random.below(3) === 0) await pair.deleteNext();
      await clock.advance(random.below(8) === 0 ? 25 * minuteMs : random.below(minuteMs));
      for (const world of [source, standby]) {
        if (random.below(3) === 0) await clock.until(world.compact());
        if (random.below(12) === 0) await clock.until(world.crash());
      }
      await clock.advance(1000);
      link.isBehind = random.below(3) === 0;
      link.failsAfter = random.below(5) === 0 ? random.below(4) : Number.POSITIVE_INFINITY;
      const [before, wanted] = [await list(standby), await list(source)];
      const uncopied = await (random.below(8) === 0 ? followElsewhere : follow)();
      const after = await list(standby);
      if (link.isBehind) expect(after).toEqual(expect.arrayContaining(before.filter((item) => item.startsWith('r'))));
      else if (link.failsAfter >= 0) expect(uncopied).toEqual([]);
      if (uncopied.length === 0) expect(after).toEqual(wanted);
    }
  });

  it('a standby writes nothing while nothing changes', async () => {
    await using pair = await createPair(1, options);
    let id = 0;
    await pair.produce(300, () => ({ ...inADay(), 'streambus.deduplicate': `${id++}` }));
    const follow = pair.createFollower();
    await follow();
    expect(await pair.list(pair.standby)).toHaveLength(600);
    const { logEndOffset } = pair.standby.queue;
    for (let pass = 0; pass < 3; pass++) await follow();
    expect(pair.standby.queue.logEndOffset).toBe(logEndOffset);
    // The position of the partition is stored as an id.
    expect(pair.standby.delays.queues.idCount).toBe(301);
  });
});

it('a standby asks only for marks while nothing changes, and then only for the changes', async () => {
  await using pair = await createPair(1);
  const { link, clock } = pair;
  await pair.produce(10, inADay);
  const follow = pair.createFollower();
  await follow();
  await follow();
  link.actions = [];
  await clock.advance(60 * minuteMs);
  await Promise.all([follow(), follow()]);
  expect(link.actions).toEqual(['mark', 'mark']);
  await pair.produce(1, inADay);
  await pair.deleteNext();
  link.actions = [];
  await follow();
  expect(link.actions).toEqual(['mark', 'schedules', 'changes', 'read']);
  expect(await pair.list(pair.standby)).toEqual(await pair.list(pair.source));
});

it('a record that is deleted in the standby is copied again', async () => {
  await using pair = await createPair(1);
  await pair.produce(3, inADay);
  const follow = pair.createFollower();
  await follow();
  await pair.deleteNext(pair.standby);
  expect(await pair.list(pair.standby)).toHaveLength(2);
  await follow();
  expect(await pair.list(pair.standby)).toHaveLength(3);
});
