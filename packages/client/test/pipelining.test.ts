import { silentLogger } from '@streambus/runtime';
import { firstSeed } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createCluster } from '../src/index.ts';
import { ProducerCore } from '../src/producer/core/producer-core.ts';
import { ClientError } from '../src/support/errors/client-error.ts';
import { DistantPartition, lost, refusal, roundTripMs, type Sent } from './support/distant-partition.ts';
import { SimulatedBrokers } from './support/simulated-brokers.ts';

/** Writes the record 0, so that the broker knows the producer. Then sends further ones, each in its own turn. */
function start(records: number, partition = new DistantPartition()): DistantPartition {
  partition.send();
  partition.respond();
  for (let left = records; left > 0; left--) partition.send();
  return partition;
}

const numbersOf = ({ inFlight }: DistantPartition) => inFlight.map(({ numbers }) => numbers);

/** Finishes, and returns the log and the results after the record 0. */
function finish(partition: DistantPartition) {
  partition.finish();
  expect(partition.core.bufferedBytes).toBe(0);
  return { log: partition.log.numbers.slice(1), results: [...partition.results.values()].slice(1) };
}

describe('a partition on a distant broker', () => {
  it('has up to five batches in flight, with consecutive sequence numbers', () => {
    const partition = start(0);
    for (const count of [2, 1, 1, 1, 1, 1, 1]) partition.send(count);
    expect(partition.inFlight.map(({ sequence }) => sequence)).toEqual([1, 3, 4, 5, 6]);
    partition.respond();
    expect(numbersOf(partition)).toEqual([[3], [4], [5], [6], [7, 8]]);
  });

  it('spreads its last two batches over the round trip', () => {
    const partition = start(0);
    for (let left = 5; left > 0; left--) partition.send(1, 1);
    expect(numbersOf(partition)).toEqual([[1], [2], [3]]);
    partition.advance(partition.wakeAtMs - partition.nowMs);
    expect(numbersOf(partition).at(-1)).toEqual([4, 5]);
    expect(partition.nowMs).toBe(20 + 2 + roundTripMs / 5);
  });

  it('shares more than five requests with the other partitions', () => {
    const limits = { maxBatchBytes: 1000, maxBufferedBytes: 1_000_000, timeoutMs: 5000 };
    const requestsAt = (tookMs: number): number => {
      const core = new ProducerCore<number>(limits, { leaderOf: () => ({ id: 1, epoch: 0 }) }, createSeededRandom(1));
      core.identify({ producerId: 1, producerEpoch: 0 });
      const send = (partition: number): number => {
        core.append('orders', partition, { value: 'tea', timestamp: 0 }, partition, partition * 20);
        return core.plan(partition * 20).requests.length;
      };
      send(0);
      core.endRequest(1, { tookMs, roundTripMs: tookMs });
      return Array.from({ length: 50 }, (_, index) => send(index + 1)).filter(Boolean).length;
    };
    expect([1, 50, 500].map(requestsAt)).toEqual([5, 10, 32]);
  });
});

it.each([
  [0, 2],
  [200, 3],
])('a client at a distance of %i ms sends three records in %i batches', async (distanceMs, batches) => {
  const [clock, random] = [createManualClock(), createSeededRandom(1)];
  const network = createMemoryNetwork({ clock });
  const brokers = new SimulatedBrokers({ clock, random, network, distanceMs }, 1);
  await clock.until(Promise.all([brokers.start(), brokers.trouble(0)]));
  const cluster = createCluster(
    brokers.addresses,
    {},
    { clock, random, logger: silentLogger, dial: (address, timeoutMs) => network.connect(address, { timeoutMs }) },
  );
  await clock.until(cluster.send(brokers.topic, { value: '0' }));
  const sent = [];
  for (const value of ['1', '2', '3']) {
    sent.push(cluster.send(brokers.topic, { value }));
    await clock.advance(0);
  }
  expect((await clock.until(Promise.all(sent))).map(({ offset }) => offset)).toEqual([1, 2, 3]);
  expect(brokers.partitions[0]?.batchCount).toBe(1 + batches);
  await clock.until(cluster.close());
});

