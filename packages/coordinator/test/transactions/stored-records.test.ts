import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createMemoryOffsetsLog } from '@streambus/coordinator/testing';
import { encodeMessage } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { transactionLogKey, transactionLogValue } from '../../src/transactions/records/schemas.ts';
import { decodeTransactionRecord, transactionRecord } from '../../src/transactions/records/transaction-records.ts';
import { exampleBytes, hex } from '../format-examples.ts';
import { createFixture, transactionalId } from './fixture.ts';

it('the example in the description of the format is what is written', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../../docs/internals/formats/transactions.md'), 'utf8');
  const [, lines = ''] = /```hex\n(.*?)```/s.exec(page) ?? [];
  const example = { offset: 0, key: exampleBytes(lines, 'key'), value: exampleBytes(lines, 'value') };
  const decoded = decodeTransactionRecord(example);
  expect(decoded).toMatchObject({
    transactionalId: 'payments',
    stored: {
      state: 'PrepareCommit',
      producerId: 1001,
      producerEpoch: 5,
      previousProducerId: 1001,
      transactionVersion: 2,
    },
  });
  const { key, value } = transactionRecord('payments', decoded?.stored ?? null);
  expect([hex(key), hex(value)]).toEqual([hex(example.key), hex(example.value)]);
});

const value = {
  producerId: 5,
  producerEpoch: 3,
  transactionTimeoutMs: 1000,
  transactionStatus: 4,
  transactionPartitions: null,
  transactionLastUpdateTimestampMs: Date.UTC(2025, 0, 1),
  transactionStartTimestampMs: 7,
};

it('reads version 0, skips other types, and names an unreadable record', async () => {
  const log = createMemoryOffsetsLog();
  const key = encodeMessage(transactionLogKey, 0, { transactionalId });
  const otherType = encodeMessage(transactionLogKey, 0, { transactionalId, recordType: 9 });
  await log.append(0, [
    { key, value: encodeMessage(transactionLogValue, 0, value, true) },
    { key: otherType, value: new Uint8Array(2) },
  ]);
  const { coordinator, logger } = await createFixture({}, { log });
  expect(coordinator.describe(transactionalId)).toMatchObject({ transactionState: 'CompleteCommit', producerEpoch: 3 });
  expect(logger.lines.map(({ message }) => message)).toContain(
    'skipped records of unknown types in the transaction log',
  );
  await log.append(0, [
    { key, value: encodeMessage(transactionLogValue, 0, { ...value, transactionStatus: 9 }, true) },
  ]);
  const message = 'record at offset 2: transactionStatus is 9; it must be 0 to 5';
  await expect(createFixture({}, { log })).rejects.toMatchObject({ code: 'COORDINATOR_RECORD_INVALID', message });
});
