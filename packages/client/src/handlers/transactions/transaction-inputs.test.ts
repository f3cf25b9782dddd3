import { errorCodes } from '@streambus/kafka';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { ClusterView } from '../../cluster/cluster-view.ts';
import type { GroupConsumer } from '../../consumer/group/group-consumer.ts';
import { HeldPartition } from '../../consumer/group/held-partition.ts';
import type { Transaction } from '../../producer/transactions/transactional-producer.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { TransactionInputs } from './transaction-inputs.ts';

/** Processes a record in a transaction whose offsets are refused, or else accepted after the partition was lost. */
function process(kafkaCode?: number): Promise<number> {
  const held = new HeldPartition({ topic: 'orders', partition: 0 });
  held.begin(8, 0, undefined);
  const record = { decode() {} };
  const consumer = {
    member: { groupId: 'shipping' },
    partitions: [held],
    take: () => ({ record, held, position: {} }),
  };
  const commitOffsets = async (): Promise<void> => {
    if (kafkaCode !== undefined) throw new ClientError('CLIENT_REFUSED', 'cannot commit offsets', { kafkaCode });
    held.abandon();
  };
  const transaction = { commitOffsets } as unknown as Transaction;
  const link = { ports: { clock: createManualClock() }, view: new ClusterView() } as unknown as ClusterLink;
  return new TransactionInputs(link).process(transaction, consumer as unknown as GroupConsumer, () => {});
}

it('lets the application try again when its partitions went to another member', async () => {
  const lost = { code: 'CLIENT_ABORTED', retriable: true, message: expect.stringContaining('shipping has given') };
  await expect(process(errorCodes.UNKNOWN_MEMBER_ID)).rejects.toMatchObject(lost);
  await expect(process(errorCodes.ILLEGAL_GENERATION)).rejects.toMatchObject(lost);
  await expect(process()).rejects.toMatchObject(lost);
  await expect(process(errorCodes.GROUP_AUTHORIZATION_FAILED)).rejects.toMatchObject({ code: 'CLIENT_REFUSED' });
});
