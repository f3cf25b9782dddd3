import { readWholeFile, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, type DiskLoss, type MemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { HighWatermarks } from './high-watermarks.ts';

const file = '/data/high-watermarks';
const topicId = '00000000-0000-4000-8000-000000000001';
const clock = createManualClock();

function open(disk: MemoryDisk, isValid = true): Promise<HighWatermarks> {
  return HighWatermarks.open(file, isValid, { disk, clock, logger: silentLogger });
}

/** What is found of partitions 0, 1 and 2. */
async function found(disk: MemoryDisk, isValid = true): Promise<readonly (number | undefined)[]> {
  const opened = await open(disk, isValid);
  const all = [0, 1, 2].map((partition) => opened.of(topicId, partition).highWatermark);
  await opened.close();
  return all;
}

describe('the list of replicas with records', () => {
  it('survives a power failure once a write has resolved', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    await Promise.all([0, 1].map((partition) => marks.of(topicId, partition).begin()));
    disk.crash();
    expect(await found(disk)).toEqual([0, 0, undefined]);
    const again = await open(disk);
    await again.of(topicId, 0).lower(0);
    disk.crash();
    expect(await found(disk)).toEqual([undefined, 0, undefined]);
  });

  it('keeps a removal that a killed process had not synced, also after a power failure', async () => {
    const disk = createMemoryDisk({ directories: ['/data'], syncsOnKill: false });
    const marks = await open(disk);
    await marks.of(topicId, 0).begin();
    const sizeBytes = (await disk.stat(file))?.sizeBytes ?? 0;
    await (await disk.open(file, 'write')).write([Buffer.from(`${topicId}/0 -\n`)], sizeBytes);
    disk.crash('none');
    expect(await found(disk)).toEqual([undefined, undefined, undefined]);
    disk.crash('unsynced');
    expect(await found(disk)).toEqual([undefined, undefined, undefined]);
  });

  it('is continued after a line with damaged bytes', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    await (await open(disk)).close();
    await (await disk.open(file, 'write')).write([Uint8Array.of(0xff, 0x0a)], (await disk.stat(file))?.sizeBytes ?? 0);
    await (await open(disk)).of(topicId, 0).begin();
    expect(await found(disk)).toEqual([0, undefined, undefined]);
  });

  it('is not replaced after a read error', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    await (await open(disk)).of(topicId, 0).begin();
    disk.failNext({ operation: 'read', code: 'DISK_IO' });
    await expect(open(disk)).rejects.toThrow(`or remove ${file}`);
    expect(await found(disk)).toEqual([0, undefined, undefined]);
  });

  it('is read from a full disk that cannot sync it', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    await (await open(disk)).of(topicId, 0).begin();
    disk.failNext({ operation: 'sync', code: 'DISK_FULL' });
    expect(await found(disk)).toEqual([0, undefined, undefined]);
  });

  it('uses one sync for many replicas', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    await marks.of(topicId, 0).begin();
    const { sync } = disk.operationCounts;
    await Promise.all(Array.from({ length: 1000 }, (_, partition) => marks.of(topicId, partition + 1).begin()));
    expect(disk.operationCounts.sync - sync).toBeLessThanOrEqual(2);
    await marks.close();
  });

  it('is written when a full disk has free space again', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: file, times: 2 });
    await clock.until(marks.of(topicId, 0).begin());
    disk.crash();
    expect(await found(disk)).toEqual([0, undefined, undefined]);
  });

  it('is ignored after an older version ran, and for deleted topics', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    await marks.of(topicId, 0).begin();
    marks.retain((id) => id !== topicId);
    expect(marks.of(topicId, 0).highWatermark).toBeUndefined();
    await marks.close();
    expect(await found(disk)).toEqual([0, undefined, undefined]);
    expect(await found(disk, false)).toEqual([undefined, undefined, undefined]);
    expect(await found(disk)).toEqual([undefined, undefined, undefined]);
  });
});

