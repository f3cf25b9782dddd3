/**
 * Stores delayed records, and appends them to their topic when they are due.
 *
 * @packageDocumentation
 */
export type { DelaysDependencies } from './delay-service.ts';
export { Delays, loadDelayService } from './delays.ts';
export type { HeldBack, HeldBatches } from './headers/hold-back.ts';
export { type DeliveredBatch, findLostDeliveries } from './queue/lost-deliveries.ts';
