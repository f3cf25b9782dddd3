import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { runOrThrow, skipMissing } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { createCloudDisk } from './cloud-disk.ts';

it.for([{}, { writesPerSecond: 3000, isLarge: true }])(
  'counts synced writes, and leaves nothing behind: %o (needs root, nbdkit and nbdfuse)',
  async (options, context) => {
    await using stack = new AsyncDisposableStack();
    const disk = await createCloudDisk(stack, options).catch((thrown) => skipMissing(context, thrown));
    const before = disk.countWrites();
    disk.measureLatency();
    // The probe syncs 50 appends and 50 overwrites.
    expect(disk.countWrites() - before).toBeGreaterThanOrEqual(100);

    await stack.disposeAsync();
    const directory = dirname(disk.path);
    expect(existsSync(directory)).toBe(false);
    expect(readFileSync('/proc/mounts', 'utf8')).not.toContain(directory);
    await expect.poll(() => runOrThrow('losetup', '--list')).not.toContain(directory);
  },
);
