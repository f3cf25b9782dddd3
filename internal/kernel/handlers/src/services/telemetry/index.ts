/** Metrics of clients: subscriptions, and the pushed values (KIP-714). */
export { isPattern } from './client-pattern.ts';
export { ClientTelemetry, telemetryMaxBytes } from './client-telemetry.ts';
export { type ClientFacts, clientFactNames } from './subscriptions.ts';
