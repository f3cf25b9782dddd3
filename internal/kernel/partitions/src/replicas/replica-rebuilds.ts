import { callPeer, type PeerHandler, type PeerRpc, readSurvivingRecords } from '@streambus/broker-api';
import { endOffsetOfBatches, type ResponseOf } from '@streambus/kafka';
import type { Journal } from '@streambus/log';
import type { MetadataState, MetadataStore, Partition as PartitionMetadata } from '@streambus/metadata';
import { latestRecords, type Partition, survivingBatches } from '@streambus/replication';
import {
  type Clock,
  type Disk,
  delay,
  type Logger,
  partitionKey,
  reportIfProgrammingError,
  toError,
  withDeadline,
} from '@streambus/runtime';
import { damagedDirectoryOf } from '../disk/damaged-files.ts';
import type { HighWatermarks } from '../disk/high-watermarks.ts';
import type { LostReplica } from '../failures/replica-loss.ts';
import type { ReplicaFailures } from '../manager/replica-failures.ts';

export interface ReplicaRebuildsDependencies {
  readonly journal: Pick<Journal, 'lastKeptFrames'>;
  readonly nodeId: number;
  /** Directory with one subdirectory for each topic. */
  readonly topicsDirectory: string;
  readonly store: Pick<MetadataStore, 'state' | 'electUncleanLeaders'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly ownReplicas: Pick<ReplicaFailures, 'isComplete' | 'openSurviving' | 'markRebuilt'>;
  readonly memory: Pick<HighWatermarks, 'of'>;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
}

type Surviving = Omit<ResponseOf<typeof readSurvivingRecords>, 'records'> & { readonly records: Uint8Array | null };

const checkIntervalMs = 2000;
const responseTimeoutMs = 10_000;
const wantedBytes = 4 * 1024 * 1024;

/**
 * Rebuilds partitions where every replica lost some records, but not the same ones. One replica fetches its missing records from the others, and
 * becomes leader when it has every acknowledged record. If a record is on no replica, or a broker does not respond, an operator has to decide.
 */
export class ReplicaRebuilds {
  readonly #dependencies: ReplicaRebuildsDependencies;
  readonly #stopping = new AbortController();
  readonly #lost = new Map<string, LostReplica>();
  readonly #warnings = new Map<string, string>();
  readonly #foundEnds = new WeakMap<LostReplica, number>();
  #running: Promise<void> | undefined;

  constructor(dependencies: ReplicaRebuildsDependencies) {
    this.#dependencies = dependencies;
  }

  /** Serves this broker's undamaged records to other brokers. */
  get api(): PeerHandler<typeof readSurvivingRecords> {
    return {
      api: readSurvivingRecords,
      handle: async (_from, { topic: name, topicId, partition, fromOffset }) =>
        this.#ownRecords({ name, topicId, partition }, fromOffset),
    };
  }

