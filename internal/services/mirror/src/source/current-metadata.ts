import { ClientError, type ClusterLink, protocolError } from '@streambus/client/parts';
import { apis, errorCodes, type MetadataResponse } from '@streambus/kafka';
import { delay } from '@streambus/runtime';

type ListedTopic = MetadataResponse['topics'][number];

/** One current broker among them is enough. Each response lists every partition. */
const maxBrokers = 3;
/** How long to wait for the remaining brokers once a majority has responded. */
const graceMs = 1500;
const allTopics = { topics: null, allowAutoTopicCreation: false };

/** The metadata of the source cluster, combined from several of its brokers. */
export interface CurrentMetadata {
  readonly metadata: MetadataResponse;
  /** Topics that the brokers list with different ids, which have no order. {@link metadata} omits them. */
  readonly disputed: readonly string[];
  /** The brokers that have responded and are not fenced, the most current first. Empty if there is none. */
  readonly brokers: readonly number[];
  /** Whether too few brokers have responded to reveal one that lags. */
  readonly isUnconfirmed: boolean;
  /** Whether it is confirmed, and every broker that was asked has responded. */
  readonly isComplete: boolean;
}

interface Report {
  readonly broker: number;
  readonly response: MetadataResponse;
}

interface RankedReport extends Report {
  /** The number of its topics that another broker lists with more partitions or later leader epochs. */
  readonly outdated: number;
}

/**
 * A broker that has lost its controller keeps serving its last metadata, and the partitions that it led. Only other
 * brokers reveal that, so a topic, partition or leader epoch counts if any of them has it.
 *
 * @throws ClientError
 */
export async function readCurrentMetadata(link: ClusterLink): Promise<CurrentMetadata> {
  await link.refresh();
  const asked = chooseBrokers(link);
  const { clusterId } = link.view;
  const reports = await askBrokers(link, asked, clusterId);
  const all = rank(reports);
  const ranked = rank(all.filter((report) => !isFenced(report, all)));
  const [best] = ranked;
  if (best === undefined) {
    const metadata = requireUsable(await link.call('any', apis.metadata, allTopics), clusterId);
    return { metadata, disputed: [], brokers: [], isUnconfirmed: metadata.brokers.length > 1, isComplete: false };
  }
  const topics: ListedTopic[] = [];
  const disputed: string[] = [];
  const listed = ranked.flatMap(({ response }) => response.topics);
  for (const [name, versions] of Map.groupBy(listed, ({ name }) => name ?? '')) {
    const ids = new Set(versions.filter(({ partitions }) => partitions.length > 0).map(({ topicId }) => topicId));
    if (ids.size > 1) disputed.push(name);
    else topics.push(versions.reduce(mergeTopics));
  }
  const brokers = ranked.map(({ broker }) => broker);
  const isUnconfirmed = !isMajority(reports, asked) || (asked.length === 1 && best.response.brokers.length > 1);
  const isComplete = !isUnconfirmed && reports.length === asked.length;
  return { metadata: { ...best.response, topics }, disputed, brokers, isUnconfirmed, isComplete };
}

const isMajority = (some: readonly unknown[], all: readonly unknown[]): boolean => some.length > all.length / 2;

/** A single broker is asked by id too: a request for any broker can reach a fenced one at a bootstrap address. */
function chooseBrokers({ view, ports }: ClusterLink): readonly number[] {
  const left = [...view.brokers.keys()];
  while (left.length > maxBrokers) left.splice(ports.random.below(left.length), 1);
  return left;
}

async function askBrokers(
  link: ClusterLink,
  brokers: readonly number[],
  clusterId: string | undefined,
): Promise<readonly Report[]> {
  const reports: Report[] = [];
  const majority = Promise.withResolvers<void>();
  const ask = async (broker: number): Promise<void> => {
    try {
      const response = requireUsable(await link.call({ broker }, apis.metadata, allTopics), clusterId);
      reports.push({ broker, response });
      if (isMajority(reports, brokers)) majority.resolve();
    } catch (thrown) {
      if (!(thrown instanceof ClientError)) throw thrown;
    }
  };
  const ended = new AbortController();
  const late = majority.promise.then(() => delay(link.ports.clock, graceMs, ended.signal)).catch(() => {});
  await Promise.race([Promise.all(brokers.map(ask)), late]).finally(() => ended.abort());
  return [...reports];
}

function requireUsable(response: MetadataResponse, clusterId: string | undefined): MetadataResponse {
  if (clusterId && response.clusterId && response.clusterId !== clusterId) {
    const reason = 'another cluster responds at the address of a broker; check advertised.listeners in the source';
    throw protocolError('cannot list topics', errorCodes.LEADER_NOT_AVAILABLE, reason);
  }
  // A Kafka broker that is starting lists neither brokers nor topics, which does not mean that there are none.
  if (response.brokers.length > 0) return response;
  throw protocolError('cannot list topics', errorCodes.LEADER_NOT_AVAILABLE, 'the metadata has no brokers');
}

/** A fenced broker still lists itself, but the others omit it. One of them is enough if its metadata is provably newer. */
function isFenced({ broker, outdated }: RankedReport, reports: readonly RankedReport[]): boolean {
  const omitting = reports.filter(({ response }) => !response.brokers.some(({ nodeId }) => nodeId === broker));
  return isMajority(omitting, reports) || (outdated > 0 && omitting.some((other) => other.outdated === 0));
}

/** Old leader epochs prove a lag. A missing topic only suggests one, because it may have been deleted. */
function rank(reports: readonly Report[]): readonly RankedReport[] {
  const progressOf = ({ partitions }: ListedTopic): number =>
    partitions.reduce((sum, { leaderEpoch }) => sum + 2 + leaderEpoch, 0);
  const keyOf = ({ name, topicId }: ListedTopic): string => `${name} ${topicId}`;
  const latest = new Map<string, number>();
  for (const topic of reports.flatMap(({ response }) => response.topics))
    latest.set(keyOf(topic), Math.max(latest.get(keyOf(topic)) ?? 0, progressOf(topic)));
  return reports
    .map((report) => ({
      ...report,
      outdated: report.response.topics.filter((topic) => progressOf(topic) !== latest.get(keyOf(topic))).length,
    }))
    .sort((one, other) => one.outdated - other.outdated || other.response.topics.length - one.response.topics.length);
}

function mergeTopics(one: ListedTopic, other: ListedTopic): ListedTopic {
  const partitions = new Map(one.partitions.map((partition) => [partition.partitionIndex, partition]));
  for (const partition of other.partitions) {
    const known = partitions.get(partition.partitionIndex);
    if (known === undefined || known.leaderEpoch < partition.leaderEpoch)
      partitions.set(partition.partitionIndex, partition);
  }
  return { ...(one.partitions.length > 0 ? one : other), partitions: [...partitions.values()] };
}
