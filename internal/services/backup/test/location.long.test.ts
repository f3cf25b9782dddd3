import {
  applyCommand,
  backupIdentitySetting,
  contentOf,
  leaderEpoch,
  type MetadataState,
  metadataVersion,
  stateFromContent,
} from '@streambus/metadata';
import { createMemoryStore, type ObjectStore, ObjectStoreError } from '@streambus/object-store';
import { createManualClock } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { encodeIdentity, readIdentity } from '../src/format/identity-object.ts';
import { identityKey, metadataKey, parseSegmentKey, recentKey, segmentsPrefix, versionOf } from '../src/format/keys.ts';
import { encodeMetadataObject } from '../src/format/metadata-object.ts';
import { encodeRecentObject } from '../src/format/recent-object.ts';
import { moveBackup, verifyBackup } from '../src/index.ts';
import { isForeign } from '../src/location/adoption.ts';
import { recordedIdentity } from '../src/location/recorded-identity.ts';
import { readContents } from '../src/restoring/backup-contents.ts';
import { findMetadata } from '../src/restoring/find-metadata.ts';
import { MetadataSaver } from '../src/saving/save-metadata.ts';
import { keysIn, type StartOptions, startBackup, World } from './running-backup.ts';
import { SimulatedLog } from './simulated-cluster.ts';
import { metadataOf, topicId } from './simulated-metadata.ts';

type Running = ReturnType<typeof startBackup>;

/** Appends ten records, and removes them from the log if the backup confirms their copy, as a remote topic does. */
async function tier(world: World, { service, advance }: Running): Promise<boolean> {
  const { log } = world;
  world.append('record', 10);
  log.awaitedCopyOffset = log.logEndOffset;
  await advance();
  const range = { fromOffset: Math.max(0, log.logStartOffset - 1), toOffset: log.logEndOffset };
  const isCopied = await service.confirmCopied(topicId, 0, range);
  if (isCopied) log.retainFrom(log.logEndOffset);
  await advance();
  return isCopied;
}

/** A running broker with 20 records that are only in the store. */
async function startRemote(options: StartOptions = {}) {
  const world = new World();
  const backup = startBackup(world, { isController: true, ...options });
  await backup.advance();
  world.makeRemote();
  expect([await tier(world, backup), await tier(world, backup)]).toEqual([true, true]);
  return { world, backup };
}

function forgetIdentity(world: World): void {
  const changes = [{ operation: 'delete', key: backupIdentitySetting }] as const;
  world.metadata = applyCommand(world.metadata, { kind: 'configureBroker', changes }).state;
}

async function copyOf(store: ObjectStore): Promise<ObjectStore> {
  const copy = createMemoryStore();
  for (const key of await keysIn(store)) await copy.put(key, (await store.get(key)).bytes);
  return copy;
}

/** Adds an object with the newest positions as older versions write them. */
async function removeMarks({ mounted, clock }: World): Promise<void> {
  const { positions, savedMs } = await readContents(mounted, {});
  const unmarked = new Map(Array.from(positions, ([key, position]) => [key, { ...position, mark: undefined }]));
  const object = await encodeRecentObject({ brokerId: 1, savedMs, positions: unmarked }, [], clock);
  await mounted.put(recentKey('c', 1, savedMs + 1), object);
}

const problemOf = ({ service }: Running): string | undefined => service.status.failure?.error.message;

/** The first reads of the key each return another wrong byte. */
function damagingReads(store: ObjectStore, key: string, count: number): ObjectStore {
  let reads = 0;
  const get: ObjectStore['get'] = async (...call) => {
    const found = await store.get(...call);
    return call[0] === key && reads < count ? { ...found, bytes: found.bytes.with(15, ++reads) } : found;
  };
  return { ...store, get };
}

