import { describeTopicSizes } from '@streambus/broker-api';
import type { Partition } from '@streambus/replication';
import { createTurns, reportIfProgrammingError, type Turns } from '@streambus/runtime';
import { clusterResource } from '@streambus/security';
import type { Handler } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'partitions' | 'store'>;

interface Sizes {
  readonly partitions: number;
  readonly records: number;
  readonly newRecords: number;
  readonly sizeBytes: number;
}

/** Sums up the partitions of topics that this broker leads. */
export function describeTopicSizesHandler(services: Services): Handler<typeof describeTopicSizes> {
  const { authorizer, clock, store } = services;
  return {
    api: describeTopicSizes,
    async handle({ topics, sinceMs }, context) {
      const showsBytes = authorizer.allows(context, 'describe', 'cluster', clusterResource);
      const turns = createTurns(clock);
      const described: ({ readonly name: string } & Sizes)[] = [];
      for (const name of new Set(topics)) {
        if (!authorizer.allows(context, 'describe', 'topic', name) || !store.state.topics.has(name)) continue;
        const sizes = await sumUp(services, name, sinceMs, turns);
        described.push({ name, ...sizes, ...(!showsBytes && { sizeBytes: -1 }) });
      }
      return { topics: described };
    },
  };
}

async function sumUp({ partitions, store }: Services, topic: string, sinceMs: number, turns: Turns): Promise<Sizes> {
  const sums = { partitions: 0, records: 0, newRecords: 0, sizeBytes: 0 };
  const count = store.state.topics.get(topic)?.partitions.length ?? 0;
  for (let index = 0; index < count; index++) {
    if (turns.isOver()) await turns.next();
    const found = partitions.lookup(topic, index);
    if (found.kind !== 'leading') continue;
    const { latestOffset, logStartOffset, sizeBytes } = found.partition;
    if (latestOffset === undefined) continue;
    sums.partitions += 1;
    sums.sizeBytes += sizeBytes;
    if (latestOffset === logStartOffset) continue;
    sums.records += latestOffset - logStartOffset;
    sums.newRecords += await countSince(found.partition, latestOffset, sinceMs);
  }
  return sums;
}

async function countSince(partition: Partition, end: number, sinceMs: number): Promise<number> {
  try {
    const first = await partition.offsetForTimestamp(sinceMs);
    return first === undefined ? 0 : Math.max(0, end - first.offset);
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    // The partition was closed, or has got another leader.
    return 0;
  }
}
