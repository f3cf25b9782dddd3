import { describe, expect, it } from 'vitest';
import { SteppedDisk } from '../../test/fixtures/stepped-disk.ts';
import { contentOf, keepNothing, logWrite, openStorage } from '../../test/fixtures/stepped-storage.ts';
import {
  entries,
  entry,
  hardState,
  position,
  receiveSnapshot,
  snapshotContent,
  snapshotFile,
  watch,
} from '../../test/fixtures/values.ts';
import { AcknowledgedEnd, readAcknowledgedEnd } from './acknowledged-end.ts';
import type { StorageBatch } from './replica-storage.ts';

const snapshot = position(20, 5);

/** An open storage that has received a leader's snapshot. */
async function rig() {
  const stepped = new SteppedDisk();
  const { clock } = stepped;
  const opened = await clock.until(openStorage(stepped));
  await stepped.inOrder(() => receiveSnapshot(opened.storage.snapshots, snapshotFile(snapshot)));
  const restart = async () => {
    stepped.crash();
    return (await stepped.inOrder(() => openStorage(stepped))).storage;
  };
  return { ...opened, stepped, clock, restart };
}

/** Each kind of batch, and the content after it. */
const history: readonly (readonly [Partial<StorageBatch>, string])[] = [
  [{}, '1 [] term 0 vote 0'],
  [{ hardState: hardState(2, 0, 1) }, '1 [] term 2 vote 0'],
  [{ hardState: hardState(2, 3, 1) }, '1 [] term 2 vote 3'],
  [{ entries: entries(2, 4, 2) }, '1 [2:2 3:2 4:2] term 2 vote 3'],
  [{ hardState: hardState(2, 3, 2) }, '1 [2:2 3:2 4:2] term 2 vote 3'],
  [{ hardState: hardState(3, 3, 2) }, '1 [2:2 3:2 4:2] term 3 vote 3'],
  [{ entries: entries(3, 3, 3) }, '1 [2:2 3:3] term 3 vote 3'],
  [{ entries: entries(4, 4, 3), hardState: hardState(5, 2, 3) }, '1 [2:2 3:3 4:3] term 5 vote 2'],
  [{ snapshot, hardState: hardState(5, 2, 20) }, '20 [] term 5 vote 2'],
  [{ entries: entries(21, 22, 5) }, '20 [21:5 22:5] term 5 vote 2'],
  [{ hardState: hardState(6, 1, 21) }, '20 [21:5 22:5] term 6 vote 1'],
];
const contents = history.map(([, content]) => content);
const names = history.map((_, at) => `${at}`);

