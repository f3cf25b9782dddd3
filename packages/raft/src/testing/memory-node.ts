import { assert, type Random } from '@streambus/runtime';
import type { RaftOptions } from '../api/options.ts';
import type { Raft } from '../api/raft.ts';
import type { ReadState, Ready } from '../api/ready.ts';
import { CheckedRaft, startNode } from '../create-raft.ts';
import { MemoryStorage } from '../log/memory-storage.ts';
import { decodeConfChange } from '../membership/conf-change-codec.ts';
import type { NodeState } from '../node/node-state.ts';
import type { ConfChange, ConfChangeV2 } from '../types/conf-change.ts';
import type { ConfState } from '../types/conf-state.ts';
import type { Entry } from '../types/entry.ts';
import { isRaftError } from '../types/errors.ts';
import { type HardState, isEmptyHardState } from '../types/hard-state.ts';
import {
  asIndex,
  type LogIndex,
  localAppendThread,
  localApplyThread,
  type NodeId,
  noLimit,
  zeroIndex,
} from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';
import { isEmptySnapshot, type Snapshot } from '../types/snapshot.ts';

/** The options that all nodes of a cluster share. */
export type SharedOptions = Omit<RaftOptions, 'id' | 'applied' | 'confState'>;

/** A storage that takes a fresh snapshot whenever one is requested. */
class SnapshotOnDemandStorage extends MemoryStorage {
  readonly #renew: (newest: LogIndex) => void;

  constructor(initial: Snapshot | undefined, renew: (newest: LogIndex) => void) {
    super(initial);
    this.#renew = renew;
  }

  override snapshot(): Snapshot {
    this.#renew(super.snapshot().metadata.index);
    return super.snapshot();
  }
}

/**
 * One node of a {@link MemoryCluster}: a core, its storage, and a state machine that keeps what was applied and a
 * digest of it.
 *
 * Its storage survives {@link crash}; all else is lost, and so is work that waits for its threads.
 */
export class MemoryNode {
  readonly id: NodeId;
  readonly storage: MemoryStorage;
  readonly #options: SharedOptions;
  readonly #random: Random;
  #state: NodeState;
  #raft: Raft;
  #running = true;
  /** The requests that wait for a local thread, oldest first. Each thread takes those that are addressed to it. */
  #inbox: Message[] = [];
  #applied: Entry[] = [];
  #appliedIndex: LogIndex = zeroIndex;
  #digest = new Digest();
  #confState: ConfState;
  #readStates: ReadState[] = [];

