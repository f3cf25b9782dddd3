/**
 * APIs that StreamBus brokers offer in addition to Kafka's, requests between brokers, and the error codes of a broker.
 *
 * @packageDocumentation
 */

export { manageSchedules, resumeSendingMissed, type ScheduleAction, scheduleActions } from '@streambus/kafka';
export { answerClient } from './apis/answer-client.ts';
export { answerRegistry } from './apis/answer-registry.ts';
export { checkReassignments } from './apis/check-reassignments.ts';
export { collectDelays } from './apis/collect-delays.ts';
export { copyDelays, copyDelaysActions, exportUsers } from './apis/copy-state.ts';
export { describeBackup } from './apis/describe-backup.ts';
export { describeBalance } from './apis/describe-balance.ts';
export { describeBudgets } from './apis/describe-budgets.ts';
export { describeCertificates } from './apis/describe-certificates.ts';
export { describeClocks } from './apis/describe-clocks.ts';
export { describeContact } from './apis/describe-contact.ts';
export { type DiskReport, describeDisks, diskRequestsFromLevel, exchangeDisks } from './apis/describe-disks.ts';
export { describeHealth, type HealthReport, type ReportedProblem } from './apis/describe-health.ts';
export { describeKnownBrokers } from './apis/describe-known-brokers.ts';
export { describeLags } from './apis/describe-lags.ts';
export { describeLoad } from './apis/describe-load.ts';
export { describeProgress } from './apis/describe-progress.ts';
export { describeReplicas } from './apis/describe-replicas.ts';
export { describeRetentionRisks, forecastRetention } from './apis/describe-retention-risks.ts';
export { describeTopicSizes } from './apis/describe-topic-sizes.ts';
export { electReplicas } from './apis/elect-replicas.ts';
export { findTopics } from './apis/find-topics.ts';
export { flushBackup } from './apis/flush-backup.ts';
export { awaitHandover, prepareHandover, readEpochEnds } from './apis/handovers.ts';
export { type BrokerAction, brokerActions, manageBrokers } from './apis/manage-brokers.ts';
export {
  type DelayedRecordAction,
  delayedRecordActions,
  manageDelayedRecords,
} from './apis/manage-delayed-records.ts';
export {
  catchUpOption,
  checkRemoteOption,
  type MirrorAction,
  manageMirrors,
  mirrorActions,
  readMirrorSettings,
  writeMirrorSettings,
} from './apis/manage-mirrors.ts';
export { manageUpgrade } from './apis/manage-upgrade.ts';
export { probeHealth } from './apis/probe-health.ts';
export { readAgreedTime, readClock } from './apis/read-clock.ts';
export { readSchemas } from './apis/read-schemas.ts';
export { readSurvivingRecords } from './apis/read-surviving-records.ts';
export { resumeSessions } from './apis/resume-sessions.ts';
export { scheduleValue } from './apis/schedule-value.ts';
export { shareStates } from './apis/share-states.ts';
export { withdrawReplicas } from './apis/withdraw-replicas.ts';
export { copiedPartsOf, partsKey } from './copied-parts.ts';
export {
  isDataDirectoryEntry,
  machineDirectoryOf,
  processDirectory,
  writtenByCommands,
} from './data-directory-names.ts';
export {
  copyLimitBytes,
  describeDisk,
  describeFullDisk,
  formatBytes,
  needsAttention,
  refusesRecords,
  resumeFactor,
} from './disk-messages.ts';
export { BrokerError, type BrokerErrorCode, brokerErrorCodes } from './errors.ts';
export { type BrokerProblem, describeIsolation, explains, isDemotion, mergeHealthReports } from './health-reports.ts';
export { type BrokerListeners, compareListeners, type ListenerDifference, refuseListeners } from './listeners.ts';
export { type BrokerNearMiss, collectNearMisses, describeNearMiss, nearMissesKey } from './near-misses.ts';
export {
  breaksConnections,
  counted,
  explainCertificate,
  explainRetentionRisk,
  explainUnchecked,
  explainUnusableCertificate,
  explainWrongClock,
  hasExpired,
  type OutlookMessage,
} from './outlook/messages.ts';
export {
  type AskBroker,
  mergeOutlookReports,
  mergeRetentionRisks,
  type Outlook,
  type OutlookReport,
  type RetentionRisk,
  readOutlookReport,
  toleratedClockMs,
} from './outlook/outlook.ts';
export { callPeer, commonVersion, dispatchToPeerHandlers, type PeerHandler } from './rpc/peer-handlers.ts';
export { PeerRpc } from './rpc/peer-rpc.ts';
