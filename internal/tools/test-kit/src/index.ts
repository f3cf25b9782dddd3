/**
 * Brokers and clusters for the tests of applications, with fault injection.
 *
 * @packageDocumentation
 */

export type { FaultApiName } from './controls/api-names.ts';
export type {
  AdvanceTimeOptions,
  DrainOptions,
  ExpireOptions,
  FailOptions,
  FaultOptions,
  TestControls,
} from './controls/test-controls.ts';
export type { ReadOptions, TestRecord, TestRecordInput, TestTopic, TestTopicOptions } from './controls/test-topic.ts';
export type { Fault } from './faults/fault-ledger.ts';
export { type StartBrokerOptions, startTestBroker, type TestBroker } from './start-broker.ts';
export { type RunningCluster, type StartClusterOptions, startTestCluster } from './start-cluster.ts';
