/**
 * The Raft consensus core (Ongaro, "Consensus: Bridging Theory and Practice"). It is synchronous and deterministic,
 * without clock, I/O or promises: its inputs are messages and ticks, and its output is work for the caller.
 *
 * Section numbers in this package's documentation are those of the dissertation.
 *
 * @packageDocumentation
 */

export type { RaftOptions, ReadOnlyMode } from './api/options.ts';
export type { Raft, RaftDependencies, SnapshotStatus } from './api/raft.ts';
export type { ReadState, Ready, Role, SoftState } from './api/ready.ts';
export type { ProgressByNode, ProgressState, ProgressStatus, Status } from './api/status.ts';
export type { InitialState, Storage } from './api/storage.ts';
export { createRaft } from './create-raft.ts';
export { MemoryStorage } from './log/memory-storage.ts';
export { decodeConfChange, type EncodedConfChange, encodeConfChange } from './membership/conf-change-codec.ts';
export {
  type ConfChange,
  type ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  isConfChangeV1,
  toConfChangeV2,
} from './types/conf-change.ts';
export {
  type ConfState,
  createConfState,
  emptyConfState,
  type MemberAddresses,
  namesMember,
} from './types/conf-state.ts';
export { type Entry, EntryType, emptyBytes, entryBytes } from './types/entry.ts';
export { isProposalDropped, isRaftError, RaftError, type RaftErrorCode, raftErrorCodes } from './types/errors.ts';
export { emptyHardState, type HardState, hardStatesEqual, isEmptyHardState } from './types/hard-state.ts';
export {
  isLocalThread,
  type LogIndex,
  localAppendThread,
  localApplyThread,
  logIndex,
  type NodeId,
  nodeId,
  noLimit,
  noNode,
  type Term,
  term,
} from './types/identifiers.ts';
export {
  createMessage,
  isLocalMessage,
  isResponseMessage,
  type Message,
  type MessageFields,
  MessageType,
  type MessageTypeName,
  messageTypeName,
} from './types/message.ts';
export {
  createInitialSnapshot,
  emptySnapshot,
  isEmptySnapshot,
  type Snapshot,
  type SnapshotMetadata,
} from './types/snapshot.ts';
