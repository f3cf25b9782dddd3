import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import {
  type AssignableMember,
  assignByTopic,
  assignRange,
  assignRoundRobin,
  assignSticky,
  partitionName,
  withoutMoving,
} from './assignors.ts';
import { decodeAssignment, encodeAssignment, encodeSubscription, readMembers } from './consumer-protocol.ts';
import { PartitionProgress } from './partition-progress.ts';

const partitionsOf = (topic: string, count: number) =>
  Array.from({ length: count }, (_, partition) => ({ topic, partition }));
const member = (id: string, owned: AssignableMember['owned'] = []): AssignableMember => ({
  id,
  instanceId: null,
  topics: ['orders'],
  owned,
});

it('moves as few partitions as it can, and never gives one to two members', () => {
  const random = createSeededRandom(7);
  const partitions = partitionsOf('orders', 13);
  let owners: ReadonlyMap<string, AssignableMember['owned']> = new Map();
  for (let round = 0; round < 50; round++) {
    const count = 1 + random.below(6);
    const members = Array.from({ length: count }, (_, at) => member(`${at}`, owners.get(`${at}`)));
    const wanted = assignSticky(members, partitions);
    const sizes = [...wanted.values()].map(({ length }) => length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    expect([...wanted.values()].flat().map(partitionName).toSorted()).toEqual(partitions.map(partitionName).toSorted());
    for (const { id, owned } of members) {
      const kept = owned.filter((one) => wanted.get(id)?.some((other) => partitionName(one) === partitionName(other)));
      expect(kept.length).toBeGreaterThanOrEqual(Math.min(owned.length, Math.floor(partitions.length / count)));
    }
    const now = withoutMoving(members, wanted);
    for (const [id, own] of now)
      for (const partition of own)
        expect(members.every((other) => other.id === id || !other.owned.includes(partition))).toBe(true);
    owners = wanted;
  }
});

it('balances members with different subscriptions, and then moves nothing', () => {
  const random = createSeededRandom(11);
  const names = ['orders', 'parcels', 'refunds', 'mails'];
  const partitions = names.flatMap((topic, at) => partitionsOf(topic, 2 + 3 * at));
  let owners: ReadonlyMap<string, AssignableMember['owned']> = new Map();
  for (let round = 0; round < 100; round++) {
    const subscriptions = Array.from({ length: 1 + random.below(5) }, () => names.filter(() => random.below(2) === 0));
    const members = () => subscriptions.map((topics, at) => ({ ...member(`${at}`, owners.get(`${at}`)), topics }));
    const rebalance = () => withoutMoving(members(), assignSticky(members(), partitions));
    // A partition that moves takes two generations, and the second may revoke others (KIP-429).
    for (let generation = 0; generation < 4; generation++) owners = rebalance();
    expect(rebalance()).toEqual(owners);
    const wanted = partitions.filter(({ topic }) => subscriptions.flat().includes(topic));
    expect([...owners.values()].flat().map(partitionName).toSorted()).toEqual(wanted.map(partitionName).toSorted());
    for (const { owned, topics } of members()) {
      const held = [...new Set(owned.map(({ topic }) => topic))];
      expect(topics).toEqual(expect.arrayContaining(held));
      const rivals = members().filter((other) => held.some((topic) => other.topics.includes(topic)));
      expect(owned.length).toBeLessThanOrEqual(Math.min(...rivals.map((other) => other.owned.length)) + 1);
    }
  }
});

it('assigns ranges as Kafka does, to the members that read the topic', () => {
  const members = [member('b'), member('a'), { ...member('c'), topics: ['others'] }];
  const assigned = assignRange(members, partitionsOf('orders', 5));
  expect([...assigned].map(([id, own]) => [id, own.map(({ partition }) => partition)])).toEqual([
    ['b', [3, 4]],
    ['a', [0, 1, 2]],
    ['c', []],
  ]);
});

it('deals partitions in turn across topics for roundrobin, regardless of previous owners', () => {
  const both = ['orders', 'parcels'];
  const members = [
    { ...member('b', partitionsOf('orders', 3)), topics: both },
    { ...member('a'), topics: both },
    member('c'),
  ];
  const assigned = assignRoundRobin(members, [...partitionsOf('parcels', 3), ...partitionsOf('orders', 4)]);
  expect([...assigned].map(([id, own]) => [id, own.map(partitionName)])).toEqual([
    ['b', ['1 orders', '0 parcels', '2 parcels']],
    ['a', ['0 orders', '3 orders', '1 parcels']],
    ['c', ['2 orders']],
  ]);
});

it('gives a partition that several members claim to the one with the latest generation', () => {
  const owned = partitionsOf('orders', 2);
  const join = (memberId: string, generation: number) => ({
    memberId,
    groupInstanceId: null,
    metadata: encodeSubscription({ topics: ['orders'], owned, generation, rack: '' }),
  });
  expect(readMembers([join('new', 5), join('old', 4)])).toEqual([member('new', owned), member('old', [])]);
  const others = partitionsOf('refunds', 1);
  const behind = encodeSubscription({ topics: ['orders'], owned: [...owned, ...others], generation: 4, rack: '' });
  expect(readMembers([join('new', 5), { ...join('old', 4), metadata: behind }])[1]).toEqual(member('old', others));
  expect(decodeAssignment(encodeAssignment(owned))).toEqual(owned);
  expect(decodeAssignment(new Uint8Array())).toEqual([]);
});

it('commits up to the first record that is not finished', () => {
  const progress = new PartitionProgress();
  const steps = Array.from({ length: 5000 }, (_, offset) => progress.begin(offset + 1, 0));
  progress.pass({ offset: 5005, leaderEpoch: 0 });
  for (const at of [1, 2, 4]) progress.finish(steps[at] as (typeof steps)[number]);
  expect(progress.position).toBeUndefined();
  progress.finish(steps[0] as (typeof steps)[number]);
  expect(progress.position?.offset).toBe(3);
  for (const step of steps.slice(5).reverse()) progress.finish(step);
  expect(progress.position?.offset).toBe(3);
  progress.finish(steps[3] as (typeof steps)[number]);
  expect([progress.position?.offset, progress.size]).toEqual([5005, 0]);
});

it('asks an assignor of the application for each topic, and refuses one that forgets or repeats a partition', () => {
  const members = [
    member('a'),
    { ...member('b'), topics: ['parcels'] },
    { ...member('c'), topics: ['orders', 'parcels'] },
  ];
  const all = [...partitionsOf('orders', 2), ...partitionsOf('parcels', 2)];
  const inTurns = assignByTopic(
    (readers, own) => new Map(readers.map(({ id }, at) => [id, own.filter((_, of) => of % 2 === at)])),
  );
  expect([...inTurns(members, all)].map(([id, own]) => [id, own.map(partitionName)])).toEqual([
    ['a', ['0 orders']],
    ['b', ['0 parcels']],
    ['c', ['1 orders', '1 parcels']],
  ]);
  expect(() => assignByTopic(() => new Map())(members, all)).toThrow('assign gave partition 0 of orders to no member');
  const twice = assignByTopic((readers, own) => new Map(readers.map(({ id }) => [id, own])));
  expect(() => twice(members, all)).toThrow('assign gave partition 0 of orders to "c"; it must give each');
});

it('reads a subscription that has the layout of version 0 but claims version 1, as those of older kafkajs do', () => {
  const metadata = Buffer.concat([Buffer.from([0, 1, 0, 0, 0, 1, 0, 6]), Buffer.from('orders'), Buffer.alloc(4)]);
  expect(readMembers([{ memberId: 'old', groupInstanceId: null, metadata }])).toEqual([member('old', [])]);
});
