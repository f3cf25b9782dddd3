import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { hasMark, openStorageMarks } from './storage-marks.ts';

const path = '/raft/peers-marks';

describe('storage marks', () => {
  it('survive a loss of power, the own ones and those of peers', async () => {
    const disk = createMemoryDisk({ directories: ['/raft'] });
    const marks = await openStorageMarks(disk, path);
    await Promise.all([marks.add('a'), marks.remember(2, '7:x'), marks.add('b'), marks.remember(3, '1:y')]);
    await marks.forget(3, undefined);
    disk.crash();
    const again = await openStorageMarks(disk, path);
    expect([again.own, again.of(2), again.of(3)]).toEqual([['1:a', '2:b'], '7:x', undefined]);
  });

  it('are not sent before they are durable', async () => {
    const disk = createMemoryDisk({ directories: ['/raft'] });
    const marks = await openStorageMarks(disk, path);
    disk.setCapacity(disk.usedBytes);
    await expect(marks.add('a')).rejects.toMatchObject({ code: 'DISK_FULL' });
    expect(marks.own).toEqual([]);
  });

  it('distinguish an older copy from the current storage, and from a peer that was absent for long', async () => {
    const marks = await openStorageMarks(createMemoryDisk({ directories: ['/raft'] }), path);
    await marks.add('first');
    const copy = marks.own;
    await marks.add('second');
    const [, known = ''] = marks.own;
    expect([hasMark(marks.own, known), hasMark(copy, known), hasMark([], known)]).toEqual([true, false, false]);
    // The copy goes on by itself: its marks have the same numbers, and are others.
    expect(hasMark([...copy, '2:other', '3:other'], known)).toBe(false);
    for (let count = 0; count < 200; count++) await marks.add(`${count}`);
    expect(marks.own).toHaveLength(100);
    expect(hasMark(marks.own, known)).toBe(true);
  });
});
