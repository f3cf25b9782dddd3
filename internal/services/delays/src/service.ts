import { collectDelays, manageDelayedRecords, manageSchedules, readClock } from '@streambus/broker-api';
import { delaysTopicName, isInternalTopic } from '@streambus/kafka';
import { declareMetric } from '@streambus/runtime';
import { definePeerApi, type ServiceContext, type ServiceDefinition } from '@streambus/service';
import type { DelayService } from './delay-service.ts';
import { isDelaying } from './headers/is-delaying.ts';
import { manageDelayedRecordsApi } from './manage-delayed-records.ts';
import { manageSchedulesApi } from './manage-schedules.ts';

/** The simulator calls this before a run, in which nothing may take real time. */
export async function loadDelayService(): Promise<(context: ServiceContext) => DelayService> {
  return (await import('./start-delays.ts')).startDelays;
}

/** Stores delayed records and schedules, and appends the records to their topic when they are due. */
export const delays: ServiceDefinition<DelayService> = {
  name: 'delays',
  logger: 'groups',
  isNeeded: ({ topics }) => topics.has(delaysTopicName),
  start: async (context) => (await loadDelayService())(context),
  apis: [manageDelayedRecordsApi, manageSchedulesApi],
  peerApis: [
    definePeerApi(readClock, ({ clock }) => clock.peerHandler),
    definePeerApi(collectDelays, ({ peerHandler }) => peerHandler),
    definePeerApi(manageSchedules, ({ schedules }) => schedules.peerHandler),
    definePeerApi(manageDelayedRecords, ({ records }) => records.peerHandler),
  ],
  produce: {
    appliesTo: isDelaying,
    async replace(service, partition, batch) {
      const held = await service.holdBack(partition, batch);
      if (held?.kind !== 'held') return held;
      return {
        ...held,
        kind: 'replaced',
        onAppended: (firstOffset) => service.appended(partition, held, firstOffset),
        beforeAcknowledge: (endOffset) => service.whenKept(partition, held, endOffset),
      };
    },
  },
  neededOffset({ context, running }, partition) {
    const hasQueues = context.store.state.topics.has(delaysTopicName);
    if (!hasQueues || isInternalTopic(partition.topic)) return Number.POSITIVE_INFINITY;
    return running?.neededOffset(partition) ?? 0;
  },
  async prepareTruncation(handle, partition, fromOffset) {
    if (!handle.context.store.state.topics.has(delaysTopicName)) return true;
    return (await handle.load()).requeueDelivered(partition, fromOffset);
  },
  catchUp: ({ queues }, timeMs) => queues.catchUp(timeMs),
  metrics: (service) => [
    declareMetric({
      type: 'gauge',
      name: 'streambus_delayed_records',
      help: 'Records that wait on this broker until they are due.',
      source: () => service?.queues.waiting ?? 0,
    }),
    declareMetric({
      type: 'counter',
      name: 'streambus_delayed_records_delivered_total',
      help: 'Delayed records that this broker has appended to their topics.',
      source: () => service?.queues.delivered ?? 0,
    }),
  ],
};