describe('a location without the identity', () => {
  it('is not written when the share is unmounted under a running broker, which keeps its segments and catches up later', async () => {
    const { world, backup } = await startRemote();
    const share = world.mounted;
    world.mounted = createMemoryStore();
    await backup.advance();
    expect(problemOf(backup)).toContain('is not the backup location of this cluster');
    expect(await tier(world, backup)).toBe(false);
    expect(await keysIn(world.mounted)).toEqual([]);
    world.mounted = share;
    expect(await tier(world, backup)).toBe(true);
    expect(problemOf(backup)).toBeUndefined();
    await backup.stop();
  });

  it('gets no credit for a write that was under way when the share went', async () => {
    let onSegment = (): void => {};
    const before = (request: string, key: string) =>
      request === 'put' && key.includes('/segments/') ? onSegment() : undefined;
    const { world, backup } = await startRemote({ before });
    onSegment = () => {
      world.mounted = createMemoryStore();
    };
    expect(await tier(world, backup)).toBe(false);
    expect(backup.service.copiedRecords(topicId, 0, 0)?.endOffset).toBe(20);
    await backup.stop();
  });

  it('fails the one broker that has it, also if both start together', async () => {
    const world = new World();
    const stores = [world.mounted, createMemoryStore()];
    const brokers = stores.map((store, brokerId) => startBackup(world, { store, brokerId }));
    await brokers[0]?.advance();
    expect(brokers.map(problemOf)).toEqual([undefined, expect.stringContaining('is not the backup location')]);
    expect(await keysIn(stores[1] as ObjectStore, 'c/recent/')).toEqual([]);
    for (const { stop } of brokers) await stop();
  });

  it('is shared by brokers that claim it together', async () => {
    const world = new World();
    const brokers = [0, 1, 2].map((brokerId) => startBackup(world, { brokerId }));
    await brokers[0]?.advance();
    expect(brokers.flatMap(({ logger }) => logger.lines.filter(({ level }) => level === 'warn'))).toEqual([]);
    expect(recordedIdentity(world.metadata, 'c')).toBe((await readIdentity(world.mounted, 'c'))?.id);
    for (const { stop } of brokers) await stop();
  });

  it('gets everything after a reset, if no records are only in the old one', async () => {
    const world = new World();
    const backup = startBackup(world, { isController: true });
    world.append('one', 5);
    await backup.advance();
    world.mounted = createMemoryStore();
    forgetIdentity(world);
    await backup.advance();
    expect(problemOf(backup)).toBeUndefined();
    expect((await verifyBackup({}, { store: world.mounted, clock: world.clock })).problems).toEqual([]);
    expect((await readContents(world.mounted, {})).positions.get(`${topicId}/0`)?.endOffset).toBe(5);
    await backup.stop();
  });
});

describe('an empty location, when another broker leads a remote partition', () => {
  it.each([
    ['is claimed if the leader has all records', 0, true, undefined],
    ['is refused if records have left the disk', 10, true, 'offsets 0 to 9 of t-0'],
    ['is refused while the leader does not respond', 0, false, 'of t-0'],
  ])('%s', async (_name, localOffset, responds, lacking) => {
    const world = new World();
    world.makeRemote();
    world.append('record', 10);
    world.log.retainFrom(localOffset);
    const backup = startBackup(world, { otherLeader: { responds } });
    await backup.advance();
    expect(problemOf(backup)).toEqual(lacking && expect.stringContaining(lacking));
    expect(recordedIdentity(world.metadata, 'c') !== undefined).toBe(lacking === undefined);
    await backup.stop();
  });
});

describe('metadata that is saved after the clock was set back, while listings are stale', () => {
  it('belongs to the same cluster after a restart and the deletion of all topics', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const { mounted: store, clock, metadata } = world;
    const brokers = Array.from(metadata.brokers.values(), (broker) => ({ ...broker, incarnation: 'two' }));
    const topics = Array.from(metadata.topics.values(), (topic) => ({ ...topic, topicId: topicId.replace(/1$/, '2') }));
    const version = metadataVersion(metadata.version + 10);
    const later = stateFromContent({ ...contentOf(metadata), brokers, topics, version });
    await store.remove((await keysIn(store, 'c/metadata/')).slice(1));
    await store.put(metadataKey('c', 1, version), await encodeMetadataObject(later, clock));
    expect(await findMetadata(store, 'c', Number.POSITIVE_INFINITY)).toMatchObject({
      state: { version },
      problems: [],
    });
    expect(await isForeign(store, 'c', later)).toBe(false);
  });

  it('sorts after the previous object of the controller', async () => {
    const world = new World();
    const { mounted, metadata } = world;
    const stale: ObjectStore = { ...mounted, list: (options) => createMemoryStore().list(options) };
    let nowMs = 10_000;
    const clock = Object.assign(createManualClock(), { wallTimeMs: () => nowMs });
    const saver = new MetadataSaver('c', stale, clock, async () => metadata);
    for (const version of [1, 2, 3]) {
      await saver.save({ ...metadata, version: metadataVersion(version) });
      nowMs -= 1000;
    }
    expect((await keysIn(mounted)).map(versionOf)).toEqual([3, 2, 1]);
  });
});