  /** Adds a replica after its loss has been reported. */
  add(replica: LostReplica): void {
    this.#lost.set(partitionKey(replica.topicId, replica.partition), replica);
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined;
    });
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { clock, store } = this.#dependencies;
    const { signal } = this.#stopping;
    while (this.#lost.size > 0 && !signal.aborted) {
      await delay(clock, checkIntervalMs, signal).catch(() => {});
      for (const [key, replica] of this.#lost) {
        const partition = partitionOf(store.state, replica);
        // If the partition has a leader, the replica is copied from the leader instead.
        if (partition === undefined || partition.leader !== undefined) this.#lost.delete(key);
        else if (!signal.aborted && this.#isResponsible(partition)) {
          await this.#rebuildAndLead(replica, partition).catch((thrown: unknown) => {
            reportIfProgrammingError(thrown);
            this.#warnOnce(replica, toError(thrown).message);
          });
        }
      }
    }
  }

  /** Whether the partition has no complete replica, and this is the first active broker that can rebuild it. */
  #isResponsible({ replicas, eligibleReplicas, lostReplicas = [] }: PartitionMetadata): boolean {
    const { nodeId, store } = this.#dependencies;
    if (replicas.length < 2 || eligibleReplicas.length > 0) return false;
    const candidates = lostReplicas.filter(({ brokerId }) => store.state.brokers.get(brokerId)?.status === 'active');
    return candidates[0]?.brokerId === nodeId;
  }

  async #rebuildAndLead(replica: LostReplica, partition: PartitionMetadata): Promise<void> {
    const { nodeId, ownReplicas, store } = this.#dependencies;
    const { name, partition: index } = replica;
    // An earlier attempt may have rebuilt it, with only the election failing.
    if (!ownReplicas.isComplete(name, index) && !(await this.#rebuild(replica, partition))) return;
    await store.electUncleanLeaders({ partitions: [{ name, partition: index, leader: nodeId }] });
  }

  /** @returns whether this replica has every acknowledged record now */
  async #rebuild(replica: LostReplica, { replicas, leaderEpoch }: PartitionMetadata): Promise<boolean> {
    const { nodeId, ownReplicas, journal, logger } = this.#dependencies;
    const { name, partition: index } = replica;
    const others = replicas.filter((id) => id !== nodeId);
    const partition = await ownReplicas.openSurviving(name, index);
    if (partition === undefined) return false;
    const fromOffset = partition.logEndOffset;
    // A broker that does not respond may have more records than the others, so its error ends the attempt.
    const responses = await Promise.all(others.map((id) => this.#request(id, replica, fromOffset)));
    const wanted = Math.max(0, this.#expectedEnd(replica), ...responses.map(({ highWatermark }) => highWatermark));
    // An append discards the records that the journal keeps for the missing files.
    const isRisky = journal.lastKeptFrames(partition.folder) !== undefined;
    if (isRisky && (await this.#findEnd(replica, others, fromOffset)) < wanted) {
      this.#warnOnce(
        replica,
        `only the journal has the latest records; stop the broker, restore ${partition.folder}, and start it`,
      );
      return false;
    }
    partition.becomeFollower({ leaderEpoch, leader: nodeId });
    while (await this.#appendNext(partition, replica, others));
    const { logEndOffset } = partition;
    if (logEndOffset < wanted) {
      this.#warnOnce(replica, `no replica has the records from offset ${logEndOffset} to ${wanted}`);
      return false;
    }
    ownReplicas.markRebuilt(name, index);
    const fields = { topic: name, partition: index, fromOffset, logEndOffset };
    logger.warn(fields, 'rebuilt a partition from the records that its replicas still have');
    return true;
  }

  /** Appends the next records from any replica. @returns whether there were any */
  async #appendNext(partition: Partition, replica: LostReplica, others: readonly number[]): Promise<boolean> {
    const fetch = partition.nextFetch();
    if (fetch === undefined || this.#stopping.signal.aborted) return false;
    const records = latestRecords(await this.#findRecords(replica, others, fetch.fetchOffset), fetch);
    if (records === undefined) return false;
    const ends = { highWatermark: -1, logStartOffset: -1, divergingEpoch: { epoch: -1, endOffset: -1 } };
    const outcome = await partition.takeAnswer(fetch, { errorCode: 0, ...ends, records });
    if (outcome.kind === 'failed') this.#warnOnce(replica, outcome.message);
    return outcome.kind === 'appended';
  }

  /** The offset up to which the replicas have the records without a gap. A later attempt continues there. */
  async #findEnd(replica: LostReplica, others: readonly number[], fromOffset: number): Promise<number> {
    let endOffset = this.#foundEnds.get(replica) ?? fromOffset;
    for (let before = -1; endOffset > before && !this.#stopping.signal.aborted;) {
      before = endOffset;
      endOffset = Math.max(before, ...(await this.#findRecords(replica, others, before)).map(endOffsetOfBatches));
      this.#foundEnds.set(replica, endOffset);
    }
    return endOffset;
  }

  /** The records from an offset on, of each replica that has them. */
  async #findRecords(replica: LostReplica, others: readonly number[], fromOffset: number): Promise<Uint8Array[]> {
    const found = await Promise.all([
      this.#ownRecords(replica, fromOffset),
      ...others.map((id) => this.#request(id, replica, fromOffset)),
    ]);
    return found.flatMap(({ records }) => records ?? []);
  }

  #directoryOf({ name, topicId, partition }: Omit<LostReplica, 'lacks'>): string {
    return `${this.#dependencies.topicsDirectory}/${name}/${topicId}/${partition}`;
  }

  /** Records below this offset may have been acknowledged. The journal is ahead of the saved high watermark. */
  #expectedEnd(replica: Omit<LostReplica, 'lacks'>): number {
    const { memory, journal } = this.#dependencies;
    const kept = journal.lastKeptFrames(this.#directoryOf(replica));
    return Math.max(
      memory.of(replica.topicId, replica.partition).highWatermark ?? -1,
      kept ? endOffsetOfBatches(kept) : -1,
    );
  }

  async #ownRecords(replica: Omit<LostReplica, 'lacks'>, fromOffset: number): Promise<Surviving> {
    const { disk } = this.#dependencies;
    const directory = this.#directoryOf(replica);
    const folders = [directory, damagedDirectoryOf(directory)];
    const records = await survivingBatches(disk, { folders, fromOffset, sizeBytes: wantedBytes });
    return { highWatermark: this.#expectedEnd(replica), records: records ?? null };
  }

  async #request(
    brokerId: number,
    { name: topic, topicId, partition }: LostReplica,
    fromOffset: number,
  ): Promise<Surviving> {
    const { peers, clock } = this.#dependencies;
    const request = { topic, topicId, partition, fromOffset, wantedBytes };
    const call = (signal: AbortSignal) =>
      callPeer(peers, brokerId, { api: readSurvivingRecords, version: 0 }, request, signal);
    const timeoutError = (): Error => new Error(`broker ${brokerId} does not respond`);
    return await withDeadline(call, {
      clock,
      timeoutMs: responseTimeoutMs,
      timeoutError,
      signal: this.#stopping.signal,
    });
  }

  /** Logs each reason once, because attempts are repeated. */
  #warnOnce({ name, partition }: LostReplica, reason: string): void {
    const key = `${name}-${partition}`;
    if (this.#warnings.get(key) === reason) return;
    this.#warnings.set(key, reason);
    const advice = 'start all of its brokers, or see: streambus cluster elect-leader --unclean --dry-run';
    this.#dependencies.logger.error(
      { topic: name, partition, reason },
      `cannot rebuild a partition that has no complete replica; ${advice}`,
    );
  }
}

function partitionOf(
  { topics }: MetadataState,
  { name, topicId, partition }: LostReplica,
): PartitionMetadata | undefined {
  const topic = topics.get(name);
  return topic?.topicId === topicId ? topic.partitions[partition] : undefined;
}
