import type { SnapshotMetadata } from '@streambus/raft';
import type { SessionedSnapshot } from '../sessions/sessioned-state-machine.ts';

/**
 * Identifies a snapshot. Replicas that take a snapshot at the same index get the same bytes, and so the same identity.
 */
export interface SnapshotIdentity {
  readonly metadata: SnapshotMetadata;
  readonly sizeBytes: number;
  /** CRC32C of all its bytes. */
  readonly checksum: number;
}

/** A snapshot that is open for reading. It does not change when a newer one replaces it. */
export interface SnapshotReader {
  readonly identity: SnapshotIdentity;
  /** Its path, for messages. */
  readonly path: string;
  /**
   * Fills `target` from `position`; returns the number of bytes read, which is smaller only at the end.
   * @throws RaftNodeError
   */
  read(target: Uint8Array, position: number): Promise<number>;
  /** Closes it. Can be called twice. */
  close(): Promise<void>;
}

/** A snapshot that is being received. With storage on disk, an incomplete one survives a restart. */
export interface IncomingSnapshot {
  readonly identity: SnapshotIdentity;
  /** Bytes received so far. */
  readonly receivedBytes: number;
  /**
   * Appends the next pieces. Do not call it again before it has ended.
   *
   * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED` when the bytes are not part of a snapshot;
   * `RAFT_NODE_STORAGE_FULL`, `RAFT_NODE_STORAGE_FAILED`
   */
  write(pieces: readonly Uint8Array[]): Promise<void>;
  /**
   * Call this when everything is written. It makes the snapshot durable and verifies it; afterwards it can be
   * installed.
   *
   * @param onChecked - called with the number of verified bytes
   * @throws RaftNodeError as {@link write}
   */
  complete(onChecked: (bytes: number) => void): Promise<void>;
}

export interface ReceiveOptions {
  /** Checked between pieces while existing data is verified. Receiving ends early when it is false. */
  readonly isWanted: () => boolean;
  /** Called with the number of existing bytes that were verified. */
  readonly onChecked: (bytes: number) => void;
}

/**
 * Stores the newest snapshot, and one that is being received.
 *
 * Invariant: the index of {@link SnapshotStore.current} only grows.
 */
export interface SnapshotStore {
  /** The newest durable snapshot. */
  readonly current: SnapshotIdentity | undefined;
  /** Whether {@link current} was found missing or damaged. {@link save} then also accepts a snapshot at its index. */
  readonly isLost?: boolean;
  /** Reads all of the newest snapshot, and sets {@link isLost}. Absent if it cannot be lost. @throws RaftNodeError */
  verify?(): Promise<void>;
  /** Opens the newest durable snapshot. @throws RaftNodeError */
  open(): Promise<SnapshotReader | undefined>;
  /**
   * Stores a snapshot as the newest one, unless there is a newer one by now.
   *
   * @returns undefined when there is a newer one
   */
  save(metadata: SnapshotMetadata, snapshot: SessionedSnapshot): Promise<SnapshotIdentity | undefined>;
  /**
   * Starts or resumes receiving a snapshot. Any other incomplete one is deleted. Do not call it again before it has
   * ended.
   *
   * @returns undefined when it was cancelled
   * @throws RaftNodeError `RAFT_NODE_STORAGE_FULL` when the disk has no space for it; `RAFT_NODE_STORAGE_FAILED`
   */
  receive(identity: SnapshotIdentity, options: ReceiveOptions): Promise<IncomingSnapshot | undefined>;
  /** The index of the incomplete snapshot; 0 without one. */
  readonly incomingIndex: number;
  /** Deletes the incomplete snapshot, unless it is about to be installed. @throws RaftNodeError */
  forgetIncoming(): Promise<void>;
}

/** Whether both have the same bytes. */
export function isSameSnapshot(one: SnapshotIdentity, other: SnapshotIdentity): boolean {
  return (
    one.metadata.index === other.metadata.index &&
    one.metadata.term === other.metadata.term &&
    one.sizeBytes === other.sizeBytes &&
    one.checksum === other.checksum
  );
}
