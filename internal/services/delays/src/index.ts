/**
 * Stores delayed records, and appends them to their topic when they are due.
 *
 * @packageDocumentation
 */
export { findAbortedRecords, holdsRecordsOf } from './queue/aborted-records.ts';
export { findLostDeliveries } from './queue/lost-deliveries.ts';
export { findDeliveredRecords } from './sources/delivered-records.ts';
