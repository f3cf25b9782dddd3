import { declareMetric, type MetricFamily } from '@streambus/runtime';
import type { Budget } from '@streambus/service';
import { thresholds } from './budget-watch.ts';

/** Metrics of the use and the limit of each budget. */
export function budgetMetrics(budgets: readonly Budget[]): readonly MetricFamily[] {
  const labels = ['budget', 'unit'];
  return [
    declareMetric({
      type: 'gauge',
      name: 'streambus_budget_used',
      help: 'Use of a budget, in the unit of the label unit. Absent while some of its state is not loaded.',
      labels,
      source: () =>
        budgets.flatMap(({ name, unit, used }) => (used === undefined ? [] : { labels: [name, unit], value: used })),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_budget_limit',
      help: 'The use of a budget from which new state is refused.',
      labels,
      source: () => budgets.map(({ name, unit, limit }) => ({ labels: [name, unit], value: limit })),
    }),
    declareMetric({
      type: 'gauge',
      name: 'streambus_budget_largest_user',
      help: 'What the largest user takes of a budget that is more than half full.',
      labels: [...labels, 'user'],
      source: () =>
        budgets.flatMap(({ name, unit, used = 0, limit, largestUser }) => {
          const user = used / limit > thresholds.named ? largestUser() : undefined;
          return user === undefined ? [] : { labels: [name, unit, user.name], value: user.used };
        }),
    }),
  ];
}
