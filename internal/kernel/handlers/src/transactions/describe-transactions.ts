import { apis, errorCode } from '@streambus/kafka';
import { mapInTurns } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'transactions'>;

/** Describes transactional ids (KIP-664). */
export function describeTransactionsHandler({
  authorizer,
  clock,
  transactions,
}: Services): Handler<typeof apis.describeTransactions> {
  const unknown = {
    transactionState: '',
    transactionTimeoutMs: 0,
    transactionStartTimeMs: 0,
    producerId: 0,
    producerEpoch: 0,
    topics: [],
  };
  return {
    api: apis.describeTransactions,
    handle: async ({ transactionalIds }, context) => ({
      throttleTimeMs: 0,
      transactionStates: await mapInTurns(clock, transactionalIds, (transactionalId) => {
        if (!authorizer.allows(context, 'describe', 'transactionalId', transactionalId))
          return { ...unknown, transactionalId, errorCode: errorCode('TRANSACTIONAL_ID_AUTHORIZATION_FAILED') };
        const { error, topics, ...described } = transactions.describe(transactionalId);
        const visible = topics.filter(({ topic }) => authorizer.allows(context, 'describe', 'topic', topic));
        return { ...described, topics: visible, errorCode: errorCode(error) };
      }),
    }),
  };
}

/** Lists the transactional ids that this broker coordinates and the client may describe (KIP-664). */
export function listTransactionsHandler({ authorizer, transactions }: Services): Handler<typeof apis.listTransactions> {
  return {
    api: apis.listTransactions,
    async handle(request, context) {
      const { error, transactionStates, unknownStateFilters } = await transactions.list(request);
      const isVisible = (id: string): boolean => authorizer.allows(context, 'describe', 'transactionalId', id);
      return {
        throttleTimeMs: 0,
        errorCode: errorCode(error),
        unknownStateFilters,
        transactionStates: transactionStates.filter(({ transactionalId }) => isVisible(transactionalId)),
      };
    },
  };
}
