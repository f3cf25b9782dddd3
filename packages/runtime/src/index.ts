/**
 * Interfaces for a broker's environment (clock, randomness, disk, network, TLS, logger),
 * and small tools that several packages share: assertions, the base class of errors, branded types, metrics, backoff,
 * queues.
 *
 * The implementations for Node.js are in `@streambus/runtime/node`, the in-memory ones for tests in
 * `@streambus/runtime/testing`.
 *
 * @packageDocumentation
 */
export { callListener, callSafely } from './arguments/call-safely.ts';
export { checkArgument, checkFields, checkResult } from './arguments/check-argument.ts';
export {
  defineOptions,
  type OptionDescription,
  type OptionsReader,
  type WithDefaults,
} from './arguments/define-options.ts';
export { directoryOf } from './arguments/directory-option.ts';
export { omitNulls } from './arguments/omit-nulls.ts';
export { conforms, is, type Rule, reworded, showValue } from './arguments/rules.ts';
export { assert, assertNever, assertSafeCount, InvariantError, requireBytes } from './base/assert.ts';
export type { Brand } from './base/brand.ts';
export { type Outcome, StreamBusError, type StreamBusErrorOptions, toError } from './base/errors.ts';
export { type LogFields, type Logger, silentLogger } from './base/logger.ts';
export { manualPage } from './base/manual.ts';
export {
  fallbackTo,
  inputError,
  isProgrammingError,
  onProgrammingError,
  programmingErrorMessage,
  reportIfProgrammingError,
  rethrowProgrammingError,
} from './base/programming-errors.ts';
export { isDate, isError, isPromise, isUint8Array } from './base/realms.ts';
export {
  isRefused,
  lowestRefusal,
  refusedFrom,
  type Strictness,
  type StrictVersion,
  strictVersions,
} from './base/strictness.ts';
export { escapeCodeUnit, getOrSet, isJsonObject, isObject, joinBytes, lowerBound } from './base/values.ts';
export { upgradeNotice, type WarningCode, wantsUpgradeNotices, warnOnce } from './base/warnings.ts';
export {
  type Counter,
  createCounter,
  createHistogram,
  createMeters,
  type Histogram,
  type HistogramValue,
  type LabelValues,
  type Sample,
  secondsPerMs,
  syncDurationBoundsMs,
} from './metrics/meters.ts';
export { declareMetric, type MetricDeclaration, type MetricFamily } from './metrics/metric.ts';
export { advancedClock, advancedTimeMs, type Clock, expiryTimeMs, longPeriodClock, type Timer } from './ports/clock.ts';
export {
  type Disk,
  type DiskEntry,
  DiskError,
  type DiskErrorCode,
  type DiskFile,
  type DiskLock,
  type DiskOpenMode,
  diskErrorCodes,
  type FileWrite,
  makeDurableDirectory,
  type OrderedWrites,
  openToVerify,
  readFileIfPresent,
  readWholeFile,
  replaceFile,
} from './ports/disk.ts';
export { CallTracker, type DiskActivity, type PendingCalls } from './ports/disk-calls.ts';
export { type FileRange, inMemory, isFileRange, type SendablePiece } from './ports/file-range.ts';
export {
  type Connection,
  type ConnectionHandlers,
  type ConnectOptions,
  formatAddress,
  type Listener,
  type Network,
  NetworkError,
  type NetworkErrorCode,
  networkErrorCodes,
  type SocketAddress,
} from './ports/network.ts';
export { isAbsolutePath, isWindows, parentDirectory } from './ports/paths.ts';
export { type Random, randomUuid } from './ports/random.ts';
export { ReadOnlyFile } from './ports/read-only-file.ts';
export type { Startable } from './ports/startable.ts';
export {
  type SecuredConnection,
  type Tls,
  type TlsCertificate,
  type TlsCredentials,
  TlsError,
  type TlsErrorCode,
  type TlsPeer,
  type TlsRole,
  type TlsSecureOptions,
  tlsErrorCodes,
} from './ports/tls.ts';
export {
  type SecuredClient,
  type TlsProtocol,
  type TlsServer,
  type TlsServerCredentials,
  type TlsServerOptions,
  tlsProtocols,
} from './ports/tls-server.ts';
export { alignedDelayMs } from './tools/aligned-delay.ts';
export { Backoff, type BackoffBounds, backoffMs } from './tools/backoff.ts';
export { ByteRate } from './tools/byte-rate.ts';
export { Closers } from './tools/closers.ts';
export { createConnectionPair } from './tools/connection-pair.ts';
export { onAbort, withDeadline } from './tools/deadline.ts';
export { formatExactly, mayBeRounded, parseExactly, rawJson } from './tools/exact-json.ts';
export { assertJsonValue } from './tools/json-value.ts';
export { createLimiter, type Limiter } from './tools/limiter.ts';
export { Listeners } from './tools/listeners.ts';
export { countedPartitions, nameSome, partitionKey } from './tools/names.ts';
export { type ConnectionObserver, observeConnection } from './tools/observe-connection.ts';
export { PacedCalls } from './tools/paced-calls.ts';
export { copyMemory, returnMemory, takeMemory } from './tools/reused-memory.ts';
export { Semaphore } from './tools/semaphore.ts';
export { SerialQueue } from './tools/serial-queue.ts';
export {
  emptySortedMap,
  type SortedMap,
  type SortedRange,
  sortedMapFloor,
  sortedMapOf,
  sortedMapRange,
} from './tools/sorted-map.ts';
export { StepQueue } from './tools/step-queue.ts';
export { tableCrc32c } from './tools/table-crc32c.ts';
export { type CountTime, withTurnTime } from './tools/turn-time.ts';
export { createTurns, mapInTurns, mapLimited, nextTurn, runInTurns, type Turns } from './tools/turns.ts';
export { uvarintBytes, writeUvarint } from './tools/uvarint.ts';
export { type Deferred, defer, delay, untilAborted } from './tools/waiting.ts';
