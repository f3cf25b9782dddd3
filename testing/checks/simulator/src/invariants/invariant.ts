import type { MetadataDelta, MetadataState } from '@streambus/metadata';
import type { Message } from '@streambus/raft';
import type { RaftNodeError, RaftNodeStatus } from '@streambus/raft-node';
import type { LogFields } from '@streambus/runtime';
import type { AnyChannel, TransportMetrics } from '@streambus/transport';
import type { ClientOperation } from '../clients/client-operation.ts';
import type { NodeChange, NodeWatch } from '../cluster/node-watch.ts';
import type { ReplicaReport } from '../cluster/peer-messages.ts';
import type { KafkaObserver } from '../kafka/kafka-observer.ts';
import type { AppliedCommand } from '../machines/machine.ts';
import type { SeenRecord } from '../records/seen-records.ts';
import type { NodeTraits } from '../setup/configuration.ts';

/** What a node and its transport hold at the moment, and what they may. */
export interface NodeGauges {
  readonly status: RaftNodeStatus;
  readonly transport: TransportMetrics;
  readonly node: NodeTraits;
  /** What the largest proposal of a client takes. */
  readonly maxProposalBytes: number;
  readonly channels: readonly AnyChannel[];
}

/** A queue of a broker, as its metrics say it. */
export interface BrokerQueue {
  readonly queue: string;
  readonly depth: number;
  readonly limit: number;
}

/** Up to where a broker that leads a partition lets consumers read. */
export interface StableOffset {
  readonly partition: string;
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  readonly atMs: number;
  /** For how long nothing has been wrong with the cluster. */
  readonly healthyMs: number;
}

/** What one broker has of a partition, when all is well again. */
export interface ReplicaContents {
  /** Topic and number, as in `orders-0`. */
  readonly partition: string;
  readonly broker: number;
  readonly isLeader: boolean;
  readonly highWatermark: number;
  readonly logEndOffset: number;
  /** Everything below the high watermark. */
  readonly bytes: Uint8Array;
  /** The same, as records. */
  readonly records: readonly SeenRecord[];
}

/** What must hold in every run. One file for each; what is not there is not looked at by it. */
export interface Invariant extends Partial<KafkaObserver> {
  /** As it is called where it comes from. */
  readonly name: string;
  /** Where it is written down. */
  readonly source: string;
  /** A node has recovered what its disk has, and takes part. */
  onStarted?(node: NodeWatch): void;
  /** Something about a node's role, term or log has changed in the last event. */
  onChange?(node: NodeWatch, change: NodeChange): void;
  /** A node hands a message to its transport. */
  onSent?(node: NodeWatch, message: Message): void;
  /** The same for a whole broker, but only from `onStarted` on: by then it may have voted, and replaced entries. */
  onBrokerSent?(node: NodeWatch, message: Message): void;
  /** A broker tells a partition's leader how much of it is safe here. */
  onReplicaReport?(node: NodeWatch, report: ReplicaReport): void;
  /** A node's state machine has applied a command. */
  onApplied?(node: NodeWatch, applied: AppliedCommand): void;
  /** A node's state machine was replaced by a snapshot. */
  onRestored?(node: NodeWatch, index: number | undefined, digest: number): void;
  /** A subscriber of a node's metadata hears of a change. */
  onDelta?(node: NodeWatch, delta: MetadataDelta, state: MetadataState): void;
  /** A client begins something. */
  onCalled?(operation: ClientOperation): void;
  /** A client knows what became of something, or that it will not know. */
  onEnded?(operation: ClientOperation): void;
  /** A node has ended its work, or could not begin it. */
  onFailed?(node: NodeWatch, error: RaftNodeError): void;
  /** A whole broker could not be started, or must not go on. */
  onBrokerFailed?(node: NodeWatch, error: Error): void;
  /** A whole broker logs that something is wrong. */
  onErrorLine?(node: NodeWatch, message: string, fields: LogFields): void;
  /** What waits in a whole broker, once in a virtual second. */
  onQueues?(node: NodeWatch, queues: Iterable<BrokerQueue>): void;
  /** A broker leads a partition in this epoch, seen a few times in a virtual second. */
  onLeading?(node: NodeWatch, partition: string, leaderEpoch: number): void;
  /** The same for what `read_committed` consumers may read. */
  onStableOffset?(node: NodeWatch, stable: StableOffset): void;
  /** Brokers are healed and have converged: all replicas of one partition after the other. */
  onReplicas?(replicas: readonly ReplicaContents[]): void;
  /** Brokers have converged: the records that they store as accepted or archived for a share group. */
  onShareState?(group: string, partition: string, isFinished: (offset: number) => boolean): void;
  /** A look at everything that can be counted, once in a virtual second. */
  onGauges?(node: NodeWatch, gauges: NodeGauges): void;
  /** The cluster is healed, has converged and is quiet. */
  atEnd?(nodes: readonly NodeWatch[]): void;
}

/** Tells that it does not hold. The run ends with the present event. */
export type Violated = (message: string) => void;

/** Makes an invariant for one run. */
export type CreateInvariant = (violated: Violated) => Invariant;

/** An invariant that does not hold: what a run ends with. */
export class Violation extends Error {
  override readonly name = 'Violation';
  readonly invariant: string;

  constructor(invariant: string, message: string) {
    super(`${invariant}: ${message}`);
    this.invariant = invariant;
  }
}