describe('high watermarks', () => {
  it.each<[DiskLoss, number]>([
    ['none', 7],
    ['unsynced', 0],
  ])('are almost up to date after a killed process, and older after a power failure (%s)', async (loss, expected) => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    const memory = marks.of(topicId, 0);
    await memory.begin();
    memory.raise(5);
    memory.raise(7);
    await clock.advance(200);
    memory.raise(9);
    disk.crash(loss);
    expect(await found(disk)).toEqual([expected, undefined, undefined]);
  });

  it('are complete after a clean shutdown, and an incomplete last line is ignored', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    await marks.of(topicId, 0).begin();
    marks.of(topicId, 0).raise(123);
    await marks.close();
    expect(await found(disk)).toEqual([123, undefined, undefined]);
    const opened = await disk.open(file, 'write');
    await opened.write([Buffer.from(`${topicId}/0 9`)], await opened.size());
    expect(await found(disk)).toEqual([123, undefined, undefined]);
    const again = await open(disk);
    await again.of(topicId, 1).begin();
    await again.close();
    expect(await found(disk)).toEqual([123, 0, undefined]);
  });

  it('rise from a lowered value, and not after their replica was removed', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    const [lowered, removed] = [marks.of(topicId, 0), marks.of(topicId, 1)];
    for (const memory of [lowered, removed]) {
      await memory.begin();
      memory.raise(9);
    }
    await lowered.lower(4);
    await marks.forget((_topicId, partition) => partition === 1);
    for (const memory of [lowered, removed]) memory.raise(6);
    await marks.close();
    expect(await found(disk)).toEqual([6, undefined, undefined]);
  });

  it('survive a power failure after a second', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    const memory = marks.of(topicId, 0);
    await memory.begin();
    memory.raise(37);
    await clock.advance(1500);
    disk.crash();
    expect(await found(disk)).toEqual([37, undefined, undefined]);
  });

  it('are stored with the leader epoch of the last record below them', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    const memory = marks.of(topicId, 0);
    await memory.begin();
    memory.raise(5, { epoch: 1, startOffset: 0 });
    await clock.advance(200);
    memory.raise(9, { epoch: 4, startOffset: 7 });
    await marks.close();
    const again = await open(disk);
    expect(again.of(topicId, 0).epoch).toEqual({ epoch: 4, startOffset: 7, endOffset: 9 });
    await again.of(topicId, 0).lower(8);
    await again.close();
    expect((await open(disk)).of(topicId, 0)).toMatchObject({ highWatermark: 8, epoch: undefined });
  });

  it('can be read by versions without leader epochs, which remove those', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    await marks.of(topicId, 0).begin();
    marks.of(topicId, 0).raise(9, { epoch: 4, startOffset: 7 });
    await marks.close();
    const text = new TextDecoder().decode(await readWholeFile(disk, file));
    expect(text.split('\n').slice(-3)).toEqual([`${topicId}/0 9`, `${topicId}/0 epoch 4 7`, '']);
    const opened = await disk.open(file, 'write');
    await opened.write([Buffer.from(`${topicId}/0 12\n`)], await opened.size());
    expect((await open(disk)).of(topicId, 0)).toMatchObject({ highWatermark: 12, epoch: undefined });
  });

  it('are rewritten before the file grows too large', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const marks = await open(disk);
    const memories = Array.from({ length: 1000 }, (_, partition) => marks.of(topicId, partition));
    await Promise.all(memories.map((memory) => memory.begin()));
    for (let highWatermark = 1; highWatermark <= 100; highWatermark++) {
      for (const memory of memories) memory.raise(highWatermark);
      await clock.advance(200);
    }
    await marks.close();
    expect((await readWholeFile(disk, file)).length).toBeLessThan(1.2 * 1024 * 1024);
    expect(await found(disk)).toEqual([100, 100, 100]);
  });
});

it('has the format that docs/internals/formats/replicas.md describes', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const marks = await open(disk);
  const replica = marks.of(topicId, 0);
  await replica.begin();
  replica.raise(1500, { epoch: 3, startOffset: 1200 });
  await marks.of(topicId, 1).begin();
  await marks.of(topicId, 1).lower(0);
  await marks.close();
  const lines = [
    `${topicId}/0 0`,
    `${topicId}/1 0`,
    `${topicId}/1 -`,
    `${topicId}/0 1500`,
    `${topicId}/0 epoch 3 1200`,
  ];
  expect(new TextDecoder().decode(await readWholeFile(disk, file))).toBe(
    `streambus high watermarks 1\n${lines.join('\n')}\n`,
  );
  const { highWatermark, epoch } = (await open(disk)).of(topicId, 0);
  expect([highWatermark, epoch]).toEqual([1500, { epoch: 3, startOffset: 1200, endOffset: 1500 }]);
});
