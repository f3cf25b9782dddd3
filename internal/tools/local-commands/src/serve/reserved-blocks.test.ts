import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DiskError, isWindows } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readReservedBlocks } from './reserved-blocks.ts';
import { explainStartFailure } from './start-failure.ts';

it.skipIf(isWindows).each([
  ['a default ext4', 'ef53 4096 1000000 900000 845904', 50_000 * 4096, false],
  ['an ext4 without them', 'ef53 4096 1000000 900000 895904', 0, false],
  ['an ext4 that root has filled', 'ef53 4096 1000000 4096 0', 0, true],
  ['a full XFS', '58465342 4096 1000000 9000 0', undefined, false],
])('except on Windows, finds the reserved blocks of %s', async (_, output, bytes, isBlamed) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'streambus-stat-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(dataDir, { recursive: true });
  });
  writeFileSync(join(dataDir, 'stat'), `#!/bin/sh\necho ${output}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', dataDir);
  const clock = createManualClock();
  expect((await readReservedBlocks(dataDir, clock))?.bytes).toBe(bytes);
  const message = await explainStartFailure(new DiskError('DISK_FULL', 'ENOSPC'), makeBrokerConfig({ dataDir }), clock);
  expect(message.includes('tune2fs -m 0')).toBe(isBlamed);
});
