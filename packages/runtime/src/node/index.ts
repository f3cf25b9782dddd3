/**
 * The interfaces of `@streambus/runtime` implemented with Node.js. No other package accesses the operating system
 * directly.
 *
 * @packageDocumentation
 */
export { fetchWithTrustAnchors } from './anchored-fetch.ts';
export { type ClientTlsOptions, secureClientConnection } from './client-tls.ts';
export { type ConsoleLoggerOptions, createConsoleLogger } from './console-logger.ts';
export { collectGarbage } from './forced-collection.ts';
export { freePort } from './free-port.ts';
export { listenForProcesses, type SharedListener, withHandedConnections } from './handed-connections.ts';
export { limitHeapGrowth, makeRoomForBuffer } from './heap-growth.ts';
export { memoryLimitBytes } from './memory-limit.ts';
export { nodeClock } from './node-clock.ts';
export { createNodeDisk } from './node-disk.ts';
export { createNodeNetwork, type NodeNetworkOptions } from './node-network.ts';
export { nodeRandom } from './node-random.ts';
export { createNodeTls } from './node-tls.ts';
export { createNodeTlsServer } from './node-tls-server.ts';
export { connectWithSocket } from './opened-socket.ts';
export { optimizeEarly } from './optimize-early.ts';
export { processName } from './process-name.ts';
export { createSignalSender, receiveSignals } from './process-signals.ts';
export type { ResolveName } from './resolve-name.ts';
export { withTrustAnchors } from './trust-anchors.ts';
export { tuneGarbageCollection } from './tune-garbage-collection.ts';
export { withInitialV8Flags } from './v8-flags.ts';
export { keepYoungGenerationSmall } from './young-generation.ts';
