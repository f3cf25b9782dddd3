import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  type MemoryDiskOptions,
} from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { DiskWatchdog } from './disk-watchdog.ts';

function createBench(options?: MemoryDiskOptions) {
  const disk = createMemoryDisk(options);
  const clock = createManualClock();
  const logger = createRecordingLogger();
  let calls = 0;
  const hanging = new DiskWatchdog(5000, {
    disk,
    clock,
    logger,
    onHanging: () => {
      calls += 1;
    },
  });
  return { disk, clock, logger, hanging, calls: () => calls };
}

it('a disk without a response for the timeout hangs, and the log names the call', async () => {
  const { disk, clock, logger, hanging, calls } = createBench();
  const file = await disk.open('/orders', 'write');
  await clock.advance(60_000);
  const resume = disk.hang();
  const written = file.write([Uint8Array.of(1)], 0);
  await clock.advance(4500);
  expect(hanging.isHanging).toBe(false);
  await clock.advance(1500);
  expect(hanging.isHanging).toBe(true);
  expect(logger.lines).toMatchObject([{ level: 'error', fields: { waitingFor: 'write /orders', forMs: 5000 } }]);
  const before = calls();
  await clock.advance(1000);
  expect(calls()).toBe(before + 2);
  resume();
  await written;
  await clock.advance(500);
  expect(hanging.isHanging).toBe(false);
  expect(logger.lines.at(-1)).toMatchObject({ level: 'warn', message: 'the disk responds again' });
  hanging.stop();
  expect(clock.pendingTimers).toBe(0);
});

it('a disk hangs if no sync returns, although the page cache accepts writes', async () => {
  const device = Promise.withResolvers<void>();
  const { disk, clock, logger, hanging } = createBench({
    beforeOperation: ({ kind }) => (kind === 'sync' ? device.promise : undefined),
  });
  const file = await disk.open('/orders', 'write');
  const synced = file.sync();
  for (let second = 0; second < 6; second++) {
    await file.write([Uint8Array.of(1)], second);
    await clock.advance(1000);
  }
  expect(logger.lines).toMatchObject([{ level: 'error', fields: { waitingFor: 'sync /orders' } }]);
  device.resolve();
  await synced;
  await clock.advance(500);
  expect(hanging.isHanging).toBe(false);
  hanging.stop();
});

it('a slow disk does not hang while any call completes', async () => {
  const { disk, clock, hanging, calls } = createBench();
  for (let round = 0; round < 10; round++) {
    const resume = disk.hang();
    const slow = disk.syncDirectory('/');
    await clock.advance(4000);
    resume();
    await slow;
  }
  expect(calls()).toBe(0);
  hanging.stop();
});
