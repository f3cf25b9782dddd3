/**
 * Runs one replica of a state machine: the Raft core, a durable log, and exactly-once proposals.
 *
 * @packageDocumentation
 */

export type { RaftNodeEvent, RaftNodeListener } from './api/events.ts';
export type { MembershipChange, RaftMember, UnknownNode } from './api/membership.ts';
export type { RaftNodeObserver } from './api/observer.ts';
export type { RaftNodeOptions, RaftNodeStorageOption } from './api/options.ts';
export type { ProposeOptions, RaftNetwork, RaftNode, RaftNodeDependencies } from './api/raft-node.ts';
export type { OpenSessionOptions, Session, SessionId, SessionProposal, SessionStamp } from './api/session.ts';
export type {
  RaftNodeWithMessenger,
  StartedRaftNode,
  StartRaftNodeDependencies,
  StartRaftNodeOptions,
} from './api/start-options.ts';
export type { AppliedEntry, StateMachine, StateMachineRestore, StateMachineSnapshot } from './api/state-machine.ts';
export type { RaftNodePhase, RaftNodeStatus, SnapshotTransfer } from './api/status.ts';
export { createRaftNode } from './create-raft-node.ts';
export {
  RaftNodeError,
  type RaftNodeErrorCode,
  type RaftNodeErrorOptions,
  raftNodeErrorCodes,
} from './errors/errors.ts';
export {
  type Leadership,
  type LeadershipSource,
  type WhileLeaderDependencies,
  type WhileLeaderOptions,
  whileLeader,
} from './leadership/while-leader.ts';
export type { RaftTransport } from './messages/raft-channels.ts';
export { createRaftChannels, type RaftChannels } from './messages/raft-channels.ts';
export { type ConnectMembersOptions, connectMembers } from './peers/connect-members.ts';
export {
  type DiscoveryTransport,
  discoverPeers,
  type PeerAddress,
  type PeerDiscovery,
  type PeerDiscoveryOptions,
} from './peers/peer-discovery.ts';
export { startRaftNode } from './start/start-raft-node.ts';
export {
  type ForceNewClusterDependencies,
  type ForceNewClusterOptions,
  type ForceNewClusterResult,
  forceNewCluster,
} from './storage/force-new-cluster.ts';
export {
  type FoundClusterDependencies,
  type FoundClusterOptions,
  foundCluster,
} from './storage/found-cluster.ts';
export { type ReadSnapshotFileDependencies, readSnapshotFile } from './storage/read-snapshot-file.ts';
export type {
  ExportOptions,
  IndexRange,
  ListOptions,
  LookupOptions,
  Row,
  StartStoreOptions,
  Store,
  StoreCallOptions,
  StoreSize,
  StoreStatus,
  StoreStopOptions,
  StoreTableOptions,
  StoreView,
  Transaction,
  WatchOptions,
} from './store/api.ts';
export { type FoundStoreOptions, foundStore } from './store/found-store.ts';
export type { IndexValue } from './store/index-entry.ts';
export { startStore } from './store/start-store.ts';
export { streamExport } from './store/stream-export.ts';
export {
  defineTable,
  type IndexedTableOptions,
  type Table,
  type TableOptions,
} from './store/table.ts';
export type { TableIndexes } from './store/table-index.ts';
export type { TableCodec, TableSchema, TableSchemaResult } from './store/value-format.ts';
