/**
 * V8's flags for the shared workers of ordinary tests. Such a worker has the whole repository in its heap, and runs most of it only now
 * and then. Node refuses a flag that its V8 lacks, so only the pinned major version gets them.
 */
export const workerFlags: readonly string[] = process.versions.node.startsWith('26.')
  ? [
      // Otherwise every 64 MiB of buffers start a full garbage collection.
      '--external-memory-accounted-in-global-limit',
      '--heap-growing-percent=150',
      '--no-memory-reducer',
      // A later file would compile the functions again.
      '--no-flush-bytecode',
      // Most tests end before the last optimizing compiler pays off.
      '--invocation-count-for-turbofan=30000',
    ]
  : [];