describe('a location of an older version', () => {
  async function olderLocation() {
    const { world, backup } = await startRemote();
    await backup.stop();
    await world.mounted.remove([identityKey('c')]);
    forgetIdentity(world);
    return world;
  }

  it('is adopted if it has the records of remote topics', async () => {
    const world = await olderLocation();
    const backup = startBackup(world);
    expect(await tier(world, backup)).toBe(true);
    await backup.stop();
  });

  it.each([
    ['is empty', 0, 'offsets 0 to 19 of t-0'],
    ['lacks a segment', 1, 'offsets 10 to 19 of t-0'],
  ])('is refused if it %s', async (_name, keptSegments, lacking) => {
    const world = await olderLocation();
    const lost = await keysIn(world.mounted, keptSegments === 0 ? '' : segmentsPrefix('c'));
    await world.mounted.remove(lost.slice(keptSegments));
    const before = await keysIn(world.mounted);
    const backup = startBackup(world);
    expect(await tier(world, backup)).toBe(false);
    expect(problemOf(backup)).toContain(lacking);
    await backup.stop();
    expect(await keysIn(world.mounted)).toEqual(before);
  });
});

it.each([true, false])(
  'a new cluster with the same id leaves the backup alone (with identity: %s)',
  async (hasIdentity) => {
    const { world: lost, backup } = await startRemote();
    await backup.stop();
    if (!hasIdentity) await lost.mounted.remove([identityKey('c')]);
    const before = await keysIn(lost.mounted);
    const world = new World();
    world.mounted = lost.mounted;
    const brokers = Array.from(world.metadata.brokers.values(), (broker) => ({ ...broker, incarnation: 'two' }));
    world.metadata = stateFromContent({
      ...contentOf(world.metadata),
      brokers,
      topics: [],
      version: lost.metadata.version,
    });
    const fresh = startBackup(world, { isController: true });
    await fresh.advance();
    expect(problemOf(fresh)).toContain('has the backup of another cluster with the id c');
    await fresh.stop();
    expect(await keysIn(lost.mounted)).toEqual(before);
  },
);

it('a new cluster that has adopted the identity during a stale listing is told from its predecessor', async () => {
  const { world: lost, backup } = await startRemote();
  await backup.stop();
  const { mounted: store, clock } = lost;
  const world = new World();
  const brokers = Array.from(world.metadata.brokers.values(), (broker) => ({ ...broker, incarnation: 'two' }));
  world.metadata = stateFromContent({ ...contentOf(world.metadata), brokers, topics: [] });
  const stale: ObjectStore = { ...store, list: (options) => createMemoryStore().list(options) };
  // Otherwise both clusters would draw the same numbers.
  world.random.bytes(1);
  const fresh = startBackup(world, { store: stale, otherLeader: { responds: true } });
  await fresh.advance();
  await fresh.stop();
  expect(recordedIdentity(world.metadata, 'c')).toBe(recordedIdentity(lost.metadata, 'c'));
  expect(await isForeign(store, 'c', world.metadata)).toBe(true);
  const save = (state: MetadataState, version: number) =>
    new MetadataSaver('c', store, clock, async () => state).save({ ...state, version: metadataVersion(version) });
  await save(lost.metadata, 500);
  await save(world.metadata, 5);
  const { problems } = await findMetadata(store, 'c', Number.POSITIVE_INFINITY);
  expect(problems).toEqual([expect.stringContaining('a new cluster with the same cluster id')]);
});

