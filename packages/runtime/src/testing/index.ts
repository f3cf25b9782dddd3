/**
 * Deterministic in-memory implementations of the interfaces of `@streambus/runtime`, for exact, fast and repeatable
 * tests, and the test suites that these and any other implementations pass.
 *
 * @packageDocumentation
 */
export { overwriteReturnedMemory } from '../tools/reused-memory.ts';
export { type ClockSubject, clockCompliance } from './compliance/clock-cases.ts';
export { type ComplianceCase, requireEqual, requireError, requireThat } from './compliance/compliance-case.ts';
export { ConnectionRecorder } from './compliance/connection-recorder.ts';
export { type DiskSubject, diskCompliance } from './compliance/disk-cases.ts';
export { type NetworkSubject, networkCompliance } from './compliance/network-cases.ts';
export { randomCompliance } from './compliance/random-cases.ts';
export type { DiskFault } from './disk-faults.ts';
export { type DiskLoss, type DiskOperation, type DiskOperationKind, diskOperationKinds } from './disk-operations.ts';
export { type ExpectedErrors, expectProgrammingErrors } from './expected-errors.ts';
export { forwardProgrammingErrors } from './forward-errors.ts';
export { createManualClock, type ManualClock, type ManualClockOptions } from './manual-clock.ts';
export { createMemoryDisk, type MemoryDisk, type MemoryDiskOptions } from './memory-disk.ts';
export { createMemoryNetwork, type MemoryNetwork, type MemoryNetworkOptions } from './memory-network.ts';
export { createMemoryTls, type MemoryTlsOptions } from './memory-tls.ts';
export { createRecordingLogger, type LogLine, type RecordingLogger } from './recording-logger.ts';
export { createSeededRandom, type SeededRandom } from './seeded-random.ts';
export { type SlowLinkOptions, startSlowLink } from './slow-link.ts';
