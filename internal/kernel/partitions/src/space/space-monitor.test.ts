import { copyLimitBytes, type DiskReport, describeDisk } from '@streambus/broker-api';
import { makeDurableDirectory, readWholeFile, replaceFile, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';
import { withReserve } from './reserve-disk.ts';
import { measureOrphans, measureSetAside } from './set-aside.ts';
import { automaticFloorBytes, wantedReserveBytes } from './space-limits.ts';
import { SpaceMonitor } from './space-monitor.ts';
import { SpaceReserve } from './space-reserve.ts';

const mebibyte = 1024 ** 2;
const gibibyte = 1024 ** 3;
const reserveBytes = mebibyte / 2;

async function setUp(
  diskFreeMinBytes = -1,
  totalBytes: number | undefined = 100 * mebibyte,
  bigBytes = 20,
  orphanBytes = 0,
) {
  const clock = createManualClock();
  const disk = createMemoryDisk({ directories: ['/data/raft', '/data/topics'], capacityBytes: 50 * mebibyte });
  if (orphanBytes > 0) {
    await disk.makeDirectory('/data/orphans');
    await replaceFile(disk, '/data/orphans/file', new Uint8Array(orphanBytes));
  }
  const ports = { disk, clock, logger: silentLogger, random: createSeededRandom(1) };
  const reserve = new SpaceReserve('/data', ports);
  const inodes = { free: 1000, total: 1000 };
  const dataDir = {
    path: '/data',
    freeBytes: () => disk.freeBytes('/data'),
    totalBytes: async () => totalBytes,
    inodes: async () => inodes,
    orphanBytes: () => measureOrphans(disk, '/data'),
    setAsideSizes: () => measureSetAside(disk, '/data'),
    trackPreallocation: vi.fn(async () => {}),
  };
  const replicas = () => [
    { topic: 'small', sizeBytes: 30 },
    { topic: 'big', sizeBytes: bigBytes },
    { topic: 'big', sizeBytes: bigBytes },
  ];
  const monitor = new SpaceMonitor(
    { nodeId: 1, diskFreeMinBytes, diskFreeWarningPercent: 10 },
    { ...ports, dataDir, reserve, replicas },
  );
  await clock.until(monitor.start());
  await clock.advance(1000);
  const leave = async (freeBytes: number): Promise<void> => {
    disk.setCapacity(disk.usedBytes + freeBytes);
    await clock.advance(1000);
  };
  return { ports, clock, disk, reserve, monitor, leave, inodes, dataDir, guarded: withReserve(disk, '/data', reserve) };
}

describe('the floor', () => {
  it.each([
    ['a small disk', 20 * mebibyte, 19 * mebibyte, mebibyte],
    ['a test broker on a large disk', 1000 * gibibyte, 5000, mebibyte],
    ['a large broker', 1000 * gibibyte, 900 * gibibyte, gibibyte],
  ])('is scaled to %s', (_, totalBytes, dataBytes, floorBytes) => {
    expect(automaticFloorBytes({ totalBytes, dataBytes, replicaCount: 1 })).toBe(floorBytes);
  });

  it('is passed downward at its value, and upward a little higher', async () => {
    const { monitor, leave } = await setUp(4 * mebibyte);
    const states: boolean[] = [];
    for (const free of [4, 3.5, 4.5, 5]) {
      await leave(free * mebibyte);
      states.push(monitor.isFull);
    }
    expect(states).toEqual([false, true, true, false]);
  });

  it('is not held against space that is preallocated for the files of other processes', async () => {
    const { clock, monitor, leave, dataDir } = await setUp(4 * mebibyte);
    expect(dataDir.trackPreallocation).not.toHaveBeenCalled();
    dataDir.trackPreallocation.mockImplementation(async () => {
      dataDir.freeBytes = async () => 40 * mebibyte;
    });
    await leave(0);
    await clock.advance(1000);
    expect(monitor.report()).toMatchObject({ isFull: false, isLow: false });
  });

  it('is near below twice its value, where a copy may take only the space above it', async () => {
    const { monitor, leave } = await setUp(4 * mebibyte);
    const changes: unknown[] = [];
    monitor.onChange(() =>
      changes.push([monitor.isNearFloor, copyLimitBytes(monitor.report() as DiskReport) / mebibyte]),
    );
    for (const free of [8, 5, 4.5, 3, 7, 8]) await leave(free * mebibyte);
    expect(changes).toEqual([
      [true, 1],
      [true, 1.5],
      [true, 3],
      [false, 4],
    ]);
  });

  it('is noticed between two periodic measurements when much is written', async () => {
    const { monitor, disk, clock } = await setUp();
    disk.setCapacity(disk.usedBytes);
    monitor.noteWritten(20 * mebibyte);
    await clock.settle();
    expect(monitor.isFull).toBe(true);
  });

  it.each([
    ['it is turned off', 0, 100 * mebibyte],
    ['the disk has no size', -1, 0],
  ])('refuses nothing and reserves nothing if %s', async (_, setting, totalBytes) => {
    const { monitor, leave, disk } = await setUp(setting, totalBytes);
    await leave(0);
    expect([monitor.isFull, disk.usedBytes]).toEqual([false, 0]);
  });

  it('gives no report while the disk hangs, and announces it again if it is still full', async () => {
    const { monitor, leave, disk, clock } = await setUp();
    await leave(0);
    const changes: boolean[] = [];
    monitor.onChange(() => changes.push(monitor.isFull));
    const resume = disk.hang();
    await clock.advance(20_000);
    await clock.until(monitor.measure());
    expect([monitor.report(), monitor.isFull]).toEqual([undefined, false]);
    resume();
    await clock.advance(1000);
    expect(changes).toEqual([true]);
  });

  it('is forecast from the decline of the free space, with the largest topics', async () => {
    const { monitor, leave, clock } = await setUp();
    await leave(9 * mebibyte);
    await clock.advance(3_600_000);
    await leave(5 * mebibyte);
    expect(Math.round((monitor.report()?.fullInMs ?? 0) / 60_000)).toBe(60);
    expect(monitor.report()?.topics).toEqual([
      { name: 'big', sizeBytes: 40 },
      { name: 'small', sizeBytes: 30 },
    ]);
  });
});

describe('the report', () => {
  it('warns of few inodes, and has the disk as rejecting while there are none', async () => {
    const { monitor, clock, inodes } = await setUp();
    const states: unknown[] = [];
    for (const free of [100, 99, 0, 500]) {
      inodes.free = free;
      await clock.advance(1000);
      const report = monitor.report() as DiskReport;
      states.push([report.isLow, report.isRejecting]);
      if (free === 0) expect(describeDisk(report)).toMatch(/is full: .*0 of 1000 inodes are free/);
    }
    expect(states).toEqual([
      [false, false],
      [true, false],
      [true, true],
      [false, false],
    ]);
  });

  it('has the disk as rejecting for a minute after a write has failed above the floor', async () => {
    const { monitor, clock, reserve } = await setUp();
    await reserve.release('partitions');
    expect(monitor.report()?.isRejecting).toBe(false);
    while (await reserve.release('partitions'));
    expect(describeDisk(monitor.report() as DiskReport)).toMatch(/is full: .*disk quota/);
    await clock.advance(60_000);
    expect(monitor.report()?.isRejecting).toBe(false);
  });

  it('is healthy as soon as a disk that was below the floor has space', async () => {
    const { monitor, reserve, leave } = await setUp();
    await leave(0);
    while (await reserve.release('partitions'));
    await leave(20 * mebibyte);
    expect(monitor.report()).toMatchObject({ isFull: false, isRejecting: false, isLow: false });
  });

  it('says how much space a full disk needs', async () => {
    const { monitor, leave } = await setUp(4_000_000);
    await leave(0);
    await leave(4_500_000);
    expect(describeDisk(monitor.report() as DiskReport)).toMatch(/is full: 4.5 MB .* records again with 5 MB free/);
  });

  it.each([
    [10, true],
    [40, false],
  ])('with two replicas of %d MiB on 100 MiB, blames other files: %s', async (mebibytes, isBlamed) => {
    const { monitor, leave } = await setUp(-1, 100 * mebibyte, mebibytes * mebibyte);
    await leave(0);
    const blame = /most of the space \(.* MB\) is taken by other files/;
    expect(blame.test(describeDisk(monitor.report() as DiskReport))).toBe(isBlamed);
  });

  it('counts the files that were kept of a damaged journal', async () => {
    const disk = createMemoryDisk({ directories: ['/data/journal'] });
    await replaceFile(disk, '/data/journal/83cb1ea0a65a85bb.0.kept', new Uint8Array(300));
    await replaceFile(disk, '/data/journal/4f70cfd5791b850e.0', new Uint8Array(50));
    expect(await measureSetAside(disk, '/data')).toEqual({ orphanBytes: 0, damagedBytes: 300 });
  });

  it('has the orphans of a disk with enough space, until they are removed', async () => {
    const { monitor, disk, clock } = await setUp(-1, 100 * mebibyte, 20, 3000);
    expect(monitor.report()).toMatchObject({ isLow: false, orphanBytes: 3000 });
    await disk.remove('/data/orphans');
    await clock.advance(12_000);
    expect(monitor.report()?.orphanBytes).toBe(0);
  });

  it('names the files that no retention frees, until they are removed', async () => {
    const { monitor, disk, leave, clock } = await setUp();
    const sizes = {
      'orphans/big/id/0': 3000,
      'topics/a/id/0': 7,
      'topics/a/id/0.lost.1': 20,
      'topics/a/id/1.damaged': 100,
    };
    for (const [directory, bytes] of Object.entries(sizes)) {
      await makeDurableDirectory(disk, `/data/${directory}`);
      await replaceFile(disk, `/data/${directory}/file`, new Uint8Array(bytes));
    }
    await leave(0);
    await clock.advance(1000);
    expect(describeDisk(monitor.report() as DiskReport)).toMatch(/3 kB .* in \/data\/orphans and 120 B in .lost/);
    await disk.remove('/data/orphans');
    await clock.advance(12_000);
    expect(monitor.report()).toMatchObject({ orphanBytes: 0, damagedBytes: 120 });
  });
});

describe('the reserve', () => {
  it('is small for a broker with little data', () => {
    expect(wantedReserveBytes({ totalBytes: 1000 * gibibyte, dataBytes: 5000, replicaCount: 3 })).toBe(reserveBytes);
  });

  it('is rewritten after a start while there is space, because a copy may share its blocks', async () => {
    const { ports, disk, monitor } = await setUp();
    await monitor.stop();
    await replaceFile(disk, '/data/reserve', new Uint8Array(reserveBytes));
    const reserve = new SpaceReserve('/data', ports);
    await reserve.load();
    expect(await reserve.grow(reserveBytes, 0)).toBe(false);
    while (await reserve.grow(reserveBytes, 200_000));
    const content = Buffer.from(await readWholeFile(disk, '/data/reserve'));
    expect([content.length, content.includes(Buffer.alloc(16))]).toEqual([reserveBytes, false]);
  });

  it('holds inodes that only a start gets, and takes them back when there are enough', async () => {
    const { ports, disk, inodes, monitor } = await setUp();
    await monitor.stop();
    Object.assign(disk, { inodes: async () => inodes });
    const running = new SpaceReserve('/data', ports);
    await running.load();
    while (await running.grow(0, mebibyte));
    while (await running.release('metadata'));
    expect(await disk.list('/data/reserve.tmp')).toHaveLength(32);

    const starting = new SpaceReserve('/data', ports);
    expect([await starting.release('metadata'), await starting.release('metadata')]).toEqual([true, false]);
    inodes.free = 33;
    await starting.grow(0, mebibyte);
    expect(await disk.stat('/data/reserve.tmp')).toBeUndefined();
    inodes.free = 1000;
    await starting.grow(0, mebibyte);
    expect(await disk.list('/data/reserve.tmp')).toHaveLength(32);
  });

  it('allows no delayed writes after it was deleted, until it is restored', async () => {
    const { reserve, monitor, disk, leave } = await setUp(-1, 100 * mebibyte, mebibyte);
    const { sizeBytes, delayBytes } = reserve;
    expect(delayBytes).toBeGreaterThan(0);
    await disk.remove('/data/reserve');
    await leave(0);
    expect([reserve.sizeBytes, reserve.delayBytes]).toEqual([0, 0]);
    await leave(20 * mebibyte);
    expect([(await disk.stat('/data/reserve'))?.sizeBytes, monitor.delayableBytes]).toEqual([sizeBytes, delayBytes]);
  });

  it('gives half of its space to partitions, and the rest only to the metadata', async () => {
    const { guarded, leave, reserve } = await setUp();
    await leave(0);
    const write = (path: string, bytes: number) => replaceFile(guarded, path, new Uint8Array(bytes));
    await expect(write('/data/room', 1)).rejects.toMatchObject({ code: 'DISK_FULL' });
    await write('/data/topics/checkpoint', reserveBytes / 2);
    await expect(write('/data/topics/other', 1)).rejects.toMatchObject({ code: 'DISK_FULL' });
    await write('/data/raft/peers', reserveBytes / 2);
    expect(reserve.sizeBytes).toBe(0);
    await expect(write('/data/raft/other', 1)).rejects.toMatchObject({ code: 'DISK_FULL' });
  });

  it.each([
    [
      ['partitions', 'delayed', 'metadata'],
      [256, 192, 256],
    ],
    [
      ['delayed', 'partitions', 'metadata'],
      [448, 0, 256],
    ],
  ] as const)('keeps a part for delayed writes when it is used by %j', async (users, kibibytes) => {
    const { reserve, monitor } = await setUp(-1, 100 * mebibyte, mebibyte);
    expect(monitor.delayableBytes).toBe(192 * 1024);
    const released: number[] = [];
    for (const user of users) {
      const before = reserve.sizeBytes;
      while (await reserve.release(user));
      released.push((before - reserve.sizeBytes) / 1024);
      expect(monitor.delayableBytes).toBe(0);
    }
    expect(released).toEqual(kibibytes);
  });

  it('allows no delayed writes near the floor', async () => {
    const { monitor, leave } = await setUp(-1, 100 * mebibyte, mebibyte);
    await leave(2 * mebibyte);
    expect([monitor.isFull, monitor.delayableBytes]).toEqual([false, 0]);
  });

  it('is not taken by records after a release, and is restored when there is space', async () => {
    const { reserve, leave, clock, monitor } = await setUp(64 * 1024);
    await leave(0);
    while (await reserve.release('metadata'));
    await clock.advance(2000);
    expect([monitor.report()?.freeBytes, monitor.isFull]).toEqual([reserveBytes, true]);
    await leave(10 * mebibyte);
    await clock.advance(10_000);
    expect([reserve.sizeBytes, monitor.isFull]).toEqual([reserveBytes, false]);
  });
});
