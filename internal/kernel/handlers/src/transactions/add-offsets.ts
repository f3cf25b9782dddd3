import { apis, errorCode, offsetsTopicName } from '@streambus/kafka';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

/** Adds the committed offsets of a group to a transaction: the partition of the offsets topic in which they are stored. */
export function addOffsetsToTxnHandler({
  authorizer,
  coordinator,
  transactions,
}: Pick<BrokerServices, 'authorizer' | 'coordinator' | 'transactions'>): Handler<typeof apis.addOffsetsToTxn> {
  return {
    api: apis.addOffsetsToTxn,
    async handle({ groupId, ...transaction }, context) {
      if (!authorizer.allows(context, 'write', 'transactionalId', transaction.transactionalId))
        return { throttleTimeMs: 0, errorCode: errorCode('TRANSACTIONAL_ID_AUTHORIZATION_FAILED') };
      if (!authorizer.allows(context, 'read', 'group', groupId))
        return { throttleTimeMs: 0, errorCode: errorCode('GROUP_AUTHORIZATION_FAILED') };
      const { apiVersion, signal } = context;
      const partitions = [{ topic: offsetsTopicName, partitionIndex: coordinator.partitionFor(groupId) }];
      const request = { ...transaction, partitions, verifyOnly: false, apiVersion };
      const { error } = await transactions.addPartitions(request, { signal });
      return { throttleTimeMs: 0, errorCode: errorCode(error) };
    },
  };
}