describe('a batch that is reported as durable', () => {
  it.each(['one by one', 'at once'])(
    'survives a power failure at any change of the disk, appended %s',
    async (mode) => {
      for (let change = 0, isDone = false; !isDone; change++) {
        const { stepped, append, reports, restart } = await rig();
        const appendAll = async () => {
          for (const [at, [batch]] of history.entries()) {
            const durable = append(`${at}`, batch);
            if (mode === 'one by one' || at === history.length - 1) await durable;
          }
        };
        isDone = await stepped.crashDuring(appendAll, change, change % 3 === 2 ? 'torn' : 'unsynced');
        const storage = await restart();
        expect(reports).toEqual(names.slice(0, reports.length));
        expect(contents.slice(Math.max(0, reports.length - 1))).toContain(contentOf(storage));
        if (isDone) expect(storage.view.initialState().hardState).toEqual(hardState(6, 1, 21));
      }
    },
  );

  it.each([logWrite, /^write \/raft\/log-end/, /^rename/, /^syncDirectory \/raft$/])(
    'has waited for %s, and so have the empty ones after it',
    async (call) => {
      const { stepped, clock, append, reports } = await rig();
      const release = stepped.hold(call);
      void append('a');
      void append('b', { snapshot });
      void append('c');
      expect(reports).toEqual([]);
      await clock.settle();
      void append('d');
      await clock.settle();
      void append('e', { entries: entries(21, 21, 5) });
      void append('f', { entries: entries(22, 22, 5) });
      void append('g');
      await clock.settle();
      expect(reports).toEqual(['a']);
      await release();
      await clock.until(append('h'));
      expect(reports.join('')).toBe('abcdefgh');
    },
  );

  it.each([logWrite, /^rename/, /^syncDirectory \/raft$/])(
    'keeps its place while %s finds the disk full',
    async (call) => {
      const { stepped, clock, append, reports, restart } = await rig();
      const heal = stepped.fail(call, 'DISK_FULL');
      for (const [at, [batch]] of history.entries()) void append(`${at}`, batch);
      await clock.advance(1100);
      expect(reports).not.toContain('8');
      stepped.calls.length = 0;
      const last = append('last');
      await clock.settle();
      expect(stepped.calls).toEqual([]);
      heal();
      await clock.until(last);
      expect(reports.filter((name) => names.includes(name))).toEqual(names);
      expect(reports.filter((name) => !names.includes(name))).toEqual(['full', 'space', 'last']);
      expect(contentOf(await restart())).toBe(contents.at(-1));
    },
  );

  it('shares a record with others up to 4 MiB', async () => {
    const { stepped, clock, append } = await rig();
    const sizes = [1, 4 * 2 ** 20 - 1, 1, 1];
    await clock.until(
      Promise.all(
        sizes.map((size, at) => append('', { entries: [{ ...entry(2 + at, 1), data: new Uint8Array(size) }] })),
      ),
    );
    expect(await readAcknowledgedEnd(stepped.memory, '/raft/log-end')).toBe(4);
  });

  it('with a snapshot no longer counts the bytes of the replaced log', async () => {
    const { clock, storage, append } = await rig();
    await clock.until(append('', { entries: entries(2, 30, 1) }));
    expect(storage.logBytes).toBeGreaterThan(200);
    await clock.until(append('', { snapshot }));
    expect(storage.logBytes).toBeLessThan(20);
  });

  it('has its commit index also without entries', async () => {
    const { clock, append, restart } = await rig();
    await clock.until(append('', { entries: entries(2, 4, 1), hardState: hardState(1, 0, 1) }));
    await clock.until(append('', { hardState: hardState(2, 0, 4) }));
    const second = await restart();
    expect(second.view.initialState().hardState).toEqual(hardState(2, 0, 4));
    await clock.until(
      new Promise<void>((resolve) => second.append({ entries: [], hardState: hardState(3, 2, 4) }, resolve)),
    );
    const third = await restart();
    await clock.until(
      new Promise<void>((resolve) => third.append({ entries: [entry(5, 3)], hardState: undefined }, resolve)),
    );
    expect((await restart()).view.initialState().hardState).toEqual(hardState(3, 2, 4));
  });

  it('survives a power failure at any point of a compaction', async () => {
    for (let change = 0, isDone = false; !isDone; change++) {
      const { stepped, clock, storage, append, restart } = await rig();
      await clock.until(append('', { entries: entries(2, 2, 2), hardState: hardState(2, 3, 2) }));
      await clock.until(append('', { entries: entries(3, 4, 2) }));
      await clock.until(append('', { entries: entries(5, 5, 2) }));
      isDone = await stepped.crashDuring(
        () => storage.saveSnapshot(position(3, 2), snapshotContent, keepNothing),
        change,
        'unsynced',
      );
      const allowed = ['1 [2:2 3:2 4:2 5:2] term 2 vote 3', '3 [4:2 5:2] term 2 vote 3'];
      expect(allowed.slice(isDone ? 1 : 0)).toContain(contentOf(await restart()));
    }
  });

  it('keeps its vote when a snapshot covers the whole log', async () => {
    const { stepped, clock, storage, append, restart } = await rig();
    await clock.until(append('', { entries: entries(2, 3, 2), hardState: hardState(2, 3, 3) }));
    const sizeBytes = await stepped.inOrder(() => storage.saveSnapshot(position(3, 2), snapshotContent, keepNothing));
    expect(sizeBytes).toBe(snapshotFile(position(3, 2)).bytes.length);
    for (const each of [storage, await restart()]) {
      expect([contentOf(each), each.logBytes, each.snapshotIndex, each.view.firstIndex()]).toEqual([
        '3 [] term 2 vote 3',
        0,
        3,
        4,
      ]);
    }
  });

  it('is not compacted for an own snapshot that a leader’s has overtaken', async () => {
    const { stepped, clock, storage, append, restart } = await rig();
    await clock.until(append('', { entries: entries(2, 3, 2), hardState: hardState(5, 3, 3) }));
    const release = stepped.hold(/^rename/);
    const saving = storage.saveSnapshot(position(3, 2), snapshotContent, keepNothing);
    await clock.settle();
    void append('', { snapshot });
    expect(storage.snapshotIndex).toBe(1);
    await release();
    expect(await saving).toBeUndefined();
    expect(contentOf(await restart())).toBe('20 [] term 5 vote 3');
  });
});

