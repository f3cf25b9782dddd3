import { describeLags } from '@streambus/broker-api';
import type { TopicPartition } from '@streambus/metadata';
import { createTurns } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import { type ReadPosition, readPositions } from './read-positions.ts';

type Services = Pick<
  BrokerServices,
  'authorizer' | 'clock' | 'coordinator' | 'replicaPositions' | 'shareStates' | 'store'
>;

/** Without an offset, the group has not committed one in the partition. */
type Position = Pick<ReadPosition, 'group' | 'topic' | 'partition'> & { readonly offset?: number };

/**
 * Returns the lags of the groups whose progress this broker keeps. In a partition without a committed offset, all records
 * on the leader's disk count.
 */
export function describeLagsHandler(services: Services): Handler<typeof describeLags> {
  return {
    api: describeLags,
    async handle({ topics, groups }, context) {
      const positions = await findPositions(
        services,
        { topics: topics && new Set(topics), groups: groups && new Set(groups) },
        context,
      );
      const uncommitted = await findUncommitted(services, positions);
      const all: readonly Position[] = [...positions, ...uncommitted];
      // An end that was read before the positions could be below them in a healthy group.
      const [ends, starts] = await Promise.all([
        services.replicaPositions.highWatermarks(partitionsOf(all)),
        services.replicaPositions.logStartOffsets(partitionsOf(uncommitted)),
      ]);
      const lags = new Map<string, { group: string; topic: string; lag: number; isBeyondEnd: boolean }>();
      const turns = createTurns(services.clock);
      for (const { group, topic, partition, offset } of all) {
        if (turns.isOver()) await turns.next();
        const key = `${topic}/${group}`;
        const sum = lags.get(key) ?? { group, topic, lag: 0, isBeyondEnd: false };
        const end = ends.get(`${topic}-${partition}`);
        const from = offset ?? starts.get(`${topic}-${partition}`);
        sum.lag = end === undefined || from === undefined || sum.lag < 0 ? -1 : sum.lag + Math.max(0, end - from);
        sum.isBeyondEnd ||= offset !== undefined && end !== undefined && offset > end;
        lags.set(key, sum);
      }
      return {
        lags: [...lags.values()].flatMap(({ isBeyondEnd, ...sum }) => (isBeyondEnd ? [sum, { ...sum, lag: 0 }] : sum)),
      };
    },
  };
}

function partitionsOf(positions: readonly Position[]): Iterable<TopicPartition> {
  return new Map(positions.map(({ topic: name, partition }) => [`${name}-${partition}`, { name, partition }])).values();
}

/** Returns the other partitions of the topics in which consumer groups have committed offsets. */
async function findUncommitted(
  { clock, store }: Services,
  positions: readonly ReadPosition[],
): Promise<readonly Position[]> {
  const turns = createTurns(clock);
  const read = new Map<string, { readonly group: string; readonly topic: string; readonly committed: Set<number> }>();
  for (const { group, topic, partition, isShared } of positions) {
    if (turns.isOver()) await turns.next();
    if (isShared) continue;
    const key = `${topic}/${group}`;
    const entry = read.get(key) ?? { group, topic, committed: new Set() };
    entry.committed.add(partition);
    read.set(key, entry);
  }
  const found: Position[] = [];
  for (const { group, topic, committed } of read.values()) {
    if (turns.isOver()) await turns.next();
    for (const partition of store.state.topics.get(topic)?.partitions.keys() ?? [])
      if (!committed.has(partition)) found.push({ group, topic, partition });
  }
  return found;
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
