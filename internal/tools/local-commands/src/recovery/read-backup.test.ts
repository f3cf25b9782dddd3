import { emptyState } from '@streambus/metadata';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { createBackupReader } from './read-backup.ts';

it('an unreadable backup prevents a recovery only if the operator has named it', async () => {
  const write = vi.fn();
  const context = { disk: createMemoryDisk(), clock: nodeClock, environment: {}, stderr: { write } as never };
  const read = (given: string | undefined, recorded: string) =>
    createBackupReader(given, context)('cluster', emptyState(), recorded);
  // Opening the invalid location of a bucket would be reported.
  expect([await read('none', 'file:/lost'), await read(undefined, 's3://')]).toEqual([undefined, undefined]);
  expect(write).not.toHaveBeenCalled();
  expect(await read(undefined, 'file:/lost')).toBeUndefined();
  expect(write).toHaveBeenCalledWith(expect.stringContaining('cannot read the backup'));
  await expect(read('file:/lost', 'none')).rejects.toThrow('nothing was changed');
});
