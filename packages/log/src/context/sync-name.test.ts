import { DiskError } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { syncName } from './sync-name.ts';

const systemError = (code: string): DiskError =>
  new DiskError('DISK_IO', code, { cause: Object.assign(new Error(), { code }) });

it.each([
  [new DiskError('DISK_DENIED', 'denied'), true],
  [new DiskError('DISK_NOT_FOUND', 'missing'), true],
  [systemError('EINVAL'), true],
  [systemError('ENOTSUP'), true],
  [systemError('EIO'), false],
  [new DiskError('DISK_FULL', 'full'), false],
  [new Error('not of the disk', { cause: systemError('EINVAL').cause }), false],
])('ignores %s from the parent directory: %s', async (error, isIgnored) => {
  const disk = Object.assign(createMemoryDisk(), { syncDirectory: () => Promise.reject(error) });
  expect(await syncName(disk, '/data/log').catch((thrown: unknown) => thrown)).toBe(isIgnored ? undefined : error);
});