describe('a location with the identity', () => {
  it('that is an outdated copy is reported, and no more records leave the disk', async () => {
    const { world, backup } = await startRemote();
    const outdated = await copyOf(world.mounted);
    await tier(world, backup);
    await backup.stop();
    const again = startBackup(world, { store: outdated });
    expect(await tier(world, again)).toBe(false);
    expect(problemOf(again)).toContain('lacks offsets 20 to 29 of t-0');
    await again.stop();
  });

  it('that is ahead of the cluster is reported', async () => {
    const world = new World();
    const earlier = world.log;
    world.log = new SimulatedLog(0, 3, [], 0);
    world.append('record', 10);
    const first = startBackup(world, { isController: true });
    await first.advance();
    await first.stop();
    world.log = earlier;
    world.append('another');
    const again = startBackup(world);
    await again.advance();
    expect(problemOf(again)).toContain('has a later leader epoch of t-0 than the metadata');
    await again.stop();
    expect((await readContents(world.mounted, {})).problems).toEqual([expect.stringContaining('were reverted')]);
  });

  it.each([
    ['fewer records', 5],
    ['more records', 20],
    ['compacted topic', 20],
    ['compacted records', 20],
    ['position of an older version', 20],
  ])('that has other records in the same epoch is reported, and replaced in the next (%s)', async (name, count) => {
    const logIn = (epoch: number, batches: SimulatedLog['batches']): SimulatedLog => {
      const log = new SimulatedLog(0, epoch, batches, 0);
      log.settings = { ...log.settings, compacted: name.startsWith('compacted') };
      return log;
    };
    const world = new World();
    world.append('common', 10);
    const snapshot = world.log.batches;
    world.log = logIn(1, snapshot);
    world.append('undone', 10);
    const first = startBackup(world, { isController: true });
    await first.advance();
    await first.stop();
    if (name.includes('older')) await removeMarks(world);
    world.log = logIn(1, snapshot);
    world.append('acknowledged', count);
    if (name === 'compacted records') world.log.compactedOffset = world.log.logEndOffset;
    world.log.awaitedCopyOffset = world.log.logEndOffset;
    const topics = [...metadataOf({ leaderEpoch: leaderEpoch(1) }, 1).topics.values()];
    world.metadata = stateFromContent({ ...contentOf(world.metadata), topics });
    const second = startBackup(world);
    await second.advance();
    expect(problemOf(second)).toContain('has records of t-0 that the log lacks');
    expect(second.service.copiedRecords(topicId, 0, 1)).toBeUndefined();
    await second.stop();
    const problems = async () => (await readContents(world.mounted, {})).problems;
    expect(await problems()).toEqual([expect.stringMatching(/were reverted.*: t-0$/)]);
    world.log = logIn(2, world.log.batches);
    const third = startBackup(world);
    await third.advance();
    expect(problemOf(third)).toBeUndefined();
    await third.stop();
    expect(await problems()).toEqual([]);
    const { brokers } = await readContents(world.mounted, {});
    expect(brokers[0]?.positions.get(`${topicId}/0`)).toMatchObject({ epoch: 2, endOffset: 10 + count });
    const objects = await Promise.all((await keysIn(world.mounted, 'c/recent/')).map((key) => world.mounted.get(key)));
    expect(objects.some(({ bytes }) => Buffer.from(bytes).includes('acknowledged'))).toBe(true);
  });

  it('that is put back to a snapshot under a running broker gets the lost records again', async () => {
    const world = new World();
    const backup = startBackup(world, { isController: true });
    world.append('before', 5);
    await backup.advance();
    const snapshot = await copyOf(world.mounted);
    world.append('lost', 5);
    await backup.advance();
    world.mounted = snapshot;
    world.append('after', 5);
    await backup.advance();
    await backup.stop();
    expect((await verifyBackup({}, { store: snapshot, clock: world.clock })).problems).toEqual([]);
  });

  it('gets a lost segment again while the disk still has its records', async () => {
    const { world, backup } = await startRemote();
    world.append('record', 10);
    world.log.awaitedCopyOffset = 30;
    await backup.advance();
    const segments = await keysIn(world.mounted, segmentsPrefix('c'));
    await world.mounted.remove(segments.filter((key) => parseSegmentKey(key)?.fromOffset === 20));
    const confirm = () => backup.service.confirmCopied(topicId, 0, { fromOffset: 19, toOffset: 30 });
    expect(await confirm()).toBe(false);
    await backup.advance();
    expect(await confirm()).toBe(true);
    await backup.stop();
  });
});

