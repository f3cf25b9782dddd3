/**
 * Functions that only a Kafka broker needs: responses, incremental coding of large messages, validation of
 * appended records, worker threads, and compaction.
 *
 * @packageDocumentation
 */
export { encodeUnsupportedApiVersions, isClientSoftwareText } from './codec/api-versions.ts';
export { firstPrivateApiKey } from './codec/headers.ts';
export {
  decodeRequestInSteps,
  encodeResponseInSteps,
  encodeSendableResponse,
  encodeSendableResponseInSteps,
} from './codec/messages.ts';
export { findDelayMistake, readDueTime, readNumberHeader } from './extensions/delay-headers.ts';
export {
  createRecordProcessor,
  createThreadedRecordProcessor,
  type RecordProcessor,
  type ThreadedProcessorDependencies,
  type ThreadedProcessorOptions,
} from './processing/record-processor.ts';
export type { RecompressedBatch, TargetCompression, TimestampSearch } from './processing/tasks.ts';
export { batchDeleteHorizon, stampAppendTime, stampMaxTimestamp } from './records/batch-header.ts';
export {
  checkRecords,
  inspectRecords,
  maxRejectedRecords,
  type RecordChecks,
  type RecordLimits,
  type RecordSummary,
  type RejectedRecord,
} from './records/inspect-records.ts';
export { delayHeaderPrefix } from './records/record-cursor.ts';
export { type FindTimestampOptions, findTimestamp, HeaderReader, type TimestampedOffset } from './records/records.ts';
export {
  batchIsGap,
  committedBatchOf,
  type EmptyBatchSpan,
  emptyBatchOf,
  encodeEmptyBatch,
  type RetainRecordsOptions,
  retainRecords,
  retainRecordsInSteps,
  type ThinnedRecords,
} from './records/retain-records.ts';
export { maxUnpackedBytes } from './records/size-limit.ts';
export { encodeTransactionMarker } from './records/transaction-marker.ts';
export { defaultOf } from './schema/field.ts';
