/** An API that the code must not use, and its replacement. */
export interface Ban {
  /** A module (`node:fs`), a name of a module (`node:crypto#random*`), a global (`setTimeout`), a member (`Date.now`), or `instanceof Class`. */
  readonly what: string;
  readonly instead: string;
}

const disk = 'the Disk port of @streambus/runtime';
const network = 'the Network port of @streambus/runtime';
const timers = 'clock.setTimer of the Clock port of @streambus/runtime';
const monotonic = 'clock.monotonicMs() of the Clock port of @streambus/runtime';
const wallTime = 'clock.wallTimeMs() of the Clock port of @streambus/runtime';
const turn = 'clock.nextTurn of the Clock port of @streambus/runtime';
const random = 'the Random port of @streambus/runtime';

/**
 * Only the Node adapters of runtime may use the clock, randomness, files, sockets or the console directly. All other
 * code uses the ports, so that a test or a simulated cluster can control every source of nondeterminism.
 */
export const bans: readonly Ban[] = [
  { what: 'node:fs', instead: disk },
  { what: 'node:fs/promises', instead: disk },
  { what: 'node:net', instead: network },
  { what: 'node:tls', instead: 'the Tls port of @streambus/runtime' },
  { what: 'node:dgram', instead: network },
  { what: 'node:timers', instead: timers },
  { what: 'node:timers/promises', instead: 'delay of @streambus/runtime' },
  { what: 'node:perf_hooks#performance', instead: monotonic },
  { what: 'node:crypto#random*', instead: random },
  { what: 'node:crypto#getRandomValues', instead: random },

  { what: 'Date', instead: `${wallTime}; new Date(wallTimeMs) is free` },
  { what: 'Date.now', instead: wallTime },
  { what: 'performance.now', instead: monotonic },
  { what: 'performance.timeOrigin', instead: wallTime },
  { what: 'process.hrtime', instead: monotonic },
  { what: 'process.uptime', instead: monotonic },
  { what: 'setTimeout', instead: timers },
  { what: 'setInterval', instead: timers },
  { what: 'setImmediate', instead: turn },
  { what: 'process.nextTick', instead: turn },
  { what: 'AbortSignal.timeout', instead: `an AbortController and ${timers}` },

  { what: 'Math.random', instead: random },
  { what: 'crypto.random*', instead: random },
  { what: 'crypto.getRandomValues', instead: random },
  { what: 'console', instead: 'the Logger port of @streambus/runtime' },

  {
    what: 'instanceof Uint8Array',
    instead: 'isUint8Array of @streambus/runtime, which knows the buffers of other realms',
  },
  { what: 'node:v8#setFlagsFromString', instead: 'tuneGarbageCollection, in the entry point of a program' },

  { what: '@streambus/kafka#createProtocolClient', instead: '@streambus/client' },
];

/** An exemption from a ban, for code that has no alternative. */
export interface Allowance {
  /** A file, or a directory ending in `/`. */
  readonly path: string;
  /** A {@link Ban.what}; `*` for all. */
  readonly what: string;
  readonly why: string;
}

/** An unused allowance is itself a violation, so that this list stays current. */
export const allowances: readonly Allowance[] = [
  { path: 'packages/runtime/src/node/', what: '*', why: 'the adapters implement the ports' },
  { path: 'packages/runtime/src/base/realms.ts', what: 'instanceof Uint8Array', why: 'the fast path of isUint8Array' },
  {
    path: 'apps/broker/src/cli/process-context.ts',
    what: 'performance.timeOrigin',
    why: 'the start time of the process, which is read before any port exists',
  },
  {
    path: 'packages/kafkajs/src/logging/log-to-console.ts',
    what: 'console',
    why: 'kafkajs logs with console, which applications and their tests replace',
  },
  { path: 'packages/kafkajs/src/types/connection.ts', what: 'node:net', why: 'applications open sockets of their own' },
  { path: 'packages/kafkajs/src/types/connection.ts', what: 'node:tls', why: 'applications pass the options of Node' },
  {
    path: 'internal/tools/supervisor/src/processes/temporary-directory.ts',
    what: 'node:fs/promises',
    why: 'the Disk port has no file modes',
  },
  {
    path: 'internal/tools/local-commands/src/setup/machine.ts',
    what: 'node:fs/promises',
    why: 'the Disk port has no owners, modes or links',
  },
  { path: 'internal/kernel/logging/src/testing/', what: 'node:fs', why: 'the Disk port has no named pipes' },
  ...['node:fs', 'node:fs/promises'].map((what) => ({
    path: 'apps/broker/src/cli/hand-over-files.ts',
    what,
    why: 'the Disk port has no owners',
  })),
  ...['node:fs', 'node:net'].map((what) => ({
    path: 'internal/tools/cli/src/records/pipe.ts',
    what,
    why: 'the Disk port has no pipes',
  })),
  ...['schema-process.ts', 'schema-worker.ts'].map((file) => ({
    path: `internal/services/registry/src/schemas/${file}`,
    what: '*',
    why: 'the entry points of a child process, which has only its pipes and is never simulated',
  })),
  { path: 'apps/broker/src/loading/', what: '*', why: 'it loads the code of the ports' },
  {
    path: 'packages/client/src/connection/broker-connection.ts',
    what: '@streambus/kafka#createProtocolClient',
    why: 'the client itself',
  },
  {
    path: 'examples/application-tests/',
    what: 'setTimeout',
    why: 'the tests of an application have no ports of this repository',
  },
  { path: 'examples/client/', what: '*', why: 'they are programs as users of the client write them' },
  { path: 'examples/metadata-cluster/', what: '*', why: 'it is a whole program as users of the packages write it' },
  {
    path: 'examples/replicated-store/src/main.ts',
    what: '*',
    why: 'it is a whole program as users of raft-node write it',
  },
  {
    path: 'examples/',
    what: 'AbortSignal.timeout',
    why: 'an example is a program of its own, and shows what its readers would write in theirs',
  },
];
