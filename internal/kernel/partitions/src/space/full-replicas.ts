import type { DiskReport } from '@streambus/broker-api';
import {
  type ChangePartitionCommand,
  type MetadataStore,
  minInsyncReplicas,
  submitEach,
  type TopicPartition,
} from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { type Clock, createTurns } from '@streambus/runtime';
import type { PartitionManager } from '../manager/partition-manager.ts';

const timeoutMs = 5000;

export interface FullReplicasDependencies {
  readonly nodeId: number;
  readonly store: Pick<MetadataStore, 'read' | 'state' | 'submit'>;
  readonly partitions: Pick<PartitionManager, 'failures' | 'open'>;
  readonly clock: Clock;
}

/**
 * Decides which replicas of a broker with a full disk go on replicating. A replica leaves the ISR if
 * `min.insync.replicas` others have ample space, so that its partition takes records again. Otherwise it stays, so that
 * offsets, transaction markers and job acknowledgements are still replicated. It stays out until the partition needs it.
 */
export class FullReplicas {
  readonly #dependencies: FullReplicasDependencies;
  #paused = new Map<Partition, TopicPartition>();

  constructor(dependencies: FullReplicasDependencies) {
    this.#dependencies = dependencies;
  }

  /** The replicas that do not fetch. */
  get paused(): ReadonlyMap<Partition, TopicPartition> {
    return this.#paused;
  }

  /** @param reports - a broker without one, such as an older version, never refuses records and counts as having space */
  async update(reports: readonly DiskReport[], signal: AbortSignal): Promise<void> {
    const { nodeId, store, partitions, clock } = this.#dependencies;
    const tight = new Set(reports.filter(({ hasAmpleSpace }) => !hasAmpleSpace).map(({ brokerId }) => brokerId));
    const paused = new Map<Partition, TopicPartition>();
    const commands: ChangePartitionCommand[] = [];
    const turns = createTurns(clock);
    for (const replica of [...partitions.open()]) {
      if (turns.isOver()) await turns.next();
      const { state } = store;
      const { topic: name, partition: index, settings } = replica;
      const topic = state.topics.get(name);
      const partition = topic?.partitions[index];
      if (topic === undefined || partition === undefined) continue;
      const { isr, partitionEpoch, replicas } = partition;
      const ownMinimum = Math.min(settings.minInsyncReplicas, replicas.length);
      const minimum = Math.max(1, ownMinimum, minInsyncReplicas(state, topic, partition));
      const isInSync = isr.includes(nodeId);
      const others = isr.filter((id) => id !== nodeId);
      const isDispensable = (isInSync ? others.filter((id) => !tight.has(id)) : others).length >= minimum;
      // Stop fetching first: a replica that still fetches after leaving the ISR looks caught up and is added back.
      partitions.failures.setPaused(replica, isDispensable);
      if (!isDispensable) continue;
      paused.set(replica, { name, partition: index });
      if (!isInSync) continue;
      // The partition epoch keeps two brokers from each relying on the other.
      const remaining = others.map((brokerId) => ({ brokerId }));
      commands.push({ kind: 'changePartition', name, partition: index, partitionEpoch, isr: remaining });
    }
    this.#paused = paused;
    if (commands.length > 0) await submitEach({ store, clock }, commands, { timeoutMs, signal });
  }

  /** The disk has space again. */
  resumeAll(): void {
    this.#paused = new Map();
    this.#dependencies.partitions.failures.endPauses();
  }
}
