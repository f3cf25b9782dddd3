import { createMemoryStore, type ObjectStore } from '@streambus/object-store';
import { describe, expect, it } from 'vitest';
import { metadataPrefix, recentPrefix, removedPrefix, segmentsPrefix } from '../src/format/keys.ts';
import { moveBackup, verifyBackup } from '../src/index.ts';
import { keysIn, startBackup, World } from './running-backup.ts';
import { SimulatedLog } from './simulated-cluster.ts';
import { topicId } from './simulated-metadata.ts';

const hourMs = 3_600_000;
const prefixes = [metadataPrefix('c'), recentPrefix('c', 1), removedPrefix('c'), segmentsPrefix('c')];

/** A stopped broker that has saved ten records. */
async function savedWorld(): Promise<World> {
  const world = new World();
  const backup = startBackup(world, { isController: true });
  for (const value of ['first', 'second']) {
    world.append(value, 5);
    await backup.advance();
  }
  await backup.stop();
  return world;
}

/** Starts a broker in a new leader epoch, and expects it to save five more records and to clean the backup. */
async function expectToContinue(world: World, brokerId = 1) {
  world.log = new SimulatedLog(0, 1, world.log.batches, 0);
  const backup = startBackup(world, { isController: true, brokerId, delayMs: hourMs / 10 });
  world.append('later', 5);
  await backup.advance(hourMs / 2);
  const { failure, lagMs } = backup.service.status;
  await backup.stop();
  expect(lagMs, failure?.error.message).toBe(0);
  return { failure, lines: backup.logger.lines };
}

/** Adds empty objects whose keys end with a slash, as S3 consoles and file gateways create them. */
function withDirectoryMarkers(store: ObjectStore): ObjectStore {
  const markers = [...prefixes, `${segmentsPrefix('c')}${topicId}/0/`];
  return {
    ...store,
    async *list(options = {}) {
      const { prefix = '', after = '', inFolders = false } = options;
      const own = markers.filter((key) => key > after && (inFolders ? key === prefix : key.startsWith(prefix)));
      if (own.length > 0) yield { objects: own.map((key) => ({ key, sizeBytes: 0 })), folders: [] };
      yield* store.list(options);
    },
  };
}

describe('unrelated objects', () => {
  it('are ignored if a file manager has left them', async () => {
    const world = await savedWorld();
    for (const prefix of prefixes)
      for (const name of ['.DS_Store', 'Thumbs.db']) await world.mounted.put(`${prefix}${name}`, new Uint8Array(20));
    expect((await expectToContinue(world)).failure).toBeUndefined();
    expect(await keysIn(world.mounted, `${recentPrefix('c', 1)}Thumbs`)).toHaveLength(1);
  });

  it('are ignored if they mark directories, also by a move', async () => {
    const world = await savedWorld();
    world.mounted = withDirectoryMarkers(world.mounted);
    expect((await expectToContinue(world)).failure).toBeUndefined();
    const { mounted: source, clock } = world;
    const report = await clock.until(moveBackup({ acceptLoss: true }, { source, target: createMemoryStore(), clock }));
    expect(report.isMoved).toBe(true);
  });
});

describe('a damaged newest object of a broker', () => {
  const damages = {
    'an empty one': () => new Uint8Array(0),
    'a flipped bit in the index': (bytes: Uint8Array) => bytes.map((byte, at) => byte ^ +(at === bytes.length - 20)),
    'a flipped bit in the format': (bytes: Uint8Array) => bytes.map((byte, at) => byte ^ +(at === bytes.length - 6)),
  };
  const damage = async ({ mounted }: World, change: (bytes: Uint8Array) => Uint8Array, count: number) => {
    const keys = (await keysIn(mounted, recentPrefix('c', 1))).slice(0, count);
    for (const key of keys) await mounted.put(key, change((await mounted.get(key)).bytes));
    return keys;
  };

  it.each(Object.entries(damages))('does not stop the uploads: %s', async (_, change) => {
    const world = await savedWorld();
    const [key = ''] = await damage(world, change, 1);
    const { failure, lines } = await expectToContinue(world);
    expect(failure).toBeUndefined();
    expect(lines.filter(({ level }) => level === 'warn')).toMatchObject([
      { fields: { err: { message: expect.stringContaining(key) } } },
    ]);
  });

  it('costs no records that the log still has', async () => {
    const world = await savedWorld();
    await damage(world, damages['an empty one'], 2);
    await expectToContinue(world);
    const { mounted: store, clock } = world;
    expect(await clock.until(verifyBackup({}, { store, clock }))).toMatchObject({ missing: [] });
  });

  it('does not stop the uploads of other brokers, but their cleanup', async () => {
    const world = await savedWorld();
    const [key = ''] = await damage(world, damages['an empty one'], 1);
    const { failure } = await expectToContinue(world, 2);
    expect(failure).toMatchObject({ what: 'remove old objects', error: { message: expect.stringContaining(key) } });
  });

  it('is not assumed if a newer version has written several objects', async () => {
    const world = await savedWorld();
    await damage(world, damages['a flipped bit in the format'], 2);
    const backup = startBackup(world);
    await backup.advance();
    expect(backup.service.status.failure?.error).toMatchObject({ code: 'BACKUP_UNREADABLE' });
    await backup.stop();
  });
});
