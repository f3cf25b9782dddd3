import { describeLags } from '@streambus/broker-api';
import { createTurns } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import { type ReadPosition, readPositions } from './read-positions.ts';

type Services = Pick<
  BrokerServices,
  'authorizer' | 'clock' | 'coordinator' | 'replicaPositions' | 'shareStates' | 'store'
>;

/** Returns the lags of the groups whose progress this broker keeps. */
export function describeLagsHandler(services: Services): Handler<typeof describeLags> {
  return {
    api: describeLags,
    async handle({ topics, groups }, context) {
      const positions = await findPositions(
        services,
        { topics: topics && new Set(topics), groups: groups && new Set(groups) },
        context,
      );
      const read = new Map(
        positions.map(({ topic: name, partition }) => [`${name}-${partition}`, { name, partition }] as const),
      );
      const ends = await services.replicaPositions.highWatermarks(read.values());
      const lags = new Map<string, { group: string; topic: string; lag: number }>();
      const turns = createTurns(services.clock);
      for (const { group, topic, partition, offset } of positions) {
        if (turns.isOver()) await turns.next();
        const key = `${topic}/${group}`;
        const sum = lags.get(key) ?? { group, topic, lag: 0 };
        const end = ends.get(`${topic}-${partition}`);
        sum.lag = end === undefined || sum.lag < 0 ? -1 : sum.lag + Math.max(0, end - offset);
        lags.set(key, sum);
      }
      return { lags: [...lags.values()] };
    },
  };
}

/** Null selects all. */
interface Wanted {
  readonly topics: ReadonlySet<string> | null;
  readonly groups: ReadonlySet<string> | null;
}

async function findPositions(
  services: Services,
  { topics, groups }: Wanted,
  context: RequestContext,
): Promise<readonly ReadPosition[]> {
  const { authorizer, clock, store } = services;
  const turns = createTurns(clock);
  const found: ReadPosition[] = [];
  for (const position of readPositions(services)) {
    if (turns.isOver()) await turns.next();
    const { group, topic, partition } = position;
    if (topics?.has(topic) === false || groups?.has(group) === false) continue;
    if (store.state.topics.get(topic)?.partitions[partition] === undefined) continue;
    const showsGroup = authorizer.allows(context, 'describe', 'group', group);
    const showsTopic = authorizer.allows(context, 'describe', 'topic', topic);
    if (showsGroup && showsTopic) found.push(position);
  }
  return found;
}
