import type { CreateInvariant } from './invariant.ts';

/** Whatever waits in a broker, waits within the bounds that its metrics show. */
export const boundedBrokerQueues: CreateInvariant = (violated) => ({
  name: 'Bounded Queues of Brokers',
  source: 'docs/internals/rules.md',
  onQueues({ id }, queues) {
    for (const { queue, depth, limit } of queues) {
      if (depth > limit) violated(`broker ${id} holds ${depth} in ${queue}; ${limit} are allowed`);
    }
  },
});
