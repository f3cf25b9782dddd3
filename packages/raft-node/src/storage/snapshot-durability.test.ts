import { DiskError, readWholeFile } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { SteppedDisk } from '../../test/fixtures/stepped-disk.ts';
import {
  position,
  receiveSnapshot,
  showError,
  snapshotContent,
  snapshotFile,
  wanted,
} from '../../test/fixtures/values.ts';
import { encode } from '../../test/journal.ts';
import { FileSnapshotStore } from './file-snapshot-store.ts';
import { SnapshotFrameChecker } from './snapshot-frames.ts';
import { isSameSnapshot } from './snapshot-store.ts';

const [older, newer] = [snapshotFile(position(5, 1)), snapshotFile(position(9, 2))];
const { metadata } = newer.identity;
/** A valid file with the metadata and size of `newer`. */
const lookalike = snapshotFile(metadata, encode('["SNAPSHOT"]'));

async function rig(fileSystem: 'posix' | 'ntfs' = 'posix') {
  const stepped = new SteppedDisk({ directories: ['/raft'], fileSystem });
  const open = () => stepped.inOrder(() => FileSnapshotStore.open(stepped.disk, '/raft', stepped.clock));
  const store = await open();
  await stepped.inOrder(() => store.save(older.identity.metadata, snapshotContent));
  return { stepped, store, open };
}

const replacements = {
  saved: (store: FileSnapshotStore): Promise<unknown> => store.save(metadata, snapshotContent),
  async received(store: FileSnapshotStore) {
    await receiveSnapshot(store, newer);
    await store.stage(metadata).install();
  },
};

describe.each([
  ['saved', 'posix'],
  ['saved', 'ntfs'],
  ['received', 'posix'],
  ['received', 'ntfs'],
] as const)('a snapshot that is %s on %s while the previous one is read', (how, fileSystem) => {
  it('leaves one of the two after a crash at any point, and itself once it is reported', async () => {
    for (const loss of ['none', 'unsynced'] as const) {
      for (let change = 0, isDone = false; !isDone; change++) {
        const { stepped, store, open } = await rig(fileSystem);
        await stepped.inOrder(() => store.open());
        isDone = await stepped.crashDuring(() => replacements[how](store), change, loss);
        expect(isDone ? [9] : [5, 9]).toContain((await open()).current?.metadata.index);
        expect((await stepped.names()).filter((name) => !name.includes('incoming'))).toEqual(['snapshot']);
      }
    }
  });

  it('is not reported if any call fails, and leaves a readable snapshot and no open file', async () => {
    for (let failing = 0, left = -1; left < 0; failing++) {
      const { stepped, store } = await rig(fileSystem);
      await stepped.inOrder(() => store.open());
      left = failing;
      stepped.before = (call) => {
        if (!call.startsWith('close') && left-- === 0) throw new DiskError('DISK_IO', call);
      };
      const outcome = await stepped.inOrder(() => replacements[how](store)).then(() => 'stored', showError);
      expect(outcome).toBe(left < 0 ? 'STORAGE_FAILED unknown' : 'stored');
      await stepped.inOrder(() => store.close());
      expect(stepped.handles.size).toBe(1);
      const { bytes } = store.current?.metadata.index === 9 ? newer : older;
      expect(Buffer.compare(await readWholeFile(stepped.memory, store.path), bytes)).toBe(0);
    }
  });

  it('replaces nothing if it reads back as another one', async () => {
    const { stepped, store } = await rig(fileSystem);
    stepped.before = (call) => call.startsWith('sync ') && stepped.put(call.slice(5), lookalike.bytes);
    expect(await stepped.inOrder(() => replacements[how](store)).catch(showError)).toBe('STORAGE_DAMAGED rejected');
    expect(store.current).toEqual(older.identity);
  });
});

describe('the newest snapshot', () => {
  it('is not replaced by an older or equal one, also after a restart', async () => {
    const { stepped, store, open } = await rig();
    for (const each of [store, await open()]) {
      for (const index of [4, 5])
        expect(await stepped.inOrder(() => each.save(position(index, 1), snapshotContent))).toBeUndefined();
    }
    expect(await stepped.names()).toEqual(['snapshot']);
  });

  it('is not replaced by an older one that was written first', async () => {
    const { stepped, store, open } = await rig();
    const release = stepped.hold(/^read .*tmp/);
    const saving = store.save(position(7, 1), snapshotContent);
    await stepped.clock.until(replacements.received(store));
    await release();
    expect([await saving, (await open()).current]).toEqual([undefined, newer.identity]);
  });

  it('is opened, checked and closed only after a replacement in progress', async () => {
    const { stepped, store } = await rig();
    await stepped.inOrder(() => receiveSnapshot(store, newer));
    void store.stage(metadata).install();
    const opening = store.open();
    void store.verify();
    await stepped.inOrder(() => store.close());
    expect([(await opening)?.identity, store.isLost, store.incomingIndex]).toEqual([newer.identity, false, 0]);
  });

  it('counts as lost from the detection of damage until it is written again', async () => {
    const { stepped, store, open } = await rig();
    const heal = stepped.fail(/^open/, 'DISK_FULL');
    await expect(stepped.inOrder(() => store.verify())).rejects.toMatchObject({ retriable: true });
    heal();
    expect(store.isLost).toBe(false);
    await stepped.put(store.path, older.bytes.toReversed());
    await stepped.inOrder(() => store.verify());
    await stepped.inOrder(() => store.checkSize());
    await stepped.inOrder(() => store.save(position(4, 1), snapshotContent));
    expect(store.isLost).toBe(true);
    await stepped.put(`${store.path}.tmp`, newer.bytes);
    await stepped.inOrder(() => store.save(position(5, 1), snapshotContent));
    expect([store.isLost, (await open()).current]).toEqual([false, older.identity]);
  });

  it('is taken back durably from among those that were moved aside', async () => {
    const { stepped, open } = await rig();
    await stepped.memory.rename('/raft/snapshot', '/raft/snapshot.replaced-5');
    await stepped.put('/raft/snapshot.replaced-10', newer.bytes);
    for (const index of [9, 11, 12]) await stepped.put(`/raft/snapshot.incoming-${index}-12-0000abcd`, newer.bytes);
    expect(await open()).toMatchObject({ current: newer.identity, incomingIndex: 12 });
    expect(await stepped.names()).toEqual(['snapshot', 'snapshot.incoming-12-12-0000abcd']);
    stepped.crash();
    expect(await readWholeFile(stepped.memory, '/raft/snapshot')).toEqual(newer.bytes);
  });
});

