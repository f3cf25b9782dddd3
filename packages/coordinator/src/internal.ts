/** What only the broker needs. These exports may change in any release. */
export { isolationRule } from './deliveries/isolation.ts';
export { budgetOf } from './driver/coordinator-budget.ts';
export { decodeRecord } from './records/stored-record.ts';
export { correctOffsets } from './restoring/committed-beyond.ts';
export type { Correction } from './restoring/correction.ts';
export { correctShareStates } from './restoring/shared-beyond.ts';
