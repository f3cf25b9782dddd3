/**
 * A broker as a member of its cluster: the metadata quorum, sessions, membership, and the tasks of the controller.
 *
 * @packageDocumentation
 */

export { type ClusterClock, ownClock } from './clock/cluster-clock.ts';
export type { MajorityClock } from './clock/majority-clock.ts';
export { toleratedMs as toleratedClockSkewMs } from './clock/majority-time.ts';
export { startControllerTasks } from './controller/controller-tasks.ts';
export { startTokenRemoval } from './controller/expired-tokens.ts';
export { describeUpgrade, finalizeUpgrade } from './controller/held-upgrade.ts';
export { initialReplicationFactor, safeInternalTopicConfigs } from './controller/internal-topics.ts';
export { transferMetadataLeadership } from './controller/leadership-transfer.ts';
export { startMetadataLevelUpgrades, waitForMetadataLevel } from './controller/metadata-level.ts';
export { formatClient, parseClient } from './controller/passed-client.ts';
export { ProgressMonitor, progressHandler } from './controller/progress-monitor.ts';
export { type ControllerHandler, notController, RequestForwarder } from './controller/request-forwarder.ts';
export { whileMetadataLeader } from './controller/while-metadata-leader.ts';
export {
  type DataDirectory,
  openDataDirectory,
  type StartRecord,
  unfinishedRestoreName,
} from './data-directory/data-directory.ts';
export { readFreeSpace } from './data-directory/free-space.ts';
export {
  quorumIdOf,
  type RecoveredTopic,
  recoveredTopicsFileOf,
  rewoundDirectoryOf,
} from './data-directory/recoveries.ts';
export { listenerDifference, listenerNames } from './diagnostics/client-listeners.ts';
export { WaitStatus } from './diagnostics/wait-status.ts';
export type { HandoverLeader } from './handover/handover-leader.ts';
export type { Handovers } from './handover/handovers.ts';
export type { Suspect } from './health/diagnosis.ts';
export type { OwnHealth } from './health/own-health.ts';
export type { PeerHealth } from './health/peer-health.ts';
export type { BrokerScores } from './health/scores.ts';
export { loadPeerWatch, type PeerWatch } from './load-peer-watch.ts';
export { BrokerPresence } from './membership/broker-presence.ts';
export { clusterIdOf } from './membership/cluster-id.ts';
export { clusterFinder } from './membership/cluster-membership.ts';
export { kafkaListener } from './membership/peer-listener.ts';
export { certificateNames, type PeerSecurity } from './membership/peer-security.ts';
export { explainRemoval } from './membership/removal.ts';
export { sharedMachineOf } from './membership/shared-machine.ts';
export { PendingElections } from './quorum/pending-elections.ts';
export { type Quorum, startQuorum } from './quorum/quorum.ts';
export { admitsDrainedReplicas, BrokerSession } from './session/broker-session.ts';
export { ControllerContact } from './session/controller-contact.ts';
export type { Isolation } from './session/isolation.ts';
export { reportLostReplicas } from './session/lost-replicas.ts';
export type { PeerContacts } from './session/peer-contacts.ts';
export { isPlaceholder } from './session/placeholder.ts';
