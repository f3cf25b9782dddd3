/**
 * The parts of the client that the CLI needs to send and read records. Not published. It exports nothing else, because
 * a command loads it while the user waits.
 *
 * @packageDocumentation
 */
export { ClusterLink } from './cluster/cluster-link.ts';
export type { TopicView } from './cluster/cluster-view.ts';
export { nodePorts } from './connection/node-ports.ts';
export { protocolError } from './errors/protocol-error.ts';
export { edges, type FetchedBatch, type PartitionFetch } from './fetching/core/partition-fetch.ts';
export { Fetcher } from './fetching/fetcher.ts';
export { GroupConsumer } from './groups/group-consumer.ts';
export type { GroupWork } from './groups/group-work.ts';
export { readOptions } from './options/check-options.ts';
export type { ConnectOptions, TlsOptions } from './options/connect-options.ts';
export { parseBrokers } from './options/parse-brokers.ts';
export { requestProducerId } from './producer/identify.ts';
export { Producer } from './producer/producer.ts';
export { findPlaces } from './reading/find-ends.ts';
export { topic } from './topics/topic.ts';
