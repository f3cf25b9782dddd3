import { apis, errorCode } from '@streambus/kafka';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

/** Commits or aborts a transaction. */
export function endTxnHandler({
  authorizer,
  transactions,
}: Pick<BrokerServices, 'authorizer' | 'transactions'>): Handler<typeof apis.endTxn> {
  return {
    api: apis.endTxn,
    async handle(request, context) {
      if (!authorizer.allows(context, 'write', 'transactionalId', request.transactionalId))
        return { throttleTimeMs: 0, errorCode: errorCode('TRANSACTIONAL_ID_AUTHORIZATION_FAILED') };
      const { apiVersion, signal } = context;
      const { error, ...producer } = await transactions.endTransaction({ ...request, apiVersion }, { signal });
      return { throttleTimeMs: 0, errorCode: errorCode(error), ...producer };
    },
  };
}
