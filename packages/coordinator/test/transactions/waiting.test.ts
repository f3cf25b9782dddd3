import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { describe, expect, it } from 'vitest';
import { createFixture, transactionalId } from './fixture.ts';

const partitions = [{ topic: 'orders', partitionIndex: 0 }];

describe('while markers are missing', () => {
  it('the next transaction waits for them', async () => {
    const fixture = await createFixture();
    const { init, add, end, markers, clock, coordinator } = fixture;
    const producer = await init();
    await add(producer, 0);
    fixture.holdsMarkers = true;
    const next = { ...(await end({ ...producer, committed: true })), transactionalId, apiVersion: 5 };
    let isAdded = false;
    const added = coordinator.addPartitions({ ...next, partitions, verifyOnly: false }).then(({ error }) => {
      isAdded = true;
      return error;
    });
    await clock.advance(900);
    expect(isAdded).toBe(false);
    expect(coordinator.describe(transactionalId)).toMatchObject({ transactionState: 'PrepareCommit' });
    markers[0]?.written();
    expect(await fixture.until(added)).toBe('NONE');
    expect(coordinator.describe(transactionalId)).toMatchObject({ transactionState: 'Ongoing' });
  });

  it('calls get CONCURRENT_TRANSACTIONS after a bound', async () => {
    const fixture = await createFixture({ markerWaitMs: 100 });
    const { init, add, end } = fixture;
    const producer = await init();
    await add(producer, 0);
    fixture.holdsMarkers = true;
    const next = await end({ ...producer, committed: true });
    expect(await add(next, 0)).toBe('CONCURRENT_TRANSACTIONS');
    expect(await end({ ...next, committed: false })).toMatchObject({ error: 'CONCURRENT_TRANSACTIONS' });
    expect(await init()).toMatchObject({ error: 'CONCURRENT_TRANSACTIONS' });
    expect(fixture.coordinator.statistics()).toMatchObject({ pendingCalls: 0, openTransactions: 1 });
  });

  it('a late batch of the decided transaction is not part of it', async () => {
    const fixture = await createFixture();
    const producer = await fixture.init();
    await fixture.add(producer, 0);
    fixture.holdsMarkers = true;
    await fixture.end({ ...producer, apiVersion: 4, committed: true });
    expect(await fixture.add({ ...producer, verifyOnly: true }, 0)).toBe('TRANSACTION_ABORTABLE');
  });
});

it('verification tells which partitions are part of the transaction', async () => {
  const { init, add, coordinator, until } = await createFixture();
  const producer = await init();
  expect(await add({ ...producer, verifyOnly: true }, 0)).toBe('TRANSACTION_ABORTABLE');
  await add(producer, 1);
  const request = {
    ...producer,
    transactionalId,
    apiVersion: 5,
    verifyOnly: true,
    partitions: [0, 1].map((partitionIndex) => ({ topic: 'orders', partitionIndex })),
  };
  expect(await until(coordinator.addPartitions(request))).toEqual({
    error: 'NONE',
    partitions: [
      { topic: 'orders', partitionIndex: 0, error: 'TRANSACTION_ABORTABLE' },
      { topic: 'orders', partitionIndex: 1, error: 'NONE' },
    ],
  });
});

describe('a log that cannot be written', () => {
  it('delays markers and responses; the append is repeated until it succeeds', async () => {
    let isBroken = false;
    const beforeAppend = (): void => {
      if (isBroken) throw new Error('not enough replicas');
    };
    const log = createMemoryOffsetsLog({ beforeAppend });
    const { init, add, end, markers, clock, coordinator } = await createFixture({ appendTimeoutMs: 1000 }, { log });
    const producer = await init();
    await add(producer, 0);
    isBroken = true;
    const commit = { ...producer, committed: true };
    expect(await end(commit)).toMatchObject({ error: 'COORDINATOR_NOT_AVAILABLE' });
    // It may be committed already, as far as is known.
    expect(await end({ ...producer, committed: false })).toMatchObject({ error: 'INVALID_TXN_STATE' });
    expect(markers).toEqual([]);
    isBroken = false;
    await clock.advance(200);
    expect(markers).toMatchObject([{ marker: { committed: true } }]);
    expect(await end(commit)).toMatchObject({ error: 'NONE', producerEpoch: 1 });
    expect(coordinator.statistics().failedAppends).toBeGreaterThan(1);
  });

  it('returns NOT_COORDINATOR if another broker is the leader', async () => {
    const refusal = Object.assign(new Error('not the leader'), { code: 'COORDINATOR_NOT_LEADER' });
    const log = createMemoryOffsetsLog({ beforeAppend: () => Promise.reject(refusal) });
    const { init } = await createFixture({}, { log });
    expect(await init()).toMatchObject({ error: 'NOT_COORDINATOR' });
  });
});

describe('a partition that is unloaded', () => {
  it('responds to waiting calls and writes no more markers', async () => {
    const signals: AbortSignal[] = [];
    const fixture = await createFixture(
      {},
      { writeMarkers: (_marker, _partitions, signal) => new Promise(() => signals.push(signal)) },
    );
    const { init, add, end, coordinator, until } = fixture;
    const producer = await init();
    await add(producer, 0);
    const next = { ...(await end({ ...producer, committed: true })), transactionalId, apiVersion: 5 };
    const waiting = coordinator.addPartitions({ ...next, partitions, verifyOnly: false });
    coordinator.unload(0);
    expect((await until(waiting)).error).toBe('NOT_COORDINATOR');
    expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
    expect(await init()).toMatchObject({ error: 'NOT_COORDINATOR' });
    expect(coordinator.statistics()).toMatchObject({ commits: 1, loadedPartitions: 0, openTransactions: 0 });
  });

  it('is loaded again for a later leader epoch only', async () => {
    const { init, add, end, markers, coordinator, until } = await createFixture();
    await until(coordinator.load(0, 9));
    await until(coordinator.load(0, 8));
    const producer = await init();
    await add(producer, 0);
    await end({ ...producer, committed: true });
    expect(markers).toMatchObject([{ marker: { coordinatorEpoch: 9 } }]);
  });
});

it('many transactions share an append', async () => {
  const { coordinator, until, log } = await createFixture();
  const request = { transactionTimeoutMs: 1000, producerId: -1, producerEpoch: -1, apiVersion: 5 };
  const ids = Array.from({ length: 100 }, (_, index) => `producer-${index}`);
  const producers = await until(
    Promise.all(ids.map((id) => coordinator.initProducer({ ...request, transactionalId: id }))),
  );
  const before = log.appendCount;
  await until(
    Promise.all(
      producers.map((producer, index) =>
        coordinator.addPartitions({
          ...request,
          ...producer,
          transactionalId: `producer-${index}`,
          partitions,
          verifyOnly: false,
        }),
      ),
    ),
  );
  expect(log.appendCount - before).toBe(1);
});

it('a cancelled call gets no response; what it asked for happens', async () => {
  const fixture = await createFixture();
  const { init, add, coordinator, clock, markers } = fixture;
  const producer = await init();
  await add(producer, 0);
  const cancelling = new AbortController();
  const request = { ...producer, transactionalId, committed: true, apiVersion: 5 };
  const ended = coordinator.endTransaction(request, { signal: cancelling.signal });
  cancelling.abort();
  await expect(ended).rejects.toMatchObject({ code: 'COORDINATOR_CALL_CANCELLED', outcome: 'unknown' });
  await clock.settle();
  expect(markers).toMatchObject([{ marker: { committed: true } }]);
});
