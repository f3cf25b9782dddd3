import { contentOf, leaderEpoch, metadataVersion, partitionEpoch, stateFromContent } from '@streambus/metadata';
import { ObjectStoreError } from '@streambus/object-store';
import { expect, it } from 'vitest';
import { verifyBackup } from '../src/index.ts';
import { readContents } from '../src/restoring/backup-contents.ts';
import { MetadataSaver } from '../src/saving/save-metadata.ts';
import { keysIn, type StartOptions, startBackup, World } from './running-backup.ts';
import { SimulatedLog } from './simulated-cluster.ts';
import { metadataOf } from './simulated-metadata.ts';

function restart(world: World, epoch: number, batches = world.log.batches): void {
  const { settings } = world.log;
  world.log = new SimulatedLog(0, epoch, batches, 0);
  world.log.settings = settings;
  const topics = [
    ...metadataOf({ leaderEpoch: leaderEpoch(epoch), partitionEpoch: partitionEpoch(epoch) }, 1).topics.values(),
  ];
  world.metadata = stateFromContent({ ...contentOf(world.metadata), topics });
}

/** Runs a broker for a while. @returns its warnings */
async function run(world: World, options: StartOptions = {}): Promise<readonly string[]> {
  const backup = startBackup(world, { isController: true, ...options });
  await backup.advance();
  await backup.stop();
  return backup.logger.lines.filter(({ level }) => level === 'warn').map((line) => JSON.stringify(line));
}

/** How many objects with records contain a value. */
async function uploadsOf({ mounted }: World, value: string): Promise<number> {
  const objects = await Promise.all((await keysIn(mounted)).map((key) => mounted.get(key)));
  return objects.filter(({ bytes }) => Buffer.from(bytes).includes(value)).length;
}

/** The backup has an undone history of leader epoch 1, and the broker has restarted twice since the revert. */
async function revertedTwice(compacted: boolean, values: readonly string[]): Promise<World> {
  const world = new World();
  world.log.settings = { ...world.log.settings, compacted };
  world.append('common', 10);
  const snapshot = world.log.batches;
  restart(world, 1);
  for (let batch = 0; batch < 3; batch++) world.append('undone', 10);
  await run(world);
  restart(world, 1, snapshot);
  for (const value of values) world.append(value, 10);
  restart(world, 2);
  return world;
}

it.each([
  ['compacted', (log: SimulatedLog) => Object.assign(log, { compactedOffset: log.logEndOffset })],
  ['trimmed by retention', (log: SimulatedLog) => log.retainFrom(20)],
])('a reverted log replaces the backup after a second restart, also if it is %s', async (name, change) => {
  const world = await revertedTwice(name === 'compacted', ['first', 'acknowledged', 'third', 'fourth']);
  change(world.log);
  expect(await run(world)).toEqual([expect.stringContaining('the log does not match the backup')]);
  expect(await uploadsOf(world, 'acknowledged')).toBeGreaterThan(0);
  expect((await verifyBackup({}, { store: world.mounted, clock: world.clock })).problems).toEqual([]);
});

it('a backup is reported as incomplete until its replacement is uploaded', async () => {
  const large = 'x'.repeat(500_000);
  const world = await revertedTwice(false, [large, large, large]);
  let uploads = 0;
  const before = (request: string, key: string): void => {
    if (request === 'put' && key.includes('/recent/') && uploads++ > 0)
      throw new ObjectStoreError('STORE_UNREACHABLE', 'down');
  };
  await run(world, { before });
  expect((await verifyBackup({}, { store: world.mounted, clock: world.clock })).problems).toEqual([
    expect.stringContaining('never saved completely'),
  ]);
});

it('an ordinary restart uploads nothing again, also after compaction has removed earlier batches', async () => {
  const world = new World();
  world.log.settings = { ...world.log.settings, compacted: true };
  for (const value of ['superseded', 'kept', 'latest']) world.append(value, 10);
  await run(world);
  restart(world, 1, world.log.batches.slice(1));
  expect(await run(world)).toEqual([]);
  expect(await uploadsOf(world, 'kept')).toBe(1);
});

it.each([
  ['reverted data directories', 5],
  ['a deposed controller', 9],
])('a restore uses the current metadata after an upload from %s', async (_name, current) => {
  const { mounted, clock } = new World();
  const at = (version: number) => stateFromContent({ ...contentOf(metadataOf()), version: metadataVersion(version) });
  await new MetadataSaver('c', mounted, clock, async () => at(9)).save(at(9));
  await new MetadataSaver('c', mounted, clock, async () => at(current)).save(at(5));
  expect((await readContents(mounted, {})).metadata.version).toBe(current);
});
