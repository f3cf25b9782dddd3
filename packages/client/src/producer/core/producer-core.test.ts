import { batchProducerId, decodeRecords, errorCodes } from '@streambus/kafka';
import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { ClientError } from '../../support/errors/client-error.ts';
import type { Batch } from './batch.ts';
import { type BatchResult, type ProduceAction, ProducerCore } from './producer-core.ts';

const seeds = seedRange(20);

const limits = { maxBatchBytes: 500, maxBufferedBytes: 1_000_000, timeoutMs: 5000 };
const lost = new ClientError('CLIENT_UNREACHABLE', 'lost', { outcome: 'unknown', retriable: true });
const codes = [
  ...[errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.NOT_ENOUGH_REPLICAS, errorCodes.MESSAGE_TOO_LARGE],
  ...[errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER, errorCodes.INVALID_PRODUCER_EPOCH, errorCodes.INVALID_RECORD],
];

it.each(seeds)(
  'settles each record once and in order, and frees its memory, whatever brokers answer (TEST_SEED=%i)',
  (seed) => {
    const random = createSeededRandom(seed);
    const leaders = { leaderOf: () => ({ id: random.below(3), epoch: random.below(5) }) };
    const core = new ProducerCore<number>(limits, leaders, random);
    const settled: number[][] = [[], []];
    const underWay: { broker: number; batches: readonly Batch<number>[] }[] = [];
    let next = 0;
    let producerId = 0;
    const step = (nowMs: number): void => {
      const plan = core.plan(nowMs);
      if (plan.needsProducerId) core.identify({ producerId: producerId++, producerEpoch: 0 });
      for (const { partition, receipts } of plan.settled)
        settled[partition]?.push(...receipts.filter((receipt) => receipt !== undefined));
      underWay.push(...plan.requests);
    };
    for (let nowMs = 0; nowMs < 100_000 && !(nowMs > 20_000 && core.isIdle); nowMs += 50) {
      for (let left = nowMs < 20_000 ? random.below(4) : 0; left > 0; left--) {
        const number = next++;
        core.append('orders', number % 2, { value: 'x'.repeat(random.below(300)), timestamp: 1 }, number, nowMs);
      }
      step(nowMs);
      if (random.below(2) === 0) continue;
      const [request] = underWay.splice(random.below(Math.max(1, underWay.length)), 1);
      if (request === undefined) continue;
      // Connecting takes time, in which other partitions get their responses.
      for (const batch of request.batches) expect(batchProducerId(core.encode(batch, undefined))).not.toBe(-1);
      core.endRequest(request.broker);
      for (const batch of request.batches) core.handleResponse(batch, drawResponse(), nowMs);
    }
    function drawResponse(): BatchResult {
      const draw = random.below(10);
      if (draw > 3) return { baseOffset: 0, appendTimeMs: -1 };
      return draw === 0 ? { lost } : { kafkaCode: codes[random.below(codes.length)] ?? 0, message: null };
    }
    const expected = Array.from({ length: next }, (_, at) => at);
    expect(settled).toEqual([expected.filter((n) => n % 2 === 0), expected.filter((n) => n % 2 === 1)]);
    expect(core.bufferedBytes).toBe(0);
  },
);

it('spreads large batches over the request slots of a broker, and puts the rest into the last one', () => {
  const large = { maxBatchBytes: 1_000_000, maxBufferedBytes: 100_000_000, timeoutMs: 5000 };
  const core = new ProducerCore<number>(large, { leaderOf: () => ({ id: 1, epoch: 0 }) }, createSeededRandom(1));
  core.identify({ producerId: 1, producerEpoch: 0 });
  for (let partition = 0; partition < 14; partition++)
    core.append('orders', partition, { value: new Uint8Array(200_000), timestamp: 0 }, partition, 0);
  expect(core.plan(0).requests.map(({ batches }) => batches.length)).toEqual([2, 2, 2, 2, 6]);
});

it('forgets a deleted topic once it is idle, and does not repeat its sequence under the same id', () => {
  const core = new ProducerCore<number>(limits, { leaderOf: () => ({ id: 1, epoch: 0 }) }, createSeededRandom(1));
  core.identify({ producerId: 7, producerEpoch: 0 });
  core.append('orders', 0, { value: 'tea', timestamp: 1 }, 0, 0);
  const batch = core.plan(0).requests[0]?.batches[0] as Batch<number>;
  expect(core.forgetTopics(() => true)).toEqual([]);
  core.handleResponse(batch, { baseOffset: 0, appendTimeMs: -1 }, 0);
  core.plan(0);
  expect([core.forgetTopics(() => false), core.forgetTopics(() => true)]).toEqual([[], ['orders']]);
  expect(core.forgetTopics(() => true)).toEqual([]);
  core.append('orders', 0, { value: 'milk', timestamp: 1 }, 1, 0);
  expect(core.plan(0)).toMatchObject({ requests: [], needsProducerId: true });
});

