import type { PeerRpc } from '@streambus/broker-api';
import { callPeer, describeReplicas, type PeerHandler } from '@streambus/broker-api';
import type { RequestOf, ResponseInputOf } from '@streambus/kafka';
import type { MetadataState, MetadataStore, Partition, TopicPartition } from '@streambus/metadata';
import { type Clock, nextTurn, reportIfProgrammingError, withDeadline } from '@streambus/runtime';
import type { PartitionManager } from '../manager/partition-manager.ts';

/** A replica with its offsets. */
export type ReplicaDescription = ResponseInputOf<typeof describeReplicas>['replicas'][number];

/** Partition numbers by topic. */
type WantedPartitions = RequestOf<typeof describeReplicas>['topics'];

/** Timeout for a broker. Its replicas are then returned without offsets. */
const timeoutMs = 5_000;
/** Timeout for the metrics: a scrape has to end within seconds. */
const scrapeTimeoutMs = 2_000;
/** Limit for one request, which a broker handles in one turn of its event loop. */
const maxPartitionsPerRequest = 1000;

interface OwnReplicasDependencies {
  readonly nodeId: number;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly partitions: Pick<PartitionManager, 'lookup'>;
}

export interface ReplicaPositionsDependencies extends OwnReplicasDependencies {
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
}

/** Offsets of replicas on all brokers. */
export interface ReplicaPositions {
  /** Describes all replicas of partitions. */
  describe(topics: WantedPartitions): Promise<readonly ReplicaDescription[]>;
  /** High watermark of each partition, read from its leader, by `topic-partition`. Omitted where unknown, as just after an election. */
  highWatermarks(partitions: Iterable<TopicPartition>): Promise<ReadonlyMap<string, number>>;
  /** Like {@link highWatermarks}, but includes the records that only the leader has. */
  logEndOffsets(partitions: Iterable<TopicPartition>): Promise<ReadonlyMap<string, number>>;
  /** The first offsets on the leaders' disks. Remote storage may have earlier ones. */
  logStartOffsets(partitions: Iterable<TopicPartition>): Promise<ReadonlyMap<string, number>>;
}

type Position = Pick<ReplicaDescription, 'logStartOffset' | 'logEndOffset' | 'highWatermark' | 'lastLeaderEpoch'>;

const unknown: Position = { logStartOffset: -1, logEndOffset: -1, highWatermark: -1, lastLeaderEpoch: -1 };

/** Creates functions that ask all brokers for the offsets of their replicas. */
export function createReplicaPositions(dependencies: ReplicaPositionsDependencies): ReplicaPositions {
  const { nodeId, store, peers, clock } = dependencies;
  const ask = async (
    brokerId: number,
    topics: WantedPartitions,
    withinMs: number,
  ): Promise<readonly ReplicaDescription[]> => {
    if (brokerId === nodeId) return ownReplicas(dependencies, topics);
    const call = (signal: AbortSignal) =>
      callPeer(peers, brokerId, { api: describeReplicas, version: 0 }, { topics }, signal);
    try {
      const response = await withDeadline(call, { clock, timeoutMs: withinMs });
      return response.replicas;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      // The positions from the other brokers are useful even without this broker's.
      return [];
    }
  };

  const askLeaders = async (
    partitions: Iterable<TopicPartition>,
    field: 'highWatermark' | 'logEndOffset' | 'logStartOffset',
  ): Promise<ReadonlyMap<string, number>> => {
    const byLeader = Map.groupBy(
      partitions,
      ({ name, partition }) => store.state.topics.get(name)?.partitions[partition]?.leader,
    );
    const found = new Map<string, number>();
    const askLeader = async (leader: number, led: readonly TopicPartition[]): Promise<void> => {
      for (let at = 0; at < led.length; at += maxPartitionsPerRequest) {
        // This broker's own replicas are described without any I/O.
        if (at > 0) await nextTurn(clock);
        const some = Map.groupBy(led.slice(at, at + maxPartitionsPerRequest), ({ name }) => name);
        const topics = Array.from(some, ([name, of]) => ({ name, partitions: of.map(({ partition }) => partition) }));
        const replicas = await ask(leader, topics, scrapeTimeoutMs);
        // Do not wait for the timeout of a broker more than once.
        if (replicas.length === 0) return;
        for (const { topic, partition, [field]: offset, records } of replicas) {
          if (offset >= 0 && records === 'complete') found.set(`${topic}-${partition}`, offset);
        }
      }
    };
    await Promise.all(
      Array.from(byLeader, ([leader, led]) => (leader === undefined ? undefined : askLeader(leader, led))),
    );
    return found;
  };

  return {
    async describe(topics) {
      const replicas = describe(store.state, topics);
      const brokers = new Set(replicas.filter(({ status }) => status !== 'fenced').map(({ brokerId }) => brokerId));
      const responses = await Promise.all(Array.from(brokers, (brokerId) => ask(brokerId, topics, timeoutMs)));
      const known = new Map(responses.flat().map((replica) => [nameOf(replica), positionOf(replica)]));
      return replicas.map((replica) => ({ ...replica, ...known.get(nameOf(replica)) }));
    },
    highWatermarks: (partitions) => askLeaders(partitions, 'highWatermark'),
    logEndOffsets: (partitions) => askLeaders(partitions, 'logEndOffset'),
    logStartOffsets: (partitions) => askLeaders(partitions, 'logStartOffset'),
  };
}