describe('an incoming snapshot', () => {
  it('survives a power failure once it is complete, and loses bytes after its end', async () => {
    const { stepped, store, open } = await rig();
    await stepped.inOrder(() => receiveSnapshot(store, newer));
    await stepped.inOrder(async () => (await store.receive(newer.identity, wanted))?.complete(() => {}));
    stepped.crash();
    const path = `/raft/${(await stepped.names())[1]}`;
    await stepped.put(path, Buffer.concat([await readWholeFile(stepped.memory, path), older.bytes]));
    const again = await open();
    expect(
      await stepped.inOrder(() => again.receive(newer.identity, { ...wanted, isWanted: () => false })),
    ).toBeUndefined();
    expect([stepped.handles.size, again.incomingIndex]).toEqual([0, 9]);
    stepped.memory.setCapacity(stepped.memory.usedBytes + 16 * 2 ** 20);
    const incoming = await stepped.inOrder(() => again.receive(newer.identity, wanted));
    expect(incoming?.receivedBytes).toBe(newer.bytes.length);
    expect(await readWholeFile(stepped.memory, path)).toEqual(newer.bytes);
  });

  it.each([false, true])('is not continued with the bytes of another (restart: %s)', async (restarts) => {
    const { stepped, store, open } = await rig();
    await stepped.inOrder(() => receiveSnapshot(store, newer));
    const next = restarts ? await open() : store;
    expect((await stepped.inOrder(() => next.receive(lookalike.identity, wanted)))?.receivedBytes).toBe(0);
    await stepped.inOrder(() => next.forgetIncoming());
    expect([await stepped.names(), stepped.handles.size, next.incomingIndex]).toEqual([['snapshot'], 0, 0]);
  });

  it.each([{ metadata: position(8, 2) }, { metadata: position(9, 1) }, { sizeBytes: 1 }, { checksum: 1 }])(
    'is identified by each field (%#)',
    (change) => {
      const checker = new SnapshotFrameChecker();
      checker.add(newer.bytes);
      const other = { ...newer.identity, ...change };
      expect([checker.isWhole(newer.identity), checker.isWhole(other), isSameSnapshot(newer.identity, other)]).toEqual([
        true,
        false,
        false,
      ]);
    },
  );
});

it('a large snapshot is synced every 8 MiB, so that it does not delay the log', async () => {
  const { stepped, store } = await rig();
  const state = new Uint8Array(9 * 2 ** 20);
  const steps = () =>
    stepped.calls
      .splice(0)
      .flatMap((call) => (/^(write|sync) /.test(call) ? call[0] : []))
      .join('');
  expect(steps()).toBe('ws');
  await stepped.inOrder(() => store.save(position(7, 1), { ...snapshotContent, state }));
  expect(steps()).toBe('wwwwwwwwswws');
  const { bytes, identity } = snapshotFile(metadata, state);
  await stepped.inOrder(async () => {
    const incoming = await store.receive(identity, wanted);
    for (let at = 0; at < bytes.length; at += 2 ** 21) await incoming?.write([bytes.subarray(at, at + 2 ** 21)]);
  });
  expect(steps()).toBe('wwwwsw');
});

it('a slow snapshot yields to the event loop between its pieces', async () => {
  const clock = createManualClock({ msPerLook: 10 });
  const store = await FileSnapshotStore.open(createMemoryDisk({ directories: ['/raft'] }), '/raft', clock);
  const turns = new Set<number>();
  function* pieces() {
    for (const _ of [1, 2, 3]) yield Uint8Array.of(turns.add(clock.turn).size);
  }
  await clock.until(store.save(metadata, { ...snapshotContent, state: pieces() }));
  expect(turns.size).toBe(3);
});

it('a store without a snapshot has lost none, and moves none aside', async () => {
  const stepped = new SteppedDisk({ directories: ['/raft'] });
  const store = await stepped.inOrder(() => FileSnapshotStore.open(stepped.disk, '/raft', stepped.clock));
  await stepped.inOrder(() => store.verify());
  expect(store.isLost).toBe(false);
  stepped.fail(/^rename/, 'DISK_DENIED');
  expect(await stepped.inOrder(() => replacements.saved(store)).catch(showError)).toBe('STORAGE_FAILED unknown');
});
