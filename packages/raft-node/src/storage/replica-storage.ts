import type { Entry, HardState, SnapshotMetadata, Storage } from '@streambus/raft';
import type { Disk } from '@streambus/runtime';
import type { RaftNodeError } from '../errors/errors.ts';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';
import type { KnownPeers } from './known-peers.ts';
import type { SnapshotStore } from './snapshot-store.ts';

/** The data of one `ready` that must be stored. */
export interface StorageBatch {
  /**
   * A snapshot from the leader, completely received with {@link SnapshotStore.receive}. It replaces the log, before
   * `entries` are appended.
   */
  readonly snapshot?: SnapshotMetadata | undefined;
  /** They replace existing entries from the first one's index on. */
  readonly entries: readonly Entry[];
  /** Present if it has changed. */
  readonly hardState: HardState | undefined;
}

/** Callbacks of a storage, each in a turn of its own. */
export interface StorageObserver {
  /** The disk is full, or has space again. Batches that arrive in between are kept and written later. */
  onFull(full: boolean): void;
  /** Nothing more will become durable. Batches in progress may or may not be stored. */
  onFailed(error: RaftNodeError): void;
}

/**
 * The entries to keep although a snapshot covers them. For followers that are only slightly behind, they are faster
 * to send than a snapshot.
 */
export interface LogKeep {
  /** The highest index that all active followers have. They may need every entry after it. */
  readonly neededAfter: number;
  /** Maximum bytes to keep for lagging followers. */
  readonly maxBytes: number;
  /** Number of entries that are always kept, up to `tailBytes`, in case this node becomes leader later. */
  readonly tailEntries: number;
  readonly tailBytes: number;
}

/** Stores the log and the snapshot of a node. */
export interface ReplicaStorage {
  /** The log as the core reads it. */
  readonly view: Storage;
  readonly snapshots: SnapshotStore;
  /** For other files in the directory. It changes nothing once that is replaced. Absent for storage in memory. */
  readonly disk?: Disk;
  /** Bytes of appends that no snapshot covers. */
  readonly logBytes: number;
  /** The last entry in the durable snapshot. Without a snapshot: the index after which the cluster began. */
  readonly snapshotIndex: number;
  /** Stores a batch. `onDurable` runs when this batch and all before it are durable, and never during this call. */
  append(batch: StorageBatch, onDurable: () => void): void;
  /**
   * Stores a snapshot durably and deletes the log that it covers, except what is to be kept.
   *
   * @param keep - called when the snapshot is durable
   * @returns its size in bytes; undefined when a newer snapshot has arrived from the leader
   */
  saveSnapshot(
    metadata: SnapshotMetadata,
    snapshot: SessionedSnapshot,
    keep: () => LogKeep,
  ): Promise<number | undefined>;
  /**
   * Checks that the files still exist. Writes the small ones again if necessary, and sets `snapshots.isLost`.
   *
   * @returns an error if the directory or a part of the log is gone
   * @throws DiskError, RaftNodeError if the check itself fails
   */
  checkFiles(onRewritten: (file: string) => void): Promise<RaftNodeError | undefined>;
  /**
   * Saves the state of a node that is ending, elsewhere if its directory is gone. Absent for storage in memory.
   *
   * @returns the path of the file
   */
  saveLastSnapshot?(metadata: SnapshotMetadata, snapshot: SessionedSnapshot): Promise<string>;
  /**
   * Writes the commit index, if no record has it. Resolves when `close` would keep it, or the disk refuses it.
   * Absent for storage in memory.
   */
  saveCommit?(): Promise<void>;
  /** Writes what has been accepted, as far as the disk allows, and closes all files. */
  close(): Promise<void>;
}

/** An open storage. The state machine has to be restored from its newest snapshot, if there is one. */
export interface OpenedStorage {
  readonly storage: ReplicaStorage;
  readonly storageId: string;
  /** The first voters of the cluster; empty on a node that was added later. */
  readonly firstVoters: readonly number[];
  /** See `Identity.forcedAt`. */
  readonly forcedAt?: number | undefined;
  /** See `Identity.enrolledAt`. */
  readonly enrolledAt?: number | undefined;
  readonly knownPeers: KnownPeers;
  /** Whether the directory was empty. */
  readonly isNew: boolean;
}