describe('a partition has one batch in flight', () => {
  it('until the broker has acknowledged one', () => {
    const partition = new DistantPartition();
    partition.send();
    partition.respond(refusal('NOT_ENOUGH_REPLICAS'));
    partition.advance(1000);
    partition.send();
    expect(numbersOf(partition)).toEqual([[0]]);
  });

  it.each([
    ['on a near broker', { tookMs: 19, roundTripMs: 19 }],
    ['on a broker that is slow rather than distant', { tookMs: 151, roundTripMs: 100 }],
  ])('%s', (_, responseTime) => {
    expect(numbersOf(start(3, Object.assign(new DistantPartition(), { responseTime })))).toEqual([[1]]);
  });

  it.each([
    ['in a transaction', new DistantPartition({}, true)],
    ['with acks=1', new DistantPartition({ acks: 1 })],
    ['if a failure must end it', new DistantPartition({ endsAtFailure: true })],
  ])('%s', (_, partition) => {
    expect(numbersOf(start(3, partition))).toEqual([[1]]);
  });

  it('without a producer id', () => {
    const partition = new DistantPartition();
    partition.core.identify({ producerId: -1, producerEpoch: -1 });
    partition.send();
    partition.respond({ baseOffset: 0, appendTimeMs: -1 });
    partition.send();
    partition.send();
    expect(numbersOf(partition)).toEqual([[1]]);
  });

  it.each<[string, (partition: DistantPartition) => unknown]>([
    ['after a minute without an acknowledgement', (partition) => partition.advance(60_000)],
    ['until a new leader has acknowledged one', (partition) => partition.leader.epoch++],
  ])('%s', (_, change) => {
    const partition = start(0);
    change(partition);
    partition.send();
    partition.send();
    expect(numbersOf(partition)).toEqual([[1]]);
    partition.respond();
    partition.send();
    expect(numbersOf(partition)).toEqual([[2], [3]]);
  });

  it.each<[string, (partition: DistantPartition) => unknown, number]>([
    ['while that is on its way to the old leader', (partition) => partition.leader.epoch++, 0],
    ['while that is overdue', (partition) => partition.advance(2 * roundTripMs), 0],
    ['while much is buffered', () => {}, 1024 * 1024],
  ])('%s', (_, change, bytes) => {
    const partition = start(1);
    change(partition);
    partition.send(1, 20, bytes);
    expect(numbersOf(partition)).toEqual([[1]]);
  });
});

