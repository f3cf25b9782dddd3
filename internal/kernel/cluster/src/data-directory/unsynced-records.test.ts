import { createMemoryDisk, type DiskLoss } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { UnsyncedRecords } from './unsynced-records.ts';

const disk = createMemoryDisk({ directories: ['/data'] });
const open = () => UnsyncedRecords.open(disk, '/data/unsynced');

async function afterLoss(loss: DiskLoss): Promise<boolean> {
  disk.crash(loss);
  return (await open()).mayBeLost;
}

describe('acknowledged records that are not synced', () => {
  it('may be lost in a power failure, but not when the process is killed', async () => {
    expect(await afterLoss('unsynced')).toBe(false);
    await (await open()).markWritten();
    expect(await afterLoss('none')).toBe(false);
    expect(await afterLoss('unsynced')).toBe(true);
  });

  it('count as lost until the controller knows, even after several restarts', async () => {
    expect([await afterLoss('none'), await afterLoss('unsynced')]).toEqual([true, true]);
    const records = await open();
    await records.markReported();
    expect([records.mayBeLost, await afterLoss('none')]).toEqual([false, false]);
  });

  it('are noted by a later call if the first one fails', async () => {
    const records = await open();
    disk.failNext({ operation: 'open', code: 'DISK_TOO_MANY_FILES' });
    await expect(records.markWritten()).rejects.toMatchObject({ code: 'DISK_TOO_MANY_FILES' });
    await records.markWritten();
    expect(await afterLoss('unsynced')).toBe(true);
  });

  it('are safe after a clean shutdown', async () => {
    const records = await open();
    await records.markWritten();
    await records.markSynced();
    expect(await afterLoss('unsynced')).toBe(false);
  });

  it('count as lost where the operating system has no boot id', async () => {
    const silent = createMemoryDisk({ directories: ['/data'] });
    silent.bootId = async () => undefined;
    await (await UnsyncedRecords.open(silent, '/data/unsynced')).markWritten();
    expect((await UnsyncedRecords.open(silent, '/data/unsynced')).mayBeLost).toBe(true);
  });
});
