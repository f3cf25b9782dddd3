import { type Budget, type BudgetUser, findLargestUser, type ServiceHandle } from '@streambus/service';
import type { DelayService } from './delay-service.ts';

/** The budgets of deduplication ids and of schedules. */
export function delayBudgets({ context, running }: ServiceHandle<DelayService>): readonly Budget[] {
  const largestTopic = (amounts: Iterable<readonly [topicId: string, used: number]>): BudgetUser | undefined => {
    const largest = findLargestUser(amounts);
    const name = context.store.state.topicNamesById.get(largest?.name ?? '');
    return largest === undefined || name === undefined ? undefined : { ...largest, name };
  };
  const queues = running === undefined ? [] : running.queues.loaded;
  // Each partition of the internal topic has its own limits for schedules.
  const [fullest = { used: 0, limit: context.config.schedulesMaxBytes, byTopicId: [] }] = (queues ?? [])
    .map(({ schedules }) => schedules.measure())
    .sort((one, other) => other.used / other.limit - one.used / one.limit);
  return [
    {
      name: 'deduplication_ids',
      unit: 'entries',
      limit: context.deduplicationLimit(),
      used: queues?.reduce((sum, { idCount }) => sum + idCount, 0),
      remedy: 'raise deduplication.max.ids, or use shorter windows and wait until stored ids expire',
      userType: 'topic',
      largestUser: () => largestTopic(running?.queues.idCounts() ?? []),
    },
    {
      name: 'schedules',
      unit: 'bytes',
      limit: fullest.limit,
      used: queues && fullest.used,
      remedy: 'delete schedules, make their values smaller, or raise schedules.max.bytes',
      userType: 'topic',
      largestUser: () => largestTopic(fullest.byTopicId),
    },
  ];
}
