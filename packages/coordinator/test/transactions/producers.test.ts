import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { describe, expect, it } from 'vitest';
import { transactionRecord } from '../../src/transactions/records/transaction-records.ts';
import { createTransaction } from '../../src/transactions/state/transaction.ts';
import { createFixture, type Fixture, transactionalId } from './fixture.ts';

const fenced = { error: 'PRODUCER_FENCED', producerId: -1, producerEpoch: -1 };
const busy = { error: 'CONCURRENT_TRANSACTIONS', producerId: -1, producerEpoch: -1 };

describe('InitProducerId', () => {
  it('raises the epoch for each new producer', async () => {
    const { init } = await createFixture();
    expect(await init()).toMatchObject({ producerId: 1001, producerEpoch: 0 });
    expect(await init()).toMatchObject({ producerId: 1001, producerEpoch: 1 });
    expect(await init({ transactionalId: 'another' })).toMatchObject({ producerId: 1002, producerEpoch: 0 });
  });

  it('lets a producer continue, also when it repeats the request, until another one takes over', async () => {
    const { init } = await createFixture();
    const first = await init();
    const second = await init(first);
    expect(second).toEqual({ ...first, producerEpoch: 1 });
    expect(await init(first)).toEqual(second);
    expect(await init(second)).toMatchObject({ producerEpoch: 2 });
    expect(await init(first)).toEqual(fenced);
    expect(await init({ ...first, apiVersion: 3 })).toMatchObject({ error: 'INVALID_PRODUCER_EPOCH' });
    expect(await init({ ...first, producerId: 999 })).toEqual(fenced);
    expect(await init()).toMatchObject({ producerEpoch: 3 });
    expect(await init(second)).toEqual(fenced);
  });

  it('a repeated request gets the same epoch from the next coordinator', async () => {
    const first = await createFixture();
    const producer = await first.init();
    const next = await first.init(producer);
    const second = await createFixture({}, { log: first.log.copy(), epoch: 8 });
    expect(await second.init(producer)).toEqual(next);
  });

  it('aborts an open transaction first: a new producer ends two epochs higher, the same one higher by one', async () => {
    const { init, add, markers } = await createFixture();
    const producer = await init();
    await add(producer, 0);
    expect(await init()).toEqual(busy);
    expect(await init()).toMatchObject({ error: 'NONE', producerEpoch: 2 });
    const next = { ...producer, producerEpoch: 2 };
    await add(next, 0);
    expect(await init(next)).toEqual(busy);
    expect(await init(next)).toMatchObject({ error: 'NONE', producerEpoch: 3 });
    expect(markers).toMatchObject([
      { marker: { producerEpoch: 1, committed: false, transactionVersion: 2 } },
      { marker: { producerEpoch: 3, committed: false, transactionVersion: 2 } },
    ]);
  });

  it('a fenced producer does not abort the transaction of the present one', async () => {
    const { init, add, end } = await createFixture();
    const old = await init();
    const present = await init();
    await add(present, 0);
    expect(await init(old)).toEqual(fenced);
    expect(await end({ ...present, committed: true })).toMatchObject({ error: 'NONE' });
  });

  it.each([
    [{ transactionalId: '' }, 'INVALID_REQUEST'],
    [{ producerId: 1001 }, 'INVALID_REQUEST'],
    [{ producerEpoch: 0 }, 'INVALID_REQUEST'],
    [{ transactionTimeoutMs: 900_001 }, 'INVALID_TRANSACTION_TIMEOUT'],
    [{ transactionTimeoutMs: 0 }, 'INVALID_TRANSACTION_TIMEOUT'],
  ])('refuses %j without a trace', async (request, error) => {
    const { init, coordinator } = await createFixture();
    expect(await init(request)).toEqual({ error, producerId: -1, producerEpoch: -1 });
    expect(coordinator.describe(transactionalId).error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
  });

  it('returns COORDINATOR_NOT_AVAILABLE if there is no producer id', async () => {
    const allocate = (): Promise<number> => Promise.reject(new Error('no majority'));
    const { init } = await createFixture({}, { producerIds: { allocate } });
    expect(await init()).toMatchObject({ error: 'COORDINATOR_NOT_AVAILABLE' });
  });
});

describe('used up epochs', () => {
  const lastEpoch = 32_766;

  const producer = { error: 'NONE', producerId: 900, producerEpoch: lastEpoch } as const;

  /** A coordinator whose log has a producer with the last epoch. */
  async function exhausted(): Promise<Fixture> {
    const log = createMemoryOffsetsLog();
    const stored = { ...createTransaction(transactionalId, 900), producerEpoch: lastEpoch, timeoutMs: 1000 };
    await log.append(0, [transactionRecord(transactionalId, stored)]);
    return createFixture({}, { log });
  }

  it('EndTxn gives another producer id; the markers have the old one with an epoch above all others', async () => {
    const { add, end, markers, log } = await exhausted();
    await add(producer, 0);
    const next = { error: 'NONE', producerId: 1001, producerEpoch: 0 };
    expect(await end({ ...producer, committed: true })).toEqual(next);
    expect(await end({ ...producer, committed: true })).toEqual(next);
    expect(await end({ ...producer, committed: false })).toMatchObject({ error: 'INVALID_TXN_STATE' });
    expect(markers).toMatchObject([{ marker: { producerId: 900, producerEpoch: lastEpoch + 1 } }]);
    expect(await add(producer, 0)).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(await add(next, 0)).toBe('NONE');

    const second = await createFixture({}, { log: log.copy(), epoch: 8 });
    expect(await second.end({ ...next, committed: true })).toMatchObject({
      error: 'NONE',
      producerId: 1001,
      producerEpoch: 1,
    });
  });

  it('the next coordinator finishes the change of the producer id', async () => {
    const first = await exhausted();
    first.holdsMarkers = true;
    await first.add(producer, 0);
    const next = await first.end({ ...producer, committed: true });
    const second = await createFixture({}, { log: first.log.copy(), epoch: 8 });
    await second.clock.settle();
    const marker = { producerId: 900, producerEpoch: lastEpoch + 1, coordinatorEpoch: 8 };
    expect(second.markers).toMatchObject([{ marker }]);
    expect(await second.end({ ...producer, committed: true })).toEqual(next);
    expect(await second.add(next, 0)).toBe('NONE');
  });

  it('queries name the producer of the records until all markers are written', async () => {
    const fixture = await exhausted();
    const { add, end, coordinator, markers, clock } = fixture;
    fixture.holdsMarkers = true;
    await add(producer, 0);
    await end({ ...producer, committed: true });
    const listFor = async (producerId: number): Promise<readonly unknown[]> => {
      const filters = { stateFilters: [], producerIdFilters: [producerId], durationFilter: -1 };
      return (await coordinator.list({ ...filters, transactionalIdPattern: null })).transactionStates;
    };
    expect(coordinator.describe(transactionalId)).toMatchObject({ producerId: 900, producerEpoch: lastEpoch + 1 });
    expect(await listFor(900)).toEqual([{ transactionalId, producerId: 900, transactionState: 'PrepareCommit' }]);
    markers[0]?.written();
    await clock.settle();
    expect(coordinator.describe(transactionalId)).toMatchObject({ producerId: 1001, producerEpoch: 0 });
    expect(await listFor(900)).toEqual([]);
  });

  it('InitProducerId gives another producer id, also after a timeout', async () => {
    const { add, init, end, clock, coordinator } = await exhausted();
    await add(producer, 0);
    await clock.advance(1000);
    expect(coordinator.describe(transactionalId)).toMatchObject({
      transactionState: 'CompleteAbort',
      producerEpoch: lastEpoch + 1,
    });
    const next = { error: 'NONE', producerId: 1001, producerEpoch: 0 };
    expect(await end({ ...producer, committed: false })).toEqual(next);
    expect(await end({ ...producer, committed: false })).toEqual(next);
    expect(await init(producer)).toEqual(next);
    expect(await init()).toMatchObject({ producerId: 1001, producerEpoch: 1 });
  });
});
