import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { type ConfirmSettingsDependencies, createConfirmSettings } from './confirm-settings.ts';
import { startMaintenance } from './maintenance.ts';

function start(read: () => Promise<unknown>) {
  const clock = createManualClock();
  const logger = { ...silentLogger, warn: vi.fn() };
  const partitions = { opened: async () => {}, maintain: vi.fn(async () => {}) };
  const store = { read } as ConfirmSettingsDependencies['store'];
  const confirmSettings = createConfirmSettings({ store, partitions, logger });
  const stop = startMaintenance({ intervalMs: 1000 }, { clock, logger, partitions, confirmSettings });
  return { clock, warn: logger.warn, maintain: partitions.maintain, stop };
}

it('applies no retention while the metadata may be stale, and warns once', async () => {
  let isCutOff = true;
  const { clock, warn, maintain, stop } = start(async () => {
    if (isCutOff) throw new Error('no controller');
  });
  await clock.advance(3000);
  expect(maintain).not.toHaveBeenCalled();
  expect(warn).toHaveBeenCalledOnce();
  isCutOff = false;
  await clock.advance(1000);
  expect(maintain).toHaveBeenCalledOnce();
  await stop();
});

it('stops while it waits for the controller', async () => {
  const { clock, warn, maintain, stop } = start(() => new Promise(() => {}));
  await clock.advance(1000);
  await stop();
  expect(maintain).not.toHaveBeenCalled();
  expect(warn).not.toHaveBeenCalled();
});