describe('a backlog', () => {
  const written = { baseOffset: 0, appendTimeMs: -1 };

  /** One record in each of ten seconds, of which the first is in flight until then. */
  function start() {
    const roomy = { maxBatchBytes: 1_000_000, maxBufferedBytes: 100_000_000, timeoutMs: 16_000 };
    const core = new ProducerCore<number>(roomy, { leaderOf: () => ({ id: 1, epoch: 0 }) }, createSeededRandom(1));
    core.identify({ producerId: 1, producerEpoch: 0 });
    const sent: Batch<number>[] = [];
    const plan = (nowMs: number) => {
      const { requests, settled } = core.plan(nowMs);
      sent.push(...requests.flatMap(({ batches }) => batches));
      return settled.map(({ receipts, error }) => [error?.outcome ?? 'written', receipts]);
    };
    const respond = (result: BatchResult, nowMs: number): void => {
      core.endRequest(1);
      core.handleResponse(sent.at(-1) as Batch<number>, result, nowMs);
    };
    for (let second = 0; second < 10; second++) {
      core.append('orders', 0, { value: `${second}`, timestamp: second }, second, second * 1000);
      plan(second * 1000);
    }
    respond(written, 10_000);
    const values = () =>
      Array.from(decodeRecords(core.encode(sent.at(-1) as Batch<number>, undefined)), ({ value }) =>
        Buffer.from(value ?? []).toString(),
      ).join('');
    return { core, plan, respond, values };
  }

  it('leaves in one request, without its withdrawn records', () => {
    const { core, plan, respond, values } = start();
    expect(core.withdraw('orders', 4)).toBe(true);
    plan(10_000);
    expect(values()).toBe('12356789');
    respond(written, 11_000);
    expect(plan(11_000)).toEqual([['written', [1, 2, 3, 5, 6, 7, 8, 9]]]);
    expect(core.bufferedBytes).toBe(0);
  });

  it('keeps the timeout and the position of each record while it is in flight', () => {
    const { plan, respond } = start();
    plan(10_000);
    expect(plan(18_000)).toEqual([['unknown', [1, 2]]]);
    respond(written, 18_500);
    expect(plan(18_500)).toEqual([['written', [undefined, undefined, 3, 4, 5, 6, 7, 8, 9]]]);
  });

  it('does not send the records that it has reported as not written', () => {
    const { core, plan, respond, values } = start();
    plan(10_000);
    respond({ kafkaCode: errorCodes.NOT_ENOUGH_REPLICAS, message: null }, 16_900);
    expect(plan(18_000)).toEqual([['rejected', [1, 2]]]);
    expect(values()).toBe('3456789');
    respond(written, 18_500);
    plan(18_500);
    expect(core.bufferedBytes).toBe(0);
  });
});

it.each([
  ['jobs', 0, 256],
  ['jobs', 1000, 1000],
  ['orders', 0, 1000],
])('of 1,000 %s that have waited %i ms, the first batch has %i', (topic, waitedMs, count) => {
  const roomy = { ...limits, maxBatchBytes: 1_000_000, isJobQueue: (name: string) => name === 'jobs' };
  const core = new ProducerCore<number>(roomy, { leaderOf: () => ({ id: 1, epoch: 0 }) }, createSeededRandom(1));
  core.identify({ producerId: 1, producerEpoch: 0 });
  for (let index = 0; index < 1000; index++) core.append(topic, 0, { value: 'x', timestamp: 0 }, index, 0);
  expect(core.plan(waitedMs).requests[0]?.batches[0]?.count).toBe(count);
});

describe('records of concurrent callers', () => {
  /** Sends a first wave of records to three brokers, of which the first responds. Then one more record is queued. */
  function start(records: number, valueBytes = 10, respondedMs = 1) {
    const roomy = { maxBatchBytes: 1_000_000, maxBufferedBytes: 100_000_000, timeoutMs: 5000 };
    const leaders = { leaderOf: (_: string, partition: number) => ({ id: partition % 3, epoch: 0 }) };
    const core = new ProducerCore<number>(roomy, leaders, createSeededRandom(1));
    core.identify({ producerId: 1, producerEpoch: 0 });
    const append = (partition: number, nowMs: number): void =>
      core.append('orders', partition, { value: new Uint8Array(valueBytes), timestamp: 0 }, partition, nowMs);
    const respond = (request: ProduceAction<number>): boolean => {
      core.endRequest(request.broker);
      for (const batch of request.batches) core.handleResponse(batch, { baseOffset: 0, appendTimeMs: -1 }, respondedMs);
      return core.noteDelivered(request, respondedMs);
    };
    for (let record = 0; record < records; record++) append(record % 3, 0);
    const [first, ...others] = core.plan(0).requests;
    if (first !== undefined) respond(first);
    append(0, respondedMs);
    return { core, others, append, respond };
  }

  it('wait for the other responses, and then share requests', () => {
    const { core, others, append, respond } = start(6);
    expect(core.plan(1)).toMatchObject({ requests: [], settled: [{ partition: 0 }], wakeAtMs: 10 });
    append(3, 2);
    expect(others.map(respond)).toEqual([false, true]);
    expect(core.plan(2).requests.map(({ batches }) => batches.length)).toEqual([2]);
  });

  it('wait for a broker that does not respond only once, for 10 ms', () => {
    const { core, append } = start(6);
    expect(core.plan(9).requests).toHaveLength(0);
    expect(core.plan(10).requests).toHaveLength(1);
    append(3, 11);
    expect(core.plan(11).requests).toHaveLength(1);
  });

  it.each([
    [8, 24],
    [40, 50],
  ])('wait longer if the first response took %i ms: until %i ms', (respondedMs, endMs) => {
    const { core } = start(6, 10, respondedMs);
    expect(core.plan(endMs - 1)).toMatchObject({ requests: [], wakeAtMs: endMs });
    expect(core.plan(endMs).requests).toHaveLength(1);
  });

  it('do not wait under light load, with much data, or for a flush', () => {
    expect(start(3).core.plan(1).requests).toHaveLength(1);
    expect(start(6, 150_000).core.plan(1).requests).toHaveLength(1);
    expect(start(501).core.plan(1).requests).toHaveLength(1);
    const { core } = start(6);
    core.hurry();
    expect(core.plan(1).requests).toHaveLength(1);
  });
});
