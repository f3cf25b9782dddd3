import { type Disk, DiskError, type DiskFile, type FileWrite } from '@streambus/runtime';
import { expect, it } from 'vitest';
import type { JournaledWrite } from './journaled-log.ts';
import { SegmentWrites } from './segment-writes.ts';

/** @param inOrder - how many writes the disk makes in one call */
async function eventsOf(inOrder: number, isAwaited: boolean, failing: string): Promise<string> {
  const events: string[] = [];
  const writeTo = (path: string): FileWrite => {
    const write: DiskFile['write'] = async () => {
      await new Promise((resolve) => setImmediate(resolve));
      events.push(path);
      if (path === failing) throw new DiskError('DISK_IO', path);
    };
    return { file: { write } as DiskFile, chunks: [], position: 0 };
  };
  const writeInOrder: Disk['writeInOrder'] = async (writes, beforeLast) => {
    for (const [completed, { file }] of writes.slice(0, inOrder).entries()) {
      if (completed === writes.length - 1) beforeLast?.();
      const failure = await file.write([], 0).catch((error: DiskError) => error);
      if (failure) return { completed, failure };
    }
    return { completed: inOrder };
  };
  const segments = new SegmentWrites(
    ['a', 'delayed', 'b'].map((name) => {
      const onWritten: JournaledWrite['onWritten'] = (failure) => events.push(`${name}:${failure ? 'failed' : 'ok'}`);
      const toSegment = name === 'delayed' ? undefined : writeTo(name);
      return { toSegment, isAwaited: isAwaited && name === 'b', onWritten } as JournaledWrite;
    }),
  );
  events.push(`${await segments.writeBefore(writeTo('journal'), { writeInOrder } as Disk).catch(() => 'throws')}`);
  await segments.writeRest();
  segments.report();
  return events.join(' ');
}

it.each([
  ['none', false, 'a b journal true a:ok b:ok'],
  ['none', true, 'a b a:ok b:ok journal true'],
  ['a', true, 'a b false a:failed b:ok'],
  ['b', false, 'a b false a:ok b:failed'],
  ['journal', false, 'a b journal throws a:ok b:ok'],
])('writes each segment once and before the journal (failing: %s, awaited: %s)', async (failing, isAwaited, events) => {
  for (const inOrder of [0, 1, 2, 3]) expect(await eventsOf(inOrder, isAwaited, failing), `${inOrder}`).toBe(events);
});
