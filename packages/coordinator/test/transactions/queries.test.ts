import type { ListTransactionsRequest } from '@streambus/coordinator';
import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { transactionRecord } from '../../src/transactions/records/transaction-records.ts';
import { createTransaction } from '../../src/transactions/state/transaction.ts';
import { createFixture, type Fixture, transactionalId } from './fixture.ts';

describe('ListTransactions', () => {
  async function listing(): Promise<(request: Partial<ListTransactionsRequest>) => Promise<unknown>> {
    const { init, add, end, clock, coordinator } = await createFixture();
    await init({ transactionalId: 'list-empty' });
    await add({ ...(await init({ transactionalId: 'list-open' })), transactionalId: 'list-open' }, 0);
    const done = { ...(await init({ transactionalId: 'list-done' })), transactionalId: 'list-done' };
    await add(done, 0);
    await end({ ...done, committed: true });
    await clock.advance(50);
    return async (request) => {
      const all = { stateFilters: [], producerIdFilters: [], durationFilter: -1, transactionalIdPattern: null };
      const { error, unknownStateFilters, transactionStates } = await coordinator.list({ ...all, ...request });
      const ids = transactionStates.map(({ transactionalId: id }) => id.replace('list-', '')).sort();
      return [...(error === 'NONE' ? [] : [error]), ...unknownStateFilters, ...ids].join(' ');
    };
  }

  it('filters by state, producer id, duration and pattern', async () => {
    const list = await listing();
    expect(await list({})).toBe('done empty open');
    expect(await list({ stateFilters: ['CompleteCommit', 'Empty'] })).toBe('done empty');
    expect(await list({ stateFilters: ['Ongoing', 'Sleeping'] })).toBe('Sleeping open');
    expect(await list({ stateFilters: ['ongoing'] })).toBe('ongoing');
    expect(await list({ producerIdFilters: [1001, 1002] })).toBe('empty open');
    expect(await list({ durationFilter: 20 })).toBe('done empty open');
    expect(await list({ durationFilter: 600_000 })).toBe('empty');
    expect(await list({ transactionalIdPattern: 'list' })).toBe('');
    expect(await list({ transactionalIdPattern: 'list-(d|o).*' })).toBe('done open');
    expect(await list({ transactionalIdPattern: '' })).toBe('done empty open');
    expect(await list({ transactionalIdPattern: '(' })).toBe('INVALID_REGULAR_EXPRESSION');
  });

  it('a pattern that would take exponential time with backtracking is harmless', async () => {
    const { init, coordinator } = await createFixture();
    await init({ transactionalId: 'a'.repeat(40) });
    const request = { stateFilters: [], producerIdFilters: [], durationFilter: -1 };
    const listed = await coordinator.list({ ...request, transactionalIdPattern: '(a+)+b' });
    expect(listed).toMatchObject({ error: 'NONE', transactionStates: [] });
  });
});

it('DescribeTransactions refuses an empty transactional id, and one of another coordinator', async () => {
  const { coordinator } = await createFixture();
  expect(coordinator.describe('').error).toBe('INVALID_REQUEST');
  coordinator.unload(0);
  expect(coordinator.describe(transactionalId).error).toBe('NOT_COORDINATOR');
});

