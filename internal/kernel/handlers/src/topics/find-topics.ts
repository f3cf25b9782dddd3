import { findTopics } from '@streambus/broker-api';
import { isInternalTopic, type ResponseInputOf } from '@streambus/kafka';
import type { Topic } from '@streambus/metadata';
import { createTurns } from '@streambus/runtime';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'store'>;
type FoundTopic = ResponseInputOf<typeof findTopics>['topics'][number];

const maxTopicsPerPage = 1000;

/** Finds the topics that a client may describe by a part of their name. */
export function findTopicsHandler({ authorizer, clock, store }: Services): Handler<typeof findTopics> {
  return {
    api: findTopics,
    async handle({ search, after, limit, includeInternal, onlyProblems }, context) {
      const text = search.toLowerCase();
      const pageLength = Math.min(Math.max(limit, 1), maxTopicsPerPage);
      const sums = { total: 0, partitions: 0, offline: 0, underReplicated: 0 };
      const topics: FoundTopic[] = [];
      let isLast = true;
      const turns = createTurns(clock);
      // Sorted by name.
      for (const [name, topic] of store.state.topics) {
        if (turns.isOver()) await turns.next();
        if (!name.toLowerCase().includes(text) || (!includeInternal && isInternalTopic(name))) continue;
        if (!authorizer.allows(context, 'describe', 'topic', name)) continue;
        const found = summarize(topic);
        if (onlyProblems && found.offline === 0 && found.underReplicated === 0) continue;
        sums.total += 1;
        sums.partitions += found.partitions;
        sums.offline += found.offline;
        sums.underReplicated += found.underReplicated;
        if (after !== null && name <= after) continue;
        if (topics.length < pageLength) topics.push(found);
        else isLast = false;
      }
      return { ...sums, isLast, topics };
    },
  };
}

function summarize({ name, partitions }: Topic): FoundTopic {
  let offline = 0;
  let underReplicated = 0;
  for (const { leader, isr, replicas } of partitions) {
    if (leader === undefined) offline += 1;
    if (isr.length < replicas.length) underReplicated += 1;
  }
  return {
    name,
    isInternal: isInternalTopic(name),
    partitions: partitions.length,
    offline,
    underReplicated,
    replicationFactor: partitions[0]?.replicas.length ?? 0,
  };
}