  constructor(id: NodeId, options: SharedOptions, random: Random, initial: Snapshot | undefined) {
    this.id = id;
    this.#options = options;
    this.#random = random;
    this.storage = new SnapshotOnDemandStorage(initial, (newest) => {
      if (this.#appliedIndex > newest) this.#takeSnapshot();
    });
    this.#state = this.#start();
    this.#raft = new CheckedRaft(this.#state);
    this.#confState = this.storage.initialState().confState;
    this.#appliedIndex = initial?.metadata.index ?? zeroIndex;
  }

  /** The Raft core. A restart replaces it. */
  get raft(): Raft {
    return this.#raft;
  }

  /** False after a crash, until the restart. */
  get running(): boolean {
    return this.#running;
  }

  /** Entries applied since the start, or since the last snapshot that was installed. */
  get applied(): readonly Entry[] {
    return this.#applied;
  }

  /** The last index applied. */
  get appliedIndex(): LogIndex {
    return this.#appliedIndex;
  }

  /** A digest of everything that was ever applied: equal on two nodes exactly when their state machines are. */
  get digest(): number {
    return this.#digest.value;
  }

  /** The membership as of {@link appliedIndex}. */
  get confState(): ConfState {
    return this.#confState;
  }

  /** Writes that wait for the append thread (asynchronous form). */
  get pendingAppends(): number {
    return this.#countRequests(localAppendThread);
  }

  /** Batches that wait for the apply thread (asynchronous form). */
  get pendingApplies(): number {
    return this.#countRequests(localApplyThread);
  }

  /** Reads that were answered and not yet taken. */
  takeReadStates(): readonly ReadState[] {
    const states = this.#readStates;
    this.#readStates = [];
    return states;
  }

  /** The index of the first entry in its log. */
  get firstIndex(): LogIndex {
    return this.#state.log.firstIndex;
  }

  /** The index of the last entry in its log. */
  get lastIndex(): LogIndex {
    return this.#state.log.lastIndex;
  }

  /** The log from `from` on, as this node sees it, stored or not. */
  log(from: LogIndex = this.#state.log.firstIndex): readonly Entry[] {
    const { log } = this.#state;
    return from > log.lastIndex ? [] : log.page(from, log.lastIndex, noLimit);
  }

  /** The term of the entry at `index`; undefined where it is not in the log any more, or not yet. */
  termAt(index: LogIndex): number | undefined {
    return this.#state.log.termAt(index);
  }

  /** Loses all but the storage. */
  crash(): void {
    this.#running = false;
    this.#inbox = [];
  }

  /** Crashes in the next write, after its snapshot and entries are stored and before its hard state is. */
  crashDuringWrite(): void {
    if (!this.#running) return;
    const { snapshot, entries } = this.#takeRequest(localAppendThread) ?? this.#raft.ready();
    this.#persist(undefined, snapshot, entries);
    this.crash();
  }

  /** Restarts from the storage. The state machine starts at the newest snapshot. */
  restart(): void {
    this.crash();
    const snapshot = this.storage.snapshot();
    this.#readStates = [];
    this.#resetTo(snapshot);
    this.#state = this.#start();
    this.#raft = new CheckedRaft(this.#state);
    this.#running = true;
  }

  /**
   * Processes one {@link Ready}. In asynchronous mode, work for the storage threads is queued.
   *
   * @returns messages for the network
   */
  processReady(): readonly Message[] {
    const ready = this.#raft.ready();
    this.#readStates.push(...ready.readStates);
    if (this.#options.asyncStorageWrites) return this.#keepLocalRequests(ready);
    this.#persist(ready.hardState, ready.snapshot, ready.entries);
    this.#apply(ready.committedEntries);
    this.#raft.advance();
    return ready.messages;
  }

  /** Does the oldest write; returns its responses. */
  processAppend(): readonly Message[] {
    const work = this.#takeRequest(localAppendThread);
    if (work === undefined) return [];
    this.#persist({ term: work.term, vote: work.vote, commit: work.commit }, work.snapshot, work.entries);
    return work.responses;
  }

  /** Applies the oldest batch; returns its responses. */
  processApply(): readonly Message[] {
    const work = this.#takeRequest(localApplyThread);
    if (work === undefined) return [];
    this.#apply(work.entries);
    return work.responses;
  }

  /** Takes a snapshot of the applied state and drops the log up to it. Does nothing if no new entry was applied. */
  compact(): void {
    if (!this.#running) return;
    const { index } = this.storage.snapshot().metadata;
    if (index >= this.storage.firstIndex()) this.storage.compact(index);
  }

  /** Snapshots the current state, so that the snapshot's membership includes every follower that needs it. */
  #takeSnapshot(): void {
    if (!this.#running || this.#appliedIndex > this.storage.lastIndex()) return;
    this.storage.createSnapshot(this.#appliedIndex, this.#confState, this.#digest.toBytes());
  }

  #start(): NodeState {
    const applied = this.storage.snapshot().metadata.index;
    const options: RaftOptions = { ...this.#options, id: this.id, applied };
    return startNode(options, { storage: this.storage, random: this.#random });
  }

  /** Returns the other messages, which are for the network. */
  #keepLocalRequests({ messages }: Ready): readonly Message[] {
    const outgoing: Message[] = [];
    for (const message of messages) {
      const isLocal = message.to === localAppendThread || message.to === localApplyThread;
      (isLocal ? this.#inbox : outgoing).push(message);
    }
    return outgoing;
  }

  #countRequests(thread: NodeId): number {
    let count = 0;
    for (const { to } of this.#inbox) if (to === thread) count += 1;
    return count;
  }

  #takeRequest(thread: NodeId): Message | undefined {
    const position = this.#inbox.findIndex(({ to }) => to === thread);
    return position < 0 ? undefined : this.#inbox.splice(position, 1)[0];
  }

  #persist(hardState: HardState | undefined, snapshot: Snapshot | undefined, entries: readonly Entry[]): void {
    if (snapshot !== undefined && !isEmptySnapshot(snapshot)) this.#install(snapshot);
    this.storage.append(entries);
    if (hardState !== undefined && !isEmptyHardState(hardState)) this.storage.setHardState(hardState);
  }

  #install(snapshot: Snapshot): void {
    try {
      this.storage.applySnapshot(snapshot);
    } catch (error) {
      // The node has already compacted past this index.
      if (!isRaftError(error, 'RAFT_SNAPSHOT_OUT_OF_DATE')) throw error;
      return;
    }
    if (snapshot.metadata.index > this.#appliedIndex) this.#resetTo(snapshot);
  }

  #resetTo(snapshot: Snapshot): void {
    this.#applied = [];
    this.#appliedIndex = snapshot.metadata.index;
    this.#digest = Digest.fromBytes(snapshot.data);
    this.#confState = snapshot.metadata.confState;
  }

  #apply(entries: readonly Entry[]): void {
    for (const entry of entries) {
      // A snapshot installed in the meantime already covers this entry.
      if (entry.index <= this.#appliedIndex) continue;
      assert(
        entry.index === this.#appliedIndex + 1,
        () => `node ${this.id} applies ${entry.index} after ${this.#appliedIndex}`,
      );
      const change = decodeConfChange(entry);
      if (change !== undefined) this.#changeMembership(change);
      this.#digest.add(entry);
      this.#applied.push(entry);
      this.#appliedIndex = asIndex(entry.index);
    }
  }

  /** An invalid change, such as removing the last voter, is invalid on every node, so it is skipped. */
  #changeMembership(change: ConfChange | ConfChangeV2): void {
    try {
      this.#confState = this.#raft.applyConfChange(change);
    } catch (error) {
      if (!isRaftError(error, 'RAFT_CONF_CHANGE_INVALID')) throw error;
    }
  }
}

/** FNV-1a over everything that was applied, in order. */
class Digest {
  value = 0x811c9dc5;

  static fromBytes(bytes: Uint8Array): Digest {
    const digest = new Digest();
    if (bytes.length >= 4) digest.value = new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
    return digest;
  }

  toBytes(): Uint8Array {
    const bytes = new Uint8Array(4);
    new DataView(bytes.buffer).setUint32(0, this.value);
    return bytes;
  }

  add(entry: Entry): void {
    for (const part of [entry.term, entry.index, entry.type, entry.data.length]) this.#mix(part);
    for (const byte of entry.data) this.#mix(byte);
  }

  #mix(part: number): void {
    this.value = Math.imul(this.value ^ part, 0x01000193) >>> 0;
  }
}
