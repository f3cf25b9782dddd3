import type { MetadataDelta, MetadataState } from '@streambus/metadata';
import type { Message } from '@streambus/raft';
import type { RaftNodeError, RaftNodeEvent } from '@streambus/raft-node';
import type { LogFields } from '@streambus/runtime';
import type { AppliedCommand } from '../machines/machine.ts';
import type { NodeChange, NodeWatch } from './node-watch.ts';
import type { ReplicaReport } from './peer-messages.ts';

/** Who hears what happens in a cluster. */
export interface ClusterObserver {
  onStarted(node: NodeWatch): void;
  onChange(node: NodeWatch, change: NodeChange): void;
  onSent(node: NodeWatch, message: Message): void;
  onBrokerSent?(node: NodeWatch, message: Message): void;
  onReplicaReport?(node: NodeWatch, report: ReplicaReport): void;
  onApplied(node: NodeWatch, applied: AppliedCommand): void;
  onRestored(node: NodeWatch, index: number | undefined, digest: number): void;
  onDelta(node: NodeWatch, delta: MetadataDelta, state: MetadataState): void;
  onFailed(node: NodeWatch, error: RaftNodeError): void;
  onEvent(node: NodeWatch, event: RaftNodeEvent): void;
  /** A whole broker can be used. */
  onBrokerReady(node: NodeWatch): void;
  /** A whole broker could not be started, or must not go on. */
  onBrokerFailed(node: NodeWatch, error: Error): void;
  /** A whole broker logs that something is wrong. */
  onErrorLine(node: NodeWatch, message: string, fields: LogFields): void;
  onWarningLine?(message: string, fields: LogFields): void;
}
