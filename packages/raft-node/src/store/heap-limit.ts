import { getHeapStatistics } from 'node:v8';
import { resourceLimits } from 'node:worker_threads';
import { memoryLimitBytes } from '@streambus/runtime/node';

const mebibyte = 1024 * 1024;

interface HeapConfiguration {
  /** Of both generations. */
  readonly limitBytes: number;
  /** Node's flags. The last occurrence of one counts. */
  readonly flags: string;
  readonly memoryBytes: number;
  readonly workerOldMiB?: number | undefined;
}

/**
 * The heap that long-lived objects can fill. V8 reports only a limit that includes the young generation. That is a small
 * part by default, but stays at up to 192 MiB when a flag shrinks the old generation.
 */
export function oldGenerationBytes(heap: HeapConfiguration = ownHeap()): number {
  const flags = heap.flags.replaceAll('_', '-').replaceAll('"', '');
  const flag = (name: string): number =>
    Number([...flags.matchAll(new RegExp(`--${name}[= ]([\\d.]+)`, 'g'))].at(-1)?.[1] ?? 0);
  const byPrecedence = [
    (flag('max-old-space-size-percentage') / 100) * heap.memoryBytes,
    flag('max-old-space-size') * mebibyte,
    (heap.workerOldMiB ?? 0) * mebibyte,
    // The young generation has two semi-spaces, and as much as one for large objects.
    heap.limitBytes - 3 * flag('max-semi-space-size') * mebibyte,
  ];
  return Math.floor(byPrecedence.find((bytes) => bytes > 0 && bytes <= heap.limitBytes) ?? heap.limitBytes);
}

function ownHeap(): HeapConfiguration {
  return {
    limitBytes: getHeapStatistics().heap_size_limit,
    flags: [process.env['NODE_OPTIONS'], ...process.execArgv].join(' '),
    memoryBytes: memoryLimitBytes(),
    workerOldMiB: resourceLimits?.maxOldGenerationSizeMb,
  };
}
