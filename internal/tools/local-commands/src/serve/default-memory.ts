import { memoryLimitBytes } from '@streambus/runtime/node';

/** The systemd unit sets it. Without the prefix of settings, so that earlier versions start with that unit too. */
export const memoryVariable = 'BROKER_MEMORY_GIB';

/**
 * The memory from which the default of `memory.max.bytes` follows. The unit names an amount in place of a cgroup limit,
 * which would limit the page cache too. A limit that an operator has added takes precedence.
 */
export function defaultMemoryBytes(
  environment: Readonly<Record<string, string | undefined>>,
  countProcesses: () => number,
): number {
  const gibibytes = Number(environment[memoryVariable]);
  // Without a limit, the result is 0 or about 2^63 or 2^64.
  const constraint = process.constrainedMemory?.() ?? 0;
  if (!(gibibytes > 0) || (constraint > 0 && constraint < 2 ** 62)) return memoryLimitBytes();
  return Math.min(memoryLimitBytes(), gibibytes * 2 ** 30 * countProcesses());
}
