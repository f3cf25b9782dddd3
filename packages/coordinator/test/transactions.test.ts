import { CoordinatorError, type GroupCoordinator } from '@streambus/coordinator';
import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { expectProgrammingErrors } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { commitErrorOf, commitRequest, committedOffset, createDriverFixture } from './driver-fixture.ts';

const marker = { producerId: 7, producerEpoch: 0, coordinatorEpoch: 0, committed: true };

function commitIn(coordinator: GroupCoordinator, offset: number, groupId = 'group'): Promise<string | undefined> {
  const transaction = { producerId: 7, producerEpoch: 0 };
  const request = { ...commitRequest(offset, { groupId }), apiVersion: 5, transaction };
  return coordinator.commitTransactionOffsets(request).then(commitErrorOf);
}

it('offsets of a transaction survive a failover, and end with its marker', async () => {
  const first = createDriverFixture();
  await first.until(first.coordinator.load(0));
  // All of them are requested before the first is written, and keep their order in the log.
  const calls = [
    first.coordinator.commitOffsets(commitRequest(1)).then(commitErrorOf),
    commitIn(first.coordinator, 2),
    first.coordinator.endTransaction(0, marker),
    commitIn(first.coordinator, 3),
  ];
  expect(await first.until(Promise.all(calls))).toEqual(['NONE', 'NONE', 'NONE', 'NONE']);
  expect(committedOffset(first.coordinator)).toBe(2);
  expect(first.log.batches(0).map((batch) => [batch.records.length, batch.transaction, batch.marker])).toEqual([
    [1, undefined, undefined],
    [1, { producerId: 7 }, undefined],
    [0, undefined, marker],
    [1, { producerId: 7 }, undefined],
  ]);
  const second = createDriverFixture({}, { log: first.log.copy() });
  await second.until(second.coordinator.load(0));
  expect(committedOffset(second.coordinator)).toBe(2);
  expect(second.coordinator.statistics()).toMatchObject({ committedOffsets: 1, pendingOffsets: 1 });
  expect(await second.until(second.coordinator.endTransaction(0, marker))).toBe('NONE');
  expect(committedOffset(second.coordinator)).toBe(3);
});

it('a transaction that the log refuses does not disturb other commits', async () => {
  const memory = createMemoryOffsetsLog();
  const offsetsLog = {
    load: memory.load.bind(memory),
    append: async (...[partition, records, transaction]: Parameters<typeof memory.append>): Promise<void> => {
      if (transaction !== undefined) throw new CoordinatorError('INVALID_TXN_STATE', 'no open transaction');
      await memory.append(partition, records);
    },
    appendMarker: async (): Promise<void> => {
      throw new CoordinatorError('TRANSACTION_COORDINATOR_FENCED', 'coordinator epoch 0 is below 3');
    },
  };
  const { coordinator, until } = createDriverFixture({}, { offsetsLog });
  await until(coordinator.load(0));
  const calls = [
    coordinator.commitOffsets(commitRequest(1)).then(commitErrorOf),
    commitIn(coordinator, 2),
    coordinator.endTransaction(0, marker),
    coordinator.commitOffsets(commitRequest(3)).then(commitErrorOf),
  ];
  const responses = ['NONE', 'INVALID_TXN_STATE', 'TRANSACTION_COORDINATOR_FENCED', 'NONE'];
  expect(await until(Promise.all(calls))).toEqual(responses);
  expect(committedOffset(coordinator)).toBe(3);
});

it('a partition that this broker does not serve asks the transaction coordinator to look for its leader', async () => {
  const { coordinator, until } = createDriverFixture();
  expect(await coordinator.endTransaction(0, marker)).toBe('NOT_LEADER_OR_FOLLOWER');
  const loading = coordinator.load(0);
  expect(await coordinator.endTransaction(0, marker)).toBe('NOT_LEADER_OR_FOLLOWER');
  await until(loading);
  expect(await until(coordinator.endTransaction(0, marker))).toBe('NONE');
});

it('a log without markers takes no offsets that would stay pending forever', async () => {
  using _reported = expectProgrammingErrors();
  const memory = createMemoryOffsetsLog();
  const offsetsLog = { append: memory.append.bind(memory), load: memory.load.bind(memory) };
  const { coordinator, until } = createDriverFixture({}, { offsetsLog });
  await until(coordinator.load(0));
  expect(await until(commitIn(coordinator, 2))).toBe('COORDINATOR_NOT_AVAILABLE');
  expect(memory.appendCount).toBe(0);
});
