import { errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { SharedPartition } from './delivery.ts';
import { partitionError } from './session-errors.ts';

it.each([
  ['OFFSET_NOT_AVAILABLE', 'is not ready yet'],
  ['KAFKA_STORAGE_ERROR', 'cannot be read'],
] as const)('says for %s that the partition %s', (name, problem) => {
  const partition = { topic: 'mails', partition: 0 } as SharedPartition;
  expect(partitionError(partition, errorCodes[name], null)).toMatchObject({
    code: 'SHARE_BROKER_FAILED',
    retriable: true,
    message: expect.stringMatching(`${problem}.*: ${name}$`),
  });
});
