import { manageSchedules, type ScheduleAction, scheduleActions } from '@streambus/broker-api';
import { formatClient } from '@streambus/cluster';
import { errorCode, type RequestOf, type ResponseInputOf } from '@streambus/kafka';
import type { Handler, RequestContext } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import { checkScheduledRecord, type ScheduleCheckServices } from './check-scheduled-record.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'delays'> & ScheduleCheckServices;

type Request = RequestOf<typeof manageSchedules>;
type Response = ResponseInputOf<typeof manageSchedules>;

/** Lists and changes schedules. A client needs permissions on the topic of the schedule, and Read to see its key and value. */
export function manageSchedulesHandler(services: Services): Handler<typeof manageSchedules> {
  return {
    api: manageSchedules,
    async handle(request, context) {
      const response = await execute(services, request, context);
      // These return the record that the client has just sent.
      if (['create', 'replace', 'preview'].includes(scheduleActions[request.action] ?? '')) return response;
      const schedules = response.schedules.map((schedule) =>
        services.authorizer.allows(context, 'read', 'topic', schedule.topic)
          ? schedule
          : { ...schedule, key: null, value: null },
      );
      return { ...response, schedules };
    },
  };
}

async function execute(services: Services, request: Request, context: RequestContext): Promise<Response> {
  const { authorizer, delays } = services;
  const mayWrite = (topic: string): boolean => authorizer.allows(context, 'write', 'topic', topic);
  const client = authorizer.isEnabled ? formatClient(context) : '';
  const ask = (action: ScheduleAction): Promise<Response> =>
    delays.answerSchedules({ ...request, action: scheduleActions.indexOf(action) }, context.signal, client);

  const action = scheduleActions[request.action];
  if (action === undefined) return refused('INVALID_REQUEST', `there is no action ${request.action}`);
  if (action === 'preview') return ask(action);
  if (action === 'create' || action === 'replace') {
    if (!mayWrite(request.topic)) return refused('TOPIC_AUTHORIZATION_FAILED', null);
    const refusal = await checkScheduledRecord(services, request);
    if (refusal !== undefined) return refused(refusal.error, refusal.message);
    if (action === 'create') return ask(action);
  }
  const present = await ask('list');
  if (present.errorCode !== 0) return present;
  if (action === 'list') {
    const shown = present.schedules.filter(({ topic }) => authorizer.allows(context, 'describe', 'topic', topic));
    return { ...present, schedules: shown };
  }
  if (present.schedules.some(({ topic }) => !mayWrite(topic))) return refused('TOPIC_AUTHORIZATION_FAILED', null);
  // Another client may create one meanwhile, on a topic for which this one has no permission.
  return ask(action === 'replace' && present.schedules.length === 0 ? 'create' : action);
}

function refused(error: Parameters<typeof errorCode>[0], errorMessage: string | null) {
  return { errorCode: errorCode(error), errorMessage, schedules: [] };
}