describe('with several batches in flight', () => {
  const all = { log: [1, 2, 3], results: [1, 2, 3] };

  it('results are reported in order', () => {
    const partition = start(2);
    for (const sent of partition.inFlight) partition.log.append(sent);
    partition.respond(undefined, 1);
    expect([...partition.results.keys()]).toEqual([0]);
    expect(finish(partition)).toEqual({ log: [1, 2], results: [1, 2] });
  });

  it('nothing is sent between a failure and the last response', () => {
    const partition = start(2);
    partition.respond(refusal('NOT_ENOUGH_REPLICAS'));
    partition.send(1, 1000);
    expect(numbersOf(partition)).toEqual([[2]]);
    expect(finish(partition)).toEqual(all);
  });

  it.each([0, 1, 2, 3, 4, 5])('a lost connection repeats them one at a time, of which %i were stored', (stored) => {
    const partition = start(6);
    for (let index = 0; index < 5; index++) partition.respond(index < stored ? partition.storedBut(lost) : lost);
    partition.advance(1000);
    partition.respond();
    expect(numbersOf(partition)).toEqual([[2]]);
    expect(finish(partition)).toEqual({ log: [1, 2, 3, 4, 5, 6], results: [1, 2, 3, 4, 5, 6] });
  });

  it('a new leader stores those that it lacks', () => {
    const partition = start(3);
    partition.respond(partition.storedBut(refusal('NOT_LEADER_OR_FOLLOWER')));
    partition.leader.epoch++;
    partition.respond(refusal('NOT_LEADER_OR_FOLLOWER'));
    partition.respond(refusal('NOT_LEADER_OR_FOLLOWER'));
    expect(finish(partition)).toEqual(all);
  });

  it('one that timed out in the broker gets its offset, although later ones succeeded', () => {
    const partition = start(3);
    partition.respond(partition.storedBut(refusal('REQUEST_TIMED_OUT')));
    expect(finish(partition)).toEqual(all);
  });

  it.each([1, 3])('a full disk that refuses %i of them only delays', (refused) => {
    const partition = start(3);
    for (let left = refused; left > 0; left--) partition.respond(refusal('KAFKA_STORAGE_ERROR'));
    expect(finish(partition)).toEqual(all);
  });

  it('one that overtakes another is repeated', () => {
    const partition = start(3);
    partition.respond(undefined, 1);
    partition.respond();
    partition.respond(lost);
    expect(finish(partition)).toEqual(all);
  });

  it.each([
    ['OUT_OF_ORDER_SEQUENCE_NUMBER', { producerId: 0, epoch: 1 }],
    ['UNKNOWN_PRODUCER_ID', { producerId: 0, epoch: 1 }],
    ['INVALID_PRODUCER_EPOCH', { producerId: 1, epoch: 0 }],
  ] as const)('%s for all begins a new sequence', (name, identity) => {
    const partition = start(3);
    for (let left = 3; left > 0; left--) partition.respond(refusal(name));
    partition.advance(1000);
    partition.advance(0);
    expect(partition.inFlight).toMatchObject([{ ...identity, sequence: 0, numbers: [1] }]);
    expect(finish(partition)).toEqual(all);
  });

  it('an invalid record fails alone', () => {
    const partition = start(0);
    partition.send(2);
    partition.send();
    partition.respond({ ...refusal('INVALID_RECORD'), refused: new Map([[0, null]]) });
    expect(finish(partition)).toEqual({ log: [2, 3], results: ['rejected', 1, 2] });
  });

  it('one that is too large is split', () => {
    const partition = start(0);
    partition.send(2);
    partition.send();
    partition.respond(refusal('MESSAGE_TOO_LARGE'));
    expect(finish(partition)).toEqual(all);
  });

  it.each(['NOT_ENOUGH_REPLICAS', 'MESSAGE_TOO_LARGE'] as const)(
    'one that got %s is not stored behind a later one that a forgetful broker accepted',
    (name) => {
      const partition = start(0);
      partition.send(2);
      partition.send();
      partition.log.forgetProducers();
      partition.respond(refusal(name));
      partition.respond(partition.storedBut(lost));
      partition.send();
      expect(finish(partition)).toEqual({ log: [3, 4], results: ['unknown', 'unknown', 1, 2] });
    },
  );

  it('DUPLICATE_SEQUENCE_NUMBER does not prove that a batch before a stored one was written', () => {
    const partition = start(2);
    partition.log.forgetProducers();
    partition.respond(refusal('NOT_ENOUGH_REPLICAS'));
    partition.respond();
    partition.advance(1000);
    partition.respond(refusal('DUPLICATE_SEQUENCE_NUMBER'));
    expect(finish(partition)).toEqual({ log: [2], results: ['unknown', 1] });
  });

  it.each([
    [0, { log: [3], results: ['unknown', 'unknown', 1] }],
    [1, { log: [1, 2, 3], results: ['unknown', 2, 3] }],
    [2, { log: [1, 2, 3], results: ['unknown', 2, 3] }],
  ])('one that outlives an expired one keeps its sequence number (%i were stored)', (stored, expected) => {
    const partition = start(2, new DistantPartition({ timeoutMs: 1004 }));
    for (let index = 0; index < 2; index++) partition.respond(index < stored ? partition.storedBut(lost) : lost);
    partition.advance(1024 - partition.nowMs);
    expect(partition.inFlight).toMatchObject([{ epoch: 0, sequence: 2 }]);
    partition.send(1, 0);
    partition.respond();
    expect(partition.inFlight).toMatchObject([{ epoch: stored === 0 ? 2 : 1, sequence: 0 }]);
    expect(finish(partition)).toEqual(expected);
  });

  it('all of them time out as unknown, and are not sent again', () => {
    const partition = start(6);
    partition.advance(20_000);
    for (let left = 5; left > 0; left--) partition.respond(left === 5 ? lost : undefined);
    expect(finish(partition)).toEqual({ log: [], results: [...Array(5).fill('unknown'), 'rejected'] });
  });

  it('those that were refused time out as rejected, and can be withdrawn', () => {
    const partition = start(3);
    partition.respond(refusal('NOT_ENOUGH_REPLICAS'));
    partition.respond();
    partition.respond();
    expect(partition.core.withdraw('orders', 2)).toBe(true);
    partition.advance(20_000);
    expect(finish(partition)).toEqual({ log: [], results: ['rejected', 'rejected'] });
  });

  it('closing reports each as unknown', () => {
    const partition = start(3);
    expect(partition.core.withdraw('orders', 3)).toBe(false);
    expect(partition.core.failAll(new ClientError('CLIENT_CLOSED', 'closed'))).toBe(3);
    for (let left = 3; left > 0; left--) partition.respond(lost);
    expect(finish(partition)).toEqual({ log: [], results: ['unknown', 'unknown', 'unknown'] });
  });
});

