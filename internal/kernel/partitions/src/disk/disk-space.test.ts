import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { watchDiskSpace } from './disk-space.ts';

const minute = 60_000;

function setUp(warnBelowPercent: number) {
  const lines: string[] = [];
  const clock = createManualClock();
  const space = { free: 50 };
  const say = (level: string) => (_fields: unknown, message: string) => void lines.push(`${level} ${message}`);
  const dataDir = { path: '/data', freeBytes: async () => space.free, totalBytes: async () => 100 };
  const logger = { ...silentLogger, warn: say('warn'), info: say('info') };
  const stop = watchDiskSpace({ warnBelowPercent }, { clock, logger, dataDir });
  const after = async (free: number): Promise<readonly string[]> => {
    space.free = free;
    await clock.advance(minute);
    return lines.splice(0);
  };
  return { after, stop, clock };
}

it('warns once when the disk is almost full, and again only after there was free space', async () => {
  const { after, stop, clock } = setUp(10);
  expect(await after(50)).toEqual([]);
  expect(await after(9)).toEqual([
    expect.stringMatching(
      /^warn the disk of the data directory has 9\.0 % free space, less than disk\.free\.warning\.percent=10/,
    ),
  ]);
  expect([...(await after(1)), ...(await after(11)), ...(await after(5))]).toEqual([]);
  expect(await after(12)).toEqual(['info the disk of the data directory has enough free space again: 12.0 %']);
  expect(await after(3)).toHaveLength(1);
  stop();
  expect(clock.pendingTimers).toBe(0);
});

it('does not warn with a threshold of 0', async () => {
  expect(await setUp(0).after(0)).toEqual([]);
});