describe('transactional ids that are not used', () => {
  const options = { transactionalIdExpirationMs: 10_000, expirationCheckIntervalMs: 1000 };

  it('expire, unless a transaction is open', async () => {
    const { init, add, clock, coordinator, log } = await createFixture(options);
    await init();
    const open = { ...(await init({ transactionalId: 'open' })), transactionalId: 'open' };
    await add(open, 0);
    await clock.advance(9000);
    expect(coordinator.statistics().transactionalIds).toBe(2);
    await clock.advance(2000);
    expect(coordinator.describe(transactionalId).error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
    expect(coordinator.describe('open').transactionState).toBe('Ongoing');
    const next = await createFixture({}, { log: log.copy(), epoch: 8 });
    expect(next.coordinator.describe(transactionalId).error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
    expect(await init()).toMatchObject({ producerId: 1003, producerEpoch: 0 });
  });

  it('expire after a failover, also if the new coordinator gets no request', async () => {
    const { init, log } = await createFixture(options);
    await init();
    const { clock, coordinator } = await createFixture(options, { log: log.copy(), epoch: 8 });
    expect(coordinator.statistics().transactionalIds).toBe(1);
    await clock.advance(11_000);
    expect(coordinator.statistics().transactionalIds).toBe(0);
  });

  it('are kept if they are used while they expire', async () => {
    let release: () => void = () => undefined;
    let isHeld = false;
    const beforeAppend = (): Promise<void> | void => {
      if (isHeld) return new Promise((resolve) => (release = resolve));
    };
    const log = createMemoryOffsetsLog({ beforeAppend });
    const fixture = await createFixture(options, { log });
    const producer = await fixture.init();
    isHeld = true;
    await fixture.clock.advance(11_000);
    const added = fixture.add(producer, 0);
    isHeld = false;
    release();
    expect(await added).toBe('NONE');
    expect(fixture.coordinator.describe(transactionalId).transactionState).toBe('Ongoing');
  });
});

describe('limits', () => {
  it('new transactional ids are refused when their memory is full, and stored ones load', async () => {
    const { init, logger, log } = await createFixture({ maxHeldBytes: 5000 });
    const [first, second] = ['a', 'b'].map((name) => ({ transactionalId: name.repeat(2000) }));
    expect(await init(first)).toMatchObject({ error: 'NONE' });
    expect(await init(second)).toMatchObject({ error: 'COORDINATOR_NOT_AVAILABLE' });
    expect(await init({ transactionalId: 'c'.repeat(32_768) })).toMatchObject({ error: 'INVALID_REQUEST' });
    expect(logger.lines.at(-1)?.message).toContain('memory.max.bytes');
    const next = await createFixture({ maxHeldBytes: 1 }, { log, epoch: 8 });
    expect(await next.init(first)).toMatchObject({ error: 'NONE', producerEpoch: 1 });
  });

  it('a partition refuses more transactional ids, and names the limit', async () => {
    const { init, logger } = await createFixture({ maxTransactionalIdsPerPartition: 1 });
    await init();
    expect(await init({ transactionalId: 'second' })).toMatchObject({ error: 'COORDINATOR_NOT_AVAILABLE' });
    expect(await init()).toMatchObject({ error: 'NONE' });
    expect(logger.lines).toContainEqual({
      level: 'warn',
      message: 'transactional id refused: the partition has too many of them',
      fields: { partition: 0, transactionalId: 'second', limit: 1 },
    });
  });

  it.each([
    [3, 'INVALID_TXN_STATE'],
    [5, 'TRANSACTION_ABORTABLE'],
  ])('a transaction refuses more partitions (version %i: %s)', async (apiVersion, error) => {
    const { init, add, end } = await createFixture({ maxPartitionsPerTransaction: 2 });
    const producer = await init();
    expect(await add({ ...producer, apiVersion }, 0, 1)).toBe('NONE');
    expect(await add({ ...producer, apiVersion }, 1, 2)).toBe(error);
    expect(await end({ ...producer, committed: false })).toMatchObject({ error: 'NONE' });
  });

  it.each([['partitionCount'], ['markerWaitMs']])('names an option that is out of range: %s', async (name) => {
    const expected = {
      code: 'COORDINATOR_OPTION_INVALID',
      message: expect.stringContaining(`${name} of createTransactionCoordinator is -1`),
    };
    await expect(createFixture({ [name]: -1 })).rejects.toMatchObject(expected);
  });
});

describe('many transactional ids in one partition', () => {
  const count = 10_000;

  async function crowded(): Promise<Fixture> {
    const log = createMemoryOffsetsLog();
    const records = Array.from({ length: count }, (_, index) =>
      transactionRecord(`producer-${index}`, createTransaction(`producer-${index}`, index)),
    );
    await log.append(0, records);
    return createFixture({}, { log, clock: createManualClock({ msPerLook: 1 }) });
  }

  it('are loaded and listed in many turns of the event loop', async () => {
    const { clock, coordinator, until } = await crowded();
    expect(coordinator.statistics().transactionalIds).toBe(count);
    // Each look at the clock takes 1 ms here, and there is one for every few ids.
    expect(clock.turn).toBeGreaterThan(100);
    const before = clock.turn;
    const all = { stateFilters: [], producerIdFilters: [], durationFilter: -1, transactionalIdPattern: null };
    const { transactionStates } = await until(coordinator.list(all));
    expect(transactionStates).toHaveLength(count);
    expect(clock.turn - before).toBeGreaterThan(100);
  });
});