/** Responds to other brokers with the offsets of this broker's replicas. */
export function replicaPositions(dependencies: OwnReplicasDependencies): PeerHandler<typeof describeReplicas> {
  return {
    api: describeReplicas,
    async handle(_from, { topics }) {
      return { errorCode: 0, errorMessage: null, replicas: ownReplicas(dependencies, topics) };
    },
  };
}

function ownReplicas(
  { nodeId, store, partitions }: OwnReplicasDependencies,
  topics: WantedPartitions,
): readonly ReplicaDescription[] {
  const own = describe(store.state, topics).filter(({ brokerId }) => brokerId === nodeId);
  return own.map((replica) => {
    const lookup = partitions.lookup(replica.topic, replica.partition);
    if (!('partition' in lookup)) return replica;
    const { logStartOffset, logEndOffset, highWatermark, epochs } = lookup.partition;
    const lastLeaderEpoch = epochs.at(-1)?.epoch ?? -1;
    // The high watermark of a follower or a new leader can be below acknowledged records (KIP-207).
    const isCurrent = lookup.kind === 'leading' && lookup.partition.latestOffset !== undefined;
    const records = isCurrent ? 'complete' : 'behind';
    return { ...replica, records, logStartOffset, logEndOffset, highWatermark, lastLeaderEpoch };
  });
}

function positionOf({ logStartOffset, logEndOffset, highWatermark, lastLeaderEpoch }: Position): Position {
  return { logStartOffset, logEndOffset, highWatermark, lastLeaderEpoch };
}

function nameOf({ topic, partition, brokerId }: ReplicaDescription): string {
  return `${topic}-${partition} on ${brokerId}`;
}

/** Describes replicas from the metadata, without offsets. */
function describe(state: MetadataState, topics: WantedPartitions): readonly ReplicaDescription[] {
  return topics.flatMap(({ name: topic, partitions }) =>
    partitions.flatMap((index) => {
      const partition = state.topics.get(topic)?.partitions[index];
      return (partition?.replicas ?? []).map((brokerId) => ({
        topic,
        partition: index,
        brokerId,
        status: state.brokers.get(brokerId)?.status ?? 'fenced',
        records: recordsOf(partition, brokerId),
        ...unknown,
      }));
    }),
  );
}

function recordsOf(partition: Partition | undefined, brokerId: number): string {
  const isComplete = partition?.isr.includes(brokerId) || partition?.eligibleReplicas.includes(brokerId);
  if (isComplete) return 'complete';
  return partition?.lostReplicas?.find((lost) => lost.brokerId === brokerId)?.lacks ?? 'behind';
}
