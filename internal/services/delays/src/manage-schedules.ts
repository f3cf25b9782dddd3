import { manageSchedules, type ScheduleAction, scheduleActions } from '@streambus/broker-api';
import { formatClient } from '@streambus/cluster';
import { errorCode, type RequestOf, type ResponseInputOf } from '@streambus/kafka';
import { type ApiCall, defineApi, type ServiceApi } from '@streambus/service';
import { checkScheduledRecord } from './check-scheduled-record.ts';
import type { DelayService } from './delay-service.ts';

type Request = RequestOf<typeof manageSchedules>;
type Response = ResponseInputOf<typeof manageSchedules>;

/** Lists and changes schedules. A client needs permissions on the topic of the schedule, and Read to see its key and value. */
export const manageSchedulesApi: ServiceApi<DelayService> = defineApi({
  api: manageSchedules,
  permissions: ['write topic', 'describe topic', 'read topic'],
  audit: {
    action: 'manage schedule',
    changesOf({ action: code, name: schedule, topic }, { errorCode, errorMessage }) {
      const action = scheduleActions[code];
      if (action === 'list' || action === 'preview') return [];
      const isNew = action === 'create' || action === 'replace';
      return [{ fields: { action, schedule, ...(isNew && { topic }) }, errorCode, errorMessage }];
    },
  },
  async handle(request, call) {
    const response = await execute(request, call);
    // These return the record that the client has just sent.
    if (['create', 'replace', 'preview'].includes(scheduleActions[request.action] ?? '')) return response;
    const schedules = response.schedules.map((schedule) =>
      call.allows('read', 'topic', schedule.topic) ? schedule : { ...schedule, key: null, value: null },
    );
    return { ...response, schedules };
  },
});

async function execute(request: Request, { allows, client, context, load }: ApiCall<DelayService>): Promise<Response> {
  const mayWrite = (topic: string): boolean => allows('write', 'topic', topic);
  const owner = context.authorizer.isEnabled ? formatClient(client) : '';
  const send = async (action: ScheduleAction): Promise<Response> =>
    (await load()).schedules.answer({ ...request, action: scheduleActions.indexOf(action) }, client.signal, owner);

  const action = scheduleActions[request.action];
  if (action === undefined) return refused('INVALID_REQUEST', `there is no action ${request.action}`);
  if (action === 'preview') return send(action);
  if (action === 'create' || action === 'replace') {
    if (!mayWrite(request.topic)) return refused('TOPIC_AUTHORIZATION_FAILED', null);
    const refusal = await checkScheduledRecord(context, request);
    if (refusal !== undefined) return refused(refusal.error, refusal.message);
    if (action === 'create') return send(action);
  }
  const present = await send('list');
  if (present.errorCode !== 0) return present;
  if (action === 'list') {
    const shown = present.schedules.filter(({ topic }) => allows('describe', 'topic', topic));
    return { ...present, schedules: shown };
  }
  if (present.schedules.some(({ topic }) => !mayWrite(topic))) return refused('TOPIC_AUTHORIZATION_FAILED', null);
  if (action !== 'replace' || present.schedules.length > 0) return send(action);
  // Another client may create the schedule meanwhile, on a topic for which this client has no permission.
  const created = await send('create');
  if (created.errorCode !== errorCode('INVALID_REQUEST')) return created;
  const [other] = (await send('list')).schedules;
  if (other === undefined) return created;
  return mayWrite(other.topic) ? send('replace') : refused('TOPIC_AUTHORIZATION_FAILED', null);
}

function refused(error: Parameters<typeof errorCode>[0], errorMessage: string | null) {
  return { errorCode: errorCode(error), errorMessage, schedules: [] };
}
