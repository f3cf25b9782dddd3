import { leaderEpoch } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { verifyBackup } from '../src/index.ts';
import { startBackup, World } from './running-backup.ts';
import { metadataOf } from './simulated-metadata.ts';

it('saves no records under an earlier leader epoch when that rises while the store responds', async () => {
  const world = new World();
  let left = 0;
  const raiseEpoch = (): void => {
    if (left-- <= 0) return;
    Object.assign(world.log, { leaderEpoch: world.log.leaderEpoch + 1 });
    const { topics } = metadataOf({ leaderEpoch: leaderEpoch(world.log.leaderEpoch) }, 1);
    world.metadata = { ...world.metadata, topics };
    world.append('record', 2);
  };
  const backup = startBackup(world, { isController: true, before: raiseEpoch });
  await backup.advance();
  left = 20;
  raiseEpoch();
  for (let pass = 0; pass < 15; pass++) await backup.advance();
  await backup.stop();
  expect(left).toBeLessThan(0);
  expect((await verifyBackup({}, { store: world.mounted, clock: world.clock })).problems).toEqual([]);
});

it('saves nothing of a partition whose leadership is lost while the store responds', async () => {
  const world = new World();
  let isArmed = false;
  const before = (request: string): void => {
    if (isArmed && request === 'list') Object.assign(world.log, { leaderEpoch: -1 });
  };
  Object.assign(world.log, { leaderEpoch: -1 });
  const backup = startBackup(world, { isController: true, before });
  await backup.advance();
  Object.assign(world.log, { leaderEpoch: 1 });
  world.append('record', 2);
  isArmed = true;
  await backup.advance();
  await backup.stop();
  expect(world.log.leaderEpoch).toBe(-1);
  const { problems } = await verifyBackup({}, { store: world.mounted, clock: world.clock });
  expect(problems.filter((problem) => problem.includes('damaged'))).toEqual([]);
});