describe('a move', () => {
  const named = (location: string): ObjectStore => ({ ...createMemoryStore(), location });

  it('can be repeated after an interruption that has left damaged metadata in the target', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const [source, target] = [world.mounted, named('new')];
    const metadataKeys = (await keysIn(source)).filter((key) => key.includes('/metadata/'));
    for (const key of metadataKeys)
      await target.put(
        key,
        (await source.get(key)).bytes.map((byte) => byte ^ 1),
      );
    expect(await moveBackup({}, { source, target, clock: world.clock })).toMatchObject({ isMoved: true, problems: [] });
  });

  it.each([
    ['deletes a damaged copy whose original the cleanup has removed since an interruption', 'metadata', true],
    ['keeps a damaged copy of records that the old location has lost', 'segments', false],
  ])('%s', async (_name, kind, isMoved) => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const [source, target] = [world.mounted, named('new')];
    const [newest = ''] = await keysIn(source, 'c/metadata/');
    await source.put(metadataKey('c', 1, 0), (await source.get(newest)).bytes);
    await target.put(newest, (await source.get(newest)).bytes);
    const key = (await keysIn(source, `c/${kind}/`)).at(isMoved ? -1 : 0) ?? '';
    const { bytes } = await source.get(key);
    await target.put(key, bytes.with(-5, (bytes.at(-5) ?? 0) ^ 1));
    const stores = { source, target, clock: world.clock };
    await source.remove([key]);
    expect(await moveBackup({}, stores)).toMatchObject({ isMoved });
    expect((await keysIn(target)).includes(key)).toBe(!isMoved);
  });

  it('writes no copy of an object that differs with each read', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const [source, target] = [world.mounted, named('new')];
    const [key = ''] = await keysIn(source, segmentsPrefix('c'));
    const flipping = damagingReads(source, key, Infinity);
    await expect(moveBackup({}, { source: flipping, target, clock: world.clock })).rejects.toThrow('differs');
    expect(await keysIn(target)).not.toContain(key);
  });

  it('takes along what a broker saves in the meantime, and stops it from saving to the old location', async () => {
    const { world, backup } = await startRemote();
    const [source, target] = [world.mounted, named('new')];
    // The broker removes records from its disk at the last possible moment.
    const busy: ObjectStore = {
      ...source,
      async put(...call) {
        expect(await tier(world, backup)).toBe(true);
        return source.put(...call);
      },
    };
    expect(await moveBackup({}, { source: busy, target, clock: world.clock })).toMatchObject({
      isMoved: true,
      problems: [],
    });
    const before = await keysIn(source);
    expect(await tier(world, backup)).toBe(false);
    expect(problemOf(backup)).toContain('the backup has moved to new');
    await backup.stop();
    expect(await keysIn(source)).toEqual(before);
    const again = startBackup(world, { store: target });
    expect(await tier(world, again)).toBe(true);
    expect(await again.service.confirmCopied(topicId, 0, { fromOffset: 0, toOffset: 50 })).toBe(true);
    expect(problemOf(again)).toBeUndefined();
    await again.stop();
    expect(await moveBackup({}, { source: target, target: source, clock: world.clock })).toMatchObject({
      isMoved: true,
    });
  });

  it('can be repeated after any write has failed, and never leaves two writable locations', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const { clock } = world;
    for (let failing = 1, writes = 1; writes >= failing; failing++) {
      const [source, target] = [await copyOf(world.mounted), named('new')];
      writes = 0;
      const dying = (store: ObjectStore): ObjectStore => ({
        ...store,
        put: async (...call) =>
          ++writes >= failing ? Promise.reject(new ObjectStoreError('STORE_UNREACHABLE', 'down')) : store.put(...call),
      });
      const first = await moveBackup({}, { source: dying(source), target: dying(target), clock }).catch(
        (thrown: unknown) => thrown,
      );
      if (first instanceof Error) expect([first.message, await readIdentity(target, 'c')]).toEqual(['down', undefined]);
      expect(await moveBackup({}, { source, target, clock })).toMatchObject({ isMoved: true, problems: [] });
      expect(await keysIn(target)).toEqual((await keysIn(source)).filter((key) => !key.includes('/writers/')));
      if (first instanceof Error) writes = failing + 1;
    }
  });

  it('names missing records and leaves the old location in use, unless the loss is accepted', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const stores = { source: world.mounted, target: named('new'), clock: world.clock };
    await stores.source.remove((await keysIn(stores.source, segmentsPrefix('c'))).slice(0, 1));
    const refused = await moveBackup({}, stores);
    expect(refused).toMatchObject({ isMoved: false, problems: [expect.stringMatching(/lacks.* 0 to 9/)] });
    expect((await readIdentity(stores.source, 'c'))?.movedTo).toBeUndefined();
    expect(await readIdentity(stores.target, 'c')).toBeUndefined();
    expect(await moveBackup({ acceptLoss: true }, stores)).toMatchObject({ isMoved: true });
  });

  it('makes the newest state of the old location incomplete, and names the new one', async () => {
    const { world, backup } = await startRemote();
    const { mounted: store, clock } = world;
    const untilMs = clock.wallTimeMs();
    await tier(world, backup);
    await backup.stop();
    await moveBackup({}, { source: store, target: named('new'), clock });
    expect((await verifyBackup({}, { store, clock })).problems).toEqual([expect.stringContaining('has moved to new')]);
    expect((await verifyBackup({ untilMs }, { store, clock })).problems).toEqual([]);
  });

  it('repairs a copy in which a bit has flipped on its way', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const [source, target] = [world.mounted, named('new')];
    const [key = ''] = await keysIn(source, segmentsPrefix('c'));
    const flipping = damagingReads(source, key, 1);
    await moveBackup({}, { source: flipping, target, clock: world.clock });
    expect((await target.get(key)).bytes).toEqual((await source.get(key)).bytes);
  });

  it('refuses the same place also after an interrupted attempt', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const { mounted: source, clock } = world;
    const { id = '' } = (await readIdentity(source, 'c')) ?? {};
    await source.put(identityKey('c'), encodeIdentity({ id, movedTo: source.location }));
    await expect(moveBackup({}, { source, target: source, clock })).rejects.toThrow('are the same place');
    expect((await readIdentity(source, 'c'))?.movedTo).toBeUndefined();
  });

  it('tells stores with the same bucket apart by their endpoints', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const { mounted: source, clock } = world;
    const at = (endpoint: string): ObjectStore => ({ ...named('s3://backups'), endpoint });
    const target = at('https://one.example');
    for (let run = 0; run < 2; run++) expect((await moveBackup({}, { source, target, clock })).isMoved).toBe(true);
    await expect(moveBackup({}, { source, target: at('https://two.example'), clock })).rejects.toThrow(
      'has moved to s3://backups?endpoint=https://one.example',
    );
  });

  it('refuses a target among the objects that are deleted after the move', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const { mounted: source, clock } = world;
    const move = (path: string) => moveBackup({}, { source, target: named(`${source.location}/${path}`), clock });
    for (const path of ['c', 'c/new']) await expect(move(path)).rejects.toThrow('which is deleted after the move');
    expect((await move('copy')).isMoved).toBe(true);
  });

  it('refuses the same place under another name, and a second target', async () => {
    const { world, backup } = await startRemote();
    await backup.stop();
    const { mounted: source, clock } = world;
    await expect(moveBackup({}, { source, target: { ...source, location: 'alias' }, clock })).rejects.toThrow(
      'are the same place',
    );
    expect((await readIdentity(source, 'c'))?.movedTo).toBeUndefined();
    await moveBackup({}, { source, target: named('new'), clock });
    await expect(moveBackup({}, { source, target: named('other'), clock })).rejects.toThrow('has moved to new');
  });
});