describe('a storage reports and writes nothing more', () => {
  it.each([logWrite, /^rename/, /^syncDirectory \/raft$/])('after a failure of %s', async (call) => {
    const { stepped, clock, storage, append, reports } = await rig();
    const heal = stepped.fail(call);
    void append('a', { snapshot });
    await clock.advance(2000);
    heal();
    stepped.calls.length = 0;
    void append('b');
    void append('c', { entries: entries(21, 21, 5) });
    await clock.advance(2000);
    expect([reports, stepped.calls]).toEqual([['STORAGE_FAILED unknown'], []]);
    await stepped.inOrder(() => storage.close());
    expect(stepped.handles.size).toBe(0);
  });

  it.each([
    [logWrite, false],
    [logWrite, true],
    [/^rename/, false],
    [/^rename/, true],
  ])('after close, which keeps the lock during %s (failing: %s)', async (call, fails) => {
    const { stepped, clock, storage, append, reports } = await rig();
    const release = stepped.hold(call);
    void append('a', { snapshot });
    await clock.settle();
    const closing = watch(storage.close());
    await clock.settle();
    expect(closing.state).toBe('pending');
    expect([...stepped.handles.values()]).toContain('/raft/lock');
    if (fails) stepped.memory.failNext({ operation: call === logWrite ? 'write' : 'rename', code: 'DISK_IO' });
    await release();
    expect([closing.state, reports, stepped.handles.size, clock.pendingTimers]).toEqual(['resolved', [], 0, 0]);
    expect(stepped.calls.at(-1)).toBe('release /raft/lock');
  });

  it('after close on a full disk', async () => {
    const { stepped, clock, storage, append, reports } = await rig();
    stepped.fail(logWrite, 'DISK_FULL');
    void append('a', { entries: entries(2, 2, 1) });
    await clock.settle();
    await stepped.inOrder(() => storage.close());
    expect([reports, clock.pendingTimers]).toEqual([['full'], 0]);
  });
});

describe('the acknowledged end', () => {
  async function open() {
    const stepped = new SteppedDisk();
    const end = await stepped.inOrder(() => AcknowledgedEnd.open('/end', 3, stepped.ports));
    const note = (offset: number) => stepped.inOrder(() => new Promise<void>((resolve) => end.note(offset, resolve)));
    const afterPowerFailure = () => {
      stepped.crash();
      return readAcknowledgedEnd(stepped.memory, '/end');
    };
    return { stepped, end, note, afterPowerFailure };
  }

  it('is durable when it is opened, and written only if it differs', async () => {
    const { stepped, afterPowerFailure } = await open();
    expect(await afterPowerFailure()).toBe(3);
    for (const [offset, syncs] of [
      [3, 0],
      [4, 1],
    ] as const) {
      stepped.calls.length = 0;
      const end = await stepped.inOrder(() => AcknowledgedEnd.open('/end', offset, stepped.ports));
      expect(stepped.calls.filter((call) => call.startsWith('sync'))).toHaveLength(syncs);
      expect([end.writtenEndOffset, await afterPowerFailure()]).toEqual([offset, offset]);
    }
  });

  it('is durable a second after each write', async () => {
    const { stepped, note, afterPowerFailure } = await open();
    for (const offset of [4, 5]) {
      await note(offset);
      await stepped.clock.advance(1000);
    }
    expect(await afterPowerFailure()).toBe(5);
  });

  it('is durable after close, including a write in progress', async () => {
    const { stepped, end, afterPowerFailure } = await open();
    const written: number[] = [];
    for (const offset of [4, 5]) end.note(offset, () => written.push(end.writtenEndOffset));
    await stepped.inOrder(() => end.close());
    expect([written, stepped.handles.size, stepped.clock.pendingTimers]).toEqual([[4, 5], 0, 0]);
    expect(await afterPowerFailure()).toBe(5);
  });

  it('blocks no acknowledgement if it cannot be stored, and warns once for each outage', async () => {
    const { stepped, end, note } = await open();
    stepped.fail(/^write/);
    await note(4);
    await note(5);
    expect([end.writtenEndOffset, stepped.logger.lines.length]).toEqual([3, 1]);
    stepped.fail(/^sync/);
    await note(6);
    await stepped.clock.advance(1000);
    expect([end.writtenEndOffset, stepped.logger.lines.length]).toEqual([6, 2]);
  });
});
