import { delayedRecordActions, manageDelayedRecords } from '@streambus/broker-api';
import { errorCode } from '@streambus/kafka';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

/** As for records that are in their topic. */
const rights = { list: 'read', deliver: 'write', delete: 'delete' } as const;

/** Lists, delivers and deletes delayed records. */
export function manageDelayedRecordsHandler({
  authorizer,
  delays,
}: Pick<BrokerServices, 'authorizer' | 'delays'>): Handler<typeof manageDelayedRecords> {
  return {
    api: manageDelayedRecords,
    async handle(request, context) {
      const action = delayedRecordActions[request.action];
      if (action === undefined) {
        const errorMessage = `there is no action ${request.action}`;
        return { errorCode: errorCode('INVALID_REQUEST'), errorMessage, records: [] };
      }
      if (authorizer.allows(context, rights[action], 'topic', request.topic))
        return delays.answerRecords(request, context.signal);
      return { errorCode: errorCode('TOPIC_AUTHORIZATION_FAILED'), records: [] };
    },
  };
}
