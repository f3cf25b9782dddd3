import type { LogIndex, Message, NodeId, SnapshotStatus, Term } from '@streambus/raft';
import type { Clock, Logger, Random } from '@streambus/runtime';
import type { SendResult } from '@streambus/transport';
import type { RaftNodeEvent } from '../api/events.ts';
import type { RaftNodeObserver } from '../api/observer.ts';
import type { SnapshotStore } from '../storage/snapshot-store.ts';

/** The dependencies that the snapshot sender and receiver share. */
export interface ExchangeDependencies {
  readonly self: NodeId;
  readonly snapshots: SnapshotStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly observer: RaftNodeObserver;
  readonly electionTimeoutTicks: number;
  readonly pieceBytes: number;
  readonly send: (to: NodeId, bytes: Uint8Array) => SendResult;
  readonly term: () => Term;
  readonly commit: () => LogIndex;
  /** Gives input to the node, as {@link CoreLoop.enter} does. Does nothing after the node has ended. */
  readonly enter: (input: () => void) => void;
  /** Gives a peer's message to the core. Call it only from within {@link enter}. */
  readonly step: (message: Message) => void;
  readonly report: (to: NodeId, status: SnapshotStatus) => void;
  readonly emit: (event: RaftNodeEvent) => void;
  /**
   * The newest snapshot cannot be sent: it is missing or damaged, or its membership lacks the receiver. A newer one
   * would help.
   */
  readonly onUnusable: () => void;
}
