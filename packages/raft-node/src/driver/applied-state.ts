import {
  type ConfState,
  decodeConfChange,
  type Entry,
  EntryType,
  isRaftError,
  type LogIndex,
  logIndex,
  type Message,
  namesMember,
  type Raft,
  type SnapshotMetadata,
} from '@streambus/raft';
import { assert, type Clock, type Logger, reportIfProgrammingError, toError } from '@streambus/runtime';
import type { RaftNodeEvent } from '../api/events.ts';
import type { RaftNodeObserver } from '../api/observer.ts';
import { RaftNodeError } from '../errors/errors.ts';
import { withAddresses } from '../membership/member-addresses.ts';
import type { PeerNetworkIdentity } from '../peers/peer-network.ts';
import type { ApplyOutcome, PendingProposals } from '../proposals/pending-proposals.ts';
import type { SessionRefusal } from '../sessions/session-table.ts';
import type { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import { Restorer } from '../snapshots/restorer.ts';
import type { CapturedSnapshot } from '../snapshots/snapshotter.ts';
import { memberIds } from '../storage/member-ids.ts';
import type { ReplicaStorage } from '../storage/replica-storage.ts';
import { Applier } from './applier.ts';

/** The components that entries are applied to, and the callbacks that run afterwards. */
export interface AppliedStateDependencies {
  readonly raft: Raft;
  readonly storage: ReplicaStorage;
  readonly machine: SessionedStateMachine;
  readonly proposals: PendingProposals;
  readonly identity: PeerNetworkIdentity;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly observer: RaftNodeObserver;
  /** The position of the state machine at the start. */
  readonly restored: SnapshotMetadata;
  readonly emit: (event: RaftNodeEvent) => void;
}

/** Callbacks to the loop. */
export interface AppliedStateLoop {
  /** See {@link CoreLoop.enter}. */
  readonly enter: (input: () => void) => void;
  /** Whether the node is still running. */
  readonly isWanted: () => boolean;
  /** The membership has changed. */
  readonly onMembers: (members: ConfState) => void;
  /** A batch was applied. The messages acknowledge it to the core. */
  readonly onApplied: (responses: readonly Message[]) => void;
  readonly onFailed: (error: Error) => void;
}

/** Applies committed entries and snapshots to the state machine in order, and keeps its position. */
export class AppliedState {
  readonly #parts: AppliedStateDependencies;
  readonly #loop: AppliedStateLoop;
  readonly #applier: Applier;
  readonly #restorer: Restorer;
  #applied: SnapshotMetadata;
  /** The last index of a snapshot that replaced the log. Entries up to it must not be applied. */
  #replacedThrough: LogIndex = logIndex(0);

  constructor(parts: AppliedStateDependencies, loop: AppliedStateLoop) {
    const { clock, machine, observer, storage } = parts;
    this.#parts = parts;
    this.#loop = loop;
    this.#applied = parts.restored;
    this.#restorer = new Restorer({
      snapshots: storage.snapshots,
      machine,
      clock,
      observer,
      isWanted: loop.isWanted,
      onRestored: (metadata) => loop.enter(() => this.#onRestored(metadata)),
      onFailed: loop.onFailed,
    });
    this.#applier = new Applier({
      clock,
      applyEntry: (entry) => this.#applyEntry(entry),
      onApplied: loop.onApplied,
      onTurnEnd: (durationMs, entries) => observer.onApply?.(durationMs, entries),
      restore: () => this.#restorer.restore(),
      nextTurn: (callback) => clock.nextTurn(() => loop.enter(callback)),
    });
  }

  /** The last applied entry, and the membership as of it. */
  get position(): SnapshotMetadata {
    return this.#applied;
  }

  /** True while a batch is partly applied or a restore is pending. The core's applied index is then out of date. */
  get busy(): boolean {
    return this.#applier.busy;
  }

  /** Queues a batch of committed entries. */
  add({ entries, responses }: Message): void {
    this.#notifyCommitted(entries);
    this.#applier.add({ entries, responses });
  }

  /** A snapshot from the leader replaces the log up to this index. It is restored once it is durable. */
  replaceThrough(index: LogIndex): void {
    this.#replacedThrough = index;
  }

  /** The snapshot up to this index is durable. It is restored before later entries are applied. */
  onInstalled(index: LogIndex): void {
    const sizeBytes = this.#parts.storage.snapshots.current?.sizeBytes ?? 0;
    this.#parts.emit({ type: 'snapshot', index, sizeBytes });
    this.#applier.addRestore();
  }

  /** Captures the present state for a snapshot. */
  capture(): CapturedSnapshot {
    return { metadata: this.#applied, snapshot: this.#parts.machine.snapshot() };
  }

  /** Resolves when no restore is in progress. */
  idle(): Promise<void> {
    return this.#restorer.idle();
  }

  #notifyCommitted(entries: readonly Entry[]): void {
    const { observer, proposals, clock } = this.#parts;
    if (observer.onCommit === undefined) return;
    const nowMs = clock.monotonicMs();
    for (const { index } of entries) {
      const proposedMs = proposals.proposedMs(index);
      if (proposedMs !== undefined) observer.onCommit(nowMs - proposedMs);
    }
  }

  #onRestored(metadata: SnapshotMetadata): void {
    const { emit, proposals } = this.#parts;
    const before = this.#applied.confState;
    assert(metadata.index >= this.#applied.index, 'a restored snapshot lacks applied entries');
    this.#applied = metadata;
    emit({ type: 'restored', index: metadata.index });
    this.#onMembers(before);
    proposals.onRestored(metadata.index);
    this.#applier.endRestore();
  }

  #applyEntry(entry: Entry): void {
    if (entry.index <= this.#replacedThrough) return;
    assert(entry.index === this.#applied.index + 1, 'an entry is applied out of order');
    let result: ApplyOutcome = emptyResult;
    const before = this.#applied.confState;
    let confState = before;
    if (entry.type !== EntryType.normal) {
      const changed = this.#applyConfChange(entry);
      if (changed === undefined) result = 'impossible';
      else confState = changed;
    } else if (entry.data.length > 0) {
      result = this.#applyToStateMachine(entry);
    }
    this.#applied = { index: entry.index, term: entry.term, confState };
    if (entry.type !== EntryType.normal) this.#onMembers(before);
    this.#parts.proposals.onApplied(entry, result);
  }

  #applyToStateMachine(entry: Entry): Uint8Array | SessionRefusal {
    try {
      return this.#parts.machine.apply(entry);
    } catch (cause) {
      reportIfProgrammingError(cause);
      const message = `the state machine threw at entry ${entry.index}: ${toError(cause).message}`;
      throw new RaftNodeError('RAFT_NODE_STATE_MACHINE_FAILED', message, { cause, outcome: 'unknown' });
    }
  }

  /** @returns undefined for an impossible change, which every node ignores */
  #applyConfChange(entry: Entry): ConfState | undefined {
    const change = decodeConfChange(entry);
    assert(change !== undefined, () => `entry ${entry.index} of type ${entry.type} holds no membership change`);
    try {
      const changed = this.#parts.raft.applyConfChange(change);
      return withAddresses(changed, this.#applied.confState, change.context);
    } catch (thrown) {
      if (isRaftError(thrown, 'RAFT_CONF_CHANGE_INVALID')) return undefined;
      throw thrown;
    }
  }

  #onMembers(before: ConfState): void {
    const { index, confState } = this.#applied;
    this.#parts.emit({ type: 'membership', members: confState, index });
    this.#forgetRemoved(before, confState);
    this.#loop.onMembers(confState);
  }

  /** A node that was removed and is added again may come with new storage. */
  #forgetRemoved(before: ConfState, after: ConfState): void {
    const { identity, logger } = this.#parts;
    for (const id of memberIds(before)) {
      if (namesMember(after, id)) continue;
      identity.knownPeers.forget(id, this.#applied.index).catch((err: unknown) => {
        reportIfProgrammingError(err);
        logger.warn({ peer: id, err }, 'cannot forget a peer');
      });
    }
  }
}

const emptyResult: Uint8Array = new Uint8Array(0);
