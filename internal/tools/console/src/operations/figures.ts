import { describeLags, describeTopicSizes } from '@streambus/broker-api';
import { anyBeyondEnd, describeConfigs, findCoordinators, readMetadata } from '@streambus/client/admin';
import type { ResponseOf } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { TopicFigures, TopicSummary } from '../schemas/topics.ts';

/** The rate is averaged over this period. */
const rateOverMs = 60_000;

/** The lag of a group on a topic; null while a leader does not respond. */
export interface GroupLag {
  readonly group: string;
  readonly topic: string;
  readonly lag: number | null;
  readonly isBeyondEnd?: true;
}

/** Reads sizes, rates, retention and consumers of topics. */
export async function readFigures(
  cluster: ClusterClient,
  topics: readonly TopicSummary[],
  nowMs: number,
): Promise<readonly TopicFigures[]> {
  if (topics.length === 0) return [];
  const names = topics.map(({ name }) => name);
  const stopped = new Map<number, Error>();
  const brokerIds = await findCoordinators(cluster, stopped);
  const [sizes, settings, { lags, unavailable: silent }] = await Promise.all([
    readSizes(cluster, brokerIds, names, nowMs - rateOverMs),
    readRetention(cluster, names),
    readLags(cluster, brokerIds, { topics: names }),
  ]);
  const unavailable = [...new Set([...silent, ...stopped.keys()])].sort((one, other) => one - other);
  const lagsOf = Map.groupBy(lags, ({ topic }) => topic);
  return topics.map((topic) => {
    const { name } = topic;
    const values = settings.get(name);
    return {
      ...topic,
      ...sumUp(topic, sizes.get(name)),
      retentionMs: numberOf(values?.get('retention.ms')),
      retentionBytes: numberOf(values?.get('retention.bytes')),
      cleanupPolicy: values?.get('cleanup.policy') ?? null,
      consumers: (lagsOf.get(name) ?? [])
        .map(({ topic: _topic, ...consumer }) => consumer)
        .sort((one, other) => (other.lag ?? 0) - (one.lag ?? 0) || (one.group < other.group ? -1 : 1)),
      unavailable,
    };
  });
}

/** Reads one figure of each topic, to sort them by it; null: unknown. */
export async function readFigure(
  cluster: ClusterClient,
  topics: readonly Pick<TopicSummary, 'name' | 'partitions'>[],
  figure: 'records' | 'size' | 'rate' | 'lag',
  nowMs: number,
): Promise<ReadonlyMap<string, number | null>> {
  const brokerIds = [...(await readMetadata(cluster, [])).brokers.keys()];
  const names = topics.map(({ name }) => name);
  if (figure === 'lag') {
    const lags = Map.groupBy((await readLags(cluster, brokerIds, { topics: names })).lags, ({ topic }) => topic);
    return new Map(Array.from(lags, ([name, of]) => [name, Math.max(...of.map(({ lag }) => lag ?? 0))]));
  }
  const field = ({ records: 'records', size: 'sizeBytes', rate: 'recordsPerSecond' } as const)[figure];
  const sizes = await readSizes(cluster, brokerIds, names, nowMs - rateOverMs);
  return new Map(topics.map((topic) => [topic.name, sumUp(topic, sizes.get(topic.name))[field]]));
}

type LedSizes = ResponseOf<typeof describeTopicSizes>['topics'][number];

/** Sums the leaders' responses; null while a leader does not respond. */
function sumUp(
  { partitions }: Pick<TopicSummary, 'partitions'>,
  found: readonly LedSizes[] = [],
): Pick<TopicFigures, 'records' | 'recordsPerSecond' | 'sizeBytes'> {
  const isWhole = sum(found, (part) => part.partitions) === partitions;
  return {
    records: isWhole ? sum(found, ({ records }) => records) : null,
    recordsPerSecond: isWhole ? (sum(found, ({ newRecords }) => newRecords) * 1000) / rateOverMs : null,
    sizeBytes: isWhole && found.every(({ sizeBytes }) => sizeBytes >= 0) ? sum(found, (part) => part.sizeBytes) : null,
  };
}

/** Asks each broker for the partitions that it leads. @returns the responses by topic */
async function readSizes(
  cluster: ClusterClient,
  brokerIds: readonly number[],
  topics: readonly string[],
  sinceMs: number,
): Promise<ReadonlyMap<string, readonly LedSizes[]>> {
  const responses = await Promise.allSettled(
    brokerIds.map((broker) => cluster.call({ broker }, describeTopicSizes, { topics, sinceMs })),
  );
  const found = responses.flatMap((response) => (response.status === 'fulfilled' ? response.value.topics : []));
  return Map.groupBy(found, ({ name }) => name);
}

/**
 * Asks every broker for the lags of the groups that it coordinates. The groups of `unavailable` brokers are missing.
 */
export async function readLags(
  cluster: ClusterClient,
  brokerIds: readonly number[],
  wanted: { readonly topics?: readonly string[]; readonly groups?: readonly string[] },
): Promise<{ readonly lags: readonly GroupLag[]; readonly unavailable: number[] }> {
  const responses = await Promise.allSettled(brokerIds.map((broker) => cluster.call({ broker }, describeLags, wanted)));
  const parts = responses.flatMap((response) =>
    response.status === 'fulfilled' ? flagRepeated(response.value.lags) : [],
  );
  // The partitions of a share group have their progress on different brokers.
  const lags = new Map<string, GroupLag>();
  for (const part of parts) {
    const { group, topic, lag } = part;
    const key = `${topic}/${group}`;
    const before: GroupLag = lags.get(key) ?? { group, topic, lag: 0 };
    lags.set(key, {
      ...before,
      lag: before.lag === null || lag < 0 ? null : before.lag + lag,
      ...anyBeyondEnd([part]),
    });
  }
  return {
    lags: [...lags.values()],
    unavailable: brokerIds.filter((_, index) => responses[index]?.status === 'rejected'),
  };
}

/** One broker repeats a group and topic only if the group is beyond the end; see {@link describeLags}. */
function flagRepeated(lags: ResponseOf<typeof describeLags>['lags']) {
  return lags.map((part, at) => ({
    ...part,
    isBeyondEnd: lags[at - 1]?.group === part.group && lags[at - 1]?.topic === part.topic,
  }));
}

async function readRetention(
  cluster: ClusterClient,
  names: readonly string[],
): Promise<ReadonlyMap<string, ReadonlyMap<string, string | null>>> {
  const keys = ['retention.ms', 'retention.bytes', 'cleanup.policy'];
  const { values } = await describeConfigs(cluster, 'topic', names, { keys });
  return new Map(
    Array.from(values, ([topic, configs]) => [topic, new Map(configs.map(({ name, value }) => [name, value]))]),
  );
}

function sum<Part>(parts: readonly Part[], read: (part: Part) => number): number {
  return parts.reduce((total, part) => total + read(part), 0);
}

function numberOf(text: string | null | undefined): number | null {
  return text === null || text === undefined ? null : Number(text);
}
