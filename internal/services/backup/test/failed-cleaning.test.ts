import { ObjectStoreError } from '@streambus/object-store';
import { expect, it } from 'vitest';
import { startBackup, World } from './running-backup.ts';

it('retries a failed cleaning within a minute, so that the status recovers', async () => {
  let isAway = true;
  const before = (request: string, key: string): void => {
    if (isAway && request === 'list' && key.includes('/removed/'))
      throw new ObjectStoreError('STORE_UNREACHABLE', 'away');
  };
  const backup = startBackup(new World(), { isController: true, before });
  await backup.advance(610_000);
  expect(backup.service.status.failure?.error.message).toContain('away');
  isAway = false;
  await backup.advance(61_000);
  expect(backup.service.status.failure).toBeUndefined();
  await backup.stop();
});
