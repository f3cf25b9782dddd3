/**
 * Parts of the client for packages of this repository that are built on it. Not published.
 *
 * @packageDocumentation
 */
export { listAccessRules } from './admin/access-rules.ts';
export { deleteRecords, findOffsets } from './admin/offsets.ts';
export { callHandler, isCalledByWork } from './closing/current-work.ts';
export { ClusterLink, type Target } from './cluster/cluster-link.ts';
export type { PartitionView } from './cluster/cluster-view.ts';
export { nodePorts } from './connection/node-ports.ts';
export type { ClientPorts } from './connection/ports.ts';
export { ClientError } from './errors/client-error.ts';
export { protocolError } from './errors/protocol-error.ts';
export { edges, type FetchedBatch, type PartitionFetch } from './fetching/core/partition-fetch.ts';
export { Fetcher } from './fetching/fetcher.ts';
export { ClassicProtocol } from './groups/classic-protocol.ts';
export { isOutdated } from './groups/group-offsets.ts';
export { withinDeadline } from './options/callbacks.ts';
export { readOptions } from './options/check-options.ts';
export type { ClientSettings, Login, LoginExchange, TlsOptions } from './options/connect-options.ts';
export { checkOptions, copyFields, hasMethods, type OptionRule, show } from './options/option-rules.ts';
export { parseBrokers } from './options/parse-brokers.ts';
export type { BatchCodec } from './producer/compress.ts';
export { Producer } from './producer/producer.ts';
export { JobData } from './queues/job-data.ts';
export { checkAddOptions } from './queues/queue-options.ts';
export { findPlaces } from './reading/find-ends.ts';
export { deliveryHeaders } from './records/delivery-options.ts';
export {
  checkFields,
  copyBytes,
  type OutgoingRecord,
  type SentRecord,
  toRecordInput,
} from './records/outgoing-record.ts';
export { encodeRecord } from './topics/encode-record.ts';
export { checkTopicName } from './topics/topic.ts';
export type { GroupMember } from './transactions/commit-offsets.ts';
export { UnknownCommitError } from './transactions/transaction-errors.ts';
export { type Transaction, TransactionalProducer } from './transactions/transactional-producer.ts';
