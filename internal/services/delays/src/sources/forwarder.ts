import { callPeer, collectDelays, type PeerHandler, type PeerRpc } from '@streambus/broker-api';
import { delaysTopicName, errorCode, errorName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import { type Clock, rethrowProgrammingError, withDeadline } from '@streambus/runtime';
import { type DelayQueues, queueOf } from '../queue/delay-queues.ts';
import type { Collected, CollectedRecords } from '../queue/record-intake.ts';
import type { TargetPartition } from '../records/stored-records.ts';

/** The timeout for a queue on another broker to store records. */
export const forwardTimeoutMs = 10_000;

const request = { api: collectDelays, version: 0 };

interface ForwarderDependencies {
  readonly nodeId: number;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
  readonly queues: Pick<DelayQueues, 'collect'>;
  createTopic(name: string): Promise<void>;
}

/** Passes the delayed records of a partition to their queue, on whichever broker leads it. */
export class Forwarder {
  readonly #dependencies: ForwarderDependencies;

  constructor(dependencies: ForwarderDependencies) {
    this.#dependencies = dependencies;
  }

  /** Handles the records that other brokers forward. */
  get peerHandler(): PeerHandler<typeof collectDelays> {
    return {
      api: collectDelays,
      handle: async (_from, { topicId, partition, leaderEpoch, fromOffset, fromCount, toOffset, toCount, records }) => {
        const source = { topicId, partition };
        const {
          error,
          position,
          duplicates = [],
        } = await this.#dependencies.queues.collect(this.queueOf(source), {
          ...source,
          leaderEpoch,
          from: fromOffset < 0 ? undefined : { offset: fromOffset, count: fromCount },
          to: { offset: toOffset, count: toCount },
          records,
          idCount: fromOffset < 0 ? toCount : 0,
        });
        const { leaderEpoch: epoch = -1, offset = -1, count = 0 } = position ?? {};
        return { errorCode: errorCode(error), leaderEpoch: epoch, offset, count, duplicates: [...duplicates] };
      },
    };
  }

  /** Asks the queue of a partition for its position, or for room for deduplication ids. */
  query(source: TargetPartition, signal: AbortSignal, idCount = 0): Promise<Collected> {
    const to = { offset: 0, count: 0 };
    return this.forward({ ...source, leaderEpoch: -1, from: undefined, to, records: [], idCount }, signal);
  }

  async forward(collected: CollectedRecords, signal: AbortSignal): Promise<Collected> {
    const { store, nodeId, peers, queues, clock, createTopic } = this.#dependencies;
    if (!store.state.topics.has(delaysTopicName)) await createTopic(delaysTopicName);
    const queue = this.queueOf(collected);
    const leader = store.state.topics.get(delaysTopicName)?.partitions[queue]?.leader;
    if (leader === undefined) return { error: 'LEADER_NOT_AVAILABLE', position: undefined };
    if (leader === nodeId) return queues.collect(queue, collected);
    const { topicId, partition, leaderEpoch, from, to, records, idCount = 0 } = collected;
    const fields = {
      topicId,
      partition,
      leaderEpoch,
      fromOffset: from?.offset ?? -1,
      fromCount: from?.count ?? 0,
      toOffset: to.offset,
      toCount: from === undefined ? idCount : to.count,
      records: [...records],
    };
    const call = (until: AbortSignal) => callPeer(peers, leader, request, fields, until);
    try {
      const response = await withDeadline(call, { clock, timeoutMs: forwardTimeoutMs, signal });
      const { errorCode: code, offset, count, duplicates } = response;
      const position = offset < 0 ? undefined : { leaderEpoch: response.leaderEpoch, offset, count };
      return { error: errorName(code), position, duplicates };
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      return { error: 'NETWORK_EXCEPTION', position: undefined };
    }
  }

  /** The partition of the internal topic that stores the records of a partition. */
  queueOf(source: TargetPartition): number {
    return queueOf(source, this.#dependencies.store.state.topics.get(delaysTopicName)?.partitions.length ?? 1);
  }
}