const refusals = ['NOT_ENOUGH_REPLICAS', 'MESSAGE_TOO_LARGE', 'INVALID_RECORD', 'KAFKA_STORAGE_ERROR'] as const;

/** @returns the most batches that were in flight */
function runFaults(seed: number): number {
  const random = createSeededRandom(seed);
  const partition = new DistantPartition({ timeoutMs: random.below(2) === 0 ? 400 : 5000 });
  const { log, inFlight, results } = partition;
  /** Requests of lost connections, which may still arrive. */
  const late: Sent[] = [];
  /** Whether no batch can be sent twice. If a broker forgets a producer in between, no client avoids a duplicate. */
  let mayForget = true;
  const faults: (() => void)[] = [
    () => partition.respond(lost),
    () => partition.respond(partition.storedBut(lost)),
    () => partition.respond(partition.storedBut(refusal('REQUEST_TIMED_OUT'))),
    () => partition.respond(refusal(refusals[random.below(refusals.length)] ?? 'NONE')),
    () => partition.respond(undefined, random.below(inFlight.length)),
    () => {
      late.push(...inFlight);
      for (let left = inFlight.length; left > 0; left--) partition.respond(lost);
    },
    () => {
      partition.leader.epoch++;
      partition.respond(refusal('NOT_LEADER_OR_FOLLOWER'));
    },
  ];
  let most = 0;
  for (let step = 0; step < 300; step++) {
    if (random.below(2) === 0) partition.send(1 + random.below(2), random.below(30));
    else partition.advance(random.below(random.below(20) === 0 ? 500 : 20));
    most = Math.max(most, inFlight.length);
    for (const sent of late.splice(0, random.below(8) === 0 ? random.below(4) : 0)) log.append(sent);
    if (inFlight.length === 0 || random.below(2) === 0) continue;
    if (random.below(8) > 0) partition.respond();
    else {
      if (mayForget && random.below(3) === 0) log.forgetProducers();
      mayForget = false;
      faults[random.below(faults.length)]?.();
    }
  }
  partition.finish();
  for (const sent of late) log.append(sent);
  expect([...results.keys()]).toEqual(Array.from({ length: partition.count }, (_, number) => number));
  expect(log.numbers).toEqual([...new Set(log.numbers)].sort((one, other) => one - other));
  const wrong = [...results].filter(([number, result]) =>
    result === 'rejected' ? log.numbers.includes(number) : result !== 'unknown' && log.numbers[result] !== number,
  );
  expect(wrong).toEqual([]);
  expect(partition.core.bufferedBytes).toBe(0);
  return most;
}

it.each(Array.from({ length: 10 }, (_, index) => firstSeed + index * 20))(
  'records are stored at most once, in order, and as reported, whatever fails (20 seeds from TEST_SEED=%i)',
  (seed) => {
    expect(Math.max(...Array.from({ length: 20 }, (_, index) => runFaults(seed + index)))).toBe(5);
  },
);
